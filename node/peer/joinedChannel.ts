import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockPipeline, type BlockPipelineOptions } from '#node/commit/blockPipeline.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import type { ValidationPlugins } from '#fabric/validation/policies/validationPlugins.ts';
import { CommitError, type CommitErrorCode } from '#fabric/validation/commitError.ts';
import type { BlockSource } from '#node/deliver/blockSource.ts';
import { PeerLedger, type PeerLedgerOptions } from '#node/ledger/peerLedger.ts';
import { TransientStore } from '#node/ledger/privateData/transientStore.ts';
import { QueryExecutor } from '#node/ledger/simulator/queryExecutor.ts';
import { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import { PeerQueries } from '#node/ledger/state/mango/peerQueries.ts';
import type { QueryIndexes } from '#node/ledger/state/richQueries.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { closeAll } from '#base/closeAll.ts';
import { recordedText } from '#base/errorText.ts';
import { Waiters } from '#base/waiters.ts';
import { BlockFeed } from './blockFeed.ts';
import { collectionNames } from './collectionNames.ts';
import type { GatherOptions, IncompleteBlock, PrivateDataSource } from './gatherPrivateData.ts';
import { PrivateDataCoordinator } from './privateDataCoordinator.ts';
import type { LedgerFolders } from './ledgerFolders.ts';
import type { PeerChannel } from './peerChannel.ts';
import { PeerChannelError } from './peerChannelError.ts';
import { SnapshotRequests } from './snapshotRequests.ts';

/** With these errors, the block or its source is at fault, so the peer fetches the block from another source. */
const BAD_BLOCK: ReadonlySet<CommitErrorCode> = new Set<CommitErrorCode>([
  'malformed_block',
  'no_metadata',
  'wrong_channel',
  'unexpected_number',
  'fork',
  'previous_hash',
  'data_hash',
  'block_signature',
]);

export interface JoinedChannelOptions extends Omit<PeerLedgerOptions, 'folder'> {
  readonly folders: LedgerFolders;
  /** The peer's own organisation. */
  readonly mspId: string;
  readonly pipeline?: BlockPipelineOptions;
  /** Whether the peer answers rich queries itself if its state database does not. */
  readonly richQueries?: boolean;
  /** Limits the reads and writes of each simulation. Default: no limit. */
  readonly maxReadWriteSetBytes?: number;
  /** For how many blocks the transient store keeps uncommitted private data. Default 20,000, as in Fabric. */
  readonly transientRetention?: number;
  /** How private data of a block is fetched from other peers. Default: for up to 60 seconds, as in Fabric. */
  readonly privateDataPull?: GatherOptions;
}

export interface JoinedChannelModules {
  readonly tracer: Tracer;
  /** Validation plugins in addition to Fabric's built-in one, keyed by the names that chaincode definitions use. */
  readonly validationPlugins?: ValidationPlugins;
  /** Fetches private data from other peers. By default, the peer fetches none. */
  readonly privateDataSource?: (channelId: string) => PrivateDataSource;
  /** A block is about to be committed without private data that this peer is eligible for. */
  readonly onMissingPrivateData?: (channelId: string, incomplete: IncompleteBlock) => void;
  /** The channel has stopped committing: its disk or databases failed, or it needs a capability that this node does not support. */
  readonly onFailure?: (channelId: string, error: unknown) => void;
  readonly onSnapshot?: (channelId: string, block: number, error: unknown) => void;
}

interface Parts {
  readonly ledger: PeerLedger;
  readonly transientStore: TransientStore;
  readonly coordinator: PrivateDataCoordinator;
  readonly snapshots: SnapshotRequests;
  readonly queries: PeerQueries | null;
  readonly maxReadWriteSetBytes: number | undefined;
}

/**
 * A channel that the peer has joined: its ledger, and the loop that commits blocks.
 *
 * `height` and the listeners report a block when its state can be read too, so that a client that learns of a transaction finds its writes.
 */
export class JoinedChannel implements PeerChannel {
  readonly channelId: string;
  readonly ledger: PeerLedger;
  readonly transientStore: TransientStore;
  readonly snapshots: SnapshotRequests;
  readonly #coordinator: PrivateDataCoordinator;
  readonly #queries: PeerQueries | null;
  readonly #maxReadWriteSetBytes: number | undefined;
  readonly #modules: JoinedChannelModules;
  readonly #listeners = new Set<(block: CommittedBlock) => void>();
  readonly #waiting = new Waiters();
  readonly #stop = new AbortController();
  #pipeline: BlockPipeline | null = null;
  #height: number;
  #joinedBy: CommittedBlock | null = null;
  #source: BlockSource | null = null;
  #following: Promise<void> = Promise.resolve();
  #failure: string | null = null;
  #closing: Promise<void> | null = null;

  private constructor(parts: Parts, modules: JoinedChannelModules) {
    this.channelId = parts.ledger.channelId;
    this.ledger = parts.ledger;
    this.transientStore = parts.transientStore;
    this.snapshots = parts.snapshots;
    this.#coordinator = parts.coordinator;
    this.#queries = parts.queries;
    this.#maxReadWriteSetBytes = parts.maxReadWriteSetBytes;
    this.#modules = modules;
    this.#height = parts.ledger.height;
  }

  /**
   * Opens a channel's ledger, and recovers its databases from its blocks.
   * @param genesis the first block, for a new ledger
   * @throws CommitError, LedgerError, errors of the stores
   */
  static async open(
    options: JoinedChannelOptions,
    modules: JoinedChannelModules,
    genesis: BlockView | null = null,
  ): Promise<JoinedChannel> {
    const { channelId, folders } = options;
    const ledger = await PeerLedger.open({ ...options, folder: folders.ledgers, mayLeaveRemoteState: true });
    let transientStore: TransientStore | null = null;
    let snapshots: SnapshotRequests | null = null;
    try {
      transientStore = await TransientStore.open(folders.root, channelId);
      const requests = await SnapshotRequests.open(
        { channelId, file: folders.snapshotRequests(channelId), root: folders.snapshots },
        { ledger, onDone: (block, error) => modules.onSnapshot?.(channelId, block, error) },
      );
      snapshots = requests;
      const coordinator = new PrivateDataCoordinator(
        {
          mspId: options.mspId,
          transientRetention: options.transientRetention ?? 20_000,
          ...(options.privateDataPull ?? { pullRetryMs: 60_000, skipInvalidTransactions: false }),
        },
        {
          ledger,
          transientStore,
          source: modules.privateDataSource?.(channelId) ?? null,
          mayCommit: () => requests.mayCommit(),
          committed: (block) => requests.committed(block),
          onIncomplete: (incomplete) => modules.onMissingPrivateData?.(channelId, incomplete),
          onMissing: (block, missing) => modules.tracer.privateDataMissing(channelId, block, missing),
        },
      );
      const queries = options.richQueries === true && ledger.state.indexes === undefined ? new PeerQueries() : null;
      const { maxReadWriteSetBytes } = options;
      const channel = new JoinedChannel(
        { ledger, transientStore, coordinator, snapshots: requests, queries, maxReadWriteSetBytes },
        modules,
      );
      const onCommit = (block: CommittedBlock): void => channel.#committed(block);
      channel.#pipeline = await BlockPipeline.open(options.pipeline ?? {}, {
        ledger: coordinator,
        onCommit,
        validationPlugins: modules.validationPlugins ?? {},
      });
      if (genesis !== null) {
        channel.#joinedBy = await channel.#pipeline.commit({ view: genesis });
      }
      if (channel.#pipeline.bundle === null) {
        throw new PeerChannelError(
          'bad_genesis',
          `no channel configuration found in the ledger of channel ${channelId}`,
        );
      }
      return channel;
    } catch (error) {
      await snapshots?.close();
      await transientStore?.close();
      await ledger.close();
      throw error;
    }
  }

  get bundle(): ChannelBundle {
    return this.#running.bundle as ChannelBundle;
  }

  get height(): number {
    return this.#height;
  }

  /** The block that the channel was joined with, which is committed before listeners can be added; null unless the ledger is new. */
  get joinedBy(): CommittedBlock | null {
    return this.#joinedBy;
  }

  get firstBlock(): number {
    return this.ledger.blocks.firstBlock;
  }

  /** Null if the channel answers no rich queries. */
  get indexes(): QueryIndexes | null {
    return this.ledger.state.indexes ?? this.#queries;
  }

  get failure(): string | null {
    return this.#failure;
  }

  /** Sets `failure` on a channel that is being replaced. The channel keeps answering requests until its replacement is open. */
  setFailure(reason: string): void {
    this.#failure = reason;
  }

  block(number: number): Promise<BlockView | null> {
    return number < this.#height ? this.ledger.blocks.byNumber(number) : Promise.resolve(null);
  }

  async waitForBlock(number: number, signal: AbortSignal): Promise<void> {
    while (number >= this.#height) {
      signal.throwIfAborted();
      if (this.#closing !== null) {
        throw new PeerChannelError('closed', `channel ${this.channelId} is closed`);
      }
      await this.#waiting.wait(signal);
    }
  }

  async simulator(txId: string): Promise<TxSimulator> {
    return new TxSimulator({ txId, maxBytes: this.#maxReadWriteSetBytes }, this.#queryModules());
  }

  async query(): Promise<QueryExecutor> {
    return new QueryExecutor({ txId: '' }, this.#queryModules());
  }

  hasTransaction(txId: string): Promise<boolean> {
    return this.ledger.blocks.hasTxId(txId);
  }

  onCommit(listener: (block: CommittedBlock) => void): () => void {
    // Wrap the listener, so that a listener that is registered twice is called twice.
    const entry = (block: CommittedBlock): void => listener(block);
    this.#listeners.add(entry);
    return () => this.#listeners.delete(entry);
  }

  /** Starts to commit blocks from a source. Call this once. */
  follow(source: BlockSource): void {
    this.#source = source;
    this.#following = this.#follow(source);
  }

  /** Stops committing after the blocks in progress, and closes the ledger. May be called again. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#stop.abort();
    this.#coordinator.stop();
    await this.#following;
    this.#waiting.wake();
    await closeAll([this.snapshots, this.#coordinator, this.transientStore, this.ledger]);
  }

  get #running(): BlockPipeline {
    if (this.#pipeline === null) {
      throw new PeerChannelError('closed', `channel ${this.channelId} is not open`);
    }
    return this.#pipeline;
  }

  #queryModules() {
    const state = this.ledger.state.snapshot();
    return { state, collections: collectionNames(() => this.bundle), queries: this.#queries?.on(state) };
  }

  async #follow(source: BlockSource): Promise<void> {
    while (!this.#stop.signal.aborted) {
      const walk = new AbortController();
      const stop = (): void => walk.abort();
      this.#stop.signal.addEventListener('abort', stop, { once: true });
      const feed = new BlockFeed(source.blocks(walk.signal));
      try {
        while (await feed.ready()) {
          // The loop only drives the pipeline. The commit listeners report the blocks.
          for await (const _ of this.#running.run(feed.run())) {
          }
        }
        return;
      } catch (error) {
        if (this.#stop.signal.aborted) {
          return;
        }
        if (!(error instanceof CommitError && BAD_BLOCK.has(error.code))) {
          this.#failure = recordedText(error);
          this.#modules.onFailure?.(this.channelId, error);
          return;
        }
        source.reject(error.block ?? this.#height, error.message);
      } finally {
        stop();
        await feed.close();
        this.#stop.signal.removeEventListener('abort', stop);
      }
    }
  }

  #committed(block: CommittedBlock): void {
    this.#height = block.number + 1;
    this.#modules.tracer.commit(block);
    if (block.isConfig && block.number > 0) {
      this.#modules.tracer.configUpdate(this.channelId, block.view, this.bundle.sequence);
      this.#source?.configChanged();
    }
    this.#waiting.wake();
    for (const listener of this.#listeners) {
      listener(block);
    }
  }
}
