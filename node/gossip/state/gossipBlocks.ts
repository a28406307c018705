import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import type { BlockSource, FedChain } from '#node/deliver/blockSource.ts';
import { type Clock, sleep } from '#base/clock.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { textOfError } from '#base/errorText.ts';
import { PayloadBuffer } from './payloadBuffer.ts';

export interface GossipBlocksOptions {
  /** `peer.deliveryclient.blockGossipEnabled`: whether this peer passes on what it takes from an orderer. */
  readonly spread: boolean;
  /** `peer.gossip.state.blockBufferSize`: how far ahead of the ledger blocks of other peers are kept. */
  readonly bufferSize: number;
}

export interface GossipBlocksModules {
  readonly chain: FedChain;
  readonly clock: Clock;
  /** Used while this peer leads its organisation in the channel. */
  readonly orderers: BlockSource;
  /** Resolves with the reason if the block must not be passed on. */
  readonly whyNotBlock: (block: BlockView) => Promise<string | null>;
  readonly publish: (block: BlockView) => void;
  readonly onBufferSize: (size: number) => void;
  /** Called when the ledger has refused a block. That block and the dropped blocks must be received again. */
  readonly onRejected: (number: number, dropped: readonly number[]) => void;
  readonly onProblem: (what: string, detail: Readonly<Record<string, unknown>>) => void;
  /** The channel's configuration has changed. */
  readonly onConfig: () => void;
}

/** How many blocks have their source remembered, in case they turn out to be invalid. */
const REMEMBERED = 1000;

/**
 * Yields a channel's blocks in order. They come from an orderer if this peer leads, and from other peers. Blocks from other peers also fill
 * gaps while this peer leads.
 */
export class GossipBlocks implements BlockSource {
  readonly buffer: PayloadBuffer;
  readonly #options: GossipBlocksOptions;
  readonly #modules: GossipBlocksModules;
  readonly #fromOrderer = new Set<number>();
  #leads = false;
  /** Set while blocks are wanted. */
  #running: AbortSignal | null = null;
  #leading: AbortController | null = null;
  /** Resolves when the last stream from the orderers has ended. Never rejects. */
  #led: Promise<void> = Promise.resolve();

  constructor(options: GossipBlocksOptions, modules: GossipBlocksModules) {
    this.#options = options;
    this.#modules = modules;
    this.buffer = new PayloadBuffer(modules.onBufferSize);
    this.buffer.startAt(modules.chain.height);
  }

  async *blocks(signal: AbortSignal): AsyncGenerator<ReceivedBlock, void> {
    this.buffer.startAt(this.#modules.chain.height);
    this.#running = signal;
    this.#follow();
    try {
      for (let block = await this.buffer.take(signal); block !== null; block = await this.buffer.take(signal)) {
        yield block;
      }
    } finally {
      this.#running = null;
      this.#follow();
    }
  }

  /** Whether this peer takes blocks from the orderers from now on. */
  set leads(leads: boolean) {
    if (leads !== this.#leads) {
      this.#leads = leads;
      this.#follow();
    }
  }

  /** Takes a block of another peer, unless it is too far ahead. Returns whether it is needed. */
  offer(block: ReceivedBlock): boolean {
    const { height } = this.#modules.chain;
    return block.view.number - height < this.#options.bufferSize && this.buffer.add(block);
  }

  reject(number: number, reason: string): void {
    const isFromOrderer = this.#fromOrderer.has(number);
    // Drop all buffered blocks, because the blocks after an invalid block may come from the same sender.
    this.#fromOrderer.clear();
    this.#modules.onRejected(number, this.buffer.clear());
    if (isFromOrderer) {
      this.#modules.orderers.reject(number, reason);
    }
  }

  configChanged(): void {
    this.#modules.orderers.configChanged();
    this.#modules.onConfig();
  }

  /** Starts to take blocks from the orderers, or stops. */
  #follow(): void {
    const running = this.#running;
    this.#leading?.abort();
    this.#leading = null;
    if (running !== null && !running.aborted && this.#leads) {
      const leading = new AbortController();
      running.addEventListener('abort', () => leading.abort(), { once: true, signal: leading.signal });
      this.#leading = leading;
      // Only one stream may run at a time.
      this.#led = this.#led.then(() => this.#lead(leading.signal));
    }
  }

  /** Never rejects. */
  async #lead(signal: AbortSignal): Promise<void> {
    if (signal.aborted) {
      return;
    }
    try {
      for await (const block of this.#modules.orderers.blocks(signal)) {
        await this.buffer.room(2 * this.#options.bufferSize, signal);
        if (signal.aborted) {
          return;
        }
        if (this.#options.spread) {
          // Publish first, because the checks of the transactions keep this thread busy for a while.
          await this.#publish(block.view, signal);
        }
        const { number } = block.view;
        if (this.buffer.add(block)) {
          this.#fromOrderer.add(number);
          this.#fromOrderer.delete(number - REMEMBERED);
        }
      }
    } catch (error) {
      this.#modules.onProblem('cannot take blocks from the orderers', { reason: textOfError(error) });
    }
  }

  /**
   * Checks the block before it is forwarded, because other peers must not receive a block that this peer's ledger will refuse. Never
   * rejects.
   */
  async #publish(block: BlockView, signal: AbortSignal): Promise<void> {
    try {
      if (!signal.aborted && (await this.#modules.whyNotBlock(block)) === null) {
        this.#modules.publish(block);
        // Yield, because the connections send the block only in the next turn of the event loop.
        await sleep(0, signal, this.#modules.clock);
      }
    } catch (error) {
      this.#modules.onProblem('cannot pass on a block', { block: block.number, reason: textOfError(error) });
    }
  }
}
