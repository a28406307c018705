import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import type { BootstrapInfo } from '#fabric/blockFiles/bootstrapInfo.ts';
import { checkedChannelId } from '#fabric/blockFiles/channelId.ts';
import { BlockStore } from '../blocks/blockStore.ts';
import { CollectionHistory } from '../privateData/collectionHistory.ts';
import type { BlockToLive } from '#fabric/privateData/privateData.ts';
import { loadSnapshotHashes, type SnapshotHash } from '../privateData/snapshotHashes.ts';
import { collectionOf, hashedKeyBytes } from '#fabric/state/namespaces.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import type { StateDatabase } from '../state/stateDatabase.ts';
import { SnapshotError } from './snapshotError.ts';
import { SnapshotFileReader } from './snapshotFile.ts';
import {
  ADDITIONAL_FILE,
  readMetadata,
  SIGNABLE_FILE,
  SNAPSHOT_FILES,
  type SnapshotMetadata,
  verifySnapshot,
} from './snapshotMetadata.ts';
import { readStateRecords } from './stateRecords.ts';

export interface JoinModules {
  /** An empty database. */
  readonly state: StateDatabase;
  /** Called after the collection history is loaded. */
  readonly blockToLive: (history: CollectionHistory) => BlockToLive;
  /** Whether this peer is eligible for a collection's data of a block. Such data counts as missing. */
  readonly eligible: (
    history: CollectionHistory,
  ) => (namespace: string, collection: string, block: number) => boolean | Promise<boolean>;
}

/** The folders of the new ledger's stores. */
export interface JoinFolders {
  /** For `BlockStore.open`. */
  readonly blocks: string;
  /** For `PrivateDataStore.open`, `CollectionHistory.open` and {@link joinedFrom}. */
  readonly privateData: string;
}

/** The initial content of a ledger that is created without its first blocks. */
export interface SnapshotContent {
  readonly channelId: string;
  readonly metadataFiles: { readonly signable: Uint8Array; readonly additional: Uint8Array };
  readonly boot: BootstrapInfo;
  readonly collections: AsyncIterable<readonly [key: Uint8Array, value: Uint8Array]>;
  readonly hashes: AsyncIterable<SnapshotHash>;
  /** Without private data. */
  readonly state: AsyncIterable<VersionedEntry>;
  /** The last block that the state includes. If it is after the snapshot, the caller stores the blocks in between. */
  readonly stateBlock: number;
  readonly txIds: AsyncIterable<string>;
}

/**
 * Creates a channel's ledger from a snapshot (of FTL, or of a Go peer with LevelDB or CouchDB): transaction IDs, state, hashes of private
 * state (whose data then counts as missing) and the collection history. The channel exists once this resolves. After an earlier crash,
 * remove its folders and join the channel again.
 *
 * Compare `snapshot_hash` with other peers first, because the hash alone proves only that the snapshot is complete.
 *
 * @returns the metadata, which {@link joinedFrom} also returns later; the commit hash chain continues from `last_block_commit_hash`
 * @throws SnapshotError, BlockStoreError, PrivateDataError, StateError
 */
export async function joinFromSnapshot(
  folder: string,
  folders: JoinFolders,
  modules: JoinModules,
): Promise<SnapshotMetadata> {
  const { metadata, content } = await readSnapshot(folder);
  await loadSnapshot(content, folders, modules);
  return metadata;
}

/** Verifies a snapshot's files. Their content is read when it is used. @throws SnapshotError */
export async function readSnapshot(
  folder: string,
): Promise<{ readonly metadata: SnapshotMetadata; readonly content: SnapshotContent }> {
  const metadata = await verifySnapshot(folder);
  const lastBlock = metadata.last_block_number;
  const has = (names: readonly [string, string]) => names[0] in metadata.snapshot_files_raw_hashes;
  const { collections, privateHashes, txIds } = SNAPSHOT_FILES;
  const content = {
    channelId: metadata.channel_name,
    metadataFiles: {
      signable: await readFile(join(folder, SIGNABLE_FILE)),
      additional: await readFile(join(folder, ADDITIONAL_FILE)),
    },
    boot: {
      lastBlock,
      lastHash: new Uint8Array(Buffer.from(metadata.last_block_hash, 'hex')),
      previousHash: new Uint8Array(Buffer.from(metadata.previous_block_hash, 'hex')),
    },
    collections: has(collections) ? readPairs(folder) : none<never>(),
    hashes: has(privateHashes) ? snapshotHashesOf(readStateRecords(folder, privateHashes)) : none<never>(),
    state: readState(folder, has),
    stateBlock: lastBlock,
    txIds: has(txIds) ? readTxIds(folder) : none<never>(),
  };
  return { metadata, content };
}

