import { sleep } from '#base/clock.ts';
import { textOfError } from '#fabric/ordering/ordererError.ts';

/**
 * Runs the work of a follower or of an onboarding in the background. The puller deals with the other orderers, so an error is this
 * orderer's own, such as a full disk. It shows as `failure`, and the work starts again after a pause.
 */
export class PullingTask {
  readonly #retryMs: number;
  readonly #changed: () => void;
  readonly #stopping = new AbortController();
  #running: Promise<void> = Promise.resolve();
  #failure: string | null = null;

  /** @param changed called when `failure` may have changed */
  constructor(retryMs: number, changed: () => void) {
    this.#retryMs = retryMs;
    this.#changed = changed;
  }

  get failure(): string | null {
    return this.#failure;
  }

  start(work: (signal: AbortSignal) => Promise<void>): void {
    this.#running = this.#run(work);
  }

  /** Reports that a block was appended, which ends a failure. */
  progressed(): void {
    if (this.#failure !== null) {
      this.#failure = null;
      this.#changed();
    }
  }

  stop(): Promise<void> {
    this.#stopping.abort();
    return this.#running;
  }

  async #run(work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      try {
        await work(signal);
        return;
      } catch (error) {
        if (!signal.aborted) {
          this.#failure = `cannot append a pulled block: ${textOfError(error)}. Free disk space, or upgrade this orderer if the channel needs a newer one. It retries by itself`;
          this.#changed();
          await sleep(this.#retryMs, signal);
        }
      }
    }
  }
}
