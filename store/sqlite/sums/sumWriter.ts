import { advance, STEP, type Task } from '../../core/task.ts';
import { PeriodBehaviour } from '../behaviour/periodBehaviour.ts';
import type { Parts } from '../parts.ts';
import { PeriodSums, type SumRow } from './periodSums.ts';

/** A period gets its sums this long after its end, when most of its records have arrived. */
const DELAY_US = 30_000_000;
/** While summaries wait or records keep coming, they probably change the same periods again. So sums are written only after every so many. */
const BACKLOG_TRACES = 10_000;
/** The work of a write transaction. */
const WRITE_WORK = 500;

type Mark = readonly [until: number, width: number, stamp: number];
const BEFORE_ALL: Mark = [Number.MIN_SAFE_INTEGER, 0, 0];

interface Sums {
  readonly rows: readonly SumRow[];
  readonly behaviour: Uint8Array | null;
}

/** Gives sums to the periods in `unsummed`. It adds up without the write lock, and discards the result if the period changed meanwhile. */
export class SumWriter {
  readonly #parts: Parts;
  readonly #step: number;
  #begun: { readonly mark: Mark; readonly task: Task<Sums> } | null = null;
  #last = BEFORE_ALL;
  /** Since nothing was left to do. */
  #refreshed = 0;
  /** An earlier run or a conversion may have left any amount of work. */
  #hasCaughtUp = false;

  constructor(parts: Parts, step = STEP) {
    this.#parts = parts;
    this.#step = step;
  }

  /** Whether to write sums after a refresh with this result. */
  isDueAfter(refreshed: number, remaining: number, isUnderLoad = false): boolean {
    this.#refreshed += refreshed;
    const isAtRest = remaining === 0 && !(isUnderLoad && this.#hasCaughtUp);
    return !this.#parts.db.readOnly && (isAtRest || this.#refreshed >= BACKLOG_TRACES);
  }

  /** Returns whether more steps are needed. */
  step(): boolean {
    const { db, counts } = this.#parts;
    // A sum would not notice a change of the summaries that the backfill has not counted yet.
    if (!counts.isComplete()) {
      return false;
    }
    for (let left = this.#step; left > 0; left -= WRITE_WORK) {
      const period = this.#begun ?? this.#next();
      // After an error, the period begins again.
      this.#begun = null;
      if (period === null) {
        this.#refreshed = 0;
        this.#hasCaughtUp = true;
        return false;
      }
      const { work, end } = db.read(() => advance(period.task, left));
      if (end === undefined) {
        this.#begun = period;
      } else {
        db.write(() => this.#write(period.mark, end.result));
      }
      left -= work;
    }
    return true;
  }

  #next() {
    const sql =
      'SELECT until, width, stamp FROM unsummed WHERE (until, width) > (?, ?) AND until <= ? ORDER BY until, width LIMIT 1';
    const after = ([until, width]: Mark) =>
      this.#parts.db.get(sql, until, width, this.#parts.now() - DELAY_US) as Mark | undefined;
    // In rounds, so that a period that keeps changing does not hold up the later ones.
    const mark = after(this.#last) ?? after(BEFORE_ALL);
    this.#last = mark ?? BEFORE_ALL;
    return mark === undefined ? null : { mark, task: this.#addUp(mark) };
  }

  *#addUp([until, width]: Mark): Task<Sums> {
    const { counts } = this.#parts;
    const [level, ...finer] = counts.levels.filter((one) => one.width <= width);
    // A change of a period with fewer traces leaves its stamp as it is.
    if (level === undefined || !counts.isWorthSumming(level, until - width)) {
      return { rows: [], behaviour: null };
    }
    const period = { from: until - width, to: until };
    const rows = yield* new PeriodSums(this.#parts).rowsOf(period, finer);
    const behaviour = yield* new PeriodBehaviour(this.#parts).dataOf(period, finer);
    return { rows, behaviour };
  }

  #write([until, width, stamp]: Mark, { rows, behaviour }: Sums): void {
    const { db } = this.#parts;
    if (db.run('DELETE FROM unsummed WHERE until = ? AND width = ? AND stamp = ?', until, width, stamp) > 0) {
      rows.forEach((row) =>
        db.run('INSERT INTO period_sum VALUES (?, ?, ?, ?, ?, ?, ?)', width, until - width, ...row),
      );
      if (behaviour !== null) {
        db.run('INSERT OR REPLACE INTO behaviour_sum VALUES (?, ?, ?, ?)', width, until - width, stamp, behaviour);
      }
    }
  }
}
