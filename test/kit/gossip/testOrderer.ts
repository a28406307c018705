import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import type { BlockSource, FedChain } from '#node/deliver/blockSource.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { Waiters } from '#base/waiters.ts';
import { orderedBlock } from './testBlocks.ts';

/** The ordering service of one channel. */
export class TestOrderer {
  readonly channelId: string;
  readonly blocks: BlockView[] = [];
  readonly #changed = new Waiters();

  constructor(channelId: string) {
    this.channelId = channelId;
    this.order(Buffer.from('genesis'));
  }

  get height(): number {
    return this.blocks.length;
  }

  order(data: Uint8Array = Buffer.from(`data ${this.height}`)): BlockView {
    const block = orderedBlock(this.channelId, this.blocks.at(-1) ?? null, data);
    this.blocks.push(block);
    this.#changed.wake();
    return block;
  }

  /** Returns the source from which a leading peer pulls its blocks. */
  source(chain: FedChain): TestOrdererSource {
    return new TestOrdererSource(this, chain, this.#changed);
  }
}

export class TestOrdererSource implements BlockSource {
  /** Numbers of blocks that the chain did not accept. */
  readonly rejected: number[] = [];
  /** How often blocks were asked for. */
  readonly starts: number[] = [];
  /** Blocks that arrive in place of the right ones. */
  readonly wrong = new Map<number, BlockView>();
  /** Resolves when a block has crossed the network. If null, blocks arrive at once. */
  transfer: ((block: BlockView) => Promise<void>) | null = null;
  readonly #orderer: TestOrderer;
  readonly #chain: FedChain;
  readonly #changed: Waiters;

  constructor(orderer: TestOrderer, chain: FedChain, changed: Waiters) {
    this.#orderer = orderer;
    this.#chain = chain;
    this.#changed = changed;
  }

  async *blocks(signal: AbortSignal): AsyncGenerator<ReceivedBlock, void> {
    this.starts.push(this.#chain.height);
    for (let next = this.#chain.height; !signal.aborted; ) {
      const view = this.wrong.get(next) ?? this.#orderer.blocks[next];
      if (view === undefined) {
        await this.#changed.wait(signal);
      } else {
        next++;
        if (this.transfer !== null) {
          await this.transfer(view);
        }
        yield { view };
      }
    }
  }

  reject(number: number): void {
    this.rejected.push(number);
    this.wrong.delete(number);
  }

  configChanged(): void {}
}
