import { type Clock, sleep } from '#base/clock.ts';
import { textOfError } from '#fabric/ordering/ordererError.ts';
import type { ChainLog } from './chainLog.ts';

export interface RetryContext {
  readonly clock: Clock;
  /** Delay before a failed write is retried, in milliseconds. */
  readonly retryMs: number;
  readonly signal: AbortSignal;
  readonly log: ChainLog;
  /** Called when `failure` may have changed. */
  readonly changed: () => void;
}

/** Repeats a write until it succeeds, so that a channel resumes by itself when a full disk has room again. */
export class RetriedWrites {
  readonly #context: RetryContext;
  #failure: string | null = null;

  constructor(context: RetryContext) {
    this.#context = context;
  }

  /** Why the current write has failed so far. */
  get failure(): string | null {
    return this.#failure;
  }

  /** @param what completes "failed to" @throws the reason of the context's signal */
  async run<T>(what: string, write: () => Promise<T>): Promise<T> {
    const { clock, retryMs, signal, log, changed } = this.#context;
    for (;;) {
      signal.throwIfAborted();
      try {
        const result = await write();
        if (this.#failure !== null) {
          this.#failure = null;
          log.info('Writes recovered, the channel resumes');
          changed();
        }
        return result;
      } catch (error) {
        signal.throwIfAborted();
        const isFirst = this.#failure === null;
        this.#failure = `failed to ${what}: ${textOfError(error)}`;
        if (isFirst) {
          log.warn(`${this.#failure}. Free disk space or repair the cause. The write is retried, and nothing is lost`);
        }
        changed();
        await sleep(retryMs, signal, clock);
      }
    }
  }
}
