import type { Clock } from '#base/clock.ts';

interface RecentBlock {
  readonly at: number;
  duplicates: number;
  /** Whether other peers may still ask for it. */
  isKept: boolean;
}

export interface RecentBlocksOptions {
  /** `peer.gossip.maxBlockCountToStore`. */
  readonly count: number;
  readonly expirationMs: number;
}

export interface RecentBlocksModules {
  readonly clock: Clock;
  readonly onAdded: (number: number, envelope: Uint8Array) => void;
  /** @param duplicates how many copies came after the first one */
  readonly onRemoved: (number: number, duplicates: number) => void;
}

/** A channel's most recent blocks, kept for other peers to pull. It also detects which blocks are new. */
export class RecentBlocks {
  readonly #options: RecentBlocksOptions;
  readonly #modules: RecentBlocksModules;
  readonly #blocks = new Map<number, RecentBlock>();
  #highest = -1;

  constructor(options: RecentBlocksOptions, modules: RecentBlocksModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Whether the block is unknown and not too old. For a known block, it counts a duplicate. */
  isNew(number: number): boolean {
    const known = this.#blocks.get(number);
    if (known !== undefined) {
      known.duplicates++;
      return false;
    }
    return number > this.#highest - this.#options.count;
  }

  /** @param envelope serialised @returns whether the block is new */
  add(number: number, envelope: Uint8Array): boolean {
    if (!this.isNew(number)) {
      return false;
    }
    this.#blocks.set(number, { at: this.#modules.clock.now(), duplicates: 0, isKept: true });
    this.#highest = Math.max(this.#highest, number);
    this.#modules.onAdded(number, envelope);
    this.expire();
    return true;
  }

  /** Forgets an invalid block, so that another block with this number counts as new. */
  forget(number: number): void {
    const block = this.#blocks.get(number);
    if (block !== undefined) {
      this.#remove(number, block);
      this.#blocks.delete(number);
    }
  }

  /** Removes old blocks. Their numbers stay known for longer, so that a late copy is not disseminated again. */
  expire(): void {
    const { count, expirationMs } = this.#options;
    const oldest = this.#modules.clock.now() - expirationMs;
    for (const [number, block] of this.#blocks) {
      const isBehind = number <= this.#highest - count;
      if (isBehind || block.at < oldest) {
        this.#remove(number, block);
      }
      if (isBehind) {
        this.#blocks.delete(number);
      }
    }
  }

  #remove(number: number, block: RecentBlock): void {
    if (block.isKept) {
      block.isKept = false;
      this.#modules.onRemoved(number, block.duplicates);
    }
  }
}
