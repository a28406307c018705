import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SQLInputValue, StatementSync } from 'node:sqlite';
import { noRoomReason, probeRoom } from '#base/noRoom.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import { textOfError } from '#base/errorText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { DatabaseSync } from '#base/sqlite.ts';
import { sqliteCodeOf } from '#base/sqliteCode.ts';
import { StoreError, type StoreErrorCode } from '../../errors.ts';
import { copyInto } from './temporaryCopy.ts';

export interface DatabaseOptions {
  /** Opens the file read-only. It must exist. */
  readonly readOnly?: boolean;
  /** Works on a private copy of the file, which SQLite deletes when the connection is closed or the process is killed. */
  readonly asCopy?: boolean;
  /** How long to wait for another process's write, in milliseconds (`BUSY_TIMEOUT_MS`). */
  readonly busyTimeoutMs?: number;
  /** Page cache in KiB (`CACHE_KIB`). */
  readonly cacheKiB?: number;
}

/** The path of a private database on disk, which SQLite deletes when the connection is closed or the process is killed. */
export const TEMPORARY = ':temporary:';

const isFile = (path: string): boolean => path !== ':memory:' && path !== TEMPORARY;

/** Values of one row, in the order of the selected columns. */
export type Row = (number | string | Uint8Array | null)[];

/** An SQL fragment to put after a column. Its parameter is a JSON array, so one statement serves any number of values. */
export const IN_LIST = 'IN (SELECT value FROM json_each(?))';

/**
 * SQLite has no queue for its write lock, and a waiting connection polls it less and less often. To prevent starvation, a waiting
 * connection polls every `POLL_MS`, and a connection that has written for `TURN_MS` without a gap pauses for `GAP_MS`.
 */
const POLL_MS = 3;
const TURN_MS = 200;
const GAP_MS = 5;
const NEVER_SET = new Int32Array(new SharedArrayBuffer(4));
export const BUSY_TIMEOUT_MS = 10_000;
export const CACHE_KIB = 16_384;
/** A write-ahead log is cut to this size when it restarts. */
export const LOG_BYTES = 64 * 1024 * 1024;

/**
 * The connection. Sets the pragmas, prepares each statement once, does not nest transactions, and converts SQLite's errors to `StoreError`.
 * Rows are returned as arrays, which is faster than objects.
 */
export class Database {
  readonly path: string;
  readonly isCopy: boolean;
  /** Whether the file was opened as immutable, which a read-only medium requires. */
  readonly immutable: boolean;
  readonly #db: DatabaseSync;
  readonly #isFileWritten: boolean;
  readonly #statements = new BoundedMap<string, StatementSync>(500);
  readonly #busyTimeoutMs: number;
  /** When the current run of writes began and when its last write ended (`performance.now`). */
  #turn = { began: 0, ended: -Infinity };
  /** The size of the log when a reader last kept it from restarting. */
  #heldLogBytes = 0;
  /** The error that each write throws. Null if the database can be written. */
  #refusal: StoreError | null;
  #closed = false;

