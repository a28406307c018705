import { inject } from 'vitest';
import { traceStoreConformance } from '#store/conformance.ts';
import { storePlace } from './freshStore.ts';

traceStoreConformance('Elasticsearch', async () => storePlace(inject('elasticsearchUrl')), {
  share: 0.1,
  part: 'reading',
});
