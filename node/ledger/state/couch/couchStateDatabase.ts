import { type Height, sameHeight } from '#fabric/state/height.ts';
import { sortedKeys } from '#fabric/state/keyOrder.ts';
import { collectionOf } from '#fabric/state/namespaces.ts';
import type { QueryIndexes } from '../richQueries.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import type { StateDatabase } from '../stateDatabase.ts';
import { StateError } from '#fabric/state/stateError.ts';
import type { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { settleAll } from './bulk.ts';
import type { ChannelDatabases } from './channelDatabases.ts';
import { createCouchIndex } from './couchQueries.ts';
import { CouchReader } from './couchReader.ts';
import { CouchSnapshot } from './couchSnapshot.ts';
import { ReadQueues } from './documentReads.ts';
import { writeRefusal } from '#fabric/state/couch/refusals.ts';
import { documentId, encodeDocument } from './documents.ts';
import { type DocumentWrite, writeDocuments } from './documentWrites.ts';
import { type Batch, PendingBatches } from './pendingBatches.ts';
import type { RedoLog, RedoRecord } from './redoLog.ts';
import type { StateCache } from './stateCache.ts';

const LOAD_SIZE = 4 * 1024 * 1024;

export interface CouchStateModules {
  readonly databases: ChannelDatabases;
  readonly cache: StateCache;
  /** Closed with the database. */
  readonly redoLog: RedoLog;
  /** Repeats a call for as long as CouchDB fails it, until the peer stops or the signal is aborted. */
  readonly persist: <T>(call: () => Promise<T>, signal: AbortSignal) => Promise<T>;
  readonly onLost: (error: StateError) => void;
  readonly onClose: () => void;
}

/** World state in CouchDB, with the databases and documents of a Go peer. Its own reads and writes wait while CouchDB is unreachable. */
export class CouchStateDatabase extends CouchReader implements StateDatabase {
  readonly kind = 'couchdb';
  readonly indexes: QueryIndexes = {
    create: async (namespace, definition) => createCouchIndex(await this.namespace(namespace), definition),
  };
  readonly #modules: CouchStateModules;
  readonly #closed = new AbortController();
  /** Height of the last batch that was passed to `apply`, whether it is written yet or not. */
  #height: Height | null;
  #writes: Promise<unknown> = Promise.resolve();
  /** After a failure, nothing is read or written. */
  #failure: unknown = null;

  constructor(modules: CouchStateModules) {
    const { databases, cache } = modules;
    super({ databases, cache, pending: new PendingBatches(cache), queues: new ReadQueues(databases) });
    this.#modules = modules;
    this.#height = databases.savepoint;
    databases.onLost = (error) => {
      if (this.#failure === null) {
        this.#failure = error;
        modules.onLost(error);
      }
    };
  }

  /** Completes the batch that a crash interrupted. Call this first. */
  async recover(): Promise<void> {
    const { databases, redoLog } = this.#modules;
    const record = await redoLog.read();
    if (record !== null && sameHeight(record.base, databases.savepoint)) {
      await this.#send(record);
      this.#height = databases.savepoint;
    }
    await redoLog.clear();
  }

  /** The batch can be read at once. It is written when the snapshots from before it are closed. */
  async apply(updates: StateUpdates, height: Height | null): Promise<void> {
    this.#checkUsable();
    const last = this.#height?.block ?? -1;
    if (height !== null && height.block <= last) {
      throw new StateError('order', `block ${height.block} is not newer than the last block ${last}`);
    }
    const batch = this.parts.pending.add(updates, height);
    updates.namespacesWithMetadata().forEach((namespace) => this.parts.databases.withMetadata.add(namespace));
    this.#height = height ?? this.#height;
    this.#writes = this.#writes
      .then(() => this.#write(batch))
      .catch((error: unknown) => batch.written.reject((this.#failure ??= error)));
    await batch.written.promise;
  }

  async savepoint(): Promise<Height | null> {
    this.#checkUsable();
    return this.parts.databases.savepoint;
  }

  snapshot(): CouchSnapshot {
    this.#checkUsable();
    return new CouchSnapshot(this.parts, this.#height, () => this.#checkUsable());
  }

  /** Hashes are sorted by their Base64, as in the snapshots of a Go peer with CouchDB. */
  async *scan(wanted: (namespace: string) => boolean = () => true): AsyncIterable<VersionedEntry> {
    await this.#writes;
    this.#checkUsable();
    for (const namespace of sortedKeys(this.parts.databases.namespaces).filter((name) => wanted(name))) {
      yield* this.range(namespace, '', '');
    }
  }

  async load(entries: AsyncIterable<VersionedEntry> | Iterable<VersionedEntry>, savepoint: Height): Promise<void> {
    this.#checkUsable();
    if (this.#height !== null || this.parts.pending.generation > 0) {
      throw new StateError('not_empty', 'state can only be loaded into an empty database');
    }
    const withMetadata = new Set<string>();
    let writes = new Map<string, DocumentWrite[]>();
    let size = 0;
    const send = (height: Height | null): Promise<void> => {
      const record = { base: null, height, withMetadata: [...withMetadata], writes };
      [writes, size] = [new Map(), 0];
      return this.#persist(() => this.#send(record));
    };
    for await (const entry of entries) {
      const { namespace } = entry;
      const id = documentId(namespace, entry.key);
      const refusal = writeRefusal(id, entry.value);
      if (refusal !== null) {
        throw new StateError('refused', `chaincode ${namespace} has state that only LevelDB can store: ${refusal}`);
      }
      if (entry.metadata !== null) {
        withMetadata.add(collectionOf(namespace)?.namespace ?? namespace);
      }
      const { members } = encodeDocument(entry);
      writes.set(namespace, writes.get(namespace) ?? []);
      writes.get(namespace)?.push({ id, members, isDelete: false, revision: null });
      size += id.length + members.length;
      if (size >= LOAD_SIZE) {
        await send(null);
      }
    }
    await send(savepoint);
    this.#height = savepoint;
  }

  /** A batch that still waits is dropped. The ledger recovers it from its block. */
  async close(): Promise<void> {
    if (!this.#closed.signal.aborted) {
      this.#closed.abort();
      this.#failure = new StateError('closed', 'the state database is closed');
      await this.#writes;
      this.#modules.onClose();
      await this.#modules.redoLog.close();
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  protected async read<T>(read: (generation: number) => Promise<T>): Promise<T> {
    const { pending } = this.parts;
    try {
      return await this.#persist(async () => {
        const { generation } = pending;
        pending.hold(generation);
        try {
          return await read(generation);
        } finally {
          pending.release(generation);
        }
      });
    } catch (error) {
      // Fail the database for good: a caller may turn this error into a validation code, and that block must not be committed.
      this.#failure ??= error;
      throw error;
    }
  }

  #checkUsable(): void {
    if (this.#failure !== null) {
      throw this.#failure;
    }
  }

  #persist<T>(call: () => Promise<T>): Promise<T> {
    return this.#modules.persist(async () => {
      this.#checkUsable();
      return call();
    }, this.#closed.signal);
  }

  async #write(batch: Batch): Promise<void> {
    const { databases, pending, cache } = this.parts;
    this.#checkUsable();
    const record: RedoRecord = {
      base: databases.savepoint,
      height: batch.height,
      withMetadata: [...databases.withMetadata],
      writes: new Map(Array.from(batch.writes, ([namespace, writes]) => [namespace, [...writes.values()]])),
    };
    await Promise.all([this.#modules.redoLog.write(record), pending.mayWrite(batch, this.#closed.signal)]);
    for (const [namespace, writes] of batch.writes) {
      for (const [key, write] of writes) {
        write.revision = databases.has(namespace) ? cache.get(namespace, key)?.revision : null;
      }
    }
    await this.#persist(() => this.#send(record));
    await this.#modules.redoLog.clear();
    pending.written();
  }

  /** Writes a batch to CouchDB. It is safe to repeat. The savepoint is written last. */
  async #send({ height, withMetadata, writes }: RedoRecord): Promise<void> {
    const { databases } = this.parts;
    withMetadata.forEach((namespace) => databases.withMetadata.add(namespace));
    await databases.confirm();
    await databases.saveWithMetadata();
    await settleAll(writes, ([namespace, documents]) => writeDocuments(databases, namespace, documents));
    if (height !== null) {
      await databases.saveSavepoint(height);
    }
  }
}
