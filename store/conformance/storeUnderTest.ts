import type { TraceStore } from '../traceStore.ts';

/** How a store is opened. */
export interface HandleOptions {
  /** Milliseconds since 1970; the machine's clock unless given. */
  readonly clock?: () => number;
}

/** An empty location for the data of a store. */
export interface StoreUnderTest {
  /** Each call returns a new handle to the same data, as if another process had opened it. */
  open(options?: HandleOptions): Promise<TraceStore>;
  /** Closes all open handles and deletes the data. */
  destroy(): Promise<void>;
}
export type StoreFactory = () => Promise<StoreUnderTest>;
/** Creates an empty store with one open handle. It is destroyed after the test unless `destroy` is called earlier. */
export type NewStore = (options?: HandleOptions) => Promise<{
  readonly store: TraceStore;
  readonly again: () => Promise<TraceStore>;
  readonly destroy: () => Promise<void>;
}>;
