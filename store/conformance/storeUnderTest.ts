import type { TraceStore } from '../traceStore.ts';

/** How a store is opened. */
export interface HandleOptions {
  /** Milliseconds since 1970; the machine's clock unless given. */
  readonly clock?: () => number;
}

/** One empty place for a store to live in. */
export interface StoreUnderTest {
  /** A handle to the same data each time, as another process would open it. */
  open(options?: HandleOptions): Promise<TraceStore>;
  /** Closes what is still open and removes all of it. */
  destroy(): Promise<void>;
}
export type StoreFactory = () => Promise<StoreUnderTest>;
/** A fresh place with one open handle, destroyed after the test unless `destroy` does it earlier. */
export type NewStore = (options?: HandleOptions) => Promise<{
  readonly store: TraceStore;
  readonly again: () => Promise<TraceStore>;
  readonly destroy: () => Promise<void>;
}>;
