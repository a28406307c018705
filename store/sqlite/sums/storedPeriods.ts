import type { TimeRange } from '../../core/statistics/slices.ts';
import { coverRanges, type PeriodLevels } from '../../core/sums/coverRanges.ts';
import type { Task } from '../../core/task.ts';
import type { Database } from '../database/database.ts';
import { BY_START, piecesOf } from './pieces.ts';
import type { Level } from './sumTables.ts';

/** The work units needed to read or write one term of a sum. */
export const TERM_WORK = 4;

/**
 * Lists the periods that have rows in a table of sums.
 * @param rows the table for `FROM`, with a `WHERE` that tests `IN_LEVEL`
 */
export function storedPeriods(db: Database, levels: readonly Level[], rows: string) {
  const sql = `SELECT DISTINCT start FROM ${rows} ORDER BY start`;
  return {
    *level(depth: number, gaps: readonly TimeRange[]): Task<TimeRange[] | null> {
      const width = levels[depth]?.width;
      if (width === undefined) {
        return null;
      }
      const periods: TimeRange[] = [];
      for (const gap of gaps.filter(({ from, to }) => from + width <= to)) {
        const starts = db.all(sql, width, gap.from, gap.to - width).flat() as number[];
        starts.forEach((start) => periods.push({ from: start, to: start + width }));
        yield starts.length;
      }
      return periods;
    },
  } satisfies PeriodLevels<TimeRange>;
}

/** The condition for `storedPeriods`. Its parameters are a width, and the first and last start of a period. */
export const IN_LEVEL = 'width = ? AND start >= ? AND start <= ?';

/** Adds up a period from its parts. Both methods return the work that they did. */
export interface PartReader {
  /** Adds the stored sums of a shorter period. Returns null if they were deleted meanwhile. */
  period(width: number, start: number): number | null;
  /** It may pause in between. */
  summaries(range: TimeRange): number | Task<number>;
}

/**
 * Reads each trace of a period exactly once: from the sums of shorter periods where they exist, and otherwise from its summary.
 * @param pieceSize the number of summaries that are read at once
 */
export function* readParts(
  db: Database,
  shorter: PeriodLevels<TimeRange>,
  period: TimeRange,
  pieceSize: number,
  reader: PartReader,
): Task {
  const { gaps } = yield* coverRanges(shorter, [period], function* (candidates) {
    const read: TimeRange[] = [];
    for (const part of candidates) {
      const work = reader.period(part.to - part.from, part.from);
      if (work !== null) {
        read.push(part);
        yield work;
      }
    }
    return read;
  });
  for (const gap of gaps) {
    for (const piece of piecesOf(db, BY_START, gap, pieceSize)) {
      const work = reader.summaries(piece);
      yield typeof work === 'number' ? work : yield* work;
    }
  }
}
