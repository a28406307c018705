import type { Database } from '#store/sqlite/database/database.ts';
import type { AccountsError } from './accountsError.ts';
import type { Notes } from './notes.ts';
import type { EntryQuery, StoredEntries } from './trailTable.ts';

/**
 * Keeps accounts, sessions, tokens and the audit trail. The rules work on the tables of `migrations/`, wherever these are kept: in a file
 * (`AccountsFile`), or in Elasticsearch with a copy in memory (`ClusterAccounts`). All methods fail with `AccountsError`.
 */
export interface AccountsStore {
  /** A path or a URL, for messages. */
  readonly location: string;
  readonly notes: Notes;

  /** Reads the tables. Returns null if nothing was ever written. The table `trail` may hold only the latest entries. */
  read<T>(work: (db: Database) => T): T | null;
  /** Like `read`, but may reuse the result for this key while nothing has changed. */
  readKept<T>(key: string, work: (db: Database) => T): T | null;
  /** @throws OutdatedAccountsError if `read` may lack changes that are too old to let somebody in without them */
  requireCurrent(): void;
  /** Afterwards, `read` has every change that any process completed before this call. */
  refresh(): Promise<void>;

  /**
   * Runs a transaction, as if no other process wrote at the same time. `work` may run more than once, so it must change only the tables.
   * A store that can write at once returns no promise.
   */
  write<T>(work: (db: Database) => T): T | Promise<T>;
  /** Runs a transaction that may safely be lost, so that a full disk or a busy store does not block signed-in users. */
  writeIfPossible(work: (db: Database) => unknown): void;

  /** Reads the whole audit trail. Returns null if nothing was ever written. */
  entries(query: EntryQuery): Promise<StoredEntries | null>;
  /** Removes what transactions have deleted, if the store still holds it. */
  tidy(): Promise<void>;

  /** The ID of these accounts, which copies share; null if nothing was ever written. */
  id(): string | null;
  /** Why the store cannot be read or written; null if it can. */
  failure(): AccountsError | null;
  /** Like `failure`, but also tries a write if that is cheap. */
  probe(): AccountsError | null;
  /** Writes everything to a new accounts file, also while others write. */
  backUp(path: string): void | Promise<void>;
  close(): void | Promise<void>;
}
