import { join } from 'node:path';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { makeFolder } from '#base/makeFolder.ts';
import type { ArchivedFile, ArchiveReader } from '#fabric/blockFiles/archivedFile.ts';
import { BlockFiles } from '#fabric/blockFiles/blockFiles.ts';
import { encodeRecord, recordLength } from '#fabric/blockFiles/blockRecord.ts';
import { type Recovery, recover } from './blockRecovery.ts';
import { endOf, type RecordPlace } from '#fabric/blockFiles/blockScan.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { type BootstrapInfo, readBootstrapInfo, writeBootstrapInfo } from '#fabric/blockFiles/bootstrapInfo.ts';
import { channelFolder } from '#fabric/blockFiles/channelId.ts';
import { indexedBlock } from '#fabric/blockFiles/indexedBlock.ts';
import { hasGoIndex } from './goIndex.ts';
import { LevelBlockIndex } from './levelBlockIndex.ts';
import { type ChainTip, DEFAULT_CACHE_BYTES, StoredBlocks } from '#fabric/blockFiles/storedBlocks.ts';

/**
 * When a block survives a power cut. (It survives a kill of the process as soon as `append` is done.)
 *
 * - `each`: when `append` is done, as in Fabric;
 * - `group`: when `flush` is done, or a later block has filled a file, or `groupBlocks` more blocks were appended. A power cut can lose
 *   only the last blocks, never one in between. Databases that were updated from them may then be ahead of the files;
 * - `never`: when the operating system writes it. For imports that can be repeated.
 */
export type BlockDurability = 'each' | 'group' | 'never';

export interface BlockStoreOptions {
  /** Maximum size of a file, which only a single larger block can exceed. Default 64 MiB, as in Fabric. */
  readonly maxFileBytes: number;
  readonly durability: BlockDurability;
  /** With `group`: number of blocks between two syncs. Default 64. */
  readonly groupBlocks: number;
  /** Size of the block cache in bytes. Default 16 MiB. */
  readonly cacheBytes: number;
  /** Whether appended transactions can be found by their ID. Default true. An orderer never looks up a transaction by ID. */
  readonly indexesTxIds: boolean;
  /** Reads files that were dropped from the disk. Default: none. */
  readonly archive?: ArchiveReader;
  /** The folder of this channel's index. Default `folder/index/CHANNEL`. */
  readonly indexFolder?: string;
}

export const BLOCK_STORE_DEFAULTS: BlockStoreOptions = {
  maxFileBytes: 64 * 1024 * 1024,
  durability: 'each',
  groupBlocks: 64,
  cacheBytes: DEFAULT_CACHE_BYTES,
  indexesTxIds: true,
};

/**
 * One channel's blocks: `folder/chains/CHANNEL/blockfile_NNNNNN` in Fabric's own format, and FTL's own index in LevelDB,
 * `folder/index/CHANNEL`. If the index is deleted, it is rebuilt, unless the channel was joined from a snapshot. Only one process can
 * open the store at a time. Concurrent calls append their blocks one after the other, and do not block reads.
 */
export class BlockStore extends StoredBlocks {
  /** What was found and repaired when the store was opened. */
  readonly recovery: Recovery;
  readonly #options: BlockStoreOptions;
  readonly #index: LevelBlockIndex;
  #file: number;
  #end: number;
  #durableHeight: number;
  #queue: Promise<void> = Promise.resolve();
  #failure: unknown = null;

  private constructor(
    channelId: string,
    options: BlockStoreOptions,
    modules: { readonly files: BlockFiles; readonly index: LevelBlockIndex; readonly boot: BootstrapInfo | null },
    recovery: Recovery & { readonly tip: ChainTip },
  ) {
    const firstBlock = modules.boot === null ? 0 : modules.boot.lastBlock + 1;
    super({ channelId, firstBlock, cacheBytes: options.cacheBytes }, { ...modules, tip: recovery.tip });
    this.recovery = recovery;
    this.#options = options;
    this.#index = modules.index;
    this.#file = recovery.file;
    this.#end = recovery.end;
    this.#durableHeight = recovery.tip.height;
  }

