import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { BlocksToLive, expirySource } from './blockExpiry.ts';
import { blockToLiveBy } from './blockCollections.ts';
import { readFormerHeight } from './blocks/formerHeight.ts';
import { applyState, hasNewTxId, purgedKeys, purgeMarkers } from './blockUpdates.ts';
import { completeReplay } from './checkpointRecovery.ts';
import { LedgerError } from './ledgerError.ts';
import { recoverDatabases, lastCommitHash, type RecoveryProgress } from './ledgerRecovery.ts';
import { forgetOtherState, LEDGER_FOLDERS, type LedgerStores, openStores, type StoreOptions } from './ledgerStores.ts';
import type { MvccOptions, MvccResult } from '#fabric/validation/mvcc/mvcc.ts';
import { addPrivateUpdates, addPurges } from './mvcc/privateUpdates.ts';
import { validateAndPrepare } from '#fabric/validation/mvcc/validateAndPrepare.ts';
import { lateUpdates } from './privateData/lateUpdates.ts';
import type { MissingOfBlock, MissingPrivateData, TxPrivateData } from '#fabric/privateData/privateData.ts';
import { exportSnapshot } from './snapshots/exportSnapshot.ts';
import { joinFromSnapshot } from './snapshots/joinFromSnapshot.ts';
import { SnapshotError } from './snapshots/snapshotError.ts';
import { type SnapshotMetadata, verifySnapshot } from './snapshots/snapshotMetadata.ts';
import { LevelStateDatabase } from './state/levelStateDatabase.ts';
import { CONFIG_KEY, CONFIG_NAMESPACE } from '#fabric/state/namespaces.ts';

export interface PeerLedgerOptions extends StoreOptions {
  /** Called while databases recover from the block files. */
  readonly onRecovery?: RecoveryProgress;
}

/** A fully validated block and its updates. */
export interface PreparedBlock {
  /** With validation codes and commit hash in its metadata. */
  readonly block: BlockView;
  readonly result: MvccResult;
  readonly commitHash: Uint8Array | null;
  /** The private data that this peer has. */
  readonly privateData: readonly TxPrivateData[];
  /** Private data that valid transactions refer to by hash and that this peer does not have. */
  readonly missingPrivateData: readonly MissingPrivateData[];
}

export type LedgerStep = 'blockStore' | 'privateData' | 'state' | 'history';
export type RunStep = (step: LedgerStep, run: () => Promise<void>) => Promise<void>;

/**
 * One channel's ledger: blocks, world state, history.
 *
 * The block files are the source of truth. A block is committed once it is in them. The databases follow, and each has a savepoint. If
 * the process was killed between two steps, the databases that are behind recover from the files when the ledger is opened, with the
 * validation codes stored there.
 */
export class PeerLedger implements AsyncDisposable {
  readonly channelId: string;
  readonly blocks: LedgerStores['blocks'];
  readonly privateData: LedgerStores['privateData'];
  readonly collections: LedgerStores['collections'];
  readonly state: LedgerStores['state'];
  /** Null if the ledger keeps no history. */
  readonly history: LedgerStores['history'];
  readonly #stores: LedgerStores;
  #commitHash: Uint8Array | null;
  #failed: unknown = null;
  #writing: Promise<void> = Promise.resolve();
  #closing: Promise<void> | null = null;
  /** Loaded on first use. */
  #blocksToLive: BlocksToLive | null = null;

  private constructor(options: PeerLedgerOptions, stores: LedgerStores, commitHash: Uint8Array | null) {
    this.channelId = options.channelId;
    this.blocks = stores.blocks;
    this.privateData = stores.privateData;
    this.collections = stores.collections;
    this.state = stores.state;
    this.history = stores.history;
    this.#stores = stores;
    this.#commitHash = commitHash;
  }

  /**
   * Opens a ledger, or creates it if it does not exist, and recovers databases that are behind the block files.
   * @throws LedgerError, BlockStoreError, StateError, PrivateDataError
   */
  static async open(options: PeerLedgerOptions): Promise<PeerLedger> {
    const stores = await openStores(options);
    try {
      stores.privateData.alignWith(stores.blocks.height, await readFormerHeight(stores.blocks.files.folder));
      await recoverDatabases(stores, options.onRecovery ?? (() => {}));
      await completeReplay(stores);
      await forgetOtherState(options);
      return new PeerLedger(options, stores, await lastCommitHash(stores, options));
    } catch (error) {
      await stores.close().catch(() => {});
      throw error;
    }
  }

  /**
   * Creates a ledger in an empty folder from a snapshot of FTL or of a Go peer. The ledger continues with the next block. Compare the
   * snapshot's hash with other peers first, because the hash alone proves only that the snapshot is complete.
   * @throws SnapshotError, BlockStoreError, StateError, PrivateDataError
   */
  static async join(folder: string, snapshot: string): Promise<SnapshotMetadata> {
    if ((await channelsIn(folder)).length > 0) {
      throw new SnapshotError('exists', `${folder} already contains a ledger`);
    }
    const { channel_name: channelId } = await verifySnapshot(snapshot);
    makeFolder(join(folder, LEDGER_FOLDERS.state));
    await using state = await LevelStateDatabase.open(join(folder, LEDGER_FOLDERS.state, channelId));
    return await joinFromSnapshot(
      snapshot,
      { blocks: join(folder, LEDGER_FOLDERS.blocks), privateData: folder },
      {
        state,
        blockToLive: blockToLiveBy,
        eligible: () => () => false,
      },
    );
  }