  constructor(path: string, options: DatabaseOptions = {}) {
    this.path = isFile(path) ? resolve(path) : path;
    const { readOnly = false, asCopy = false, cacheKiB = CACHE_KIB } = options;
    this.isCopy = asCopy;
    this.#refusal = readOnly ? new StoreError('read_only', `${this.path} was opened read-only.`) : null;
    this.#busyTimeoutMs = options.busyTimeoutMs ?? BUSY_TIMEOUT_MS;
    this.#isFileWritten = !readOnly && !asCopy;
    if (isFile(path) && this.#isFileWritten) {
      makeFolderOf(this.path);
    }
    const how = { readOnly, timeout: this.#busyTimeoutMs, returnArrays: true };
    const url = pathToFileURL(this.path).href;
    try {
      const file = this.#isFileWritten ? this.path : readableLocation(this.path, this.#busyTimeoutMs);
      this.immutable = file !== this.path;
      // An empty name opens a temporary database.
      this.#db = new DatabaseSync(asCopy || path === TEMPORARY ? '' : file, how);
    } catch (error) {
      throw asStoreError(error, this.path, 'cannot_open');
    }
    try {
      this.#db.exec(`PRAGMA cache_size = -${cacheKiB}; PRAGMA temp_store = MEMORY;`);
      if (asCopy) {
        copyInto(this.#db, `${url}?mode=ro&immutable=${Number(this.immutable)}`);
      }
    } catch (error) {
      this.#db.close();
      throw asStoreError(error, this.path);
    }
  }

  get readOnly(): boolean {
    return this.#refusal !== null;
  }

  /** Makes the database read-only. Each write then throws this error. */
  refuseWrites(error: StoreError): void {
    this.#refusal = error;
  }

  prepare(sql: string): StatementSync {
    if (this.#closed) {
      throw new StoreError('closed', 'The store is closed.');
    }
    return getOrMake(this.#statements, sql, () => this.#db.prepare(hideLimit(sql)));
  }

  /** Adds a function to SQL. */
  define(name: string, compute: (...values: unknown[]) => SQLInputValue): void {
    this.#db.function(name, { deterministic: true, varargs: true }, compute);
  }

  /** Adds an aggregate function over texts to SQL. */
  defineAggregate(name: string, start: string, next: (total: string, value: string) => string): void {
    this.#db.aggregate(name, { start, step: (total, value) => next(total as string, value as string) });
  }

  /** Runs statements that are not performance-critical. */
  exec(sql: string): void {
    if (this.#closed) {
      throw new StoreError('closed', 'The store is closed.');
    }
    this.#db.exec(sql);
  }

  /** Runs a statement that changes `sqlite_schema`. */
  editSchema(sql: string, ...values: SQLInputValue[]): void {
    // Turn off defensive mode, in which newer releases of Node forbid schema edits by default.
    const db = this.#db as { enableDefensive?(isOn: boolean): void };
    db.enableDefensive?.(false);
    try {
      this.exec('PRAGMA writable_schema = ON');
      this.#db.prepare(sql).run(...values);
    } finally {
      this.exec('PRAGMA writable_schema = RESET');
      db.enableDefensive?.(true);
    }
  }

  run(sql: string, ...values: SQLInputValue[]): number {
    return Number(this.prepare(sql).run(...values).changes);
  }

  /** Returns the key of the new row. */
  insert(sql: string, ...values: SQLInputValue[]): number {
    return Number(this.prepare(sql).run(...values).lastInsertRowid);
  }

  get(sql: string, ...values: SQLInputValue[]): Row | undefined {
    return this.prepare(sql).get(...values) as unknown as Row | undefined;
  }

  all(sql: string, ...values: SQLInputValue[]): Row[] {
    return this.prepare(sql).all(...values) as unknown as Row[];
  }

  /** Returns the first column of the first row as a number, or 0 if there is no row. */
  number(sql: string, ...values: SQLInputValue[]): number {
    const value = this.get(sql, ...values)?.[0];
    return typeof value === 'number' ? value : 0;
  }

  /**
   * Runs a write transaction. It takes the write lock at the start, because a writer first reads the data that its writes depend on. The
   * callback must be synchronous.
   * @param timeoutMs how long it waits for the lock
   */
  write<T>(work: () => T, timeoutMs?: number): T {
    if (this.#refusal !== null) {
      throw this.#refusal;
    }
    this.#limitLog();
    this.#lock(timeoutMs);
    try {
      return this.#commit(work);
    } finally {
      this.#turn.ended = performance.now();
    }
  }

  /**
   * Runs `work` while no other connection can use the file. Returns false without running it if another connection has the file open.
   * This needs a write-ahead log, because only then does an idle connection hold a lock.
   */
  exclusively(work: () => void): boolean {
    // Reading `user_version` first opens the log in shared mode. Otherwise, the connection could not return to that mode.
    this.exec('PRAGMA user_version; PRAGMA locking_mode = EXCLUSIVE');
    try {
      this.#lock(0);
      this.#rollback();
      work();
      return true;
    } catch (error) {
      if (asStoreError(error, this.path).code !== 'busy') {
        throw error;
      }
      return false;
    } finally {
      // Reading `user_version` releases the lock, which SQLite holds until the next read.
      this.exec('PRAGMA locking_mode = NORMAL; PRAGMA user_version');
    }
  }

  /** Runs several reads on one snapshot. Never waits for a writer and never blocks one. */
  read<T>(work: () => T): T {
    this.prepare('BEGIN').run();
    try {
      return work();
    } finally {
      this.#rollback();
    }
  }

  /** Empties the write-ahead log, which has earlier versions of pages. Returns false if another connection holds a long snapshot. */
  emptyLog(): boolean {
    return this.#checkpoint('TRUNCATE');
  }

  /** A number that changes whenever another connection writes. */
  dataVersion(): number {
    return this.number('PRAGMA data_version');
  }

  bytes(): number {
    return this.number('PRAGMA page_count') * this.number('PRAGMA page_size') + this.#logBytes();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  close(): void {
    if (this.#closed) {
      return;
    }
    this.#closed = true;
    this.#statements.clear();
    this.#db.close();
    if (!this.#isFileWritten) {
      removeUnusedLog(this.path);
    }
  }

  #logBytes(): number {
    return !isFile(this.path) || this.isCopy ? 0 : logBytesOf(this.path);
  }

  /**
   * The log restarts only while no snapshot uses it, which never happens between the steps of a long query in another thread. So this waits
   * for two steps to end. Returns false if a longer snapshot, such as a backup's, prevented it.
   */
  #checkpoint(mode: 'RESTART' | 'TRUNCATE'): boolean {
    this.exec(`PRAGMA busy_timeout = ${POLL_MS}`);
    try {
      for (let waited = 0; waited < TURN_MS; waited += POLL_MS) {
        if (this.number(`PRAGMA wal_checkpoint(${mode})`) === 0) {
          return true;
        }
      }
      return false;
    } finally {
      this.exec(`PRAGMA busy_timeout = ${this.#busyTimeoutMs}`);
    }
  }

  /** A long snapshot delays the writer once for each `LOG_BYTES`. */
  #limitLog(): void {
    const bytes = this.#logBytes();
    this.#heldLogBytes = bytes <= LOG_BYTES ? 0 : this.#heldLogBytes;
    if (bytes > this.#heldLogBytes + LOG_BYTES && !this.#checkpoint('RESTART')) {
      this.#heldLogBytes = bytes;
    }
  }

