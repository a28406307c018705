/** Infinity means no limit. */
export interface ReceiveLimits {
  /** `peer.gossip.maxRecvBytesInFlight`. */
  readonly perConnection: number;
  /** `peer.gossip.maxRecvBytesTotal`. */
  readonly total: number;
}

export interface BudgetCounters {
  /** A connection was closed for exceeding its own limit. */
  overBudget(): void;
  /** A connection was closed, because all together exceed the total. */
  evicted(): void;
  /** The total is exceeded only with the messages of closed connections, which are still being handled. */
  overcommitted(): void;
}

interface Holder {
  readonly isClosed: boolean;
  close(): void;
}

/** Limits the bytes that have arrived and are not handled yet, by closing connections (Fabric, gossip/comm/conn.go). */
export class ReceiveBudget<H extends Holder> {
  readonly #limits: ReceiveLimits;
  readonly #counters: BudgetCounters;
  readonly #onClosed: (holder: H, reason: string) => void;
  readonly #held = new Map<H, number>();
  #total = 0;
  #isOvercommitted = false;

  constructor(limits: ReceiveLimits, counters: BudgetCounters, onClosed: (holder: H, reason: string) => void) {
    this.#limits = limits;
    this.#counters = counters;
    this.#onClosed = onClosed;
  }

  /** Sets the bytes that a connection holds. Set 0 at its end. */
  hold(holder: H, bytes: number): void {
    const growth = bytes - (this.#held.get(holder) ?? 0);
    this.#total += growth;
    if (bytes === 0) {
      this.#held.delete(holder);
    } else {
      this.#held.set(holder, bytes);
    }
    const { perConnection, total } = this.#limits;
    this.#isOvercommitted &&= this.#total > total;
    if (growth <= 0 || holder.isClosed) {
      return;
    }
    if (bytes > perConnection) {
      this.#counters.overBudget();
      this.#close(holder, `received bytes in flight exceed the per-connection limit of ${perConnection} bytes`);
    } else if (this.#total > total) {
      this.#makeRoom();
    }
  }

  /** Only open connections count here. Otherwise one that was closed would cause the closing of all others, until its messages are handled. */
  #makeRoom(): void {
    const open = [...this.#held].filter(([{ isClosed }]) => !isClosed);
    if (open.reduce((sum, [, bytes]) => sum + bytes, 0) > this.#limits.total) {
      const [largest, bytes] = open.reduce((most, one) => (one[1] > most[1] ? one : most));
      this.#counters.evicted();
      const exceeded = `shared receive byte budget of ${this.#limits.total} bytes exceeded`;
      this.#close(largest, `${exceeded}, and this connection holds the most: ${bytes} unconsumed bytes`);
    } else if (!this.#isOvercommitted) {
      this.#isOvercommitted = true;
      this.#counters.overcommitted();
    }
  }

  #close(holder: H, reason: string): void {
    holder.close();
    this.#onClosed(holder, reason);
  }
}