  /**
   * Opens or creates the store of a channel. A partly written block at the end of the last file is truncated, and blocks that the index
   * lacks are read from the files.
   * @throws BlockStoreError `in_use`, `foreign_folder`, `corrupt`, `missing_file`
   */
  static async open(folder: string, channelId: string, options: Partial<BlockStoreOptions> = {}): Promise<BlockStore> {
    const blocks = channelFolder(folder, channelId);
    refuseForeign(folder);
    makeFolder(blocks);
    const files = new BlockFiles(blocks, options.archive);
    const index = await LevelBlockIndex.open(options.indexFolder ?? join(folder, 'index', channelId));
    try {
      const boot = await readBootstrapInfo(blocks);
      const recovery = await recover(files, index, boot);
      return new BlockStore(channelId, { ...BLOCK_STORE_DEFAULTS, ...options }, { files, index, boot }, recovery);
    } catch (error) {
      await index.close();
      await files.close();
      throw error;
    }
  }

  /**
   * Creates a store that begins after a snapshot.
   * @param txIds of all transactions up to the snapshot
   * @throws BlockStoreError `not_empty`
   */
  static async createFromSnapshot(
    folder: string,
    channelId: string,
    boot: BootstrapInfo,
    txIds: AsyncIterable<string>,
  ): Promise<void> {
    const blocks = channelFolder(folder, channelId);
    refuseForeign(folder);
    makeFolder(blocks);
    const index = await LevelBlockIndex.open(join(folder, 'index', channelId));
    try {
      if ((await new BlockFiles(blocks).count()) > 0 || (await readBootstrapInfo(blocks)) !== null) {
        throw new BlockStoreError('not_empty', `${blocks} already contains blocks or a snapshot`);
      }
      let some: string[] = [];
      for await (const txId of txIds) {
        some.push(txId);
        if (some.length === 10_000) {
          await index.addFromSnapshot(some);
          some = [];
        }
      }
      await index.addFromSnapshot(some);
      await index.snapshotDone();
      // Written last, because a store without this file counts as empty, so the snapshot can be imported again.
      await writeBootstrapInfo(blocks, boot);
    } finally {
      await index.close();
    }
  }

  /** Blocks below this height survive a power cut, see {@link BlockDurability}. */
  get durableHeight(): number {
    return this.#durableHeight;
  }

  /**
   * Appends the next block. Use `BlockView.withMetadata` to store the validation codes. Resolves when the block is written, indexed and
   * as durable as the options require. If it throws, nothing was appended.
   * @param isNew whether the ID of the transaction at this position is known to be in no earlier block, which saves its lookup
   * @throws BlockStoreError `wrong_number`, `wrong_previous_hash`, `wrong_data_hash`, `too_large`, `malformed`, `closed`, `failed`
   */
  append(block: BlockView | Uint8Array, isNew?: (index: number) => boolean): Promise<void> {
    const done = this.#queue.then(() => this.#append(block, isNew));
    this.#queue = done.catch(() => undefined);
    return done;
  }

  /** Syncs all appended blocks to disk. */
  flush(): Promise<void> {
    const done = this.#queue.then(() => this.#flush());
    this.#queue = done.catch(() => undefined);
    return done;
  }