/** Fills the stores of a new ledger. @throws as {@link joinFromSnapshot} */
export async function loadSnapshot(
  content: SnapshotContent,
  folders: JoinFolders,
  modules: JoinModules,
): Promise<void> {
  const { channelId, boot } = content;
  const history = await CollectionHistory.open(folders.privateData, channelId);
  try {
    if (!(await history.isEmpty())) {
      throw new SnapshotError('exists', `${folders.privateData} already contains collections of channel ${channelId}`);
    }
    await history.load(content.collections);
    await loadSnapshotHashes(folders.privateData, channelId, boot.lastBlock, content.hashes, {
      blockToLive: modules.blockToLive(history),
      eligible: modules.eligible(history),
    });
  } finally {
    await history.close();
  }
  // As in Fabric, the savepoint has the highest transaction number, because no transaction of that block is applied again.
  await modules.state.load(content.state, { block: content.stateBlock, tx: Number.MAX_SAFE_INTEGER });
  await rememberJoin(folders.privateData, content);
  // The block store is created last, because the channel does not exist without it.
  await BlockStore.createFromSnapshot(folders.blocks, channelId, boot, content.txIds);
}

/** The metadata of the snapshot that a channel was joined from, or null if it began with block 0. @throws SnapshotError `malformed` */
export async function joinedFrom(privateDataFolder: string, channelId: string): Promise<SnapshotMetadata | null> {
  try {
    return await readMetadata(joinFolder(privateDataFolder, channelId));
  } catch (error) {
    if (error instanceof SnapshotError && error.code === 'missing_file') {
      return null;
    }
    throw error;
  }
}

function joinFolder(privateDataFolder: string, channelId: string): string {
  return join(privateDataFolder, 'joinedFrom', checkedChannelId(channelId));
}

async function rememberJoin(privateDataFolder: string, { channelId, metadataFiles }: SnapshotContent): Promise<void> {
  const to = joinFolder(privateDataFolder, channelId);
  await mkdir(to, { recursive: true });
  await writeFile(join(to, SIGNABLE_FILE), metadataFiles.signable, { flush: true });
  await writeFile(join(to, ADDITIONAL_FILE), metadataFiles.additional, { flush: true });
  await syncFolder(to);
}

async function* none<T>(): AsyncGenerator<T> {}

async function* readState(
  folder: string,
  has: (names: readonly [string, string]) => boolean,
): AsyncGenerator<VersionedEntry> {
  for (const names of [SNAPSHOT_FILES.publicState, SNAPSHOT_FILES.privateHashes]) {
    if (has(names)) {
      yield* readStateRecords(folder, names);
    }
  }
}

/** @param entries of the namespaces of hashes @throws SnapshotError `malformed` */
export async function* snapshotHashesOf(entries: AsyncIterable<VersionedEntry>): AsyncGenerator<SnapshotHash> {
  for await (const { namespace: derived, key, value, version } of entries) {
    const parts = collectionOf(derived);
    if (parts === null) {
      throw new SnapshotError('malformed', `${derived} is not a namespace of private data hashes`);
    }
    yield { ...parts, keyHash: hashedKeyBytes(key), valueHash: value, block: version.block, tx: version.tx };
  }
}

async function* readTxIds(folder: string): AsyncGenerator<string> {
  yield* readCounted(folder, SNAPSHOT_FILES.txIds, (data) => data.text());
}

async function* readPairs(folder: string): AsyncGenerator<readonly [Uint8Array, Uint8Array]> {
  yield* readCounted(folder, SNAPSHOT_FILES.collections, async (data) => [await data.bytes(), await data.bytes()]);
}

async function* readCounted<T>(
  folder: string,
  names: readonly [string, string],
  read: (data: SnapshotFileReader) => Promise<T>,
): AsyncGenerator<T> {
  await using counts = await SnapshotFileReader.open(join(folder, names[1]));
  const count = await counts.number();
  await using data = await SnapshotFileReader.open(join(folder, names[0]));
  for (let index = 0; index < count; index++) {
    yield await read(data);
  }
}
