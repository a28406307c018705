import type { Height } from '#fabric/state/height.ts';
import type { RichQueries } from '../richQueries.ts';
import type { StateKey, VersionedValue } from '#fabric/state/stateReader.ts';
import type { StateSnapshot } from '../stateDatabase.ts';
import { StateError } from '#fabric/state/stateError.ts';
import { findInCouch } from './couchQueries.ts';
import { type ChannelParts, CouchReader } from './couchReader.ts';
import { keyRefusal } from '#fabric/state/couch/refusals.ts';
import { type CouchDocument, documentId } from './documents.ts';

/** The state of a simulation. It holds back the next commit until it is closed. While CouchDB is unreachable, its reads fail. */
export class CouchSnapshot extends CouchReader implements StateSnapshot {
  readonly height: Height | null;
  readonly bookmarksEndOfRange = true;
  readonly #generation: number;
  readonly #checkUsable: () => void;
  #isClosed = false;

  /** @param checkUsable throws if the database is not usable */
  constructor(parts: ChannelParts, height: Height | null, checkUsable: () => void) {
    super(parts);
    this.height = height;
    this.#generation = parts.pending.generation;
    this.#checkUsable = checkUsable;
    parts.pending.hold(this.#generation);
  }

  get queries(): RichQueries {
    return {
      database: 'couchdb',
      maxPageSize: this.parts.databases.settings.internalQueryLimit,
      find: async (request) => findInCouch(await this.settled(request.namespace), request),
    };
  }

  override async getMany(keys: readonly StateKey[]): Promise<(VersionedValue | null)[]> {
    for (const { namespace, key } of keys) {
      const refusal = keyRefusal(documentId(namespace, key));
      if (refusal !== null) {
        throw new StateError('refused', refusal);
      }
    }
    return super.getMany(keys);
  }

  async close(): Promise<void> {
    if (!this.#isClosed) {
      this.#isClosed = true;
      this.parts.pending.release(this.#generation);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** A read may outlast the snapshot, and must not put an old value into the cache then. */
  protected async read<T>(read: (generation: number) => Promise<T>): Promise<T> {
    this.#checkUsable();
    if (this.#isClosed) {
      throw new StateError('closed', 'the snapshot is closed');
    }
    this.parts.pending.hold(this.#generation);
    try {
      return await read(this.#generation);
    } finally {
      this.parts.pending.release(this.#generation);
    }
  }

  protected override fetch(namespace: string, ids: readonly string[]): Promise<(CouchDocument | null)[]> {
    return Promise.all(ids.map((id) => this.parts.queues.read(namespace, id)));
  }
}
