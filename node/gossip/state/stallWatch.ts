import type { Clock } from '#base/clock.ts';

/** How long to wait before reporting a stall: several pull rounds at Fabric's default intervals. */
const STALL_MS = 30_000;

export interface Stall {
  readonly height: number;
  /** The height of the organisation's other peers when the stall was noticed. */
  readonly othersHeight: number;
}

/** Notices that a peer does not receive its next block, although other peers of its organisation have it. */
export class StallWatch {
  readonly #clock: Pick<Clock, 'now'>;
  #waiting: { readonly height: number; readonly since: number } | null = null;
  #stall: Stall | null = null;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /**
   * @param othersHeight the greatest ledger height among the peers that this peer depends on
   * @param hasNext whether the next block has arrived, and only its commit takes long
   */
  check(height: number, othersHeight: number, hasNext: boolean): Stall | null {
    const now = this.#clock.now();
    if (hasNext || othersHeight <= height) {
      this.#waiting = null;
      this.#stall = null;
    } else if (this.#waiting?.height !== height) {
      this.#waiting = { height, since: now };
      this.#stall = null;
    } else if (now - this.#waiting.since >= STALL_MS) {
      this.#stall ??= { height, othersHeight };
    }
    return this.#stall;
  }
}
