import { sleep } from '#base/clock.ts';
import { untilTick } from '#base/ticks.ts';

/** Reads the current API response, as a text that changes whenever the response changes. */
export type Look = () => Promise<string>;

type Subscriber = (seen: string) => void;

/**
 * Polls one API response for changes, once for all subscribers, and only while there are any. A new subscriber is notified after the next
 * poll, because the response may have changed since it was read. Each kind of event has its own poll, so that a hanging read delays no other.
 */
export class Poll {
  readonly #everyMs: number;
  readonly #look: Look;
  /** The response of which each subscriber was last notified. */
  readonly #subscribers = new Map<Subscriber, string | null>();
  readonly #stop = new AbortController();
  #isRunning = false;

  constructor(everyMs: number, look: Look) {
    this.#everyMs = everyMs;
    this.#look = look;
  }

  /** Returns a function that ends the subscription. */
  subscribe(subscriber: Subscriber): () => void {
    this.#subscribers.set(subscriber, null);
    if (!this.#isRunning) {
      void this.#run();
    }
    return () => void this.#subscribers.delete(subscriber);
  }

  close(): void {
    this.#stop.abort();
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    this.#isRunning = true;
    await sleep(untilTick(this.#everyMs), signal);
    while (this.#subscribers.size > 0 && !signal.aborted) {
      const joined = [...this.#subscribers];
      // A read error also counts as a change of the response.
      const seen = await this.#look().catch(String);
      for (const [subscriber, last] of joined) {
        if (last !== seen && this.#subscribers.has(subscriber)) {
          this.#subscribers.set(subscriber, seen);
          subscriber(seen);
        }
      }
      await sleep(untilTick(this.#everyMs), signal);
    }
    this.#isRunning = false;
  }
}
