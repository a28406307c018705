import { closeSync, constants, ftruncateSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tryOr } from '#base/tryOr.ts';
import { StoreError } from '../errors.ts';
import { type Database, TEMPORARY } from '../sqlite/database/database.ts';

// Lets the jobs of the ledger index pass a transaction whose values they cannot handle. An error can be caught. But a full heap ends the
// process and rolls the step back, so a file beside the index notes which transaction is being read.

export type Job = 'shapes' | 'cases' | 'assets' | 'lineage';

/** One crash may have had another cause, such as a power cut. */
const MAX_CRASHES = 2;
/** Each note overwrites the previous one, so all have the same length. */
const NOTE_LENGTH = 32;

export const ATTEMPTS_SUFFIX = '-attempts';

/** These errors say nothing about a transaction. Invalid JSON means that the index is damaged. */
const isOfIndex = (error: unknown): boolean =>
  error instanceof StoreError || error instanceof SyntaxError || (error instanceof Error && 'errcode' in error);

/** The attempts of one step. It requires a write transaction, so any note that it finds is that of a process that has ended. */
export class Attempts implements Disposable {
  readonly #db: Database;
  readonly #job: Job;
  /** Null for a temporary index, which ends with its process. */
  readonly #file: number | null;
  readonly #earlier: string;

  constructor(db: Database, job: Job) {
    this.#db = db;
    this.#job = job;
    const open = () => openSync(db.path + ATTEMPTS_SUFFIX, constants.O_RDWR | constants.O_CREAT, 0o600);
    this.#file = db.path === TEMPORARY ? null : tryOr(open, null);
    this.#earlier = this.#file === null ? '' : readFileSync(this.#file, 'latin1');
  }

  /** Reads the values of the transaction at a place. Returns null if it is skipped, which the caller must turn into an omission. */
  run<T>(place: number, read: () => T): T | null {
    const note = `${this.#job} ${place}`.padEnd(NOTE_LENGTH);
    if (this.#earlier.split(note).length > MAX_CRASHES) {
      return this.#skip(place, 'crash');
    }
    if (this.#file !== null) {
      tryOr(() => writeSync(this.#file!, note, this.#earlier.length), 0);
    }
    try {
      return read();
    } catch (error) {
      if (isOfIndex(error)) {
        throw error;
      }
      // The message is left out, because it could quote a value.
      return this.#skip(place, error instanceof Error ? error.name : 'Error');
    }
  }

  [Symbol.dispose](): void {
    if (this.#file !== null) {
      ftruncateSync(this.#file, this.#earlier.length);
      closeSync(this.#file);
      if (this.#earlier === '') {
        rmSync(this.#db.path + ATTEMPTS_SUFFIX, { force: true });
      }
    }
  }

  #skip(place: number, reason: string): null {
    noteSkipped(this.#db, place, this.#job, reason);
    return null;
  }
}

export interface SkippedTransaction {
  readonly txId: string;
  readonly job: Job;
  /** `crash`, the name of an error, or `too_complex` if only a part of a value was skipped. */
  readonly reason: string;
}

/** Notes that a job has skipped a part of a transaction's values. Requires a write transaction. */
export function noteSkipped(db: Database, place: number, job: Job, reason = 'too_complex'): void {
  db.run('INSERT OR IGNORE INTO skipped VALUES (?, ?, ?)', place, job, reason);
}

/** A party could otherwise fill the log. */
const MAX_LISTED = 100;

/** The latest transactions that a job has skipped. */
export function skippedTransactions(db: Database): SkippedTransaction[] {
  const sql = 'SELECT id, job, reason FROM skipped CROSS JOIN tx USING (place) ORDER BY skipped.place DESC LIMIT ?';
  return (db.all(sql, MAX_LISTED) as [string, Job, string][]).map(([txId, job, reason]) => ({ txId, job, reason }));
}
