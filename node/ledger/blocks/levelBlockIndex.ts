import { mkdir } from 'node:fs/promises';
import { ClassicLevel } from 'classic-level';
import { encodeVarints } from '#base/varint.ts';
import { type LevelOperation, writeBatch } from '../levelBatch.ts';
import type { BlockIndex, IndexedBlock, KnownTx } from '#fabric/blockFiles/blockIndex.ts';
import type { EnvelopePlace } from '#fabric/blockFiles/blockRecord.ts';
import type { RecordPlace } from '#fabric/blockFiles/blockScan.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { decodeNumbers, keyOf, orderedNumber } from './indexEncoding.ts';

type Database = ClassicLevel<Uint8Array, Uint8Array>;
type Put = LevelOperation<Uint8Array>;

const SAVEPOINT = keyOf('s');
const FORMAT = keyOf('f');
const SNAPSHOT = keyOf('b');
const DURABLE = keyOf('u');
/** Format of this index. An index with another format is rebuilt from the block files. */
const CURRENT_FORMAT = encodeVarints([1]);
const NOTHING = new Uint8Array(0);
/** Maximum number of entries in one write. */
const BATCH = 10_000;
/** Transaction IDs are prefixed with their length, so that they sort as in Fabric's own index and in its snapshots. */
const TX = 't';

/** The last indexed block. */
export interface Savepoint {
  readonly number: number;
  readonly hash: Uint8Array;
  readonly previousHash: Uint8Array;
  readonly place: RecordPlace;
}

/** The index entry of one block. */
interface BlockEntry {
  readonly place: RecordPlace;
  readonly hash: Uint8Array;
  readonly previousHash: Uint8Array;
  /** The envelopes' positions: the offset of the first envelope from the record's start, then lengths and gaps. */
  readonly envelopes: readonly EnvelopePlace[];
}

/**
 * The index of one channel in LevelDB. Keys: `n` + number → position, hashes and positions of envelopes; `h` + hash → number; `t` +
 * length + ID → block, position and code of the first occurrence, or empty if the ID came from a snapshot; `s`: savepoint; `b`: exists if
 * all IDs of a snapshot were imported; `u`: height below which all blocks are synced. Each block is one write, which is not synced,
 * because missing entries are recovered from the block files after a crash.
 */
export class LevelBlockIndex implements BlockIndex {
  readonly #db: Database;

  private constructor(db: Database) {
    this.#db = db;
  }

  /** @throws BlockStoreError `in_use` if this process or another one has already opened it */
  static async open(folder: string): Promise<LevelBlockIndex> {
    await mkdir(folder, { recursive: true });
    const db: Database = new ClassicLevel(folder, { keyEncoding: 'view', valueEncoding: 'view', compression: false });
    try {
      await db.open();
    } catch (error) {
      const cause = (error as Error).cause as { code?: string } | undefined;
      if (cause?.code === 'LEVEL_LOCKED') {
        throw new BlockStoreError('in_use', `${folder} is already open`, { cause: error });
      }
      throw new BlockStoreError('corrupt', `failed to open the index ${folder}`, { cause: error });
    }
    const index = new LevelBlockIndex(db);
    const format = await db.get(FORMAT);
    if (format === undefined || Buffer.compare(format, CURRENT_FORMAT) !== 0) {
      await index.truncate(0);
      await db.put(FORMAT, CURRENT_FORMAT);
    }
    return index;
  }

  async savepoint(): Promise<Savepoint | null> {
    const bytes = await this.#db.get(SAVEPOINT);
    if (bytes === undefined) {
      return null;
    }
    const [number] = decodeNumbers(bytes) as [number];
    const entry = await this.#entry(number);
    if (entry === null) {
      throw new BlockStoreError('corrupt', `the index has no entry for its last block ${number}`);
    }
    return { number, hash: entry.hash, previousHash: entry.previousHash, place: entry.place };
  }

  /** The height below which all blocks are synced to the files, or null if unknown. */
  async durableHeight(): Promise<number | null> {
    const bytes = await this.#db.get(DURABLE);
    return bytes === undefined ? null : (decodeNumbers(bytes)[0] as number);
  }