  #lock(timeoutMs = this.#busyTimeoutMs): void {
    const now = performance.now();
    if (now - this.#turn.ended >= GAP_MS) {
      this.#turn.began = now;
    } else if (now - this.#turn.began >= TURN_MS) {
      Atomics.wait(NEVER_SET, 0, 0, GAP_MS);
      this.#turn.began = now;
    }
    this.exec(`PRAGMA busy_timeout = ${POLL_MS}`);
    try {
      for (let waited = POLL_MS; ; waited += POLL_MS) {
        try {
          this.prepare('BEGIN IMMEDIATE').run();
          return;
        } catch (error) {
          if (waited >= timeoutMs || asStoreError(error, this.path).code !== 'busy') {
            throw error;
          }
        }
      }
    } finally {
      this.exec(`PRAGMA busy_timeout = ${this.#busyTimeoutMs}`);
    }
  }

  #commit<T>(work: () => T): T {
    try {
      const result = work();
      this.prepare('COMMIT').run();
      return result;
    } catch (error) {
      this.#rollback();
      throw error;
    }
  }

  #rollback(): void {
    // Check for an open transaction, because after some errors, such as a full disk, SQLite has already rolled back.
    if (!this.#closed && this.#db.isTransaction) {
      this.#db.exec('ROLLBACK');
    }
  }
}

const logBytesOf = (path: string): number => statSync(`${path}-wal`, { throwIfNoEntry: false })?.size ?? 0;

/**
 * A read-only connection creates an empty write-ahead log and its index, but cannot delete them. If they belong to another user, they
 * keep the service from writing. A writable connection deletes both when it closes, unless another connection uses them.
 */
