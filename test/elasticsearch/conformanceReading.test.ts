import { inject } from 'vitest';
import { traceStoreConformance } from '#store/conformance.ts';
import { IS_LONG } from '../kit/setup/testRuns.ts';
import { storePlace } from './freshStore.ts';

traceStoreConformance('Elasticsearch', async () => storePlace(inject('elasticsearchUrl')), {
  share: IS_LONG ? 0.1 : 0.04,
  part: 'reading',
});
