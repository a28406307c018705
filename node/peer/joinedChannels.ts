import { readdir } from 'node:fs/promises';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import type { BlockSources } from '#node/deliver/blockSource.ts';
import type { Chains } from '#node/deliver/chain.ts';
import { ArchiveError } from '#node/ledger/archive/objectStore.ts';
import { CHANNEL_ID } from '#fabric/blockFiles/channelId.ts';
import type { RecoveryProgress } from '#node/ledger/ledgerRecovery.ts';
import { readSnapshot } from '#node/ledger/snapshots/joinFromSnapshot.ts';
import { SnapshotError } from '#node/ledger/snapshots/snapshotError.ts';
import { verifySnapshot } from '#node/ledger/snapshots/snapshotMetadata.ts';
import { StateError } from '#fabric/state/stateError.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { recordedText } from '#base/errorText.ts';
import { JoinedChannel, type JoinedChannelModules, type JoinedChannelOptions } from './joinedChannel.ts';
import { createLedgerFromSnapshot } from './joinSnapshot.ts';
import { isDiskError, waitUntilWritable } from './diskErrors.ts';
import type { LedgerFolders } from './ledgerFolders.ts';
import type { PeerChannels } from './peerChannel.ts';
import { PeerChannelError } from './peerChannelError.ts';

export interface JoinedChannelsOptions extends Omit<JoinedChannelOptions, 'channelId' | 'onRecovery'> {
  readonly folders: LedgerFolders;
  /** Delay before the first check whether a failed disk has recovered. Default one second. */
  readonly retryMs?: number;
}

export interface JoinedChannelsModules extends JoinedChannelModules {
  readonly sources: BlockSources;
  /** Called when a channel is open, before it commits its first block, and again when it recovers from a disk error. */
  readonly onOpen?: (channel: JoinedChannel) => void;
  /** Called while a channel's databases are recovered from its blocks. */
  readonly onRecovery?: (channelId: string, progress: Parameters<RecoveryProgress>[0]) => void;
}

/**
 * The channels of a peer, each with its ledger below one folder. One that failed because of a disk error is reopened when the
 * disk has recovered.
 */
export class JoinedChannels implements PeerChannels, Chains {
  readonly #options: JoinedChannelsOptions;
  readonly #modules: JoinedChannelsModules;
  readonly #tellFailure: (channelId: string, error: unknown) => void;
  readonly #channels = new Map<string, JoinedChannel>();
  readonly #joining = new Set<string>();
  #snapshot: { readonly folder: string; readonly done: Promise<void> } | null = null;
  readonly #ending = new AbortController();
  readonly #recovering = new Map<string, Promise<void>>();
  readonly #listeners = new Set<(channel: JoinedChannel) => void>();
  #following = false;
  #closed = false;

  private constructor(options: JoinedChannelsOptions, modules: JoinedChannelsModules) {
    this.#options = options;
    this.#modules = { ...modules, onFailure: (...failure) => this.#failed(...failure) };
    this.#tellFailure = modules.onFailure ?? (() => {});
  }

  /**
   * Opens all channels that the peer has joined and not paused. One that fails to open is reported (`onFailure`) and skipped.
   * Removes a channel whose join was interrupted by a crash. No blocks are committed before {@link start}.
   */
  static async open(options: JoinedChannelsOptions, modules: JoinedChannelsModules): Promise<JoinedChannels> {
    const channels = new JoinedChannels(options, modules);
    await options.folders.removePartial();
    for (const channelId of await options.folders.activeChannels()) {
      try {
        channels.#add(await channels.#open(channelId, null));
      } catch (error) {
        channels.#failed(channelId, error);
      }
    }
    return channels;
  }

