import { describe, inject } from 'vitest';
import { stateDatabaseCompliance } from '#node/ledger/state/stateDatabase.compliance.ts';
import { openCouchState } from '../kit/couchdb/couchState.ts';

// Without the cache, every read reaches CouchDB. `state.test.ts` compares reads with and without the cache.
describe('state in CouchDB', () => {
  stateDatabaseCompliance(() => openCouchState(inject('couchDbAddress'), { cacheBytes: 0, maxBatchUpdateSize: 500 }), {
    writesWaitForSnapshots: true,
    storesEmptyKey: false,
    lastNamespace: 'z',
    joinsNamespaceAndKey: false,
    modelRuns: 15,
  });
});