  /** Call this after the files were synced. */
  async setDurableHeight(height: number, options: { readonly sync?: boolean } = {}): Promise<void> {
    await this.#db.put(DURABLE, encodeVarints([height]), options);
  }

  /**
   * Adds the next block. An ID that is already indexed keeps its first occurrence.
   * @param isNew whether the ID of the transaction at this position is known to be in no earlier block, which saves its lookup
   */
  async add(
    block: IndexedBlock,
    durableHeight: number,
    isNew: (index: number) => boolean = () => false,
  ): Promise<void> {
    const doubtful = block.txIds.filter((_, index) => !isNew(index));
    const known = doubtful.length === 0 ? [] : await this.#db.hasMany(doubtful.map(txKey));
    const seen = new Set(doubtful.filter((_, index) => known[index]));
    const puts: Put[] = [
      { type: 'put', key: numberKey(block.number), value: encodeEntry(block) },
      { type: 'put', key: keyOf('h', block.hash), value: encodeVarints([block.number]) },
      { type: 'put', key: SAVEPOINT, value: encodeVarints([block.number]) },
      { type: 'put', key: DURABLE, value: encodeVarints([durableHeight]) },
    ];
    for (const [index, txId] of block.txIds.entries()) {
      if (!seen.has(txId)) {
        seen.add(txId);
        const value = encodeVarints([block.number, index, block.codes[index] as number]);
        puts.push({ type: 'put', key: txKey(txId), value });
      }
    }
    await writeBatch(this.#db, puts);
  }

  /** Removes all blocks from `height` on. Keeps the IDs of a snapshot. */
  async truncate(height: number): Promise<void> {
    const drop: Uint8Array[] = [];
    const flush = async () => {
      await this.#db.batch(drop.map((key) => ({ type: 'del', key })));
      drop.length = 0;
    };
    const prefixes: readonly [string, (value: Uint8Array, key: Uint8Array) => number | undefined][] = [
      ['n', (_, key) => numberOfKey(key)],
      ['h', (value) => decodeNumbers(value)[0]],
      [TX, (value) => decodeNumbers(value)[0]],
    ];
    for (const [prefix, blockOf] of prefixes) {
      for await (const [key, value] of this.#db.iterator(rangeOf(prefix))) {
        const block = blockOf(value, key);
        if (block !== undefined && block >= height) {
          drop.push(key);
        }
        if (drop.length >= BATCH) {
          await flush();
        }
      }
    }
    await flush();
    const last = height > 0 ? await this.#db.get(numberKey(height - 1)) : undefined;
    if (last === undefined) {
      await this.#db.del(SAVEPOINT, { sync: true });
    } else {
      await this.#db.put(SAVEPOINT, encodeVarints([height - 1]), { sync: true });
    }
  }

  /** Whether all IDs of a snapshot were imported. */
  async hasSnapshot(): Promise<boolean> {
    return this.#db.has(SNAPSHOT);
  }

  /** Adds IDs of transactions before a snapshot. Call `snapshotDone` after the last call. */
  async addFromSnapshot(txIds: readonly string[]): Promise<void> {
    await writeBatch(
      this.#db,
      txIds.map((txId): Put => ({ type: 'put', key: txKey(txId), value: NOTHING })),
    );
  }

  /** Records durably that all IDs of a snapshot were imported. */
  async snapshotDone(): Promise<void> {
    await this.#db.put(SNAPSHOT, NOTHING, { sync: true });
  }

  /** Every ID once, in the order of Fabric's index (by length, then by bytes). */
  async *txIds(): AsyncGenerator<string> {
    for await (const key of this.#db.keys(rangeOf(TX))) {
      yield Buffer.from(
        key.buffer,
        key.byteOffset + 2 + (key[1] as number),
        key.length - 2 - (key[1] as number),
      ).toString();
    }
  }

  async place(number: number): Promise<RecordPlace | null> {
    return (await this.#entry(number))?.place ?? null;
  }

  /** Header hash of a block, or null if it is not indexed. */
  async hashOf(number: number): Promise<Uint8Array | null> {
    return (await this.#entry(number))?.hash ?? null;
  }

  async envelopePlace(
    number: number,
    index: number,
  ): Promise<(EnvelopePlace & { readonly record: RecordPlace }) | null> {
    const entry = await this.#entry(number);
    const place = entry?.envelopes[index];
    return entry === null || place === undefined ? null : { ...place, record: entry.place };
  }

  async numberOf(hash: Uint8Array): Promise<number | null> {
    const bytes = await this.#db.get(keyOf('h', hash));
    return bytes === undefined ? null : (decodeNumbers(bytes)[0] as number);
  }

  async transaction(txId: string): Promise<KnownTx | null> {
    const bytes = await this.#db.get(txKey(txId));
    if (bytes === undefined) {
      return null;
    }
    if (bytes.length === 0) {
      return 'before_snapshot';
    }
    const [block, index, code] = decodeNumbers(bytes) as [number, number, number];
    return { block, index, code };
  }

  async hasTransactions(txIds: readonly string[]): Promise<readonly boolean[]> {
    const [only] = txIds;
    if (only !== undefined && txIds.length === 1) {
      // Look up synchronously: each endorsement does this, and it is nearly always served from memory. Another thread costs ten times as
      // much.
      return [this.#db.getSync(txKey(only)) !== undefined];
    }
    return this.#db.hasMany(txIds.map(txKey));
  }

  async close(): Promise<void> {
    await this.#db.close();
  }

  async #entry(number: number): Promise<BlockEntry | null> {
    const bytes = await this.#db.get(numberKey(number));
    return bytes === undefined ? null : decodeEntry(bytes);
  }
}

function txKey(txId: string): Uint8Array {
  const length = Buffer.byteLength(txId);
  if (length === 0 || length > 255) {
    return keyOf(TX, orderedNumber(length), Buffer.from(txId));
  }
  // Faster path for the length that all real IDs have.
  const key = Buffer.allocUnsafe(3 + length);
  key[0] = TX.charCodeAt(0);
  key[1] = 1;
  key[2] = length;
  key.write(txId, 3);
  return key;
}

function numberKey(number: number): Uint8Array {
  return keyOf('n', orderedNumber(number));
}

function numberOfKey(key: Uint8Array): number {
  return key.subarray(2).reduce((value, byte) => value * 256 + byte, 0);
}

function rangeOf(prefix: string): { readonly gte: Uint8Array; readonly lt: Uint8Array } {
  return { gte: keyOf(prefix), lt: Uint8Array.of(prefix.charCodeAt(0) + 1) };
}

/** Encodes both hashes with their lengths, the position, and for each envelope the gap before it and its length. */
function encodeEntry(block: IndexedBlock): Uint8Array {
  const { file, offset, prefix, length } = block.place;
  const numbers = [file, offset, prefix, length];
  let at = 0;
  for (const envelope of block.envelopes) {
    numbers.push(envelope.offset - at, envelope.length);
    at = envelope.offset + envelope.length;
  }
  return Buffer.concat([
    Uint8Array.of(block.hash.length, block.previousHash.length),
    block.hash,
    block.previousHash,
    encodeVarints(numbers),
  ]);
}

function decodeEntry(bytes: Uint8Array): BlockEntry {
  const hashEnd = 2 + (bytes[0] as number);
  const numbersAt = hashEnd + (bytes[1] as number);
  const [file, offset, prefix, length, ...places] = decodeNumbers(bytes.subarray(numbersAt)) as [
    number,
    number,
    number,
    number,
    ...number[],
  ];
  const envelopes: EnvelopePlace[] = [];
  let at = 0;
  for (let i = 0; i < places.length; i += 2) {
    const start = at + (places[i] as number);
    envelopes.push({ offset: start, length: places[i + 1] as number });
    at = start + (places[i + 1] as number);
  }
  return {
    place: { file, offset, prefix, length },
    hash: bytes.slice(2, hashEnd),
    previousHash: bytes.slice(hashEnd, numbersAt),
    envelopes,
  };
}
