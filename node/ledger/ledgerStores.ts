import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { closeAll } from '#base/closeAll.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { BlockStore, type BlockStoreOptions } from './blocks/blockStore.ts';
import { blockToLiveBy } from './blockCollections.ts';
import { HistoryDatabase } from './history/historyDatabase.ts';
import { LedgerError } from './ledgerError.ts';
import { CollectionHistory } from './privateData/collectionHistory.ts';
import { type PrivateDataOptions, PrivateDataStore } from './privateData/privateDataStore.ts';
import { type CheckpointOptions, CheckpointSchedule } from './state/checkpointSchedule.ts';
import { LevelStateDatabase } from './state/levelStateDatabase.ts';
import { MemoryStateDatabase } from './state/memoryStateDatabase.ts';
import { readStateCheckpoint } from './state/stateCheckpoint.ts';
import type { RemoteState } from './state/remoteState.ts';
import type { StateDatabase } from './state/stateDatabase.ts';
import { StateError } from '#fabric/state/stateError.ts';

/** Folders of a peer's ledgers, with the names that a Go peer uses. Block files have Fabric's format. The databases have FTL's own. */
export const LEDGER_FOLDERS = {
  blocks: 'chains',
  state: 'ftlState',
  checkpoint: 'ftlStateCheckpoint',
  remoteState: 'ftlCouchDb',
  history: 'ftlHistory',
} as const;

/** Size of the block cache. It holds the latest blocks, which peers and clients request. */
const BLOCK_CACHE_BYTES = 2 * 1024 * 1024;

export interface StoreOptions {
  /** The folder of all ledgers of a peer. */
  readonly folder: string;
  readonly channelId: string;
  /**
   * Where the world state is stored. With `memory`, checkpoints are written from time to time and when the ledger is closed. After a
   * crash, the state is rebuilt from the last checkpoint and the blocks after it. Default `leveldb`.
   */
  readonly state?: 'leveldb' | 'memory' | RemoteState;
  /** Whether a channel whose state is in CouchDB may move to a local `state`. A move back has to rebuild CouchDB. Default false. */
  readonly mayLeaveRemoteState?: boolean;
  readonly checkpoints?: CheckpointOptions | undefined;
  /** For a peer with object storage. */
  readonly blockFiles?: Partial<Pick<BlockStoreOptions, 'archive' | 'maxFileBytes'>> | undefined;
  /** Whether to keep the history of each key. Default true. */
  readonly history?: boolean;
  readonly purging?: PrivateDataOptions;
}

/** The stores of a channel's ledger. */
export interface LedgerStores {
  readonly blocks: BlockStore;
  readonly privateData: PrivateDataStore;
  readonly collections: CollectionHistory;
  readonly state: StateDatabase;
  /** Null unless the state is in memory. */
  readonly checkpoints: CheckpointSchedule | null;
  /** Null if the ledger keeps no history. */
  readonly history: HistoryDatabase | null;
  close(): Promise<void>;
}

/** Whether a channel's state is in CouchDB. @param folder of all ledgers of a peer */
export function hasRemoteState(folder: string, channelId: string): boolean {
  return existsSync(join(folder, LEDGER_FOLDERS.remoteState, channelId));
}

/** Opens all stores, or none if one fails. @throws LedgerError `not_there`, BlockStoreError, StateError, PrivateDataError */
export async function openStores(options: StoreOptions): Promise<LedgerStores> {
  const { folder, channelId } = options;
  if (typeof options.state !== 'object' && options.mayLeaveRemoteState !== true && hasRemoteState(folder, channelId)) {
    throw new LedgerError(
      'not_there',
      `the state of channel ${channelId} is in CouchDB, which this command does not use. For a snapshot, ask the running peer with peer snapshot submitrequest. To import blocks, use another folder`,
    );
  }
  makeFolder(folder);
  const opened: { close(): Promise<void> }[] = [];
  const keep = <T extends { close(): Promise<void> }>(one: T): T => {
    opened.push(one);
    return one;
  };
  // Closes the databases before the block files, because they can recover missing blocks from the files.
  const closeOpened = (): Promise<void> => closeAll(opened.toReversed());
  try {
    const blocks = keep(
      await BlockStore.open(join(folder, LEDGER_FOLDERS.blocks), channelId, {
        cacheBytes: BLOCK_CACHE_BYTES,
        ...options.blockFiles,
      }),
    );
    const collections = keep(await CollectionHistory.open(folder, channelId));
    const privateData = keep(
      await PrivateDataStore.open(folder, channelId, blockToLiveBy(collections), options.purging),
    );
    const state = keep(await openState(options, blocks));
    const history =
      options.history === false
        ? null
        : keep(await HistoryDatabase.open(await channelPath(folder, LEDGER_FOLDERS.history, channelId)));
    const checkpoints = state instanceof MemoryStateDatabase ? keep(await scheduleCheckpoints(state, options)) : null;
    return { blocks, privateData, collections, state, checkpoints, history, close: closeOpened };
  } catch (error) {
    await closeOpened().catch(() => {});
    throw error;
  }
}

/**
 * Deletes the state that the channel had before it moved to or from CouchDB. That state misses the private data that arrives late or is
 * purged from now on, so a move back has to rebuild it.
 */
export async function forgetOtherState({ folder, channelId, state }: StoreOptions): Promise<void> {
  const { state: level, checkpoint, remoteState } = LEDGER_FOLDERS;
  const paths =
    typeof state === 'object'
      ? [join(level, channelId), join(checkpoint, channelId), join(checkpoint, `${channelId}_late`)]
      : [join(remoteState, channelId)];
  for (const path of paths) {
    await rm(join(folder, path), { recursive: true, force: true });
  }
}

async function openState(
  { folder, channelId, state }: StoreOptions,
  { firstBlock, height }: BlockStore,
): Promise<StateDatabase> {
  if (typeof state === 'object') {
    return state.open({ folder: join(folder, LEDGER_FOLDERS.remoteState), channelId, firstBlock, height });
  }
  if (state !== 'memory') {
    return LevelStateDatabase.open(await channelPath(folder, LEDGER_FOLDERS.state, channelId));
  }
  try {
    return (
      (await readStateCheckpoint(await channelPath(folder, LEDGER_FOLDERS.checkpoint, channelId))) ??
      new MemoryStateDatabase()
    );
  } catch (error) {
    if (error instanceof StateError && error.code === 'corrupt') {
      // Start with an empty state. The block files are the source of truth, so the state is rebuilt from them.
      return new MemoryStateDatabase();
    }
    throw error;
  }
}

async function scheduleCheckpoints(state: MemoryStateDatabase, options: StoreOptions): Promise<CheckpointSchedule> {
  const { folder, channelId } = options;
  const file = await channelPath(folder, LEDGER_FOLDERS.checkpoint, channelId);
  const height = ((await state.savepoint())?.block ?? -1) + 1;
  return new CheckpointSchedule({ channelId, file, height }, state, options.checkpoints);
}

async function channelPath(folder: string, name: string, channelId: string): Promise<string> {
  await mkdir(join(folder, name), { recursive: true });
  return join(folder, name, channelId);
}
