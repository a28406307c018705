export const LIVE = {
  /** Milliseconds between polls of the store while a client listens. */
  pollMs: 500,
  /** Milliseconds between checks of other data, such as the state of the nodes, while a client listens for them. */
  noticeMs: 5000,
  /** Milliseconds between checks of whether the store responds. */
  storeMs: 1000,
  heartbeatMs: 15_000,
  /** Milliseconds after which a browser reconnects. */
  retryMs: 2000,
  maxListeners: 256,
  /** Maximum number of traces per read of the store. */
  batch: 500,
  /** Number of unsent bytes above which a listener is a slow reader. */
  maxBufferedBytes: 1024 * 1024,
  /** Maximum number of traces to replay to a client that reconnects. If there are more, it receives a gap event instead. */
  maxReplay: 5000,
};

export type LiveOptions = Readonly<typeof LIVE>;
