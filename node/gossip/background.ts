import { type Clock, sleep } from '#base/clock.ts';

/** Runs background tasks. A failure is reported, and does not end a repeating task. */
export class Background {
  readonly #clock: Clock;
  readonly #onError: (error: unknown) => void;
  readonly #ending = new AbortController();

  constructor(clock: Clock, onError: (error: unknown) => void) {
    this.#clock = clock;
    this.#onError = onError;
  }

  /** Aborts with `stop`. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  run(work: () => void | Promise<void>): void {
    void this.#attempt(work);
  }

  /** Runs a task repeatedly, with a pause of `ms` after the end of each run. */
  repeat(ms: number, work: () => void | Promise<void>): void {
    this.run(async () => {
      for (;;) {
        await sleep(ms, this.signal, this.#clock);
        if (this.signal.aborted) {
          return;
        }
        await this.#attempt(work);
      }
    });
  }

  stop(): void {
    this.#ending.abort();
  }

  async #attempt(work: () => void | Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      // A failure that is caused by stopping is not reported.
      if (!this.signal.aborted) {
        this.#onError(error);
      }
    }
  }
}
