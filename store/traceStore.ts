import type { LimitedIncidentSource } from '#diagnosis/incidents/readIncidents.ts';
import type { IncidentStore } from '#diagnosis/incidents/stored/incidentStore.ts';
import type { WholeReader } from '#trace/reader.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { Inbox } from './inbox.ts';
import type { JournalEntry, NewJournalEntry } from './journal.ts';

// The interface that both stores implement. The methods that answer questions are declared in `trace/reader.ts`.

export interface AppendResult {
  /** Number of new records. */
  readonly added: number;
  /** Number of records whose ID already existed. */
  readonly known: number;
}

export interface RefreshOptions {
  readonly limit?: number;
  /**
   * Lets a store under load postpone a transaction until its block is committed, so that it is summarised once and not at each
   * record. It waits at most ten times as long as this, and a shortened ID for up to a minute if commits take that long.
   * Postponed transactions count in `dueInMs`, not in `remaining`.
   */
  readonly quietMs?: number;
  /** Set if no other work waits for this thread. A store may then work in longer steps, which are cheaper. */
  readonly isBulk?: boolean;
}

export interface RefreshResult {
  readonly refreshed: number;
  /** Number of changed traces whose summaries have not been refreshed. */
  readonly remaining: number;
  /** Milliseconds until the next refresh is needed without new records; absent if none is. */
  readonly dueInMs?: number;
}

export type { Backlog } from '#trace/reader.ts';

export interface ExportPage {
  readonly records: readonly StoredRecord[];
  /** The cursor to pass as `after`; null on the last page. */
  readonly next: string | null;
}

export interface StoreInfo {
  readonly kind: string;
  readonly location: string;
  readonly schemaVersion: number;
  readonly records: number;
  readonly traces: number;
  readonly bytes: number;
}

/** The part of a store that a collector needs. */
export interface RecordWriter extends Pick<WholeReader, 'checkpoints'> {
  /**
   * Adds records and checkpoints in one atomic step. After a crash, either all of them are stored or none. Idempotent, because records with
   * a known ID are ignored. If writing fails, rejects with `StoreError` and leaves the store unchanged. The only records
   * that change are contents: those of the same transaction and position replace the stored ones, and count as known.
   */
  append(records: readonly StoredRecord[], checkpoints?: ReadonlyMap<string, string>): Promise<AppendResult>;
  /** Returns a new reader of the inbox. Only stores that Logstash can write to have one. */
  inbox?(): Inbox;
}

/** Stores the decisions that users make. */
export interface JournalStore {
  /**
   * Adds an entry at the end of the journal, which is shared by all processes that use the store.
   * @param after the number of the last entry that the caller has read. If a later entry exists, nothing is added, and the result is null.
   */
  addToJournal(entry: NewJournalEntry, after?: number): Promise<JournalEntry | null>;
  /**
   * Returns the journal's entries after number `after` (0 for all), oldest first, at most `limit` (1 to 5,000, default 1,000). Includes
   * every entry that any process had added before the call.
   */
  journal(after: number, options?: { readonly limit?: number }): Promise<readonly JournalEntry[]>;
}

/** Summarising, retention and copies. */
export interface StoreMaintenance {
  /**
   * Refreshes the summaries of at most `limit` changed traces, and returns how many remain. Searches, lists and statistics include only
   * refreshed data, while `trace` and `records` always include everything. Changes that occur only because time passes (`settlesAt`) are
   * visible without a refresh. The refresh then gives the trace a new revision.
   */
  refresh(options?: RefreshOptions): Promise<RefreshResult>;
  /**
   * Returns all records, each once, in pages (`limit` 1 to 5,000, default 1,000). The order depends on the store. A cursor is valid for any
   * handle and as long as the store exists. Records that are added or deleted during the export may or may not be included.
   */
  exportRecords(after: string | null, options?: { readonly limit?: number }): Promise<ExportPage>;
  /**
   * Retention: deletes traces, blocks, records and ended incidents older than `time` (ISO 8601). Keeps facts about the network, and the
   * journal.
   * @param sumsTime `statistics` still counts the deleted traces that started on or after this day. Only SQLite can do that
   */
  dropBefore(time: string, sumsTime?: string): Promise<{ readonly records: number; readonly traces: number }>;
  /** Deletes the contents of transactions older than `time`, and nothing else. Returns their number. `dropBefore` deletes them too. */
  dropContentsBefore(time: string): Promise<number>;
  info(): Promise<StoreInfo>;
  close(): Promise<void>;
}

/**
 * Stores records and provides traces. All results are independent of the order in which the records arrived. Implementations pass
 * `store/conformance.ts`. A store that consists of several files or indices has no transactions across all of them. If this has
 * visible effects, the implementation documents them (elasticsearch/elasticsearchStore.ts).
 */
export interface TraceStore extends WholeReader, RecordWriter, JournalStore, IncidentStore, StoreMaintenance {}

/** The store that answers a user's queries: the whole store, or the part that the user may see. */
export type UserStore = TraceStore | (LimitedIncidentSource & JournalStore);
