import { rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import type { BlockStore } from '../blocks/blockStore.ts';
import type { CollectionHistory } from '../privateData/collectionHistory.ts';
import { isHashedNamespace, isPrivateNamespace } from '#fabric/state/namespaces.ts';
import type { StateDatabase } from '../state/stateDatabase.ts';
import { SnapshotError } from './snapshotError.ts';
import { SnapshotFileWriter } from './snapshotFile.ts';
import {
  ADDITIONAL_FILE,
  additionalJson,
  SIGNABLE_FILE,
  signableJson,
  SNAPSHOT_FILES,
  type SnapshotMetadata,
  STATE_DATABASE,
  verifySnapshot,
} from './snapshotMetadata.ts';
import { StateRecordWriter } from './stateRecords.ts';

/** The folder of completed snapshots below Fabric's `ledger.snapshots.rootDir`. */
export function snapshotFolder(root: string, channelId: string, lastBlock: number): string {
  return join(root, 'completed', channelId, String(lastBlock));
}

/**
 * Writes a snapshot of a channel with the same files and hashes as Fabric (core/ledger/kvledger/snapshot.go). Two peers at the same
 * height write the same bytes, apart from `last_block_commit_hash`. No block may be committed meanwhile. The folder is created
 * atomically.
 *
 * @param folder must not exist yet
 * @param modules `collections` may be omitted only if no chaincode of the channel ever had collections
 * @throws SnapshotError `exists`, `empty`
 */
export async function exportSnapshot(
  folder: string,
  modules: {
    readonly blocks: Pick<BlockStore, 'channelId' | 'height' | 'lastHash' | 'previousHash' | 'txIds'>;
    readonly state: StateDatabase;
    readonly collections?: CollectionHistory;
  },
  commitHash: Uint8Array,
): Promise<SnapshotMetadata> {
  const { blocks, state } = modules;
  const lastBlock = blocks.height - 1;
  const savepoint = await state.savepoint();
  if (lastBlock < 0 || savepoint?.block !== lastBlock) {
    const at = savepoint === null ? 'before the first block' : `at block ${savepoint.block}`;
    throw new SnapshotError('empty', `the state database is ${at}, but the last block is ${lastBlock}`);
  }
  if ((await stat(folder).catch(nullIfMissing)) !== null) {
    throw new SnapshotError('exists', `${folder} already exists`);
  }
  const partial = `${folder}.partial`;
  await rm(partial, { recursive: true, force: true });
  makeFolder(partial);
  const hashes = {
    ...(await exportTxIds(partial, blocks.txIds())),
    ...(await exportCollections(partial, modules.collections)),
    ...(await exportState(partial, state)),
  };
  const signable = signableJson({
    channel_name: blocks.channelId,
    last_block_number: lastBlock,
    last_block_hash: Buffer.from(blocks.lastHash).toString('hex'),
    previous_block_hash: Buffer.from(blocks.previousHash).toString('hex'),
    snapshot_files_raw_hashes: hashes,
    state_db_type: state.kind === 'couchdb' ? 'CouchDB' : STATE_DATABASE,
  });
  await writeText(join(partial, SIGNABLE_FILE), signable);
  await writeText(join(partial, ADDITIONAL_FILE), additionalJson(signable, commitHash));
  await syncFolder(partial);
  await rename(partial, folder);
  await syncFolder(dirname(folder));
  return verifySnapshot(folder);
}

async function exportTxIds(folder: string, txIds: AsyncIterable<string>): Promise<Record<string, string>> {
  const writer = new CountedWriter(folder, SNAPSHOT_FILES.txIds);
  for await (const txId of txIds) {
    await (await writer.next()).text(txId);
  }
  return writer.done();
}

async function exportCollections(
  folder: string,
  collections: CollectionHistory | undefined,
): Promise<Record<string, string>> {
  const writer = new CountedWriter(folder, SNAPSHOT_FILES.collections);
  for await (const [key, value] of collections?.entries() ?? []) {
    const data = await writer.next();
    await data.bytes(key);
    await data.bytes(value);
  }
  return writer.done();
}

/** Exports public state and the hashes of private state. Private state itself is not part of a snapshot. */
async function exportState(folder: string, state: StateDatabase): Promise<Record<string, string>> {
  const publicState = new StateRecordWriter(folder, SNAPSHOT_FILES.publicState);
  const hashes = new StateRecordWriter(folder, SNAPSHOT_FILES.privateHashes);
  for await (const entry of state.scan((namespace) => !isPrivateNamespace(namespace))) {
    await (isHashedNamespace(entry.namespace) ? hashes : publicState).add(entry);
  }
  return { ...(await publicState.done()), ...(await hashes.done()) };
}

/** Writes a data file and a second file with the number of its entries. Without entries, it creates neither. */
class CountedWriter {
  readonly #folder: string;
  readonly #names: readonly [string, string];
  #data: SnapshotFileWriter | null = null;
  #count = 0;

  constructor(folder: string, names: readonly [string, string]) {
    this.#folder = folder;
    this.#names = names;
  }

  async next(): Promise<SnapshotFileWriter> {
    this.#data ??= await SnapshotFileWriter.create(join(this.#folder, this.#names[0]));
    this.#count++;
    return this.#data;
  }

  async done(): Promise<Record<string, string>> {
    if (this.#data === null) {
      return {};
    }
    const counts = await SnapshotFileWriter.create(join(this.#folder, this.#names[1]));
    await counts.number(this.#count);
    return { [this.#names[0]]: await this.#data.done(), [this.#names[1]]: await counts.done() };
  }
}

async function writeText(path: string, text: string): Promise<void> {
  await writeFile(path, text, { flag: 'wx', mode: 0o444, flush: true });
}
