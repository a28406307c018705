import type { PkiId } from './message/gossipMessage.ts';

/** Limits the work in progress for each other peer, so that none of them can use up this peer's memory. */
export class SenderLimit {
  readonly #maximum: number;
  readonly #inProgress = new Map<PkiId, number>();

  constructor(maximum: number) {
    this.#maximum = maximum;
  }

  /**
   * Starts the work, unless the sender has too much in progress.
   * @param cost in the unit of the maximum. One piece of work is always possible.
   * @returns whether the work was started
   */
  run(sender: PkiId, cost: number, work: () => Promise<void>): boolean {
    const before = this.#inProgress.get(sender) ?? 0;
    if (before > 0 && before + cost > this.#maximum) {
      return false;
    }
    this.#inProgress.set(sender, before + cost);
    void work().finally(() => {
      const rest = (this.#inProgress.get(sender) ?? 0) - cost;
      if (rest > 0) {
        this.#inProgress.set(sender, rest);
      } else {
        this.#inProgress.delete(sender);
      }
    });
    return true;
  }
}
