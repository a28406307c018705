import type { LumberjackVersion } from './frames.ts';

/** A window of events, which the sender expects to be acknowledged together. */
export class Window {
  readonly version: LumberjackVersion;
  readonly count: number;
  received = 0;
  bytes = 0;
  /** Number of acknowledged events. */
  told = 0;
  /** Sequence number of the last received event. */
  sequence = 0;
  /** Number of lines that wait for earlier ones, or for their stream to open. */
  #held = 0;
  readonly #complete = Promise.withResolvers<boolean>();

  constructor(version: LumberjackVersion, count: number) {
    this.version = version;
    this.count = count;
  }

  get isReceived(): boolean {
    return this.received === this.count;
  }

  /** Whether all received events have entered the pipeline. */
  get isThrough(): boolean {
    return this.#held === 0;
  }

  /** Resolves with true when all events of the window have entered the pipeline; false if some were dropped. */
  get through(): Promise<boolean> {
    return this.#complete.promise;
  }

  hold(): void {
    this.#held++;
  }

  release(): void {
    this.#held--;
    this.settle();
  }

  abandon(): void {
    this.#complete.resolve(false);
  }

  settle(): void {
    if (this.isReceived && this.#held === 0) {
      this.#complete.resolve(true);
    }
  }
}
