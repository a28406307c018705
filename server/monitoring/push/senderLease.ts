import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { ALERT_SENDER_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { type OutboxStore, parseSaved } from './outboxStore.ts';

const RENEW_MS = 6000;
const EXPIRES_MS = 20_000;

const Lease = z.object({ holder: z.string(), at: z.number(), isReleased: z.boolean(), isFailing: z.boolean() });

/**
 * Elects the server that sends to a receiver if several share a store. Checkpoints have no compare-and-set, so a claim counts only if it is
 * still there at the next read. A server that cannot write its claim sends anyway, because a repeated alert is better than none.
 */
export class SenderLease {
  readonly #store: OutboxStore;
  readonly #name: string;
  readonly #me = randomUUID();
  #isMine = false;
  #isServedElsewhere = false;
  #text: string | null = null;
  #lease: z.infer<typeof Lease> | null = null;
  #changedAt = -Infinity;
  #renewedAt = -Infinity;
  #lookedAt: number | undefined;

  constructor(store: OutboxStore, name: string) {
    this.#store = store;
    this.#name = name;
  }

  /** Whether another server has reported that it is delivering the alerts. */
  get isServedElsewhere(): boolean {
    return this.#isServedElsewhere;
  }

  /** Claims or renews the lease, and returns whether this server sends. */
  async look(now: number, isFailing: boolean): Promise<boolean> {
    const text = await this.#store.read(ALERT_SENDER_PREFIX, this.#name);
    const elapsedMs = now - (this.#lookedAt ?? now);
    this.#lookedAt = now;
    if (text === null) {
      // While the store is unreadable the lease does not age, because its holder cannot renew it, and only the holder knows what it sends
      // meanwhile.
      this.#changedAt += elapsedMs;
      return this.#isMine;
    }
    if (text !== this.#text) {
      this.#lease = parseSaved(Lease, text);
      // The time in the lease comes from another machine's clock, so it is used only at the first read.
      this.#changedAt = this.#text === null ? Math.min(now, this.#lease?.at ?? now) : now;
      // The lease at the first read may belong to a dead process, so only a renewal proves that another server sends.
      this.#isServedElsewhere =
        this.#text !== null && this.#lease?.isFailing === false && this.#lease.holder !== this.#me;
      this.#text = text;
      this.#isMine = this.#lease === null ? this.#isMine : this.#lease.holder === this.#me;
    }
    if (this.#isMine) {
      if (Math.abs(now - this.#renewedAt) >= RENEW_MS) {
        await this.#write(now, { isFailing, isReleased: false });
      }
    } else if (this.#lease?.isReleased !== false || now - this.#changedAt >= EXPIRES_MS) {
      this.#isServedElsewhere = false;
      this.#isMine = !(await this.#write(now, { isFailing, isReleased: false }));
    }
    return this.#isMine;
  }

  async release(now: number): Promise<void> {
    if (this.#isMine) {
      await this.#write(now, { isFailing: false, isReleased: true });
    }
  }

  #write(at: number, state: { isFailing: boolean; isReleased: boolean }): Promise<boolean> {
    this.#renewedAt = at;
    return this.#store.write(ALERT_SENDER_PREFIX + this.#name, JSON.stringify({ holder: this.#me, at, ...state }));
  }
}
