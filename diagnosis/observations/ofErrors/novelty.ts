import { HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { sum } from '../../basics/statistics.ts';
import { BACKOFF_MS, NOTICE_MS } from '../../signals/durations.ts';
import { between, type Moment, type Period, runsOf } from '../../signals/time.ts';

/** Fewer occurrences are chance, such as the warnings of one restart. */
const MIN_COUNT = 8;
/** A burst has fewer records, even if it is counted in the hundreds. */
const MIN_MOMENTS = 3;
/** Something is new if it was rare for this long before. It stops being new after the same time. */
const NEW_MS = HOUR_MS;
/** What began this soon after FTL's first sight of a node may always have been there. */
const MIN_WATCHED_MS = 2 * MINUTE_MS;
/** A repeated line is recorded once a minute, so only a longer silence shows that it has stopped. */
export const QUIET_MS = BACKOFF_MS;

export interface Occurrence extends Moment {
  readonly count: number;
}

/** The occurrences of one thing on one node, while it was new. */
export interface Novelty<T extends Occurrence> extends Period {
  readonly occurrences: readonly T[];
  /** It did not stop, but has lasted so long that it is usual now. */
  readonly hasBecomeUsual: boolean;
}

export const countOf = (some: readonly Occurrence[]): number => sum(some.map(({ count }) => count));

/**
 * Finds the periods in which something that was rare kept recurring.
 * @param all sorted by time
 * @param watched the time in which FTL would have seen an occurrence
 */
export function noveltiesOf<T extends Occurrence>(
  all: readonly T[],
  watched: { from: number; to: number },
): Novelty<T>[] {
  return runsOf(all, (a, b) => b.at - a.at > QUIET_MS).flatMap((run) => {
    const from = run[0]!.at;
    const occurrences = between(run, from - 1, from + NEW_MS);
    const lastAt = occurrences.at(-1)!.at;
    const isRepeated =
      occurrences.length >= MIN_MOMENTS && countOf(occurrences) >= MIN_COUNT && lastAt - from >= NOTICE_MS;
    if (
      !isRepeated ||
      from - watched.from < MIN_WATCHED_MS ||
      countOf(between(all, from - NEW_MS, from - 1)) >= MIN_COUNT
    ) {
      return [];
    }
    const hasBecomeUsual = occurrences.length < run.length;
    return { from, to: hasBecomeUsual || watched.to - lastAt > QUIET_MS ? lastAt : null, occurrences, hasBecomeUsual };
  });
}
