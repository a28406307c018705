/**
 * The young generation of a worker thread has the same size as that of the main thread (`bin/startFlags.js`). V8's default is several times
 * as large, and saves little CPU time.
 */
export const WORKER_LIMITS = { maxYoungGenerationSizeMb: 24 } as const;
