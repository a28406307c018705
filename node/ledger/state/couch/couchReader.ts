import { getOrMake } from '#base/getOrMake.ts';
import type { Height } from '#fabric/state/height.ts';
import { compareKeys } from '#fabric/state/keyOrder.ts';
import type { StateKey, StatePage, StateReader, VersionedEntry, VersionedValue } from '#fabric/state/stateReader.ts';
import { firstPage } from '#fabric/state/stateReader.ts';
import { settleAll } from './bulk.ts';
import type { ChannelDatabases } from './channelDatabases.ts';
import type { CouchNamespace } from './couchNamespace.ts';
import { readDocuments, readRange, type ReadQueues } from './documentReads.ts';
import { keyRefusal, writeRefusal } from '#fabric/state/couch/refusals.ts';
import { type CouchDocument, documentId, entryOfDocument, versionOfDocument } from './documents.ts';
import type { PendingBatches, PendingWrite } from './pendingBatches.ts';
import type { KeyState, StateCache } from './stateCache.ts';

/** What the readers of a channel share. */
export interface ChannelParts {
  readonly databases: ChannelDatabases;
  readonly pending: PendingBatches;
  readonly cache: StateCache;
  readonly queues: ReadQueues;
}

type Known = Omit<KeyState, 'revision'>;

const absent = (): KeyState => ({ version: null, revision: null, value: null, isInGoCache: false });
/** The size of a range query's first page. It is small, because most range queries stop early. */
const FIRST_PAGE = 100;

/** Reads the batches that are not written yet, then the cache, then CouchDB. */
export abstract class CouchReader implements StateReader {
  protected readonly parts: ChannelParts;

  constructor(parts: ChannelParts) {
    this.parts = parts;
  }

  /** Runs a read with the generation that this reader sees, and holds back later batches meanwhile. */
  protected abstract read<T>(read: (generation: number) => Promise<T>): Promise<T>;

  protected fetch(namespace: string, ids: readonly string[], withValues: boolean): Promise<(CouchDocument | null)[]> {
    return readDocuments(this.parts.databases, namespace, ids, withValues);
  }

  async get(namespace: string, key: string): Promise<VersionedValue | null> {
    return (await this.getMany([{ namespace, key }]))[0] ?? null;
  }

