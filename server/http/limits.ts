import { availableParallelism } from 'node:os';

export const LIMITS = {
  /** Maximum length of path and query. Longer requests get status 414. */
  urlLength: 8192,
  /** Maximum bytes of request line and headers. Larger requests get status 431. */
  headerBytes: 16_384,
  /** Milliseconds to receive the headers of a request. */
  headersMs: 10_000,
  /** Milliseconds to receive the whole request. */
  requestMs: 30_000,
  /** Milliseconds without traffic after which a connection is closed. */
  idleMs: 120_000,
  connections: 1024,
  /** Maximum number of concurrent API requests. Further requests get status 503. */
  concurrentRequests: 128,
  /** Maximum number of long reads that run at once, such as searches, statistics and exports. */
  runningReads: 16,
  /** Maximum number of long reads that wait. Further ones get status 503. Together with the running ones, they leave room for lookups. */
  waitingReads: 96,
  /** Maximum number of responses that wait for slow clients. They count neither as concurrent requests nor as running reads. */
  slowResponses: 32,
  /** A response whose client has accepted nothing for this many milliseconds is cut off if another slow one needs the room. */
  stalledMs: 3000,
  /** Maximum number of threads for long reads. One core is left to lookups, if there is a second. 0: no threads. */
  readWorkers: availableParallelism() > 2 ? 2 : 1,
  /** The threads start when the main thread has used this many milliseconds of CPU during one read. 0: at the first read. */
  longReadMs: 500,
  /** Maximum requests per second of each client on another machine. Further requests get status 429. 0: no limit. */
  clientRequestRate: 2000,
  /** Maximum number of concurrent API requests of each client on another machine. Further requests get status 429. 0: no limit. */
  clientConcurrentRequests: 100,
  /** Milliseconds to wait for running requests when the server closes. */
  drainMs: 5000,
  /** Timeout of the store in a health check, in milliseconds. */
  healthMs: 3000,
  /** Number of traces waiting for a refresh above which the server is unhealthy. */
  backlog: 500_000,
};

/** Limits that protect the server. `LIMITS` has the defaults. */
export type ServerLimits = Readonly<typeof LIMITS>;
