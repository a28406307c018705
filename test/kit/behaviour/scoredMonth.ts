import { HOUR_MS } from '#base/timeUnits.ts';
import { type Act, hoursOf, inOrder } from '#trace/behaviour/hours.ts';
import type { Observation } from '#trace/behaviour/observation.ts';
import { observe } from '#trace/behaviour/observe.ts';
import { THRESHOLDS } from '#trace/behaviour/rules.ts';
import { surroundingsOf } from '#trace/behaviour/surroundings.ts';
import { DAYS, generatedMonth, type Planted } from './generatedMonth.ts';

/** The number of weeks in the month for which the rules have enough history. */
export const JUDGED_WEEKS = (DAYS - THRESHOLDS.history.days) / 7;

/** Returns the unusual behaviour that the rules find in these transactions. */
export function observationsOf(acts: readonly Act[]): Observation[] {
  const histories = [...Map.groupBy(hoursOf(acts), ({ identity }) => identity).values()].map(inOrder);
  const around = surroundingsOf(histories);
  return histories.flatMap((hours) => observe(hours, around).observations);
}

/** An observation about an hour has the time of the hour's first transaction. */
function isDuring({ identity, at }: Observation, planted: Planted): boolean {
  const hour = Math.floor(Date.parse(at) / HOUR_MS);
  return (
    identity === planted.identity &&
    hour >= Math.floor(planted.from / HOUR_MS) &&
    hour <= Math.floor(planted.to / HOUR_MS)
  );
}

/**
 * An anomaly is found if an observation has its client, hour and kind. An observation of another kind in that hour, such as the burst of a
 * mass deletion, counts neither way. Every other observation is a false alarm, even a rare function that is truly called for the first
 * time.
 */
export function scoredMonth(seed: number) {
  const { acts, planted } = generatedMonth(seed);
  const observations = observationsOf(acts);
  const missed = planted.filter((one) => !observations.some((seen) => seen.kind === one.kind && isDuring(seen, one)));
  const falseAlarms = observations.filter(
    (seen) => !planted.some((one) => isDuring(seen, one) && (one.kind !== 'return' || seen.kind === 'return')),
  );
  return { transactions: acts.length, found: planted.length - missed.length, missed, falseAlarms };
}
