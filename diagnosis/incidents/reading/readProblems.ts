import type { Outcome, WholeReader } from '#trace/reader.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { isoOf, type Period } from '../../signals/time.ts';
import { readPages } from './loadTraffic.ts';
import { LoneConflictFilter } from './loneConflicts.ts';

/** A period is skipped only if it has this many isolated conflicts. Fewer are not worth another search. */
const MIN_SKIPPED = 50;
const PROBLEMS = { hasProblem: true };

const timeOf = ({ startedUs }: Outcome): number => Math.floor((startedUs ?? NaN) / 1000);

/** Like `readPages` for the transactions with a problem, but may skip those that `LoneConflictFilter` would drop. */
export async function readProblems(
  store: Pick<WholeReader, 'traces' | 'problemOutcomes'>,
  incidents: readonly Period[],
  add: (summary: TraceSummary) => void,
  max: number,
): Promise<number | null> {
  const outcomes = (await store.problemOutcomes?.(max)) ?? [];
  const skipped = lonePeriods(outcomes, incidents);
  if (skipped.length === 0) {
    return readPages(store, PROBLEMS, add, max);
  }
  const dated = outcomes.filter(({ startedUs }) => startedUs !== null);
  const oldest = outcomes.length < max ? null : timeOf(dated.at(-1)!);
  let query: TraceQuery = PROBLEMS;
  for (const { first, last } of skipped) {
    await readPages(store, { ...query, from: isoOf(last + 1) }, add, max);
    query = { ...PROBLEMS, to: isoOf(first) };
  }
  await readPages(store, { ...query, from: isoOf(oldest ?? 0) }, add, max);
  // Transactions without a start time are in no time range. They sort before all others.
  const earliest: TraceSummary[] = [];
  await readPages(store, { ...PROBLEMS, order: 'asc' }, (one) => earliest.push(one), outcomes.length - dated.length);
  earliest
    .filter(({ startedAt }) => startedAt === null)
    .toReversed()
    .forEach(add);
  return oldest;
}

/** Periods with many isolated conflicts and no other problem, the newest first. */
function lonePeriods(outcomes: readonly Outcome[], incidents: readonly Period[]): { first: number; last: number }[] {
  const kept = new Set<Outcome>();
  const filter = new LoneConflictFilter<Outcome>(incidents, (one) => kept.add(one));
  outcomes.forEach((one) => filter.add(one, timeOf(one)));
  const periods = [];
  for (let begin = 0, end = 0; end <= outcomes.length; end++) {
    if (end === outcomes.length || kept.has(outcomes[end]!)) {
      if (end - begin >= MIN_SKIPPED) {
        periods.push({ first: timeOf(outcomes[end - 1]!), last: timeOf(outcomes[begin]!) });
      }
      begin = end + 1;
    }
  }
  return periods;
}
