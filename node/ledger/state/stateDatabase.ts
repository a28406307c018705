import type { Height } from '#fabric/state/height.ts';
import type { StateReader, VersionedEntry } from '#fabric/state/stateReader.ts';
import type { QueryIndexes, RichQueries } from './richQueries.ts';
import type { StateUpdates } from '#fabric/state/stateUpdates.ts';

/** The state at the time of the snapshot, regardless of later commits. Close it promptly: with CouchDB, it blocks the next commit. */
export interface StateSnapshot extends StateReader, AsyncDisposable {
  /** Savepoint of the snapshot, or null if the state is empty. */
  readonly height: Height | null;
  /** Whether chaincode gets the end of a range as the bookmark of its last page, as from a Go peer with CouchDB. */
  readonly bookmarksEndOfRange?: boolean;
  /** Absent if the database does not answer rich queries. */
  readonly queries?: RichQueries;
  close(): Promise<void>;
}

/** The world state of one channel. Implementations pass `stateDatabase.compliance.ts`. */
export interface StateDatabase extends StateReader, AsyncDisposable {
  readonly kind: 'leveldb' | 'memory' | 'couchdb';
  /**
   * Writes a batch and its savepoint atomically. Calls are applied in the order in which they were made.
   *
   * @param height of the last transaction of the block; null for private data of older blocks, which does not change the savepoint.
   * @throws StateError `order` if the savepoint is already at or above that block.
   */
  apply(updates: StateUpdates, height: Height | null): Promise<void>;
  /** The height up to which the state is complete, or null if it has no block yet. @throws StateError if CouchDB has failed for good */
  savepoint(): Promise<Height | null>;
  snapshot(): StateSnapshot;
  /** Absent if the database does not answer rich queries. */
  readonly indexes?: QueryIndexes;
  /**
   * All entries, sorted by namespace and then key (by their UTF-8 bytes), for exports.
   *
   * @param wanted selects namespaces.
   */
  scan(wanted?: (namespace: string) => boolean): AsyncIterable<VersionedEntry>;
  /**
   * Fills an empty database, e.g. from a channel snapshot. Writes the savepoint last.
   * @throws StateError `not_empty`
   */
  load(entries: AsyncIterable<VersionedEntry> | Iterable<VersionedEntry>, savepoint: Height): Promise<void>;
  close(): Promise<void>;
}
