import { common, peer } from '@hyperledger/fabric-protos';
import { ClassicLevel } from 'classic-level';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { type LevelOperation, writeBatch } from '../levelBatch.ts';
import {
  decodeHeight,
  encodeHeight,
  type Height,
  heightSize,
  orderedNumberSize,
  readOrderedNumber,
  writeHeight,
  writeOrderedNumber,
} from '#fabric/state/height.ts';
import { levelCall, levelError } from '../state/levelError.ts';
import { StateError } from '#fabric/state/stateError.ts';

const { VALID } = peer.TxValidationCode;
const SAVEPOINT = Buffer.from('s');
const EMPTY = new Uint8Array(0);
/** Number of entries read from LevelDB at once. */
const CHUNK = 256;

export interface HistoryOptions {
  /** Whether each block reaches the disk before `commit` returns; see `LevelStateOptions`. Default false. */
  readonly sync?: boolean;
}

/**
 * Indexes which transactions wrote each key. The values themselves are in the blocks. Stored keys have Fabric's format: namespace, 0x00,
 * length and text of the key, 0x00, block and transaction (core/ledger/kvledger/history/kv_encoding.go).
 */
export class HistoryDatabase implements AsyncDisposable {
  readonly #db: ClassicLevel<Uint8Array, Uint8Array>;
  readonly #sync: boolean;
  #savepoint: Height | null;

  private constructor(db: ClassicLevel<Uint8Array, Uint8Array>, sync: boolean, savepoint: Height | null) {
    this.#db = db;
    this.#sync = sync;
    this.#savepoint = savepoint;
  }

  /**
   * Opens the database, or creates it if it does not exist.
   * @throws StateError `io`, `corrupt`
   */
  static async open(folder: string, options: HistoryOptions = {}): Promise<HistoryDatabase> {
    const db = new ClassicLevel<Uint8Array, Uint8Array>(folder, { keyEncoding: 'view', valueEncoding: 'view' });
    try {
      await db.open();
      const stored = await db.get(SAVEPOINT);
      return new HistoryDatabase(db, options.sync ?? false, stored === undefined ? null : decodeHeight(stored).height);
    } catch (error) {
      await db.close().catch(() => undefined);
      throw levelError(error);
    }
  }

  /**
   * The savepoint, up to which history is complete, or null before the first block. As in Fabric, `tx` is the number of transactions in
   * the block.
   */
  get savepoint(): Height | null {
    return this.#savepoint;
  }

  /** The first block that history lacks, where recovery starts. */
  get nextBlock(): number {
    return this.#savepoint === null ? 0 : this.#savepoint.block + 1;
  }

  /**
   * Stores the writes of a block's valid transactions together with the savepoint.
   *
   * @param codes final TxValidationCode of each transaction
   * @throws StateError `order` if the block is not above the savepoint
   * @throws ProtoError if a valid transaction cannot be decoded, which MVCC rules out
   */
  async commit(block: BlockView, codes: Uint8Array): Promise<void> {
    if (block.number < this.nextBlock) {
      throw new StateError('order', `the history database already has block ${block.number}`);
    }
    const batch: LevelOperation<Uint8Array>[] = [];
    for (const [index, envelope] of block.envelopes.entries()) {
      if (codes[index] !== VALID || envelope.channelHeader.type !== common.HeaderType.ENDORSER_TRANSACTION) {
        continue;
      }
      for (const { namespace, writes } of envelope.transaction.action.readWriteSet.namespaces) {
        for (const { key } of writes) {
          batch.push({ type: 'put', key: placeKey(namespace, key, { block: block.number, tx: index }), value: EMPTY });
        }
      }
    }
    const savepoint = { block: block.number, tx: block.envelopes.length };
    batch.push({ type: 'put', key: SAVEPOINT, value: encodeHeight(savepoint) });
    try {
      await writeBatch(this.#db, batch, { sync: this.#sync });
    } catch (error) {
      throw levelError(error);
    }
    this.#savepoint = savepoint;
  }

  /**
   * Starts history at a channel snapshot. Earlier writes are unknown.
   * @throws StateError `not_empty`
   */
  async startAt(savepoint: Height): Promise<void> {
    if (this.#savepoint !== null) {
      throw new StateError('not_empty', 'the history database is not empty');
    }
    try {
      await this.#db.put(SAVEPOINT, encodeHeight(savepoint), { sync: true } as object);
    } catch (error) {
      throw levelError(error);
    }
    this.#savepoint = savepoint;
  }

  /** Block and transaction of each write of a key, newest first. */
  async *places(namespace: string, key: string): AsyncGenerator<Height, void> {
    const prefix = placeKey(namespace, key, null);
    const end = Buffer.concat([prefix, Buffer.of(0xff)]);
    const iterator = levelCall(() => this.#db.keys({ gte: prefix, lt: end, reverse: true }));
    try {
      for (let keys = await iterator.nextv(CHUNK); keys.length > 0; keys = await iterator.nextv(CHUNK)) {
        for (const stored of keys) {
          const block = readOrderedNumber(stored, prefix.length);
          const tx = readOrderedNumber(stored, block.next);
          if (tx.next !== stored.length) {
            throw new StateError('corrupt', 'invalid entry in the history database');
          }
          yield { block: block.value, tx: tx.value };
        }
      }
    } catch (error) {
      throw levelError(error);
    } finally {
      await iterator.close();
    }
  }

  async close(): Promise<void> {
    await this.#db.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}

/** @param place null for the prefix that all writes of the key share */
function placeKey(namespace: string, key: string, place: Height | null): Buffer {
  const length = Buffer.byteLength(key);
  const prefix = Buffer.byteLength(namespace) + 1 + orderedNumberSize(length) + length + 1;
  const bytes = Buffer.allocUnsafe(prefix + (place === null ? 0 : heightSize(place)));
  const separator = bytes.write(namespace);
  bytes[separator] = 0;
  bytes.write(key, writeOrderedNumber(bytes, separator + 1, length));
  bytes[prefix - 1] = 0;
  if (place !== null) {
    writeHeight(bytes, prefix, place);
  }
  return bytes;
}
