import type { Clock } from '#base/clock.ts';

/** Matches the answers of other peers to the requests that wait for them. */
export class Answers<Key, Answer> {
  readonly #clock: Clock;
  readonly #waiting = new Map<Key, (answer: Answer) => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call it before the request is sent. Resolves with null if there is no answer in time, or if the signal aborts. */
  wait(key: Key, timeoutMs: number, signal?: AbortSignal): Promise<Answer | null> {
    if (signal?.aborted === true) {
      return Promise.resolve(null);
    }
    return new Promise((resolve) => {
      const done = (answer: Answer | null): void => {
        timer.cancel();
        signal?.removeEventListener('abort', giveUp);
        this.#waiting.delete(key);
        resolve(answer);
      };
      const giveUp = (): void => done(null);
      const timer = this.#clock.after(timeoutMs, giveUp);
      signal?.addEventListener('abort', giveUp);
      this.#waiting.set(key, done);
    });
  }

  /** @returns whether a request was waiting for this answer */
  give(key: Key, answer: Answer): boolean {
    const done = this.#waiting.get(key);
    done?.(answer);
    return done !== undefined;
  }
}
