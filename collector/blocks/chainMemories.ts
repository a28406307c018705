import { BoundedMap } from '#base/boundedMap.ts';
import { hex } from '#base/bytes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { BlockMemory } from './blockRecords.ts';

const MAX_CHANNELS = 10_000;
const MAX_BLOCKS = 10_000;
const MAX_FURTHER_CHAINS = 64;

/** If a channel has several genesis blocks, each chain gets its own memory, so that its blocks are read with its own configuration. */
export class ChainMemories {
  readonly #first = new BlockMemory();
  readonly #firstGenesis = new BoundedMap<string, string>(MAX_CHANNELS);
  /** By the hash of the genesis block. */
  readonly #further = new BoundedMap<string, BlockMemory>(MAX_FURTHER_CHAINS);
  /** Maps each block of an additional chain to its genesis block. */
  readonly #roots = new BoundedMap<string, string>(MAX_BLOCKS);

  of(block: BlockView, channel: string): BlockMemory {
    const root = block.number === 0 ? this.#rootOf(hex(block.hash), channel) : this.#roots.get(hex(block.previousHash));
    if (root === undefined) {
      return this.#first;
    }
    const memory = this.#further.get(root) ?? new BlockMemory();
    this.#further.set(root, memory);
    this.#roots.set(hex(block.hash), root);
    return memory;
  }

  /** Records that a block descends from a genesis block, although the blocks between them were not seen. */
  link(genesis: BlockView, block: BlockView): void {
    if (this.#further.get(hex(genesis.hash)) !== undefined) {
      this.#roots.set(hex(block.previousHash), hex(genesis.hash));
    }
  }

  #rootOf(genesis: string, channel: string): string | undefined {
    const first = this.#firstGenesis.get(channel) ?? genesis;
    this.#firstGenesis.set(channel, first);
    return genesis === first ? undefined : genesis;
  }
}
