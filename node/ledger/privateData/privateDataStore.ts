import { join } from 'node:path';
import pLimit from 'p-limit';
import { appendTo } from '#base/getOrMake.ts';
import { encodeVarints } from '#base/varint.ts';
import { checkedChannelId } from '#fabric/blockFiles/channelId.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { BlockStore } from '../blocks/blockStore.ts';
import { decodeNumbers } from '../blocks/indexEncoding.ts';
import { writeBatch } from '../levelBatch.ts';
import { dataOperations, missingOperations, purgeOperations } from './commitOperations.ts';
import { applyPurges, expireUpTo, type PurgeAudit } from './expiry.ts';
import { listMissing, makeEligible } from './missingData.ts';
import type {
  BlockToLive,
  MissingOfBlock,
  MissingPrivateData,
  PurgeMarker,
  TxPrivateData,
} from '#fabric/privateData/privateData.ts';
import {
  type DataPlace,
  decodeWrites,
  expiringBlock,
  keepWrites,
  LAST_BLOCK,
  LAST_SNAPSHOT_BLOCK,
  type MissingList,
  placeOfDataKey,
  purgedBy,
} from './privateDataEntries.ts';
import { sha256 } from '#base/sha256.ts';
import { PrivateDataError } from '#fabric/privateData/privateDataError.ts';
import { type Database, key, KeyReader, NOTHING, type Operation, openDatabase, rangeOf } from './privateDatabase.ts';
import { recommitOperations } from './recommit.ts';
import { reconciledOperations } from './reconcile.ts';

export interface PrivateDataOptions {
  /** Number of blocks between two removals of expired and purged data (Fabric: `ledger.pvtdataStore.purgeInterval`). Default 100. */
  readonly purgeInterval: number;
  readonly audit?: PurgeAudit;
}

/** Selects collections. Without a filter, all are returned. */
export type CollectionFilter = (namespace: string, collection: string) => boolean;

/**
 * Private write sets of one channel, `folder/privateData/CHANNEL` (LevelDB with FTL's own layout and the rules of Fabric's
 * core/ledger/pvtdatastorage). The private data of a block is one write, made before the block is stored: {@link commitWithBlock}.
 */
export class PrivateDataStore {
  readonly #db: Database;
  readonly #blockToLive: BlockToLive;
  readonly #options: PrivateDataOptions & { readonly channelId: string };
  #height: number;
  #isHeightStored = true;
  readonly lastSnapshotBlock: number | null;
  /** Runs one change at a time. */
  readonly #next = pLimit(1);

  private constructor(
    options: PrivateDataOptions & { readonly channelId: string },
    modules: { readonly db: Database; readonly blockToLive: BlockToLive },
    at: { readonly height: number; readonly lastSnapshotBlock: number | null },
  ) {
    this.#options = options;
    this.#db = modules.db;
    this.#blockToLive = modules.blockToLive;
    this.#height = at.height;
    this.lastSnapshotBlock = at.lastSnapshotBlock;
  }

  /** @throws PrivateDataError `in_use`, `corrupt` */
  static async open(
    folder: string,
    channelId: string,
    blockToLive: BlockToLive,
    options: Partial<PrivateDataOptions> = {},
  ): Promise<PrivateDataStore> {
    const db = await openDatabase(join(folder, 'privateData', checkedChannelId(channelId)));
    const last = await db.get(LAST_BLOCK);
    const snapshot = await db.get(LAST_SNAPSHOT_BLOCK);
    const store = new PrivateDataStore(
      { purgeInterval: 100, ...options, channelId },
      { db, blockToLive },
      {
        height: last === undefined ? 0 : (decodeNumbers(last)[0] as number) + 1,
        lastSnapshotBlock: snapshot === undefined ? null : (decodeNumbers(snapshot)[0] as number),
      },
    );
    // Completes changes that a crash interrupted.
    await makeEligible(db);
    return store;
  }

  /** Number of the next block to store private data for. */
  get height(): number {
    return this.#height;
  }

  /**
   * Call this after both stores are opened. Private data may be one block ahead, if the process was killed before it stored the block.
   * When that block arrives again, {@link commitWithBlock} keeps the stored data, and the state must be updated from `ofBlock`. If
   * private data is behind, the blocks in between had none.
   * @param formerHeight of the block store before a reset or rollback, which keeps the private data
   * @throws PrivateDataError `wrong_number` if it is further ahead
   */
  alignWith(blockHeight: number, formerHeight = 0): void {
    if (this.#height > Math.max(blockHeight, formerHeight) + 1) {
      throw new PrivateDataError(
        'wrong_number',
        `the private data store has block ${this.#height - 1}, but the block store ends before block ${blockHeight}`,
      );
    }
    // Skip ahead. Private data is synced before its block is appended, so the blocks that the store has not recorded had none.
    this.#height = Math.max(this.#height, blockHeight);
  }

