import { closeSync, existsSync, mkdirSync, openSync, rmSync, type Stats, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { giveToFolderOwner } from '#base/makeFolder.ts';
import { catching } from '#base/tryOr.ts';
import { asStoreError, Database, noRoomError } from '#store/sqlite/database/database.ts';
import { type FileFormat, formatOf, isCurrent, migrate, openConvertedCopy } from '#store/sqlite/database/fileFormat.ts';
import { StoreError } from '#store/errors.ts';
import type { OlderFormatListener } from '#store/olderFormat.ts';
import { AccountsError } from './accountsError.ts';
import type { AccountsStore } from './accountsStore.ts';
import { format1 } from './migrations/format1.ts';
import { format2 } from './migrations/format2.ts';
import { format3 } from './migrations/format3.ts';
import { MemoryNotes } from './notes.ts';
import { type EntryQuery, readEntries, type StoredEntries } from './trailTable.ts';

/** The application ID spells "FTLa". */
export const ACCOUNTS_FORMAT: FileFormat = { applicationId: 0x46544c61, migrations: [format1, format2, format3] };

/**
 * File times are precise only to a few milliseconds, so a second change at nearly the same time may go unnoticed. Data that is read this
 * long after a change can be cached until the next change.
 */
const CHANGE_SHOWS_AFTER_MS = 100;
const MAX_CACHE_ENTRIES = 1000;
const BUSY_TIMEOUT_MS = 5000;
const BRIEF_WAIT_MS = 50;

export interface AccountsFileOptions {
  /** How long to wait for another process that has locked the file. */
  readonly busyTimeoutMs?: number | undefined;
  /** Called after a write has converted an older file. */
  readonly onConverted?: OlderFormatListener;
}

/** The file with accounts, sessions, tokens and the audit trail. Several processes may use it. It is created by the first change. */
export class AccountsFile implements AccountsStore {
  readonly path: string;
  readonly notes = new MemoryNotes();
  /** Cached results, valid until the file changes. */
  readonly #kept = new Map<string, unknown>();
  #keptOf = '';
  #open: { readonly db: Database; readonly file: Stats; readonly id: string } | null = null;
  readonly #busyTimeoutMs: number;
  readonly #onConverted: OlderFormatListener | undefined;
  #isClosed = false;
  /** Whether the file was ever opened. From then on, a missing or empty file means that its content was lost. */
  #wasOpened = false;
  /** The last error, until a write succeeds. */
  #failure: AccountsError | null = null;

  constructor(path: string, { busyTimeoutMs = BUSY_TIMEOUT_MS, onConverted }: AccountsFileOptions = {}) {
    this.path = resolve(path);
    this.#busyTimeoutMs = busyTimeoutMs;
    this.#onConverted = onConverted;
  }

  get location(): string {
    return this.path;
  }

  /** Every read of a file is current. */
  requireCurrent(): void {}

  async refresh(): Promise<void> {}

  async entries(query: EntryQuery): Promise<StoredEntries | null> {
    return this.read((db) => db.read(() => readEntries(db, query)));
  }

  /** A transaction deletes from the file at once. */
  async tidy(): Promise<void> {}

  /**
   * Reads from the file. Returns null if there is none.
   * @throws AccountsError
   */
  read<T>(work: (db: Database) => T): T | null {
    return this.#guarded(() => {
      const db = this.#database(false);
      return db === null ? null : work(db);
    });
  }

  /**
   * Reads from the file, or returns the cached result for the key if the file has not changed since. Every SQLite write, by any process,
   * changes the time of the file, which takes far less time to read than a row.
   * @throws AccountsError
   */
  readKept<T>(key: string, work: (db: Database) => T): T | null {
    const file = statSync(this.path, { throwIfNoEntry: false });
    const state = file === undefined ? '' : `${file.ino} ${file.mtimeMs} ${file.size}`;
    if (state !== this.#keptOf || this.#kept.size >= MAX_CACHE_ENTRIES) {
      this.#kept.clear();
      this.#keptOf = state;
    }
    if (!this.#isClosed && this.#kept.has(key)) {
      return this.#kept.get(key) as T;
    }
    const answer = this.read(work);
    if (file !== undefined && Date.now() - file.mtimeMs > CHANGE_SHOWS_AFTER_MS) {
      this.#kept.set(key, answer);
    }
    return answer;
  }

  /**
   * Runs a write transaction. Creates the file if there is none.
   * @throws AccountsError
   */
  write<T>(work: (db: Database) => T): T {
    return this.#guarded(() => {
      // Reconnect after a failure, because a connection to a read-only file stays read-only when the permissions are corrected.
      if (this.#failure !== null && existsSync(this.path)) {
        this.#disconnect();
      }
      const db = this.#database(true);
      // Refuse to write to a deleted file, because the data would be lost.
      if (db === null || !existsSync(this.path)) {
        throw new StoreError(
          'gone',
          `${this.path} was moved, deleted or emptied, so its accounts and its audit trail are missing. Put it back, or restore a backup.`,
        );
      }
      const result = db.write(() => work(db));
      this.#setFailure(null);
      return result;
    });
  }

  /** Tries a write that changes nothing. Returns why it failed; null if it succeeded, or if no file was ever opened. */
  probe(): AccountsError | null {
    if (this.#wasOpened || existsSync(this.path)) {
      this.writeIfPossible((db) => db.exec(`PRAGMA user_version = ${db.number('PRAGMA user_version')}`));
    }
    return this.#failure;
  }

  /** Returns why the file cannot be used, or null. It writes only after an error, or if the file has disappeared or is empty. */
  failure(): AccountsError | null {
    return this.#failure === null && statSync(this.path, { throwIfNoEntry: false })?.size ? null : this.probe();
  }

  writeIfPossible(work: (db: Database) => unknown): void {
    catching(AccountsError, () => this.write(work), undefined);
  }

  /**
   * Copies the file to a new one, also while others write to it. The copy keeps the format, so that an older FTL can restore it.
   * @throws AccountsError
   */
  backUp(path: string): void {
    this.#guarded(() => {
      if (!existsSync(this.path)) {
        throw new StoreError('cannot_open', `${this.path} does not exist.`);
      }
      if (existsSync(path)) {
        throw new StoreError('cannot_open', `${path} exists already.`);
      }
      using db = new Database(this.path, { readOnly: true, busyTimeoutMs: this.#busyTimeoutMs });
      // This throws for the file of another program, and for a newer format.
      formatOf(db, ACCOUNTS_FORMAT);
      createPrivately(path);
      try {
        db.prepare('VACUUM INTO ?').run(path);
      } catch (error) {
        // The error is examined first, because removing the incomplete copy frees space.
        const failure = asStoreError(error, path);
        rmSync(path, { force: true });
        throw failure;
      }
    });
  }

  /** Returns the ID of the file, which its copies share; null if there is no file. */
  id(): string | null {
    return this.read(() => this.#open?.id ?? null);
  }

  close(): void {
    this.#isClosed = true;
    this.#disconnect();
  }

  #disconnect(): void {
    this.#open?.db.close();
    this.#open = null;
  }

  #setFailure(failure: AccountsError | null): void {
    const hasChanged = (failure === null) !== (this.#failure === null);
    this.#failure = failure;
    if (hasChanged) {
      this.#open?.db.exec(`PRAGMA busy_timeout = ${this.#waitMs}`);
    }
  }

  /** Waiting for a lock blocks the whole process, so if a lock persists, only the first request waits for it. */
  get #waitMs(): number {
    return this.#failure === null ? this.#busyTimeoutMs : Math.min(this.#busyTimeoutMs, BRIEF_WAIT_MS);
  }

  #guarded<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (error instanceof StoreError || (error as { code?: unknown }).code === 'ERR_SQLITE_ERROR') {
        const failure = new AccountsError(asStoreError(error, this.path));
        this.#setFailure(failure);
        throw failure;
      }
      throw error;
    }
  }

  /**
   * A file that replaces the open one, for example a restored backup, is opened. If the file is deleted, the open one is still read. An
   * emptied file counts as none and gets no new schema, which would hide the loss.
   */
  #database(toWrite: boolean): Database | null {
    if (this.#isClosed) {
      throw new StoreError('closed', `${this.path} is closed.`);
    }
    const file = statSync(this.path, { throwIfNoEntry: false });
    if (this.#wasOpened && file?.size === 0) {
      this.#disconnect();
      return null;
    }
    if (this.#open !== null && (file === undefined || !isOutdated(this.#open, file, toWrite))) {
      return this.#open.db;
    }
    if (file === undefined && (!toWrite || this.#wasOpened)) {
      return null;
    }
    this.#disconnect();
    const db = openAccounts(this.path, this.#waitMs, toWrite, this.#onConverted);
    this.#open = { db, file: file ?? statSync(this.path), id: idIn(db) };
    this.#wasOpened = true;
    return db;
  }
}

