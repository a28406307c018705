import { ClassicLevel } from 'classic-level';
import { type LevelOperation, writeBatch } from '../levelBatch.ts';
import { decodeHeight, encodeHeight, type Height } from '#fabric/state/height.ts';
import { levelCall, levelError } from './levelError.ts';
import {
  CHUNK,
  DATA,
  dataKey,
  entryOf,
  type Level,
  LevelReader,
  LevelStateSnapshot,
  SAVEPOINT,
  SharedSnapshot,
} from './levelStateReader.ts';
import { collectionOf } from '#fabric/state/namespaces.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import type { StateDatabase, StateSnapshot } from './stateDatabase.ts';
import { StateError } from '#fabric/state/stateError.ts';
import type { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { encodeStoredValue } from './storedValue.ts';

type Operation = LevelOperation<string>;

/** First character that sorts after the keys of data. */
const AFTER_DATA = 'e';
const METADATA_USED = 'm';
const AFTER_METADATA_USED = 'n';
const EMPTY = new Uint8Array(0);
const LOAD_BYTES = 4 * 1024 * 1024;

export interface LevelStateOptions {
  /**
   * Whether each batch is synced to disk before `apply` resolves. Off by default, because LevelDB keeps the order of its writes. A power
   * failure loses only the last writes, including their savepoint, and they are recovered from the blocks. (A killed process loses
   * nothing.)
   */
  readonly sync?: boolean;
  /** Size of LevelDB's block cache in bytes. Default 8 MiB, as in Fabric. The operating system caches the files too. */
  readonly cacheBytes?: number;
}

/** World state in LevelDB, with one folder per channel. The layout is FTL's own, see `storedValue.ts` for values. */
export class LevelStateDatabase extends LevelReader implements StateDatabase {
  readonly kind = 'leveldb';
  readonly #db: Level;
  readonly #sync: boolean;
  readonly #metadataUsed: Set<string>;
  #savepoint: Height | null;
  /** Block of the last batch that was passed to `apply`, whether it is written yet or not. */
  #lastBlock: number;
  #writes: Promise<void> = Promise.resolve();
  /** Snapshot of the current state, created on first use. */
  #shared: SharedSnapshot | null = null;

  private constructor(db: Level, sync: boolean, metadataUsed: Set<string>, savepoint: Height | null) {
    super(db, metadataUsed, undefined);
    this.#db = db;
    this.#sync = sync;
    this.#metadataUsed = metadataUsed;
    this.#savepoint = savepoint;
    this.#lastBlock = savepoint?.block ?? -1;
  }

  /**
   * Opens the database, or creates it if it does not exist.
   * @throws StateError `io` (e.g. because another process has opened it), `corrupt`
   */
  static async open(folder: string, options: LevelStateOptions = {}): Promise<LevelStateDatabase> {
    const db: Level = new ClassicLevel(folder, {
      keyEncoding: 'utf8',
      valueEncoding: 'view',
      cacheSize: options.cacheBytes ?? 8 * 1024 * 1024,
      // With random keys, half this buffer size costs a sixth more CPU in compactions, and twice the size saves nothing.
      writeBufferSize: 8 * 1024 * 1024,
    });
    try {
      await db.open();
      const used = await db.keys({ gte: METADATA_USED, lt: AFTER_METADATA_USED }).all();
      const stored = await db.get(SAVEPOINT);
      return new LevelStateDatabase(
        db,
        options.sync ?? false,
        new Set(used.map((key) => key.slice(METADATA_USED.length))),
        stored === undefined ? null : decodeHeight(stored).height,
      );
    } catch (error) {
      await db.close().catch(() => undefined);
      throw levelError(error);
    }
  }

  async apply(updates: StateUpdates, height: Height | null): Promise<void> {
    if (height !== null && height.block <= this.#lastBlock) {
      throw new StateError('order', `block ${height.block} is not newer than the last block ${this.#lastBlock}`);
    }
    const operations: Operation[] = [];
    for (const namespace of updates.namespacesWithMetadata()) {
      if (!this.#metadataUsed.has(namespace)) {
        this.#metadataUsed.add(namespace);
        operations.push({ type: 'put', key: METADATA_USED + namespace, value: EMPTY });
      }
    }
    for (const [name, changes] of updates.namespaces()) {
      for (const [key, { value, metadata, version }] of changes) {
        operations.push(
          value === null
            ? { type: 'del', key: dataKey(name, key) }
            : { type: 'put', key: dataKey(name, key), value: encodeStoredValue(value, metadata, version) },
        );
      }
    }
    if (height !== null) {
      operations.push({ type: 'put', key: SAVEPOINT, value: encodeHeight(height) });
      this.#lastBlock = height.block;
    }
    await this.#write(operations);
    this.#savepoint = height ?? this.#savepoint;
  }

  async savepoint(): Promise<Height | null> {
    return this.#savepoint;
  }

  /** All callers between two batches share one LevelDB snapshot, because a peer simulates a hundred transactions per block. */
  snapshot(): StateSnapshot {
    try {
      this.#shared ??= SharedSnapshot.take(this.#db);
      return new LevelStateSnapshot(this.#db, this.#metadataUsed, this.#shared);
    } catch (error) {
      throw levelError(error);
    }
  }

  async *scan(wanted: (namespace: string) => boolean = () => true): AsyncIterable<VersionedEntry> {
    let current: string | null = null;
    const iterator = levelCall(() => this.#db.iterator({ gte: DATA, lt: AFTER_DATA }));
    try {
      for (let entries = await iterator.nextv(CHUNK); entries.length > 0; entries = await iterator.nextv(CHUNK)) {
        for (const [stored, value] of entries) {
          const at = stored.indexOf('\0');
          const namespace = stored.slice(DATA.length, at);
          if (namespace !== current) {
            current = namespace;
            if (!wanted(namespace)) {
              iterator.seek(`${stored.slice(0, at)}\x01`);
              break;
            }
          }
          yield entryOf(namespace, stored, value);
        }
      }
    } catch (error) {
      throw levelError(error);
    } finally {
      await iterator.close();
    }
  }

  async load(entries: AsyncIterable<VersionedEntry> | Iterable<VersionedEntry>, savepoint: Height): Promise<void> {
    if (this.#lastBlock >= 0 || (await this.#db.keys({ limit: 1 }).all()).length > 0) {
      throw new StateError('not_empty', 'state can only be loaded into an empty database');
    }
    let operations: Operation[] = [];
    let bytes = 0;
    for await (const { namespace, key, value, metadata, version } of entries) {
      if (metadata !== null) {
        const chaincode = collectionOf(namespace)?.namespace ?? namespace;
        if (!this.#metadataUsed.has(chaincode)) {
          this.#metadataUsed.add(chaincode);
          operations.push({ type: 'put', key: METADATA_USED + chaincode, value: EMPTY });
        }
      }
      const stored = encodeStoredValue(value, metadata, version);
      operations.push({ type: 'put', key: dataKey(namespace, key), value: stored });
      bytes += stored.length + key.length;
      if (bytes >= LOAD_BYTES) {
        await this.#write(operations);
        operations = [];
        bytes = 0;
      }
    }
    operations.push({ type: 'put', key: SAVEPOINT, value: encodeHeight(savepoint) });
    await this.#write(operations);
    this.#savepoint = savepoint;
    this.#lastBlock = savepoint.block;
  }

  async close(): Promise<void> {
    await this.#writes.catch(() => undefined);
    await this.#db.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** Writes one batch after the other, because LevelDB's threads do not keep the order. After a failure, no further batch is written. */
  #write(operations: Operation[]): Promise<void> {
    this.#writes = this.#writeAfter(this.#writes, operations);
    return this.#writes;
  }

  async #writeAfter(before: Promise<void>, operations: Operation[]): Promise<void> {
    await before;
    try {
      await writeBatch(this.#db, operations, { sync: this.#sync });
    } catch (error) {
      throw levelError(error);
    } finally {
      // Snapshots taken after the write has resolved must include the batch.
      const shared = this.#shared;
      this.#shared = null;
      await shared?.retire();
    }
  }
}
