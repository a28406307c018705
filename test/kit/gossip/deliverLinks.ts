import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Clock } from '#base/clock.ts';

/** The bandwidth between orderers and the peers that take blocks from them. Latency is left out, because it does not limit a stream. */
export class DeliverLinks {
  readonly #clock: Clock;
  readonly #bytesPerMs: number;
  /** The time at which each orderer's link is free again. */
  readonly #busyUntil: number[];
  #streams = 0;

  /** @param bytesPerMs what each orderer can send to all its peers together */
  constructor(clock: Clock, orderers: number, bytesPerMs: number) {
    this.#clock = clock;
    this.#bytesPerMs = bytesPerMs;
    this.#busyUntil = Array.from({ length: orderers }, () => 0);
  }

  /**
   * Returns the `transfer` function for one peer's block source. Streams are assigned to orderers round-robin at their first block.
   * @param bytesPerMs the bandwidth of one connection to the peer's site
   */
  stream(bytesPerMs: number): (block: BlockView) => Promise<void> {
    let orderer: number | undefined;
    return ({ bytes: { length } }) => {
      orderer ??= this.#streams++ % this.#busyUntil.length;
      const now = this.#clock.now();
      const sentAt = Math.max(now, this.#busyUntil[orderer]!) + length / this.#bytesPerMs;
      this.#busyUntil[orderer] = sentAt;
      return new Promise((resolve) => this.#clock.after(Math.max(sentAt - now, length / bytesPerMs), resolve));
    };
  }
}
