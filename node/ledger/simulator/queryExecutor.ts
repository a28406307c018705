import { hash } from 'node:crypto';
import type { RecordedQuery } from '#trace/record/richQuery.ts';
import { type Height, sameHeight } from '#fabric/state/height.ts';
import { hashedKey, hashedNamespace, privateNamespace } from '#fabric/state/namespaces.ts';
import type { RichQueries } from '../state/richQueries.ts';
import type { StateReader, VersionedValue } from '#fabric/state/stateReader.ts';
import type { StateSnapshot } from '../state/stateDatabase.ts';
import { decodeMetadata } from '#fabric/state/stateMetadata.ts';
import { QueryLog } from './queryLog.ts';
import { RichQueryIterator } from './richQueryIterator.ts';
import { SimulationError } from './simulationError.ts';
import { OVERHEAD, type SizeMeter } from './sizeMeter.ts';
import { RangeIterator, type StateIterator } from './stateIterator.ts';

/** What a simulation uses of a snapshot. */
export type SimulatedState = Omit<StateSnapshot, 'getVersions' | 'page' | typeof Symbol.asyncDispose>;

/** Returns the names of a chaincode's collections, including implicit ones, or null if it has none. */
export type CollectionNames = (
  namespace: string,
  state: Pick<StateReader, 'get' | 'getMany'>,
) => Promise<ReadonlySet<string> | null>;

export interface QueryModules {
  /** Closed by `done()`. */
  readonly state: SimulatedState;
  /** Null accepts every collection name (for callers within the peer). */
  readonly collections: CollectionNames | null;
  /** For a state that does not answer rich queries itself. */
  readonly queries?: RichQueries | undefined;
}

export interface PageRequest {
  /** 0 or less for all results. */
  readonly size: number;
  readonly bookmark: string;
}

/** Records reads for the read set. A plain query has no recorder. */
export interface ReadRecorder {
  readonly meter: SizeMeter;
  addRead(namespace: string, key: string, version: Height | null): void;
  addHashedRead(namespace: string, collection: string, key: string, version: Height | null): void;
}

/**
 * Reads for one query or simulation, all from the same state snapshot. They do not see the caller's own writes
 * (core/ledger/kvledger/txmgmt/txmgr/query_executor.go). Throws SimulationError and StateError.
 */
export class QueryExecutor implements AsyncDisposable {
  readonly txId: string;
  protected readonly state: SimulatedState;
  protected readonly iterators: RangeIterator[] = [];
  /** Collections whose values (not only hashes) were read, by namespace. */
  readonly privateReads = new Map<string, Set<string>>();
  readonly #collections: CollectionNames | null;
  readonly #recorder: ReadRecorder | null;
  readonly #knownCollections = new Map<string, ReadonlySet<string>>();
  readonly #queries: RichQueries | undefined;
  #queryLog: QueryLog | null = null;
  #done = false;

  constructor(options: { readonly txId: string }, modules: QueryModules, recorder: ReadRecorder | null = null) {
    this.txId = options.txId;
    this.state = modules.state;
    this.#collections = modules.collections;
    this.#queries = modules.queries;
    this.#recorder = recorder;
  }

  /** Savepoint of the state snapshot, or null if the state is empty. */
  get height(): Height | null {
    return this.state.height;
  }

