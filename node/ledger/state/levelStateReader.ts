import type { ClassicLevel } from 'classic-level';
import { decodeHeight, type Height } from '#fabric/state/height.ts';
import { levelCall, levelError } from './levelError.ts';
import type { StateKey, StatePage, StateReader, VersionedEntry, VersionedValue } from '#fabric/state/stateReader.ts';
import { firstPage } from '#fabric/state/stateReader.ts';
import { type StateSnapshot } from './stateDatabase.ts';
import { StateError } from '#fabric/state/stateError.ts';
import { decodeStoredValue } from './storedValue.ts';

export type Level = ClassicLevel<string, Uint8Array>;
type LevelSnapshot = ReturnType<Level['snapshot']>;

/** First character of stored keys. */
export const DATA = 'd';
export const SAVEPOINT = 's';
/** Number of entries read from LevelDB at once. */
export const CHUNK = 256;
/**
 * Limits for the size and number of values that a snapshot caches. They are for values that every transaction reads, such as its
 * chaincode's definition.
 */
const KEPT_BYTES = 256;
const KEPT_READS = 1000;

/** A snapshot of the state between two batches, shared by several readers. */
export class SharedSnapshot {
  readonly level: LevelSnapshot;
  readonly height: Height | null;
  readonly #reads = new Map<string, VersionedValue | null>();
  #readers = 0;
  #retired = false;

  private constructor(level: LevelSnapshot, height: Height | null) {
    this.level = level;
    this.height = height;
  }

  static take(db: Level): SharedSnapshot {
    const level = db.snapshot();
    const stored = db.getSync(SAVEPOINT, { snapshot: level });
    return new SharedSnapshot(level, stored === undefined ? null : decodeHeight(stored).height);
  }

  open(): void {
    this.#readers++;
  }

  async close(): Promise<void> {
    this.#readers--;
    await this.#closeUnused();
  }

  /** Marks the snapshot as replaced, so that no new reader opens it. */
  async retire(): Promise<void> {
    this.#retired = true;
    await this.#closeUnused();
  }

  /** The cached value of this key, or undefined if it is not cached. */
  kept(key: string): VersionedValue | null | undefined {
    return this.#reads.get(key);
  }

  keep(key: string, found: VersionedValue | null): void {
    if (this.#reads.size < KEPT_READS && (found === null || sizeOf(found) <= KEPT_BYTES)) {
      this.#reads.set(key, found);
    }
  }

  async #closeUnused(): Promise<void> {
    if (this.#retired && this.#readers === 0) {
      await this.level.close();
    }
  }
}

/** Reads from a snapshot or from the current state. */
export class LevelReader implements StateReader {
  readonly #db: Level;
  readonly #metadataUsed: ReadonlySet<string>;
  readonly #options: { readonly snapshot?: LevelSnapshot };

  constructor(db: Level, metadataUsed: ReadonlySet<string>, snapshot: LevelSnapshot | undefined) {
    this.#db = db;
    this.#metadataUsed = metadataUsed;
    this.#options = snapshot === undefined ? {} : { snapshot };
  }

  async get(namespace: string, key: string): Promise<VersionedValue | null> {
    return this.read(dataKey(namespace, key));
  }

  /** Reads on this thread, because a hand-over to another thread costs ten times as much as the read. */
  protected read(stored: string): VersionedValue | null {
    const bytes = levelCall(() => this.#db.getSync(stored, this.#options));
    return bytes === undefined ? null : decodeStoredValue(bytes);
  }

  async getMany(keys: readonly StateKey[]): Promise<(VersionedValue | null)[]> {
    const found = await this.#stored(keys);
    return found.map((stored) => (stored === undefined ? null : decodeStoredValue(stored)));
  }

  async getVersions(keys: readonly StateKey[]): Promise<(Height | null)[]> {
    const found = await this.#stored(keys);
    return found.map((stored) => (stored === undefined ? null : decodeHeight(stored).height));
  }

  async *range(namespace: string, start: string, end: string): AsyncIterable<VersionedEntry> {
    const lt = end === '' ? `${DATA}${namespace}\x01` : dataKey(namespace, end);
    const iterator = levelCall(() => this.#db.iterator({ gte: dataKey(namespace, start), lt, ...this.#options }));
    try {
      for (let entries = await iterator.nextv(CHUNK); entries.length > 0; entries = await iterator.nextv(CHUNK)) {
        for (const [stored, value] of entries) {
          yield entryOf(namespace, stored, value);
        }
      }
    } catch (error) {
      throw levelError(error);
    } finally {
      await iterator.close();
    }
  }

  async page(namespace: string, start: string, end: string, pageSize: number): Promise<StatePage> {
    return firstPage(this.range(namespace, start, end), pageSize);
  }

  mayHaveMetadata(namespace: string): boolean {
    return this.#metadataUsed.has(namespace);
  }

  async #stored(keys: readonly StateKey[]): Promise<(Uint8Array | undefined)[]> {
    try {
      return await this.#db.getMany(
        keys.map(({ namespace, key }) => dataKey(namespace, key)),
        this.#options,
      );
    } catch (error) {
      throw levelError(error);
    }
  }
}

export class LevelStateSnapshot extends LevelReader implements StateSnapshot {
  readonly height: Height | null;
  readonly #shared: SharedSnapshot;
  #closed = false;

  constructor(db: Level, metadataUsed: ReadonlySet<string>, shared: SharedSnapshot) {
    super(db, metadataUsed, shared.level);
    this.#shared = shared;
    this.height = shared.height;
    shared.open();
  }

  override async get(namespace: string, key: string): Promise<VersionedValue | null> {
    this.#checkOpen();
    const stored = dataKey(namespace, key);
    let found = this.#shared.kept(stored);
    if (found === undefined) {
      found = this.read(stored);
      this.#shared.keep(stored, found);
    }
    return found;
  }

  override async getMany(keys: readonly StateKey[]): Promise<(VersionedValue | null)[]> {
    this.#checkOpen();
    return super.getMany(keys);
  }

  override async getVersions(keys: readonly StateKey[]): Promise<(Height | null)[]> {
    this.#checkOpen();
    return super.getVersions(keys);
  }

  override range(namespace: string, start: string, end: string): AsyncIterable<VersionedEntry> {
    this.#checkOpen();
    return super.range(namespace, start, end);
  }

  async close(): Promise<void> {
    if (!this.#closed) {
      this.#closed = true;
      await this.#shared.close();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #checkOpen(): void {
    if (this.#closed) {
      throw new StateError('closed', 'the snapshot is closed');
    }
  }
}

export function entryOf(namespace: string, stored: string, bytes: Uint8Array): VersionedEntry {
  const { value, metadata, version } = decodeStoredValue(bytes);
  return { namespace, key: stored.slice(stored.indexOf('\0') + 1), value, metadata, version };
}

export function dataKey(namespace: string, key: string): string {
  return `${DATA}${namespace}\0${key}`;
}

function sizeOf(found: VersionedValue): number {
  return found.value.length + (found.metadata?.length ?? 0);
}
