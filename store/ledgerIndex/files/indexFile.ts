import { rmSync, statSync } from 'node:fs';
import type { SQLInputValue } from 'node:sqlite';
import { dirname } from 'node:path';
import { sqliteCodeOf } from '#base/sqliteCode.ts';
import { tryOr } from '#base/tryOr.ts';
import { add } from '#ledger/tables/decimal.ts';
import { indexError, StoreError } from '../../errors.ts';
import { asStoreError, Database, type Row, TEMPORARY } from '../../sqlite/database/database.ts';
import { temporaryFolderOfSqlite } from '../../sqlite/database/fileFormat.ts';
import { ATTEMPTS_SUFFIX } from '../attempts.ts';
import { beginLongStep, isBrief } from '../briefSteps.ts';
import { SCHEMA } from '../indexDatabase.ts';
import { readProgress } from '../progress.ts';
import { spareBytes } from './diskRoom.ts';

/**
 * The page cache of an index for users without limits. It is large because in a long history, each holder's last balance is on another
 * page.
 */
export const WHOLE_CACHE_KIB = 65_536;
/** The indexes of limited accounts and the temporary ones get less, because there can be many. */
export const SMALL_CACHE_KIB = 8192;
/** A temporary index of this size cannot fill a disk. */
const HARMLESS_BYTES = 32 << 20;

/** `SQLITE_CORRUPT`, `SQLITE_NOTADB`, and `SQLITE_CONSTRAINT`, which shows that tables and their indexes disagree. */
const DAMAGE: ReadonlySet<number> = new Set([11, 26, 19]);
const FULL = 13;

const identityOf = (path: string): number | null => tryOr(() => statSync(path).ino, null);

export function deleteIndexFile(path: string): void {
  for (const suffix of ['', '-wal', '-shm', ATTEMPTS_SUFFIX]) {
    tryOr(() => rmSync(path + suffix, { force: true }), undefined);
  }
}

/**
 * The database of one index. It is only a cache, so it deletes itself as soon as any statement finds it damaged, or before its disk gets
 * full. Each further use then throws `index_changed` or `index_too_large`.
 */
export class IndexFile extends Database {
  /** The size at which the index was discarded because its disk was too full, or 0. */
  outgrownBytes = 0;
  /** The last error of this database. Callers compare an error with it to tell a failure of the index from a failure of the store. */
  lastError: unknown;
  readonly #identity: number | null;
  #loss: StoreError | null = null;
  /** The number of open snapshots. */
  #snapshots = 0;
  #isRetired = false;

  /**
   * @param path a file, or `TEMPORARY`
   * @param isSnapshot whether it only reads, and sees the file as it is now until it is closed
   * @throws StoreError
   */
  constructor(path: string, cacheKiB: number, isSnapshot = false) {
    super(path, { cacheKiB, readOnly: isSnapshot });
    this.#identity = identityOf(this.path);
    try {
      this.#guard(() => this.#setUp());
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** False after the index was discarded, or after another process or the store has deleted or replaced its file. */
  get isInPlace(): boolean {
    return (
      this.#loss === null && (this.path === TEMPORARY ? !this.#isRetired : identityOf(this.path) === this.#identity)
    );
  }

  get hasSnapshots(): boolean {
    return this.#snapshots > 0;
  }

  /**
   * Returns a database that keeps all present rows until `ending` is disposed of. A temporary index cannot have a second connection, so it
   * serves the export itself, and retires instead of changing a row.
   * @throws StoreError
   */
  snapshot(ending: DisposableStack): IndexFile {
    this.requireInPlace();
    this.#snapshots++;
    ending.defer(() => {
      this.#snapshots--;
      if (this.#isRetired) {
        this.retire();
      }
    });
    if (this.path === TEMPORARY) {
      return this;
    }
    try {
      return ending.use(new IndexFile(this.path, SMALL_CACHE_KIB, true));
    } finally {
      // Another process may have deleted or replaced the file just now.
      this.requireInPlace();
    }
  }

  /** Whether exports or questions read this temporary index itself. */
  get #isShared(): boolean {
    return this.path === TEMPORARY && this.hasSnapshots;
  }

  /** Discards the index as soon as its running exports have finished. */
  retire(): void {
    this.#isRetired = true;
    if (!this.#isShared) {
      this.discard('index_changed');
    }
  }

  override get(sql: string, ...values: SQLInputValue[]): Row | undefined {
    try {
      return super.get(sql, ...values);
    } catch (error) {
      throw this.#explain(error);
    }
  }

  override all(sql: string, ...values: SQLInputValue[]): Row[] {
    return this.#guard(() => super.all(sql, ...values));
  }

  override read<T>(work: () => T): T {
    return this.#guard(() => (this.readOnly ? work() : super.read(work)));
  }

  /** A brief step does not wait for the lock, because that would block its thread during the whole step of another writer. */
  override write<T>(work: () => T): T {
    try {
      return this.#guard(() => {
        this.requireRoom();
        return super.write(this.#isShared ? () => this.#onlyAdding(work) : work, isBrief() ? 0 : undefined);
      });
    } catch (error) {
      if (error instanceof StoreError && error.code === 'busy') {
        beginLongStep();
      }
      throw error;
    }
  }

