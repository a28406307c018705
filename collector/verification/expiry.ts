import { MINUTE_MS } from '#base/timeUnits.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import { storedVerifiers } from '#trace/checkpoints/verificationMarks.ts';
import type { WholeReader } from '#trace/reader.ts';

const LOOK_MS = MINUTE_MS / 2;

/** Makes the verifier follow the store's retention, which any process may apply. */
export class Expiry {
  readonly #store: Pick<WholeReader, 'checkpoints'>;
  readonly #expire: (before: number) => Promise<void>;
  #lookedAt = -Infinity;
  #expiredBefore = -Infinity;

  constructor(store: Pick<WholeReader, 'checkpoints'>, expire: (before: number) => Promise<void>) {
    this.#store = store;
    this.#expire = expire;
  }

  /** Blocks may be older than the retention time when they are verified. */
  noteVerified(): void {
    this.#expiredBefore = -Infinity;
  }

  async follow(now: number): Promise<void> {
    if (now - this.#lookedAt < LOOK_MS) {
      return;
    }
    this.#lookedAt = now;
    const before = await readRetentionMark(this.#store);
    if (before > this.#expiredBefore && (await storedVerifiers(this.#store)).size > 0) {
      await this.#expire(before);
      this.#expiredBefore = before;
    }
  }
}