  /** The number of block files before the file that holds the last block. These files never change again. */
  async closedFiles(): Promise<number> {
    return this.height > this.firstBlock ? ((await this.#index.place(this.height - 1))?.file ?? 0) : 0;
  }

  /** Describes the block file that holds this block, if the file has a copy in object storage. */
  async archivedFileOf(block: number): Promise<ArchivedFile | null> {
    const place = this.files.hasArchived ? await this.#index.place(block) : null;
    const archived = place === null ? null : await this.files.archived(place.file);
    return archived !== null && block <= archived.last ? archived : null;
  }

  /** Removes a closed file from the disk. Its copy must have been verified. */
  async dropFile(file: number): Promise<void> {
    this.#usable();
    // Sync the index first, so that the store opens without this file after a power cut.
    await this.#index.setDurableHeight(this.#durableHeight, { sync: true });
    await this.files.drop(file);
  }

  /** Every transaction ID once, ordered by length and then by bytes, as in Fabric's snapshots. */
  txIds(): AsyncIterable<string> {
    return this.#index.txIds();
  }

  override async close(): Promise<void> {
    if (this.closed) {
      return;
    }
    await this.#queue;
    if (this.#failure === null && this.#options.durability !== 'never') {
      await this.#flush();
    }
    await super.close();
  }

  async #append(block: BlockView | Uint8Array, isNew?: (index: number) => boolean): Promise<void> {
    this.#usable();
    const view = viewOf(block);
    this.#expectNext(view);
    const { record, envelopes } = encodeRecord(view);
    await this.#makeRoom(record.length);
    const place = this.#placeOf(record);
    try {
      await this.files.write(record, this.#end);
      await this.#syncAsPromised(view.number);
      const indexed = indexedBlock(view, place, envelopes, this.#options.indexesTxIds);
      await this.#index.add(indexed, this.#durableHeight, isNew);
    } catch (error) {
      await this.#undo(error);
      throw error;
    }
    this.#end = endOf(place);
    this.tip = { height: view.number + 1, lastHash: view.hash, previousHash: view.previousHash };
    this.cache.putStored(view, record.subarray(place.prefix));
    this.grew();
  }

  #expectNext(view: BlockView): void {
    if (view.number !== this.height) {
      throw new BlockStoreError('wrong_number', `expected block ${this.height}, got block ${view.number}`);
    }
    if (Buffer.compare(view.previousHash, this.lastHash) !== 0) {
      const expected = Buffer.from(this.lastHash).toString('hex');
      const given = Buffer.from(view.previousHash).toString('hex');
      throw new BlockStoreError(
        'wrong_previous_hash',
        `the previous hash of block ${view.number} is ${given || '(none)'}, expected ${expected || '(none)'}`,
      );
    }
    // This check costs nothing, because the view caches the hash that the verifier computed.
    if (!view.dataHashMatches) {
      throw new BlockStoreError('wrong_data_hash', `the data of block ${view.number} does not match its header`);
    }
  }

  async #makeRoom(bytes: number): Promise<void> {
    if (this.#file < 0) {
      await this.files.startWriting(0);
      this.#file = 0;
      this.#end = 0;
    } else if (this.#end > 0 && this.#end + bytes > this.#options.maxFileBytes) {
      await this.files.startWriting(this.#file + 1);
      this.#durableHeight = this.height;
      this.#file++;
      this.#end = 0;
    }
  }

  #placeOf(record: Uint8Array): RecordPlace {
    const prefix = recordLength(record)!.size;
    return { file: this.#file, offset: this.#end, prefix, length: record.length - prefix };
  }

  async #syncAsPromised(number: number): Promise<void> {
    const { durability, groupBlocks } = this.#options;
    const due = durability === 'each' || (durability === 'group' && number + 1 - this.#durableHeight >= groupBlocks);
    if (due) {
      await this.files.sync();
      this.#durableHeight = number + 1;
    }
  }

  /** Rolls back a failed append. If that fails too, the store becomes read-only. */
  async #undo(cause: unknown): Promise<void> {
    this.#durableHeight = Math.min(this.#durableHeight, this.height);
    try {
      await this.files.truncate(this.#end);
      const savepoint = await this.#index.savepoint();
      if (savepoint !== null && savepoint.number >= this.height) {
        await this.#index.truncate(this.height);
      }
    } catch (error) {
      this.#failure = new AggregateError([cause, error], 'failed to append a block, and failed to roll back');
    }
  }

  async #flush(): Promise<void> {
    this.#usable();
    if (this.#durableHeight < this.height) {
      await this.files.sync();
      this.#durableHeight = this.height;
      await this.#index.setDurableHeight(this.height);
    }
  }

  #usable(): void {
    if (this.closed) {
      throw new BlockStoreError('closed', `the block store of ${this.channelId} is closed`);
    }
    if (this.#failure !== null) {
      throw new BlockStoreError('failed', 'an earlier append failed. Reopen the store', { cause: this.#failure });
    }
  }
}

function viewOf(block: BlockView | Uint8Array): BlockView {
  if (block instanceof BlockView) {
    return block;
  }
  try {
    return BlockView.fromBytes(block);
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new BlockStoreError(cause.code === 'too_large' ? 'too_large' : 'malformed', cause.message, { cause });
    }
    throw cause;
  }
}

/** Refuses the folder of a Go peer, which FTL must not write to. @throws BlockStoreError `foreign_folder` */
export function refuseForeign(folder: string): void {
  if (hasGoIndex(folder)) {
    throw new BlockStoreError('foreign_folder', `${folder} belongs to a Go peer and is read-only`);
  }
}