  /** @throws StoreError `index_too_large` */
  requireRoom(): void {
    const isTemporary = this.path === TEMPORARY;
    if (isTemporary && this.bytes() < HARMLESS_BYTES) {
      return;
    }
    if (spareBytes(isTemporary ? temporaryFolderOfSqlite() : dirname(this.path)) < 0) {
      throw this.discard('index_too_large');
    }
  }

  /** Closes and deletes it. Returns the error that its users get from now on. */
  discard(code: 'index_changed' | 'index_too_large', cause?: unknown): StoreError {
    if (this.#loss === null) {
      const isOwnFile = this.path !== TEMPORARY && this.isInPlace;
      this.outgrownBytes = code === 'index_too_large' ? tryOr(() => this.bytes(), 1) : 0;
      this.#loss = indexError(code, cause);
      // The file goes first, so that closing does not copy the log into it.
      if (isOwnFile) {
        deleteIndexFile(this.path);
      }
      tryOr(() => this.close(), undefined);
    }
    return this.#loss;
  }

  /** @throws StoreError */
  requireInPlace(): void {
    if (!this.isInPlace) {
      throw this.#loss ?? indexError('index_changed');
    }
  }

  /**
   * Runs a write while exports read this temporary index. If the write deletes or changes rows, the index is retired and an error rolls the
   * write back. The caller then starts again with a new index.
   */
  #onlyAdding<T>(work: () => T): T {
    const { deletions } = readProgress(this);
    const result = work();
    if (readProgress(this).deletions !== deletions) {
      this.retire();
    }
    this.requireInPlace();
    return result;
  }

  #setUp(): void {
    // Large sorts go to disk, so that memory does not grow with the ledger.
    this.exec('PRAGMA temp_store = FILE');
    this.defineAggregate('exact_sum', '0', add);
    if (this.readOnly) {
      // A reader writes only if blocks were replaced just before the snapshot, which begins with its first read.
      this.refuseWrites(indexError('index_changed'));
      this.exec('BEGIN; SELECT 1 FROM progress');
      return;
    }
    this.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA secure_delete = ON;
      PRAGMA wal_autocheckpoint = 10000`);
    const isEmpty = () => this.number('SELECT count(*) FROM sqlite_schema') === 0;
    if (isEmpty()) {
      this.write(() => isEmpty() && this.exec(SCHEMA.join(';')));
    }
  }

  #guard<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      throw this.#explain(error);
    }
  }

  #explain(error: unknown): unknown {
    const code = sqliteCodeOf(error);
    // SQLite does not check the pages of a long text, so damage there shows only in its JSON.
    if (this.#loss !== null || DAMAGE.has(code) || error instanceof SyntaxError) {
      return this.discard('index_changed', error);
    }
    if (code === FULL) {
      return this.discard('index_too_large', error);
    }
    this.lastError = code === 0 ? error : asStoreError(error, this.path);
    return this.lastError;
  }
}
