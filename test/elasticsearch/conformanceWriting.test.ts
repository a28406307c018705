import { inject } from 'vitest';
import { traceStoreConformance } from '#store/conformance.ts';
import { IS_LONG } from '../kit/setup/testRuns.ts';
import { storePlace } from './freshStore.ts';

// Each generated case creates its own store, which takes Elasticsearch a second or two.
traceStoreConformance('Elasticsearch', async () => storePlace(inject('elasticsearchUrl')), {
  share: IS_LONG ? 0.1 : 0.02,
  part: 'writing',
});