  async getMany(keys: readonly StateKey[]): Promise<(VersionedValue | null)[]> {
    const states = await this.read((generation) => this.#states(generation, keys, true));
    return keys.map(({ namespace, key }, index) => {
      const state = states[index] as Known;
      const value = state.value ?? null;
      state.isInGoCache = value !== null && this.parts.cache.fitsGoCache(namespace, key, value);
      return value;
    });
  }

  async getVersions(keys: readonly StateKey[]): Promise<(Height | null)[]> {
    return (await this.read((generation) => this.#states(generation, keys, false))).map(({ version }) => version);
  }

  /** Like a Go peer's range query, this does not use the cache. */
  async *range(namespace: string, start: string, end: string): AsyncIterable<VersionedEntry> {
    const [from, to] = [documentId(namespace, start), documentId(namespace, end)];
    const pending = await this.read((generation) => this.#pendingIn(generation, namespace, from, to));
    if (to !== '' && compareKeys(from, to) >= 0) {
      return;
    }
    const replaced = new Set(pending.map(([, { id }]) => id));
    const takeBefore = function* (id: string | null): Generator<VersionedEntry> {
      for (let last = pending.at(-1); last !== undefined; last = pending.at(-1)) {
        const [key, { id: pendingId, stored = null }] = last;
        if (id !== null && compareKeys(pendingId, id) > 0) {
          return;
        }
        pending.pop();
        yield* stored === null ? [] : [{ namespace, key, ...stored }];
      }
    };
    const { databases } = this.parts;
    let most = databases.settings.internalQueryLimit;
    for (let next: string | null = from, size = FIRST_PAGE; next !== null; size *= 4) {
      const range = { start: next, end: to, limit: Math.min(size, most) };
      const page: Awaited<ReturnType<typeof readRange>> = await this.read(() => readRange(databases, namespace, range));
      for (const document of page.documents.filter(({ _id: id }) => !replaced.has(id))) {
        if (pending.length > 0) {
          yield* takeBefore(document['_id']);
        }
        yield entryOfDocument(namespace, document);
      }
      next = page.next;
      most = page.limit < range.limit ? page.limit : most;
    }
    yield* takeBefore(null);
  }

  async page(namespace: string, start: string, end: string, pageSize: number): Promise<StatePage> {
    return firstPage(this.range(namespace, start, end), pageSize);
  }

  mayHaveMetadata(namespace: string): boolean {
    return this.parts.databases.withMetadata.has(namespace);
  }

  writeRefusal(key: string, value: Uint8Array | null): string | null {
    return writeRefusal(key, value);
  }

  /** Creates the database of a namespace if it has none. */
  async namespace(namespace: string): Promise<CouchNamespace> {
    const { databases } = this.parts;
    await databases.ensure(namespace);
    return { client: databases.client, database: databases.nameOf(namespace), namespace };
  }

  /** Like `namespace`, but waits until CouchDB has exactly this reader's state of it. A snapshot holds that state until it is closed. */
  settled(namespace: string): Promise<CouchNamespace> {
    return this.read(async (generation) => {
      await this.parts.pending.touching(generation, namespace).at(-1)?.written.promise;
      await this.parts.databases.confirm();
      return this.namespace(namespace);
    });
  }

  async #states(generation: number, keys: readonly StateKey[], withValues: boolean): Promise<Known[]> {
    const { pending, cache, databases } = this.parts;
    const states: Known[] = [];
    const missing = new Map<string, { readonly index: number; readonly key: string }[]>();
    for (const [index, { namespace, key }] of keys.entries()) {
      const write = pending.find(generation, namespace, key);
      const known = write ?? cache.get(namespace, key);
      if (known !== undefined && (!withValues || known.value !== undefined)) {
        states[index] = known;
        continue;
      }
      if (write !== undefined) {
        await write.written;
      }
      if (databases.has(namespace) && keyRefusal(documentId(namespace, key)) === null) {
        getOrMake(missing, namespace, () => []).push({ index, key });
      } else {
        states[index] = absent();
      }
    }
    if (missing.size > 0) {
      await settleAll(missing, async ([namespace, wanted]) => {
        const documents = await this.fetch(
          namespace,
          wanted.map(({ key }) => documentId(namespace, key)),
          withValues,
        );
        for (const [at, { index, key }] of wanted.entries()) {
          // Another reader may have cached the key in the meantime.
          const cached = cache.get(namespace, key);
          const state = cached?.value === undefined ? stateOf(namespace, documents[at] ?? null, withValues) : cached;
          cache.set(namespace, key, state);
          states[index] = state;
        }
      });
    }
    return states;
  }

  /** The writes in a range that CouchDB may not have yet, by key, with the last ID first. */
  async #pendingIn(generation: number, namespace: string, from: string, to: string): Promise<[string, PendingWrite][]> {
    const batches = this.parts.pending.touching(generation, namespace);
    const writes = new Map(batches.flatMap((batch) => [...(batch.writes.get(namespace) ?? [])]));
    const within = [...writes].filter(
      ([, { id }]) => compareKeys(id, from) >= 0 && (to === '' || compareKeys(id, to) < 0),
    );
    if (within.some(([, { stored }]) => stored === undefined)) {
      await batches.at(-1)?.written.promise;
      return [];
    }
    return within.toSorted(([, first], [, second]) => compareKeys(second.id, first.id));
  }
}

function stateOf(namespace: string, document: CouchDocument | null, withValue: boolean): KeyState {
  if (document === null) {
    return absent();
  }
  const { _rev: revision = null } = document;
  if (!withValue) {
    return { version: versionOfDocument(document).version, revision, value: undefined, isInGoCache: false };
  }
  const { value, metadata, version } = entryOfDocument(namespace, document);
  return { version, revision, value: { value, metadata, version }, isInGoCache: false };
}
