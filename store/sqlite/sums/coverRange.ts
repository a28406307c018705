import type { TimeRange } from '../../core/statistics/slices.ts';
import type { Task } from '../../core/task.ts';
import type { Database } from '../database.ts';
import type { Sql } from '../shapeSql.ts';
import { BY_START, piecesOf } from './pieces.ts';
import type { Level } from './sumTables.ts';

/** The work of reading or writing a term of a sum. */
export const TERM_WORK = 4;

/** Both methods return their work. */
export interface RangeReader {
  /** Reads the sums of a period. Returns null if it needs the parts of the period instead. */
  period(width: number, start: number): number | null;
  summaries(range: TimeRange): number;
}

/**
 * Covers a time range exactly once: with the widest periods in it that have sums, and the rest with summaries. So missing sums cost time,
 * but never change an answer.
 * @param size of a piece of summaries
 */
export function* coverRange(
  db: Database,
  levels: readonly Level[],
  range: TimeRange,
  size: number,
  reader: RangeReader,
): Task {
  if (range.from >= range.to) {
    return;
  }
  const [level, ...finer] = levels;
  if (level === undefined) {
    for (const piece of piecesOf(db, BY_START, range, size)) {
      yield reader.summaries(piece);
    }
    return;
  }
  const { width } = level;
  const sql = 'SELECT start FROM period_sum WHERE width = ? AND start >= ? AND start <= ? ORDER BY start LIMIT 1';
  const firstSince = (time: number) =>
    time + width > range.to ? undefined : (db.get(sql, width, time, range.to - width)?.[0] as number | undefined);
  let { from } = range;
  for (let start = firstSince(from); start !== undefined; start = firstSince(start + width)) {
    // Before the gap, because the sums may be gone after a pause.
    const work = reader.period(width, start);
    if (work !== null) {
      yield work;
      yield* coverRange(db, finer, { from, to: start }, size, reader);
      from = start + width;
    }
  }
  yield* coverRange(db, finer, { from, to: range.to }, size, reader);
}

/** What sums tell apart of a summary. */
export interface CountedRow {
  readonly started: number;
  readonly shape: number;
  readonly edges: number;
  readonly hasDuration: boolean;
}

/**
 * Returns the number of rows. A text for each column is read several times faster than the rows.
 * @param rows for `FROM`
 * @param withDuration false leaves `hasDuration` false, and then the index of start times has all columns
 */
export function eachSummary(db: Database, rows: Sql, withDuration: boolean, use: (row: CountedRow) => void): number {
  const columns = ['started', 'shape', 'edges', ...(withDuration ? ['duration >= 0'] : [])];
  const sql = `SELECT ${columns.map((column) => `json_group_array(${column})`).join()} FROM ${rows.sql}`;
  const texts = db.get(sql, ...rows.values) as string[];
  const [times = [], shapes = [], edges = [], timed] = texts.map((text) => JSON.parse(text) as number[]);
  times.forEach((started, n) => use({ started, shape: shapes[n]!, edges: edges[n]!, hasDuration: timed?.[n] === 1 }));
  return times.length;
}
