import { getOrMake } from '#base/getOrMake.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import type { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { Waiters } from '#base/waiters.ts';
import { lastConfigOf } from './blockWriter.ts';
import { checkUsable } from './messageProcessor.ts';
import { OrdererError, rejecting } from '#fabric/ordering/ordererError.ts';
import type { OrdererMetrics } from './ordererMetrics.ts';

/** Hooks around the append of a configuration block. */
export interface ConfigListener {
  /** If it rejects, the block is not appended. */
  before(next: ChannelBundle): Promise<void>;
  after(block: BlockView): void;
}

/** A channel's blocks, at least the first, and the configuration in force after them (Fabric, `multichannel.ledgerResources`). */
export class ChannelLedger {
  readonly channelId: string;
  readonly #store: BlockStore;
  readonly #metrics: OrdererMetrics | null;
  readonly #waiting = new Waiters();
  readonly #bundles = new WeakMap<BlockView, ChannelBundle>();
  #listener: ConfigListener | null = null;
  #lastBlock: BlockView;
  #bundle: ChannelBundle;
  #closed = false;
  #hasGrown = false;

  private constructor(store: BlockStore, metrics: OrdererMetrics | null, lastBlock: BlockView, bundle: ChannelBundle) {
    this.channelId = store.channelId;
    this.#store = store;
    this.#metrics = metrics;
    this.#lastBlock = lastBlock;
    this.#bundle = bundle;
    metrics?.blocks.height(store.channelId, store.height);
  }

  /** @throws BlockStoreError, OrdererError `corrupt` or `config_rejected` */
  static async open(store: BlockStore, metrics: OrdererMetrics | null): Promise<ChannelLedger> {
    const last = await blockOf(store, store.height - 1);
    return new ChannelLedger(store, metrics, last, usableBundle(await blockOf(store, lastConfigOf(last)), store));
  }

  /** Starts an empty store with a channel's first block. @throws as `open`; errors of the disk */
  static async create(store: BlockStore, genesis: BlockView, metrics: OrdererMetrics | null): Promise<ChannelLedger> {
    const bundle = usableBundle(genesis, store);
    await measuredAppend(store, genesis, metrics);
    await store.flush();
    return new ChannelLedger(store, metrics, genesis, bundle);
  }

  get height(): number {
    return this.#lastBlock.number + 1;
  }

  get lastBlock(): BlockView {
    return this.#lastBlock;
  }

  /** Whether a block was appended since the ledger was opened. */
  get hasGrown(): boolean {
    return this.#hasGrown;
  }

  /** The configuration in force. */
  get bundle(): ChannelBundle {
    return this.#bundle;
  }

  listen(listener: ConfigListener): void {
    this.#listener = listener;
  }

  block(number: number): Promise<BlockView | null> {
    return this.#store.byNumber(number);
  }

  async waitForBlock(number: number, signal: AbortSignal): Promise<void> {
    while (this.height <= number) {
      signal.throwIfAborted();
      if (this.#closed) {
        throw new OrdererError('unavailable', 'chain is stopped');
      }
      await this.#waiting.wait(signal);
    }
  }

  /** The configuration in a new block; null for a block of transactions. @throws OrdererError `config_rejected` */
  bundleOf(block: BlockView): ChannelBundle | null {
    const bundle = this.recordedBundleOf(block);
    rejecting(`error checking bundle for channel: ${this.channelId}`, () => bundle?.requireAccepted());
    return bundle;
  }

  /** Like `bundleOf`, but also takes a configuration that only older releases accept. */
  recordedBundleOf(block: BlockView): ChannelBundle | null {
    return isConfigBlock(block) ? getOrMake(this.#bundles, block, () => usableBundle(block, this)) : null;
  }

  /**
   * Appends a signed block. A configuration takes effect with its block. A failed append leaves nothing behind.
   * @param next the result of `bundleOf(block)`, if the caller has it
   * @returns whether the block survives a power failure
   */
  async append(block: BlockView, next = this.bundleOf(block)): Promise<boolean> {
    if (next !== null) {
      await this.#listener?.before(next);
    }
    await measuredAppend(this.#store, block, this.#metrics);
    this.#lastBlock = block;
    this.#hasGrown = true;
    this.#bundle = next ?? this.#bundle;
    this.#waiting.wake();
    if (next !== null) {
      this.#listener?.after(block);
    }
    return this.#store.durableHeight > block.number;
  }

  /** Makes all blocks survive a power failure. */
  flush(): Promise<void> {
    return this.#store.flush();
  }

  close(): Promise<void> {
    this.#closed = true;
    this.#waiting.wake();
    return this.#store.close();
  }
}

/** @throws OrdererError `config_rejected` */
export function usableBundle(block: BlockView, { channelId }: { readonly channelId: string }): ChannelBundle {
  const context = `error checking bundle for channel: ${channelId}`;
  const bundle = rejecting(context, () => ChannelBundle.fromBlock(block));
  checkUsable(bundle, context);
  return bundle;
}

async function measuredAppend(store: BlockStore, block: BlockView, metrics: OrdererMetrics | null): Promise<void> {
  const started = performance.now();
  await store.append(block);
  metrics?.blocks.committed(store.channelId, store.height, (performance.now() - started) / 1000);
}

async function blockOf(store: BlockStore, number: number): Promise<BlockView> {
  const block = await store.byNumber(number);
  if (block === null) {
    throw new OrdererError('corrupt', `block ${number} of channel ${store.channelId} does not exist`);
  }
  return block;
}
