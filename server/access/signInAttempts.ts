import { backoffDelay } from '#base/backoff.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from '../http/problems.ts';

const TEXTS = defineTexts('signInAttempts', {
  tryAgain: ['Try again in {seconds} s.', '请在 {seconds} 秒后重试。'],
});

const FORGET_MS = 3_600_000;
const MAX_BUCKETS = 20_000;

interface Bucket {
  failures: number;
  /** No attempt before this time. */
  until: number;
  last: number;
}

export interface AttemptLimit {
  readonly key: string;
  /** The number of failures that cause no delay. */
  readonly free: number;
}

const LONGEST_WAIT_MS = 60_000;

/**
 * Slows down the guessing of passwords. After some failures, each attempt has to wait twice as long as the one before, up to a minute, so
 * nobody is locked out for good.
 */
export class SignInAttempts {
  readonly #buckets = new Map<string, Bucket>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /**
   * Counts a failure for each limit before the password is checked, so that parallel attempts count too. `succeeded` takes it back.
   * @throws ApiProblem `too_many_attempts`
   */
  begin(limits: readonly AttemptLimit[]): void {
    const now = this.#now();
    const waits = limits.map(({ key }) => (this.#buckets.get(key)?.until ?? 0) - now);
    // A wait above the maximum is ignored, because it means that the clock was set back.
    const wait = Math.max(...waits.filter((one) => one <= LONGEST_WAIT_MS));
    if (wait > 0) {
      const seconds = Math.ceil(wait / 1000);
      throw new ApiProblem('too_many_attempts', {
        detail: TEXTS.tryAgain({ seconds }),
        headers: { 'Retry-After': String(seconds) },
      });
    }
    for (const { key, free } of limits) {
      const known = this.#buckets.get(key);
      const failures = 1 + (known === undefined || now - known.last > FORGET_MS ? 0 : known.failures);
      const pause = failures < free ? 0 : backoffDelay(failures - free, { firstMs: 1000, maxMs: LONGEST_WAIT_MS });
      // Delete and insert again, so that the map stays ordered from the oldest bucket to the newest.
      this.#buckets.delete(key);
      this.#buckets.set(key, { failures, until: now + pause, last: now });
    }
    for (const key of this.#buckets.keys()) {
      if (this.#buckets.size <= MAX_BUCKETS) {
        break;
      }
      this.#buckets.delete(key);
    }
  }

  /** @param isOver whether earlier failures are forgotten too */
  succeeded({ key, free }: AttemptLimit, isOver: boolean): void {
    const bucket = this.#buckets.get(key);
    if (isOver || bucket === undefined || bucket.failures <= 1) {
      this.#buckets.delete(key);
    } else {
      bucket.failures--;
      bucket.until = bucket.failures < free ? 0 : bucket.until;
    }
  }
}