  /** Number of the next block. */
  get height(): number {
    return this.blocks.height;
  }

  /** The first block that the ledger would read if it were opened after a kill. */
  get replayFrom(): number {
    return Math.min(this.blocks.height - 1, this.#stores.checkpoints?.height ?? Infinity);
  }

  /** The height and hash that the next block must follow. */
  get tip(): { readonly height: number; readonly hash: Uint8Array | null } {
    return { height: this.blocks.height, hash: this.blocks.lastHash.length === 0 ? null : this.blocks.lastHash };
  }

  /** Commit hash of the last block, or null before block 1 and for a channel whose chain started without commit hashes. */
  get commitHash(): Uint8Array | null {
    return this.#commitHash;
  }

  /** The channel's current configuration, a serialised `common.ConfigEnvelope`, or null for an empty ledger. */
  async configEnvelope(): Promise<Uint8Array | null> {
    return (await this.state.get(CONFIG_NAMESPACE, CONFIG_KEY))?.value ?? null;
  }

  /** Runs MVCC on the next block against the state. Writes nothing. */
  validateReads(block: BlockView, codes: Uint8Array, options?: MvccOptions): Promise<MvccResult> {
    return validateAndPrepare(block, codes, this.state, options);
  }

  /**
   * Commits the next block: first to the block files, then to the databases. After a failure, the databases may be behind the block
   * files, so the ledger accepts no more blocks until it is reopened.
   *
   * @throws LedgerError `failed`, and errors of the stores
   */
  commit(prepared: PreparedBlock, runStep: RunStep = (_, run) => run()): Promise<void> {
    return this.#write(() => this.#commit(prepared, runStep));
  }

  /**
   * Adds private data of older blocks that was checked against their hashes (`privateData/hashCheck.ts`), and applies to the state what no
   * later transaction has changed.
   * @param inVain data that no peer had
   * @throws LedgerError `failed`, and errors of the stores
   */
  reconcile(
    found: readonly { readonly block: number; readonly data: readonly TxPrivateData[] }[],
    inVain: readonly MissingOfBlock[],
  ): Promise<void> {
    return this.#write(async () => {
      // Write the state first, so that after a crash before the next write the data still counts as missing and is fetched again.
      const updates = await lateUpdates(found, this.state);
      if (!updates.isEmpty) {
        await this.state.apply(updates, null);
        await this.#stores.checkpoints?.changedByLateData(found.map(({ block }) => block));
      }
      await this.privateData.reconcile(found, inVain);
    });
  }

  /** Runs one change at a time. */
  #write(change: () => Promise<void>): Promise<void> {
    const done = this.#writing.then(() => {
      if (this.#failed !== null) {
        throw new LedgerError('failed', 'failed to write an earlier block. Reopen the ledger', {
          cause: this.#failed,
        });
      }
      return change();
    });
    this.#writing = done.catch(() => {});
    return done;
  }

  async #commit(prepared: PreparedBlock, runStep: RunStep): Promise<void> {
    const { block, result, privateData, missingPrivateData } = prepared;
    const { blocks, history } = this;
    // This call throws if a state read has failed, because such a failure may have changed a validation code.
    await this.state.savepoint();
    // The block was rolled back, or the process was killed after it stored the private data. The stored private data is used.
    const ahead = this.privateData.height > block.number;
    if (ahead) {
      await this.privateData.recommit(block, missingPrivateData, purgeMarkers(result.purges));
    }
    const data = ahead ? await this.privateData.ofBlock(block.number) : privateData;
    // Throws if private data does not match the hash in the block. Nothing has been written yet.
    await addPrivateUpdates(block, result, data, this.state, { verifyHashes: !ahead });
    addPurges(await purgedKeys(result.purges, this.#stores), result.updates);
    const lives = (this.#blocksToLive ??= await BlocksToLive.of(this.#stores));
    await lives.addExpired(block.number, result, expirySource(this.#stores));
    try {
      // Private data is written first, because it is the only data that cannot be rebuilt from the blocks.
      if (!ahead) {
        await runStep('privateData', () =>
          this.privateData.commit(block.number, data, missingPrivateData, purgeMarkers(result.purges)),
        );
      }
      await runStep('blockStore', () => blocks.append(block, (tx) => hasNewTxId(block, result.codes, tx)));
      await runStep('state', async () => lives.define(await applyState(block, result, this.#stores)));
      this.#stores.checkpoints?.changed();
      if (history !== null) {
        await runStep('history', () => history.commit(block, result.codes));
      }
      await this.privateData.removePurged(block.number);
    } catch (error) {
      this.#failed = error;
      throw error;
    }
    this.#commitHash = prepared.commitHash;
  }

  /**
   * Writes a snapshot of the channel in Fabric's format. No block may be committed meanwhile.
   * @param folder must not exist yet
   * @throws SnapshotError
   */
  snapshot(folder: string): Promise<SnapshotMetadata> {
    return exportSnapshot(folder, this.#stores, this.#commitHash ?? new Uint8Array(0));
  }

  /** Can be called more than once. */
  close(): Promise<void> {
    this.#closing ??= this.#writing.then(() => this.#stores.close());
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** The channels with block files in a ledger folder of FTL or of a Go peer. */
export async function channelsIn(folder: string): Promise<readonly string[]> {
  const chains = join(folder, LEDGER_FOLDERS.blocks, 'chains');
  const entries = (await readdir(chains, { withFileTypes: true }).catch(nullIfMissing)) ?? [];
  return entries.filter((one) => one.isDirectory()).map(({ name }) => name);
}
