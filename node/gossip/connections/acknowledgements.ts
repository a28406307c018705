import type { Clock } from '#base/clock.ts';
import type { PkiId } from '#node/gossip/message/gossipMessage.ts';

/** Waits for the acknowledgements of messages that request one. */
export class Acknowledgements {
  readonly #clock: Clock;
  readonly #waiting = new Map<string, (error: string | null) => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves with null if the peer has accepted the message, else with the reason. */
  of(nonce: bigint, pkiId: PkiId, timeoutMs: number): Promise<string | null> {
    return new Promise((resolve) => {
      const key = `${nonce} ${pkiId}`;
      const done = (error: string | null): void => {
        timer.cancel();
        this.#waiting.delete(key);
        resolve(error);
      };
      const timer = this.#clock.after(timeoutMs, () => done('timed out'));
      this.#waiting.set(key, done);
    });
  }

  /** @param error empty if the message was accepted */
  received(nonce: bigint, pkiId: PkiId, error: string): void {
    this.#waiting.get(`${nonce} ${pkiId}`)?.(error === '' ? null : error);
  }
}