export const idIn = (db: Database): string => db.get("SELECT value FROM meta WHERE name = 'id'")?.[0] as string;

/** Whether the file must be reopened. A temporary copy is outdated by every change, so that a revoked token stops working. */
const isOutdated = (open: { readonly db: Database; readonly file: Stats }, file: Stats, toWrite: boolean): boolean =>
  file.ino !== open.file.ino || (open.db.isCopy && (toWrite || file.mtimeMs !== open.file.mtimeMs));

/**
 * An older file is converted by the first write. Until then it is read through a converted copy, so that a command such as `ftl user list`
 * does not lock out an older FTL that still uses the file.
 */
function openAccounts(
  path: string,
  busyTimeoutMs: number,
  toWrite: boolean,
  onConverted?: OlderFormatListener,
): Database {
  createPrivately(path);
  // The file has no write-ahead log, because the log would be applied to a backup that replaces the file.
  using closing = new DisposableStack();
  const db = closing.use(new Database(path, { busyTimeoutMs, cacheKiB: 1024 }));
  if (!isCurrent(db, ACCOUNTS_FORMAT)) {
    if (!toWrite && formatOf(db, ACCOUNTS_FORMAT) > 0) {
      return openConvertedCopy(path, ACCOUNTS_FORMAT);
    }
    migrate(db, ACCOUNTS_FORMAT, onConverted);
  }
  closing.move();
  return db;
}

/** SQLite gives its journal the same mode and owner. */
function createPrivately(path: string): void {
  try {
    if (!existsSync(path)) {
      mkdirSync(dirname(path), { recursive: true });
      closeSync(openSync(path, 'a', 0o600));
      giveToFolderOwner(path);
    }
  } catch (cause) {
    throw noRoomError(cause, path) ?? new StoreError('cannot_open', `${path} cannot be created.`, { cause });
  }
}
