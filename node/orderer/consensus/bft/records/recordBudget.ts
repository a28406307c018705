const WINDOW_MS = 60_000;

/** Limits the records that other consenters can cause, so that none of them can fill this orderer's disk or the store. */
export class RecordBudget {
  readonly #perMinute: number;
  readonly #spent = new Map<string, number>();
  #since = -Infinity;

  constructor(perMinute: number) {
    this.#perMinute = perMinute;
  }

  /** Whether one more record may be written. @param key one of a bounded set, each with a budget of its own */
  spend(key: string): boolean {
    const now = performance.now();
    if (now - this.#since >= WINDOW_MS) {
      this.#since = now;
      this.#spent.clear();
    }
    const spent = this.#spent.get(key) ?? 0;
    this.#spent.set(key, spent + 1);
    return spent < this.#perMinute;
  }
}
