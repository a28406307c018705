/** The files outside `npm test` that run with every third, because the faults that they find must not wait for a later commit. */
export const ESSENTIAL: readonly string[] = [
  // These sweeps search every answer for data that an account must not see.
  'server/visibility/*Sweep.test.ts',
  'server/visibility/everyRoute.test.ts',
  'test/elasticsearch/*Sweep.test.ts',

  // This sweep calls every operation as users do: through the bundled command, with worker threads.
  'test/e2e/servedSweep.test.ts',

  // These files open the stores that releases wrote.
  'store/lines/lines.test.ts',
  'store/sqlite/migrations/{migrations,releasedStores}.test.ts',
  'test/e2e/{backup,conversionKill,olderNetwork,olderStore}.test.ts',
  'test/elasticsearch/releasedStores.test.ts',
  'test/unit/{maskedUpgrade,sharedNames}.test.ts',

  // These files test the main job on a real Elasticsearch, from recorded logs and blocks to the answers of the API.
  'test/elasticsearch/{collectors,recordedNetworks}.test.ts',
];