  /** Starts to commit blocks, also in channels that are joined later. */
  start(): void {
    this.#following = true;
    for (const channel of this.#channels.values()) {
      channel.follow(this.#modules.sources(channel));
    }
  }

  channel(channelId: string): JoinedChannel | null {
    return this.#channels.get(channelId) ?? null;
  }

  chain(channelId: string): JoinedChannel | null {
    return this.channel(channelId);
  }

  list(): readonly string[] {
    return [...this.#channels.keys()].toSorted();
  }

  /** Calls the listener for each channel that is open, and whenever one is joined or opened again. */
  forEachOpen(listener: (channel: JoinedChannel) => void): void {
    this.#listeners.add(listener);
    this.#channels.forEach((channel) => listener(channel));
  }

  get joiningFromSnapshot(): string | null {
    return this.#snapshot?.folder ?? null;
  }

  async join(genesis: BlockView): Promise<JoinedChannel> {
    this.#refuseWhileBusy();
    const channelId = channelOf(genesis);
    return this.#reserve(channelId, 'cannot create ledger from genesis block', async () => {
      try {
        return await this.#options.folders.construct(channelId, () => this.#open(channelId, genesis));
      } catch (cause) {
        if (cause instanceof CommitError) {
          throw new PeerChannelError('bad_genesis', `cannot create ledger from genesis block: ${cause.message}`, {
            cause,
          });
        }
        throw cause;
      }
    });
  }

  /** @throws PeerChannelError `bad_snapshot`, `exists`, `joining` if it fails before the work starts. Later errors go to `onFailure` */
  async joinBySnapshot(folder: string): Promise<void> {
    this.#refuseWhileBusy();
    const started = Promise.withResolvers<void>();
    this.#snapshot = { folder, done: started.promise };
    try {
      const channelId = await snapshotChannel(folder);
      const done = this.#reserve(channelId, 'error while creating ledger id', () =>
        this.#options.folders.construct(channelId, async () => {
          const { folders, mspId, state = 'leveldb' } = this.#options;
          const { content } = await readSnapshot(folder);
          await createLedgerFromSnapshot(content, folders.ledgers, channelId, { mspId, state });
          return this.#open(channelId, null);
        }),
      );
      // If the channel already exists, this throws at once.
      if (this.#channels.has(channelId)) {
        await done;
      }
      void done
        .then(
          () => undefined,
          (error: unknown) => this.#tellFailure(channelId, error),
        )
        .finally(() => {
          this.#snapshot = null;
          started.resolve();
        });
    } catch (error) {
      this.#snapshot = null;
      started.resolve();
      throw error;
    }
  }

  /** Resolves when no channel is being joined from a snapshot. */
  async snapshotJoined(): Promise<void> {
    await this.#snapshot?.done;
  }

  /** Closes a channel whose state database has lost its data, and opens it again, which rebuilds the state. */
  reopen(channelId: string, error: unknown): void {
    if (this.#channels.has(channelId) && !this.#recovering.has(channelId) && !this.#closed) {
      this.#channels.get(channelId)?.setFailure(recordedText(error));
      this.#failed(channelId, error);
    }
  }

  /** Drains every channel and closes it. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#ending.abort();
    await this.snapshotJoined();
    await Promise.all(this.#recovering.values());
    await Promise.all(Array.from(this.#channels.values(), (channel) => channel.close()));
  }

  #failed(channelId: string, error: unknown): void {
    this.#tellFailure(channelId, error);
    if (this.#mayPass(error) && !this.#recovering.has(channelId)) {
      const recovered = this.#recover(channelId, error).finally(() => this.#recovering.delete(channelId));
      this.#recovering.set(channelId, recovered);
    }
  }

  /** Reopens a failed channel. Until then, it still serves reads. Never rejects. */
  async #recover(channelId: string, cause: unknown): Promise<void> {
    const { folders, retryMs = 1000 } = this.#options;
    const failed = this.#channels.get(channelId);
    const rebuilding: RecoveryProgress = ({ block, height }) =>
      failed?.setFailure(
        `${recordedText(cause)}. The peer is rebuilding the state (block ${block} of ${height - 1}), and resumes by itself`,
      );
    for (let attempt = 1; ; attempt++) {
      try {
        await waitUntilWritable(folders.ledgers, this.#ending.signal, retryMs * Math.min(attempt, 15));
      } catch {
        return;
      }
      try {
        // Close the failed channel: its databases accept no more writes, and no other process can open them while they are open.
        await failed?.close().catch(() => {});
        this.#add(await this.#open(channelId, null, rebuilding));
        return;
      } catch (error) {
        failed?.setFailure(recordedText(error));
        this.#tellFailure(channelId, error);
        if (!this.#mayPass(error)) {
          return;
        }
      }
    }
  }

  /** The disk, the object storage with the blocks that a recovery needs, or CouchDB may work again later. */
  #mayPass(error: unknown): boolean {
    const isOfCouchDb = typeof this.#options.state === 'object' && isStateError(error);
    return isOfCouchDb || isDiskError(error) || (error instanceof ArchiveError && error.code === 'unavailable');
  }

  #refuseWhileBusy(): void {
    if (this.#closed) {
      throw new PeerChannelError('closed', 'the peer is shutting down');
    }
    if (this.#snapshot !== null) {
      throw new PeerChannelError(
        'joining',
        `a ledger is being created from a snapshot at ${this.#snapshot.folder}. Call ledger creation again after it is done.`,
      );
    }
  }

  async #reserve(channelId: string, what: string, make: () => Promise<JoinedChannel>): Promise<JoinedChannel> {
    const there = this.#joining.has(channelId) || (await this.#options.folders.channels()).includes(channelId);
    if (there || this.#joining.has(channelId)) {
      const state = (await this.#options.folders.paused()).includes(channelId) ? 'INACTIVE' : 'ACTIVE';
      throw new PeerChannelError('exists', `${what}: ledger [${channelId}] already exists with state [${state}]`);
    }
    this.#joining.add(channelId);
    try {
      const channel = await make();
      this.#add(channel);
      return channel;
    } finally {
      this.#joining.delete(channelId);
    }
  }

  #open(channelId: string, genesis: BlockView | null, onProgress?: RecoveryProgress): Promise<JoinedChannel> {
    const onRecovery: RecoveryProgress = (progress) => {
      onProgress?.(progress);
      this.#modules.onRecovery?.(channelId, progress);
    };
    return JoinedChannel.open({ ...this.#options, channelId, onRecovery }, this.#modules, genesis);
  }

  #add(channel: JoinedChannel): void {
    this.#channels.set(channel.channelId, channel);
    this.#modules.onOpen?.(channel);
    this.#listeners.forEach((listener) => listener(channel));
    if (this.#following) {
      channel.follow(this.#modules.sources(channel));
    }
  }
}

