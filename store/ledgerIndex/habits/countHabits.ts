import { CaseObserver } from '#ledger/habits/caseObserver.ts';
import { type Counter, Counters } from '#ledger/habits/counters.ts';
import { type ExaminedTransaction, MAX_WRITES } from '#ledger/habits/pastLedger.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { Database } from '../../sqlite/database/database.ts';
import { endOfStep } from '../books/bookTransactions.ts';
import type { Completeness } from '../completeness.ts';
import { startOf } from '../indexDatabase.ts';
import { readProgress } from '../progress.ts';
import { Chunk, CHUNK_TRANSACTIONS } from './chunks.ts';
import { type CopiedTransaction, copiedTransactions } from './copiedTransactions.ts';
import { countedUntil, outdatedTable, trimHabits } from './habitProgress.ts';
import { IndexedPast } from './indexedPast.ts';

/** Clients choose functions and fields. With more plans than this, the next step begins without any. */
const MAX_PLANNED = 200_000;
const STEP_BYTES = 1 << 20;

export const storedCounters = (db: Database): Counter[] =>
  db.all(
    'SELECT subject, outcome FROM habit_counter WHERE place < ? ORDER BY id',
    countedUntil(db),
  ) as unknown as Counter[];

/** Counts the cases of consecutive transactions. */
class CountWriter {
  readonly #db: Database;
  readonly #past: IndexedPast;
  readonly #counters: Counters;
  readonly #observer: CaseObserver;
  #chunk: Chunk;
  #place = 0;
  #size: number;

  constructor(db: Database, completeness: Completeness, start: number) {
    const known = storedCounters(db);
    this.#db = db;
    this.#size = known.length;
    this.#chunk = Chunk.at(db, start);
    this.#past = new IndexedPast(db, completeness, start === 0);
    this.#counters = new Counters(
      known,
      (id) => this.#chunk.addCase(id),
      (id, counter) => {
        db.run('INSERT INTO habit_counter VALUES (?, ?, ?, ?)', id, this.#place, ...counter);
        this.#size++;
      },
    );
    this.#observer = new CaseObserver(this.#counters, this.#past);
  }

  get isOutgrown(): boolean {
    return this.#past.size + this.#observer.size > MAX_PLANNED;
  }

  /** Returns the place before which it has stopped. Requires a write transaction. */
  addRange(start: number, end: number): number {
    let until = end;
    for (const transaction of copiedTransactions(this.#db, start, end)) {
      const { place, chaincode } = transaction;
      if (this.isOutgrown) {
        until = place;
        break;
      }
      if (this.#chunk.size >= CHUNK_TRANSACTIONS) {
        this.#chunk.save(this.#db, place);
        this.#chunk = new Chunk(this.#chunk.totalsBefore(place, this.#size));
      }
      this.#place = place;
      const isCounted = chaincode !== null && !SYSTEM_CHAINCODES.has(chaincode);
      this.#past.pass(transaction, (examined) => isCounted && this.#count(transaction, examined));
      this.#chunk.endTransaction(place);
    }
    this.#past.endStep();
    this.#chunk.save(this.#db, until);
    return until;
  }

  #count({ isValid, holes, writes }: CopiedTransaction, examined: ExaminedTransaction): void {
    const counters = this.#counters;
    holes.forEach((kind) => counters.note(kind));
    if (isValid) {
      counters.note('examined');
      if (writes.length > MAX_WRITES) {
        counters.note('too_complex');
      }
      for (const { before, after } of examined.writes) {
        after?.omissions.forEach((kind) => counters.note(kind));
        (before === undefined ? (['earlier_version'] as const) : before?.omissions)?.forEach((kind) =>
          counters.note(kind),
        );
      }
      examined.event?.fields.omissions.forEach((kind) => counters.note(kind));
      this.#observer.observe(examined);
    }
    counters.endTransaction();
  }
}

/** Counts the habits of a channel step by step, from the transactions that were copied into the ledger index. */
export class HabitJob {
  readonly #db: Database;
  readonly #isHidden: boolean;
  /** What the previous step left. Its caches are valid only if nobody else has changed the index since. */
  #paused: { readonly writer: CountWriter; readonly state: string } | undefined;

  constructor(db: Database, isHidden: boolean) {
    this.#db = db;
    this.#isHidden = isHidden;
  }

  /** Counts the next few transactions. Returns whether more follow, up to `lastBlock`. */
  step(lastBlock: number, limit: number): boolean {
    const [db, paused] = [this.#db, this.#paused];
    this.#paused = undefined;
    if (countedUntil(db) >= startOf(lastBlock + 1)) {
      return false;
    }
    if (trimHabits(db)) {
      return true;
    }
    const step = db.write(() => {
      const { held, next, deletions, gaps } = readProgress(db);
      const [start, end] = [countedUntil(db), startOf(Math.min(held, next - 1, lastBlock) + 1)];
      // Another process may have gone back just now.
      if (start >= end || outdatedTable(db) !== undefined) {
        return { hasMore: start < end };
      }
      const stateAt = (place: number) => JSON.stringify([place, deletions, gaps]);
      const isCurrent = paused?.state === stateAt(start) && !paused.writer.isOutgrown;
      const writer = isCurrent ? paused.writer : new CountWriter(db, { gaps, isHidden: this.#isHidden }, start);
      const until = writer.addRange(start, endOfStep({ db }, start, end, limit, STEP_BYTES));
      return { hasMore: until < end, paused: { writer, state: stateAt(until) } };
    });
    this.#paused = step.hasMore ? step.paused : undefined;
    return step.hasMore;
  }
}
