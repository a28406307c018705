/** Number of chain values to keep in memory, and in checkpoints. */
const RECORDS = 1024;
const KEPT = 32;

/** The latest chain values of a stream, to distinguish repeated lines from replaced lines. */
export class KnownChains {
  readonly #chains: (string | null)[] = Array.from<null>({ length: RECORDS }).fill(null);
  /** The number of the first known record. Earlier records are unknown because of a restart. */
  readonly since: number;

  /** @param snapshot undefined for a new stream */
  constructor(snapshot: readonly (string | null)[] | undefined, last: number) {
    this.since = snapshot === undefined ? 0 : last - snapshot.length + 1;
    for (const [index, chain] of snapshot?.entries() ?? []) {
      this.#chains[(this.since + index) % RECORDS] = chain;
    }
  }

  set(seq: number, chain: string): void {
    this.#chains[seq % RECORDS] = chain;
  }

  /** Marks the records from `from` to `to` as unknown. */
  forget(from: number, to: number): void {
    for (let seq = Math.max(from, to - RECORDS + 1); seq <= to; seq++) {
      this.#chains[seq % RECORDS] = null;
    }
  }

  /**
   * Returns null if the value is unknown, because the record is too old or was never read.
   * @param last number of the newest record
   */
  get(seq: number, last: number): string | null {
    return seq < 0 || seq > last || last - seq >= RECORDS ? null : (this.#chains[seq % RECORDS] ?? null);
  }

  snapshot(last: number): (string | null)[] {
    const first = Math.max(0, last - KEPT + 1);
    return Array.from({ length: last - first + 1 }, (_, index) => this.get(first + index, last));
  }
}
