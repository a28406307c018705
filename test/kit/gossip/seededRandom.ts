import type { Random } from '#node/gossip/random.ts';

/** A random generator that gives the same numbers for the same seed (mulberry32). */
export class SeededRandom implements Random {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  number(): number {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0;
    let bits = this.#state;
    bits = Math.imul(bits ^ (bits >>> 15), bits | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  }

  nonce(): bigint {
    return (BigInt(Math.floor(this.number() * 2 ** 32)) << 32n) | BigInt(Math.floor(this.number() * 2 ** 32));
  }
}
