import type { TimeRange } from '../statistics/slices.ts';
import { complete, type Pending, type Task } from '../task.ts';

/** The periods for which a back end has stored sums. Level 0 has the widest periods, and each further level has shorter periods. */
export interface PeriodLevels<Period extends TimeRange> {
  /**
   * Returns the periods of a level that may fill the gaps, in ascending order, or null if there is no such level. They must not overlap
   * a period that was already chosen.
   * @param rejected the periods of the previous level that were not chosen
   */
  level(depth: number, gaps: readonly TimeRange[], rejected: readonly Period[]): Pending<readonly Period[] | null>;
}

/** Both lists are ascending. Together they contain each moment of the covered time ranges exactly once. */
export interface Cover<Period> {
  readonly periods: readonly Period[];
  readonly gaps: readonly TimeRange[];
}

/** The range of all possible start times of a trace. */
export const SINCE_1970: TimeRange = { from: 0, to: Number.MAX_SAFE_INTEGER };

/**
 * Covers time ranges with the widest periods that lie within them. The caller scans the summaries of the remaining gaps, so a missing sum
 * costs time but never changes an answer.
 * @param ranges in ascending order
 * @param choose gets the candidates of one level at a time, and returns the periods that it can use
 */
export function* coverRanges<Period extends TimeRange>(
  levels: PeriodLevels<Period>,
  ranges: readonly TimeRange[],
  choose: (candidates: readonly Period[]) => Pending<readonly Period[]>,
): Task<Cover<Period>> {
  let periods: Period[] = [];
  let rejected: Period[] = [];
  let gaps = gapsInAll(ranges, periods);
  for (let depth = 0; gaps.length > 0; depth++) {
    const level = yield* complete(levels.level(depth, gaps, rejected));
    if (level === null) {
      break;
    }
    const candidates = level.filter((period) => ranges.some(({ from, to }) => period.from >= from && period.to <= to));
    const chosen = new Set(yield* complete(choose(candidates)));
    rejected = level.filter((period) => !chosen.has(period) && ranges.some((range) => overlap(period, range)));
    periods = [...periods, ...chosen].toSorted(byTime);
    gaps = gapsInAll(ranges, periods);
  }
  return { periods, gaps };
}

export const overlap = (a: TimeRange, b: TimeRange): boolean => a.from < b.to && b.from < a.to;
export const byTime = (a: TimeRange, b: TimeRange): number => a.from - b.from;

/** Returns the parts of a range that no period covers. The periods must be ascending and overlap the range. */
export function gapsIn(range: TimeRange, periods: readonly TimeRange[]): TimeRange[] {
  return [range.from, ...periods.map(({ to }) => to)]
    .map((from, n) => ({ from, to: periods[n]?.from ?? range.to }))
    .filter(({ from, to }) => from < to);
}

/** Returns the parts of several ranges that no period covers. Both lists must be ascending. */
export function gapsInAll(ranges: readonly TimeRange[], periods: readonly TimeRange[]): TimeRange[] {
  return ranges.flatMap((range) => {
    const overlapping = periods.filter((period) => overlap(period, range));
    return gapsIn(range, overlapping);
  });
}

/** Groups ascending ranges into runs without a gap. */
export function runsOf<Range extends TimeRange>(ranges: readonly Range[]): Range[][] {
  let run = 0;
  return [...Map.groupBy(ranges, ({ from }, n) => (ranges[n - 1]?.to === from ? run : ++run)).values()];
}