function isStateError(error: unknown): boolean {
  return error instanceof StateError || (error instanceof Error && isStateError(error.cause));
}

/** @throws PeerChannelError `bad_genesis` */
function channelOf(genesis: BlockView): string {
  try {
    if (genesis.number !== 0 || !isConfigBlock(genesis)) {
      throw new PeerChannelError('bad_genesis', `block ${genesis.number} is not a genesis block`);
    }
    const { channelId } = ChannelBundle.fromBlock(genesis);
    if (!CHANNEL_ID.test(channelId)) {
      throw new PeerChannelError('bad_genesis', `'${channelId.slice(0, 300)}' is not a valid channel ID`);
    }
    return channelId;
  } catch (cause) {
    if (cause instanceof ChannelError || cause instanceof ProtoError) {
      throw new PeerChannelError('bad_genesis', `invalid genesis block: ${cause.message}`, { cause });
    }
    throw cause;
  }
}

/** @throws PeerChannelError `bad_snapshot` */
async function snapshotChannel(folder: string): Promise<string> {
  try {
    if ((await readdir(folder)).length === 0) {
      throw new PeerChannelError('bad_snapshot', `snapshot dir ${folder} is empty`);
    }
    return (await verifySnapshot(folder)).channel_name;
  } catch (cause) {
    if (cause instanceof SnapshotError || (cause as NodeJS.ErrnoException).code !== undefined) {
      throw cause instanceof PeerChannelError
        ? cause
        : new PeerChannelError(
            'bad_snapshot',
            `cannot create ledger from snapshot ${folder}: ${(cause as Error).message}`,
            {
              cause,
            },
          );
    }
    throw cause;
  }
}