  /**
   * Stores the private data of a block and then the block. After a crash between the two, the data is there and the block has to be
   * delivered again.
   * @throws PrivateDataError, BlockStoreError; on an error, either nothing was stored or only the private data
   */
  async commitWithBlock(
    blocks: BlockStore,
    block: BlockView,
    data: readonly TxPrivateData[],
    missing: readonly MissingPrivateData[],
    purges: readonly PurgeMarker[] = [],
  ): Promise<void> {
    this.alignWith(blocks.height);
    if (this.#height !== block.number + 1) {
      await this.commit(block.number, data, missing, purges);
    }
    await blocks.append(block);
  }

  /**
   * Stores the private data of a block, the list of missing data, and the keys that its valid transactions purged.
   * @throws PrivateDataError `wrong_number`, `malformed`
   */
  async commit(
    block: number,
    data: readonly TxPrivateData[],
    missing: readonly MissingPrivateData[],
    purges: readonly PurgeMarker[] = [],
  ): Promise<void> {
    await this.#next(async () => {
      if (block !== this.#height) {
        throw new PrivateDataError(
          'wrong_number',
          `expected private data of block ${this.#height}, got block ${block}`,
        );
      }
      const operations = [
        ...(await dataOperations(this.#blockToLive, block, data)),
        ...(await missingOperations(this.#blockToLive, block, missing)),
        ...purgeOperations(block, purges),
      ];
      // Most blocks have no private data and need no write, because `alignWith` restores the height.
      if (operations.length > 0) {
        await writeBatch(this.#db, [...operations, lastBlock(block)], { sync: true });
      }
      this.#isHeightStored = operations.length > 0;
      this.#height = block + 1;
      if (block % this.#options.purgeInterval === 0) {
        // Keeps the data that expires with this block, because recovery of its state after a crash needs it.
        await expireUpTo(this.#db, block - 1);
      }
    });
  }

  /**
   * Takes the place of {@link commit} for a block below `height`. Keeps the stored data that the block refers to.
   * @param expected all data that the block's valid transactions refer to
   */
  async recommit(
    block: BlockView,
    expected: readonly MissingPrivateData[],
    purges: readonly PurgeMarker[],
  ): Promise<void> {
    await this.#next(async () => {
      const store = { db: this.#db, blockToLive: this.#blockToLive, wasPurged: this.wasPurged.bind(this) };
      const operations = await recommitOperations(store, block, expected, purges);
      if (operations.length > 0) {
        await writeBatch(this.#db, operations, { sync: true });
      }
    });
  }

  /**
   * Removes purged keys if that is due with this block. Call it once the state has the block, because the recovery of the state finds the
   * names of purged keys only here.
   */
  async removePurged(block: number): Promise<void> {
    const { purgeInterval, channelId, audit } = this.#options;
    if (block % purgeInterval !== 0) {
      return;
    }
    const counts = await this.#next(() =>
      applyPurges(this.#db, (place, name) => audit?.removing(channelId, place, name)),
    );
    if (counts.keys > 0) {
      audit?.removed(channelId, counts);
    }
  }

  /**
   * Private data of a block, by transaction, without expired and purged data.
   * @throws PrivateDataError `not_committed`
   */
  async ofBlock(block: number, filter: CollectionFilter = () => true): Promise<readonly TxPrivateData[]> {
    return this.#read(block, key('d', block), filter);
  }

  /** The private data of a block that is still stored, even if it has expired. @throws PrivateDataError `not_committed` */
  async evenExpired(block: number): Promise<readonly TxPrivateData[]> {
    return this.#read(block, key('d', block), () => true, true);
  }

  /** Private data of one transaction, or null if there is none. */
  async ofTransaction(block: number, tx: number, filter: CollectionFilter = () => true): Promise<TxPrivateData | null> {
    return (await this.#read(block, key('d', block, tx), filter))[0] ?? null;
  }

  /**
   * Data that this peer is eligible for and lacks, latest block first, for at most `maxBlocks` blocks.
   * @param list data that no peer had is in `deprioritized`
   */
  async missing(
    maxBlocks: number,
    options: { readonly list?: MissingList; readonly below?: number } = {},
  ): Promise<readonly MissingOfBlock[]> {
    const { list = 'prioritized', below = this.#height } = options;
    return listMissing(this.#db, list, below, maxBlocks, (place) => this.#expired(place));
  }

  /**
   * Stores data of older blocks that other peers sent. The caller has to check it first (`hashCheck.ts`).
   * @param inVain data that no peer had, and that is requested less often from now on
   */
  async reconcile(
    found: readonly { readonly block: number; readonly data: readonly TxPrivateData[] }[],
    inVain: readonly MissingOfBlock[] = [],
  ): Promise<void> {
    await this.#next(async () => {
      const operations: Operation[] = [];
      for (const { block, data } of found) {
        if (block >= this.#height) {
          throw new PrivateDataError('not_committed', `block ${block} is not committed`);
        }
        operations.push(...(await dataOperations(this.#blockToLive, block, data, this.#height)));
      }
      operations.push(...(await reconciledOperations(this.#db, found, inVain)));
      await this.#db.batch(operations, { sync: true });
    });
  }

  /**
   * Call this when a new definition makes this peer's organisation a member of collections. The peer becomes eligible for their data up
   * to and including that block.
   */
  async becameEligible(
    block: number,
    collections: readonly { readonly namespace: string; readonly collection: string }[],
  ): Promise<void> {
    await this.#next(async () => {
      const events = collections.map(({ namespace, collection }): Operation => {
        return { type: 'put', key: key('v', block, namespace, collection), value: NOTHING };
      });
      await this.#db.batch(events, { sync: true });
      await makeEligible(this.#db);
    });
  }

  /** The key with this hash, or null if this peer does not have it. */
  async keyOf(namespace: string, collection: string, keyHash: Uint8Array): Promise<string | null> {
    const range = rangeOf(key('h', namespace, collection, keyHash));
    for await (const value of this.#db.values({ ...range, limit: 1 })) {
      return Buffer.from(value.buffer, value.byteOffset, value.length).toString();
    }
    return null;
  }

  /** Value hashes by key hash (hex) from the snapshot, for one collection in a transaction before the snapshot. */
  async snapshotHashes(place: DataPlace): Promise<ReadonlyMap<string, Uint8Array>> {
    const prefix = key('k', place.block, place.tx, place.namespace, place.collection);
    const hashes = new Map<string, Uint8Array>();
    for await (const [at, value] of this.#db.iterator(rangeOf(prefix))) {
      hashes.set(Buffer.from(at.subarray(prefix.length)).toString('hex'), value);
    }
    return hashes;
  }

  /** All key hashes from the snapshot for a block before it, except for expired ones that were already removed. */
  async snapshotHashesOfBlock(block: number): Promise<readonly (Omit<DataPlace, 'tx'> & { keyHash: Uint8Array })[]> {
    const hashes: (Omit<DataPlace, 'tx'> & { keyHash: Uint8Array })[] = [];
    for await (const at of this.#db.keys(rangeOf(key('k', block)))) {
      const reader = new KeyReader(at);
      reader.number();
      reader.number();
      hashes.push({ block, namespace: reader.name(), collection: reader.name(), keyHash: reader.rest() });
    }
    return hashes;
  }

  /** Whether a transaction purged the key after the data at that position was written. */
  async wasPurged(place: DataPlace, keyHash: Uint8Array): Promise<boolean> {
    const marker = await this.#db.get(key('p', place.namespace, place.collection, keyHash));
    return marker !== undefined && purgedBy(marker, place);
  }

  async close(): Promise<void> {
    await this.#next(async () => {
      try {
        if (!this.#isHeightStored) {
          this.#isHeightStored = true;
          await writeBatch(this.#db, [lastBlock(this.#height - 1)]);
        }
      } finally {
        await this.#db.close();
      }
    });
  }

  async #read(
    block: number,
    prefix: Uint8Array,
    filter: CollectionFilter,
    expired = false,
  ): Promise<readonly TxPrivateData[]> {
    if (block >= this.#height) {
      throw new PrivateDataError(
        'not_committed',
        `block ${block} is not committed yet, the next one is ${this.#height}`,
      );
    }
    const byTx = new Map<number, { namespace: string; collection: string; rwset: Uint8Array }[]>();
    for await (const [at, value] of this.#db.iterator(rangeOf(prefix))) {
      const place = placeOfDataKey(at);
      const { tx, namespace, collection } = place;
      if (filter(namespace, collection) && (expired || !(await this.#expired(place)))) {
        appendTo(byTx, tx, { namespace, collection, rwset: await this.#withoutPurged(place, value) });
      }
    }
    return [...byTx].map(([tx, collections]) => ({ tx, collections }));
  }

  /** Hides purged keys immediately. The next removal deletes them from the database. */
  async #withoutPurged(place: DataPlace, rwset: Uint8Array): Promise<Uint8Array> {
    const latest = await this.#db.get(key('c', place.namespace, place.collection));
    if (latest === undefined || !purgedBy(latest, place)) {
      return rwset;
    }
    const set = decodeWrites(rwset);
    const purged = new Set<string>();
    for (const write of set.getWritesList()) {
      if (await this.wasPurged(place, sha256(write.getKey()))) {
        purged.add(write.getKey());
      }
    }
    return keepWrites(set, (write) => !purged.has(write.getKey()));
  }

  async #expired(place: Omit<DataPlace, 'tx'>): Promise<boolean> {
    const expires = await expiringBlock(this.#blockToLive, place);
    return expires !== null && expires < this.#height;
  }
}

function lastBlock(block: number): Operation {
  return { type: 'put', key: LAST_BLOCK, value: encodeVarints([block]) };
}
