const FIRST_WAIT_MS = 500;

/** Says when to send a message again: soon at first, and then at a steady interval. */
export class ResendTimer {
  #sentAt: number;
  #wait = FIRST_WAIT_MS;

  constructor(now: number) {
    this.#sentAt = now;
  }

  /** Starts the next wait if this one is over. */
  due(now: number, interval: number): boolean {
    if (now - this.#sentAt < Math.min(this.#wait, interval)) {
      return false;
    }
    this.#sentAt = now;
    this.#wait = Math.min(2 * this.#wait, interval);
    return true;
  }
}

/** Limits the answers that each consenter can cause. */
export class AnswerLimit {
  readonly #answeredAt = new Map<number, number>();

  allows(to: number, now: number): boolean {
    if (now - (this.#answeredAt.get(to) ?? Number.NEGATIVE_INFINITY) < FIRST_WAIT_MS) {
      return false;
    }
    this.#answeredAt.set(to, now);
    return true;
  }
}
