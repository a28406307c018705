import { getOrMake } from '#base/getOrMake.ts';
import type { Height } from '#fabric/state/height.ts';
import { compareKeys, sortedKeys } from '#fabric/state/keyOrder.ts';
import { collectionOf } from '#fabric/state/namespaces.ts';
import { SortedKeySet } from './sortedKeySet.ts';
import type { StateKey, StatePage, VersionedEntry, VersionedValue } from '#fabric/state/stateReader.ts';
import { firstPage } from '#fabric/state/stateReader.ts';
import { type StateDatabase, type StateSnapshot } from './stateDatabase.ts';
import { StateError } from '#fabric/state/stateError.ts';
import type { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { ValueSlabs } from './valueSlabs.ts';

/** Number of entries that a range reads from the tables at once. */
const CHUNK = 256;

interface Table {
  readonly values: Map<string, VersionedValue>;
  /** Sorted keys, created by the first range query and then kept up to date. */
  order: SortedKeySet | null;
}

/** The previous values of changed keys, for one snapshot. Null if the key did not exist. */
type Undo = Map<string, Map<string, VersionedValue | null>>;

const NO_UNDO: Undo = new Map();

/**
 * World state in hash tables (FastFabric's P-I). It stores nothing on disk. At startup, it is filled from a checkpoint or a channel
 * snapshot and the blocks after it. Values are copied when they are written, so that a few bytes do not keep a whole block in memory.
 */
export class MemoryStateDatabase implements StateDatabase {
  readonly kind = 'memory';
  readonly #tables = new Map<string, Table>();
  readonly #metadataUsed = new Set<string>();
  readonly #snapshots = new Set<MemorySnapshot>();
  readonly #slabs = new ValueSlabs();
  #savepoint: Height | null = null;
  #closed = false;

  async get(namespace: string, key: string): Promise<VersionedValue | null> {
    return this.read(namespace, key, NO_UNDO);
  }

  async getMany(keys: readonly StateKey[]): Promise<(VersionedValue | null)[]> {
    return keys.map(({ namespace, key }) => this.read(namespace, key, NO_UNDO));
  }

  async getVersions(keys: readonly StateKey[]): Promise<(Height | null)[]> {
    return keys.map(({ namespace, key }) => this.read(namespace, key, NO_UNDO)?.version ?? null);
  }

  range(namespace: string, start: string, end: string): AsyncIterable<VersionedEntry> {
    return this.chunks(namespace, start, end, NO_UNDO);
  }

  async page(namespace: string, start: string, end: string, pageSize: number): Promise<StatePage> {
    return firstPage(this.range(namespace, start, end), pageSize);
  }

  mayHaveMetadata(namespace: string): boolean {
    return this.#metadataUsed.has(namespace);
  }

  /** Runs synchronously, so that no reader sees a partly applied batch. */
  async apply(updates: StateUpdates, height: Height | null): Promise<void> {
    this.#check();
    if (height !== null && this.#savepoint !== null && height.block <= this.#savepoint.block) {
      throw new StateError(
        'order',
        `block ${height.block} is not newer than the savepoint at block ${this.#savepoint.block}`,
      );
    }
    for (const namespace of updates.namespacesWithMetadata()) {
      this.#metadataUsed.add(namespace);
    }
    for (const [name, changes] of updates.namespaces()) {
      for (const [key, { value, metadata, version }] of changes) {
        this.#put(name, key, value === null ? null : { value, metadata, version });
      }
    }
    this.#savepoint = height ?? this.#savepoint;
  }

  async savepoint(): Promise<Height | null> {
    this.#check();
    return this.#savepoint;
  }

  snapshot(): StateSnapshot {
    this.#check();
    const snapshot = new MemorySnapshot(this, this.#savepoint, () => this.#snapshots.delete(snapshot));
    this.#snapshots.add(snapshot);
    return snapshot;
  }

  async *scan(wanted: (namespace: string) => boolean = () => true): AsyncIterable<VersionedEntry> {
    const snapshot = this.snapshot();
    try {
      for (const namespace of sortedKeys(this.#tables.keys())) {
        if (wanted(namespace)) {
          yield* snapshot.range(namespace, '', '');
        }
      }
    } finally {
      await snapshot.close();
    }
  }

  /**
   * All entries as of the first call of `next`, in any order and some of them twice. Unlike `scan`, it sorts nothing, so no step takes
   * long, however large the state is and however much changes meanwhile.
   */
  *unordered(): Generator<VersionedEntry, void> {
    this.#check();
    const snapshot = new MemorySnapshot(this, this.#savepoint, () => {});
    const tables = Array.from(this.#tables, ([namespace, { values }]) => ({ namespace, values, size: values.size }));
    this.#snapshots.add(snapshot);
    try {
      for (const { namespace, values, size } of tables) {
        // Take only the first `size` keys. A map keeps the order of insertion, so this skips the keys that were added since.
        for (const [key, found] of values.entries().take(size)) {
          if (snapshot.undo.get(namespace)?.has(key) !== true) {
            yield { namespace, key, ...found };
          }
        }
      }
    } finally {
      this.#snapshots.delete(snapshot);
    }
    this.#check();
    for (const [namespace, keys] of snapshot.undo) {
      for (const [key, before] of keys) {
        if (before !== null) {
          yield { namespace, key, ...before };
        }
      }
    }
  }

  async load(entries: AsyncIterable<VersionedEntry> | Iterable<VersionedEntry>, savepoint: Height): Promise<void> {
    this.#check();
    if (this.#tables.size > 0 || this.#savepoint !== null) {
      throw new StateError('not_empty', 'state can only be loaded into an empty database');
    }
    for await (const { namespace, key, value, metadata, version } of entries) {
      this.#put(namespace, key, { value, metadata, version });
      if (metadata !== null) {
        this.#metadataUsed.add(collectionOf(namespace)?.namespace ?? namespace);
      }
    }
    this.#savepoint = savepoint;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#tables.clear();
    this.#snapshots.clear();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** Internal: the value of a key in the snapshot with this `undo`. */
  read(namespace: string, key: string, undo: Undo): VersionedValue | null {
    this.#check();
    const at = namespace.indexOf('\0');
    if (at >= 0) {
      // As in Fabric's LevelDB, a stored key is namespace, 0x00, key. Everything after the first 0x00 belongs to the key.
      return this.read(namespace.slice(0, at), `${namespace.slice(at + 1)}\0${key}`, undo);
    }
    const before = undo.get(namespace)?.get(key);
    return before === undefined ? (this.#tables.get(namespace)?.values.get(key) ?? null) : before;
  }

  /** Internal: up to `limit` entries of a range in the snapshot with this `undo`. */
  readRange(namespace: string, start: string, end: string, limit: number, undo: Undo): VersionedEntry[] {
    this.#check();
    const at = namespace.indexOf('\0');
    if (at >= 0) {
      const rest = namespace.slice(at + 1);
      const last = end === '' ? `${rest}\x01` : `${rest}\0${end}`;
      return this.readRange(namespace.slice(0, at), `${rest}\0${start}`, last, limit, undo);
    }
    const table = this.#tables.get(namespace);
    const before = undo.get(namespace);
    const entries: VersionedEntry[] = [];
    let from = start;
    for (;;) {
      const wanted = limit - entries.length;
      const present = this.#slice(table, from, end, wanted);
      const full = present.length === wanted;
      const keys = before === undefined ? present : withUndone(present, full, from, end, before);
      for (const key of keys) {
        if (entries.length === limit) {
          return entries;
        }
        const old = before?.get(key);
        const found = old === undefined ? table?.values.get(key) : old;
        if (found !== undefined && found !== null) {
          entries.push({ namespace, key, value: found.value, metadata: found.metadata, version: found.version });
        }
      }
      if (!full || entries.length === limit) {
        return entries;
      }
      // Some of the keys are newer than the snapshot, so entries are still missing. The scan continues after the last key, at that key
      // plus 0x00.
      from = `${present.at(-1)}\0`;
    }
  }

  async *chunks(namespace: string, start: string, end: string, undo: Undo): AsyncIterable<VersionedEntry> {
    let from = start;
    for (;;) {
      const entries = this.readRange(namespace, from, end, CHUNK, undo);
      yield* entries;
      if (entries.length < CHUNK) {
        return;
      }
      from = `${entries.at(-1)?.key}\0`;
    }
  }

  #slice(table: Table | undefined, start: string, end: string, limit: number): string[] {
    if (table === undefined) {
      return [];
    }
    table.order ??= new SortedKeySet(table.values.keys());
    return table.order.slice(start, end, limit);
  }

  #put(namespace: string, key: string, to: VersionedValue | null): void {
    let table = this.#tables.get(namespace);
    const before = table?.values.get(key);
    for (const snapshot of this.#snapshots) {
      snapshot.keep(namespace, key, before ?? null);
    }
    if (to === null) {
      if (table !== undefined && before !== undefined) {
        table.values.delete(key);
        table.order?.delete(key);
        if (table.values.size === 0) {
          this.#tables.delete(namespace);
        }
      }
      return;
    }
    if (table === undefined) {
      table = { values: new Map(), order: null };
      this.#tables.set(namespace, table);
    }
    table.values.set(key, {
      value: this.#slabs.copy(to.value),
      metadata: to.metadata === null ? null : this.#slabs.copy(to.metadata),
      version: to.version,
    });
    if (before === undefined) {
      table.order?.add(key);
    }
  }

  #check(): void {
    if (this.#closed) {
      throw new StateError('closed', 'the state database is closed');
    }
  }
}

/** Keys of the table and keys that exist only in the snapshot, in order, up to the last key of `present`. */
function withUndone(
  present: readonly string[],
  full: boolean,
  from: string,
  end: string,
  before: ReadonlyMap<string, VersionedValue | null>,
): Iterable<string> {
  const last = full ? present.at(-1) : undefined;
  const keys = new Set(present);
  for (const key of before.keys()) {
    const beyond = (end !== '' && compareKeys(key, end) >= 0) || (last !== undefined && compareKeys(key, last) > 0);
    if (!beyond && compareKeys(key, from) >= 0) {
      keys.add(key);
    }
  }
  return keys.size === present.length ? present : sortedKeys(keys);
}

class MemorySnapshot implements StateSnapshot {
  readonly height: Height | null;
  readonly undo: Undo = new Map();
  readonly #database: MemoryStateDatabase;
  readonly #release: () => void;
  #closed = false;

  constructor(database: MemoryStateDatabase, height: Height | null, release: () => void) {
    this.#database = database;
    this.height = height;
    this.#release = release;
  }

  keep(namespace: string, key: string, before: VersionedValue | null): void {
    const keys = getOrMake(this.undo, namespace, () => new Map<string, VersionedValue | null>());
    if (!keys.has(key)) {
      keys.set(key, before);
    }
  }

  async get(namespace: string, key: string): Promise<VersionedValue | null> {
    return this.#database.read(namespace, key, this.#open());
  }

  async getMany(keys: readonly StateKey[]): Promise<(VersionedValue | null)[]> {
    return keys.map(({ namespace, key }) => this.#database.read(namespace, key, this.#open()));
  }

  async getVersions(keys: readonly StateKey[]): Promise<(Height | null)[]> {
    return keys.map(({ namespace, key }) => this.#database.read(namespace, key, this.#open())?.version ?? null);
  }

  async *range(namespace: string, start: string, end: string): AsyncIterable<VersionedEntry> {
    for await (const entry of this.#database.chunks(namespace, start, end, this.#open())) {
      this.#open();
      yield entry;
    }
  }

  async page(namespace: string, start: string, end: string, pageSize: number): Promise<StatePage> {
    return firstPage(this.range(namespace, start, end), pageSize);
  }

  mayHaveMetadata(namespace: string): boolean {
    return this.#database.mayHaveMetadata(namespace);
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#release();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #open(): Undo {
    if (this.#closed) {
      throw new StateError('closed', 'the snapshot is closed');
    }
    return this.undo;
  }
}