  async getState(namespace: string, key: string): Promise<Uint8Array | null> {
    return (await this.#read(namespace, key))?.value ?? null;
  }

  async getStateMetadata(namespace: string, key: string): Promise<Map<string, Uint8Array>> {
    return decodeMetadata((await this.#read(namespace, key))?.metadata ?? null);
  }

  /** Values in the order of `keys`, null for keys that do not exist. */
  async getStateMultipleKeys(namespace: string, keys: readonly string[]): Promise<(Uint8Array | null)[]> {
    this.checkNotDone();
    const found = await this.state.getMany(keys.map((key) => ({ namespace, key })));
    return found.map((one, index) => {
      this.#recorder?.addRead(namespace, keys[index] as string, one?.version ?? null);
      return one?.value ?? null;
    });
  }

  /** Keys from `start` (inclusive; empty for the first key) to `end` (exclusive; empty for no end). */
  async getStateRange(namespace: string, start: string, end: string): Promise<StateIterator> {
    return this.#rangeOf(namespace, start, end, 0);
  }

  /** @param pageSize maximum number of keys to return, or 0 for all. The iterator's bookmark is the start of the next page. */
  async getStateRangePage(namespace: string, start: string, end: string, pageSize: number): Promise<StateIterator> {
    return this.#rangeOf(namespace, start, end, pageSize);
  }

  /** A rich query. Each result is recorded as a read, but the commit does not check whether the query would find further keys. */
  async executeQuery(namespace: string, query: string): Promise<StateIterator> {
    return this.#richQuery(namespace, null, query, null);
  }

  async executeQueryPage(namespace: string, query: string, page: PageRequest): Promise<StateIterator> {
    return this.#richQuery(namespace, null, query, page);
  }

  /** Does not record reads in the read set, so a simulation that uses it must not write. */
  async executePrivateQuery(namespace: string, collection: string, query: string): Promise<StateIterator> {
    await this.checkCollection(namespace, collection);
    return this.#richQuery(namespace, collection, query, null);
  }

  /** The rich queries of a chaincode since the last call. */
  takeRichQueries(chaincode: string): RecordedQuery[] | undefined {
    const queries = this.#queryLog?.take(chaincode);
    return queries?.length === 0 ? undefined : queries;
  }

  /** The value, if this peer has the one that matches the committed hash. */
  async getPrivateData(namespace: string, collection: string, key: string): Promise<Uint8Array | null> {
    await this.checkCollection(namespace, collection);
    this.checkNotDone();
    const [found = null, hashed = null] = await this.state.getMany([
      { namespace: privateNamespace(namespace, collection), key },
      { namespace: hashedNamespace(namespace, collection), key: keyHashOf(key) },
    ]);
    const version = found?.version ?? null;
    if (!sameHeight(version, hashed?.version ?? null)) {
      throw new SimulationError(
        'private_data_missing',
        `private data matching public hash version is not available. Public hash version = ${at(hashed)}, Private data version = ${at(found)}`,
      );
    }
    this.#notePrivateRead(namespace, collection, key, version);
    return found?.value ?? null;
  }

  /** The hash of the value. Every peer has it. */
  async getPrivateDataHash(namespace: string, collection: string, key: string): Promise<Uint8Array | null> {
    return (await this.#readHash(namespace, collection, key))?.value ?? null;
  }

  async getPrivateDataMetadata(namespace: string, collection: string, key: string): Promise<Map<string, Uint8Array>> {
    return decodeMetadata((await this.#readHash(namespace, collection, key))?.metadata ?? null);
  }

  async getPrivateDataMetadataByHash(
    namespace: string,
    collection: string,
    keyHash: Uint8Array,
  ): Promise<Map<string, Uint8Array>> {
    await this.checkCollection(namespace, collection);
    this.checkNotDone();
    if (this.#recorder !== null) {
      throw new SimulationError('metadata_by_hash', 'a simulation cannot read metadata by key hash');
    }
    const found = await this.state.get(hashedNamespace(namespace, collection), hashedKey(keyHash));
    return decodeMetadata(found?.metadata ?? null);
  }

  async getPrivateDataMultipleKeys(
    namespace: string,
    collection: string,
    keys: readonly string[],
  ): Promise<(Uint8Array | null)[]> {
    await this.checkCollection(namespace, collection);
    this.checkNotDone();
    const name = privateNamespace(namespace, collection);
    const found = await this.state.getMany(keys.map((key) => ({ namespace: name, key })));
    return found.map((one, index) => {
      this.#notePrivateRead(namespace, collection, keys[index] as string, one?.version ?? null);
      return one?.value ?? null;
    });
  }

  /** Does not record reads in the read set, so a simulation that uses it must not write. */
  async getPrivateDataRange(namespace: string, collection: string, start: string, end: string): Promise<StateIterator> {
    await this.checkCollection(namespace, collection);
    this.checkNotDone();
    const entries = this.state.range(privateNamespace(namespace, collection), start, end);
    return new RangeIterator({ namespace, start, end, pageSize: 0, meter: null }, entries);
  }

  /** Closes the iterators and the state snapshot. Can be called more than once. */
  async done(): Promise<void> {
    if (!this.#done) {
      this.#done = true;
      if (this.iterators.length > 0) {
        await Promise.all(this.iterators.map((iterator) => iterator.close()));
      }
      await this.state.close();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.done();
  }

  protected checkNotDone(): void {
    if (this.#done) {
      throw new SimulationError('done', 'the simulation has ended');
    }
  }

  protected async checkCollection(namespace: string, collection: string): Promise<void> {
    if (this.#collections === null) {
      return;
    }
    let known = this.#knownCollections.get(namespace);
    if (known === undefined) {
      const found = await this.#collections(namespace, this.state);
      if (found === null) {
        throw new SimulationError('no_collections', `chaincode ${namespace} has no collections`);
      }
      known = found;
      this.#knownCollections.set(namespace, known);
    }
    if (!known.has(collection)) {
      throw new SimulationError('no_such_collection', `chaincode ${namespace} has no collection ${collection}`);
    }
  }

  async #read(namespace: string, key: string): Promise<VersionedValue | null> {
    this.checkNotDone();
    const found = await this.state.get(namespace, key);
    this.#recorder?.addRead(namespace, key, found?.version ?? null);
    return found;
  }

  async #readHash(namespace: string, collection: string, key: string): Promise<VersionedValue | null> {
    await this.checkCollection(namespace, collection);
    this.checkNotDone();
    const found = await this.state.get(hashedNamespace(namespace, collection), keyHashOf(key));
    this.#recorder?.addHashedRead(namespace, collection, key, found?.version ?? null);
    return found;
  }

  #rangeOf(namespace: string, start: string, end: string, pageSize: number): RangeIterator {
    this.checkNotDone();
    const meter = this.#recorder?.meter ?? null;
    meter?.add(OVERHEAD.rangeQuery + Buffer.byteLength(start) + Buffer.byteLength(end));
    const entries = this.state.range(namespace, start, end);
    const lastBookmark = this.state.bookmarksEndOfRange === true ? end : '';
    const iterator = new RangeIterator({ namespace, start, end, pageSize, meter, lastBookmark }, entries);
    this.iterators.push(iterator);
    return iterator;
  }

  #richQuery(
    chaincode: string,
    collection: string | null,
    query: string,
    page: PageRequest | null,
  ): Promise<StateIterator> {
    this.checkNotDone();
    const queries = this.state.queries ?? this.#queries;
    if (queries === undefined) {
      const code = page === null ? 'rich_query' : 'rich_query_page';
      throw new SimulationError(code, 'the state database does not support rich queries');
    }
    const { database, maxPageSize } = queries;
    const namespace = collection === null ? chaincode : privateNamespace(chaincode, collection);
    this.#queryLog ??= new QueryLog();
    const measured = this.#queryLog.begin({ chaincode, query, database, ...(collection !== null && { collection }) });
    const recorder = collection === null ? this.#recorder : null;
    return RichQueryIterator.open(
      { namespace: chaincode, pageSize: page?.size ?? 0, bookmark: page?.bookmark ?? '', maxPageSize },
      {
        find: (pageSize, bookmark) => {
          this.checkNotDone();
          return measured(() => queries.find({ namespace, query, pageSize, bookmark }));
        },
        onRead: ({ key, version }) => recorder?.addRead(chaincode, key, version),
      },
    );
  }

  #notePrivateRead(namespace: string, collection: string, key: string, version: Height | null): void {
    if (this.#recorder !== null) {
      this.#recorder.addHashedRead(namespace, collection, key, version);
      const names = this.privateReads.get(namespace) ?? new Set();
      this.privateReads.set(namespace, names.add(collection));
    }
  }
}

/** The key under which the hash of a private key is stored. */
export function keyHashOf(key: string): string {
  return hash('sha256', key, 'hex');
}

/** Formats a value's version as Go does, because clients see the text. */
function at(found: VersionedValue | null): string {
  return found === null ? '<nil>' : `{BlockNum: ${found.version.block}, TxNum: ${found.version.tx}}`;
}