export function removeUnusedLog(path: string): void {
  try {
    if (existsSync(`${path}-wal`) && logBytesOf(path) === 0) {
      using db = new DatabaseSync(`${pathToFileURL(path).href}?mode=rw`);
      db.exec('PRAGMA schema_version');
    }
  } catch {
    // The file is in use, gone or not writable. The next writer deletes the log.
  }
}

/** Turns the limit into an expression, because SQLite plans with the value of a plain `LIMIT ?`, and recompiles at each call. */
const hideLimit = (sql: string): string => sql.replaceAll('LIMIT ?', 'LIMIT +?');

/**
 * Returns the path, or the URL of an immutable file if the store can be read only as such. SQLite needs to create the index of its
 * write-ahead log beside the file, which a read-only medium does not allow.
 * @throws StoreError `cannot_open` if the log is not empty, because its contents could not be read
 */
export function readableLocation(path: string, timeout = BUSY_TIMEOUT_MS): string {
  const db = new DatabaseSync(path, { readOnly: true, timeout });
  try {
    db.prepare('PRAGMA schema_version').get();
    return path;
  } catch (error) {
    if (!CANNOT_MAKE_FILES.has(sqliteCodeOf(error))) {
      throw error;
    }
  } finally {
    db.close();
  }
  if (logBytesOf(path) === 0) {
    return `${pathToFileURL(path).href}?immutable=1`;
  }
  throw new StoreError(
    'cannot_open',
    `${path} was copied without its -shm file. Copy it and its -wal file to a writable folder.`,
  );
}

function makeFolderOf(path: string): void {
  try {
    makeFolder(dirname(path));
  } catch (error) {
    throw (
      noRoomError(error, path) ??
      new StoreError('cannot_open', `The folder of ${path} cannot be created.`, { cause: error })
    );
  }
}

/** `SQLITE_READONLY` and `SQLITE_CANTOPEN`. The code depends on whether the medium or the folder's mode prevents the write. */
const CANNOT_MAKE_FILES: ReadonlySet<number> = new Set([8, 14]);

/** SQLite's primary result codes (https://www.sqlite.org/rescode.html) that are relevant to callers. */
const CODES: Readonly<Record<number, readonly [StoreErrorCode, string]>> = {
  5: ['busy', 'is locked by another process'],
  6: ['busy', 'is locked by another process'],
  8: ['read_only', 'is read-only'],
  10: ['io', 'cannot be read or written'],
  11: ['corrupt', 'is damaged'],
  13: ['disk_full', 'cannot grow: the disk is full'],
  14: ['cannot_open', 'cannot be opened'],
  26: ['not_a_store', 'is not an SQLite database'],
};

/** SQLite's errors "disk I/O error" and "unable to open". A full disk causes them if a file beside the database cannot be created or grow. */
const MAY_LACK_ROOM: ReadonlySet<number> = new Set([10, 14]);

/** Null unless a full disk or a quota has caused an error of the system or of SQLite. */
export function noRoomError(error: unknown, path: string): StoreError | null {
  const isVague = MAY_LACK_ROOM.has(sqliteCodeOf(error)) && isFile(path);
  const reason = isVague ? probeRoom(dirname(path)) : noRoomReason(error);
  return reason === null
    ? null
    : new StoreError('disk_full', `${path} cannot be used: ${reason} (${textOfError(error)}).`, { cause: error });
}

/** Converts any error to a `StoreError`. */
export function asStoreError(error: unknown, path: string, otherwise: StoreErrorCode = 'io'): StoreError {
  if (error instanceof StoreError) {
    return error;
  }
  const noRoom = noRoomError(error, path);
  if (noRoom !== null) {
    return noRoom;
  }
  const known = CODES[sqliteCodeOf(error)];
  const text = textOfError(error);
  if (known === undefined) {
    return new StoreError(otherwise, `${path}: ${text}`, { cause: error });
  }
  return new StoreError(known[0], `${path} ${known[1]} (${text}).`, { cause: error });
}
