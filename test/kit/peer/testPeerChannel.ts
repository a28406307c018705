import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockPipeline } from '#node/commit/blockPipeline.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import type { ValidationPlugins } from '#fabric/validation/policies/validationPlugins.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import { TransientStore } from '#node/ledger/privateData/transientStore.ts';
import { type CollectionNames, QueryExecutor, type QueryModules } from '#node/ledger/simulator/queryExecutor.ts';
import { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import { collectionNames } from '#node/peer/collectionNames.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import { BlockView } from '#fabric/protos/blockView.ts';

/** A peer's channel on a ledger of its own: the test commits its blocks. */
export class TestPeerChannel implements PeerChannel, AsyncDisposable {
  readonly channelId: string;
  readonly ledger: PeerLedger;
  readonly transientStore: TransientStore;
  readonly pipeline: BlockPipeline;
  failure: string | null = null;
  readonly #listeners = new Set<(block: CommittedBlock) => void>();

  private constructor(ledger: PeerLedger, transientStore: TransientStore, pipeline: BlockPipeline) {
    this.channelId = ledger.channelId;
    this.ledger = ledger;
    this.transientStore = transientStore;
    this.pipeline = pipeline;
  }

  static async open(
    folder: string,
    channelId: string,
    validationPlugins: ValidationPlugins = {},
  ): Promise<TestPeerChannel> {
    const ledger = await PeerLedger.open({ folder, channelId, state: 'memory' });
    const pipeline = await BlockPipeline.open({}, { ledger, validationPlugins });
    return new TestPeerChannel(ledger, await TransientStore.open(folder, channelId), pipeline);
  }

  get height(): number {
    return this.ledger.height;
  }

  get firstBlock(): number {
    return this.ledger.blocks.firstBlock;
  }

  get bundle(): ChannelBundle {
    return this.pipeline.bundle as ChannelBundle;
  }

  get collectionNames(): CollectionNames {
    return collectionNames(() => this.bundle);
  }

  block(number: number): Promise<BlockView | null> {
    return this.ledger.blocks.byNumber(number);
  }

  async commit(bytes: Uint8Array, privateData: readonly TxPrivateData[] = []): Promise<CommittedBlock> {
    const committed = await this.pipeline.commit({ view: BlockView.fromBytes(bytes), privateData });
    for (const listener of this.#listeners) {
      listener(committed);
    }
    return committed;
  }

  async waitForBlock(number: number, signal: AbortSignal): Promise<void> {
    for await (const _ of this.ledger.blocks.iterate(number, { follow: true, signal })) {
      return;
    }
    signal.throwIfAborted();
  }

  simulator(txId: string): Promise<TxSimulator> {
    return Promise.resolve(new TxSimulator({ txId }, this.#simulation()));
  }

  query(): Promise<QueryExecutor> {
    return Promise.resolve(new QueryExecutor({ txId: '' }, this.#simulation()));
  }

  hasTransaction(txId: string): Promise<boolean> {
    return this.ledger.blocks.hasTxId(txId);
  }

  onCommit(listener: (block: CommittedBlock) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.transientStore.close();
    await this.ledger.close();
  }

  #simulation(): QueryModules {
    return { state: this.ledger.state.snapshot(), collections: this.collectionNames };
  }
}
