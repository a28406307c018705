import { DAY_MS, HOUR_MS } from '#base/timeUnits.ts';
import { type Baseline, hourOfDay } from './baseline.ts';
import { type Hour, type Moment, rangeName } from './hours.ts';
import type { Observation } from './observation.ts';
import type { Surroundings } from './surroundings.ts';

/**
 * Counts of transactions vary far more than a Poisson law allows, and amounts have heavy tails. So the rules assume no distribution. They
 * compare with the identity's highest earlier value, which a reader can also check. One earlier extreme would hide much, so a smaller
 * excess (`near`) is enough where the identity's average confirms it. docs/audit/participants.md has the main numbers.
 */
export const THRESHOLDS = {
  history: { days: 14, transactions: 30 },
  firstCall: { others: 3, chance: 0.05 },
  burst: { least: 30, factor: 3.5, activeHours: 20, activeDays: 10, near: { factor: 2.25, meanFactor: 20 } },
  oddHour: { activeDays: 10, activeHours: 14, manyHours: 40, hoursAfter: 3, hoursBefore: 2 },
  failures: { least: 10, factor: 3, share: 0.3, shareFactor: 4, near: { factor: 1.5, share: 0.6 } },
  deletions: { least: 10, factor: 3, near: { factor: 1.5, rateFactor: 3 } },
  value: { values: 30, widths: 15 },
  return: { days: 14, factor: 3 },
} as const;

type Facts<O = Observation> = O extends unknown
  ? Omit<O, 'identity' | 'at' | 'transaction' | 'history' | 'furtherHours'>
  : never;

export interface Match {
  readonly facts: Facts;
  readonly moment: Moment;
  /** How unusual the hour is. Among consecutive hours, only the strongest is reported. */
  readonly strength: number;
  /** Distinguishes matches of the same kind. */
  readonly subject?: string;
}

export type Rule = (hour: Hour, before: Baseline, around: Surroundings) => Match[];

/** Whether a history can be judged. A new identity has not shown its weekly rhythm, nor a rarely active one all its functions. */
export const isEnough = ({ firstAt, transactions }: Baseline, at: number): boolean =>
  at - firstAt >= THRESHOLDS.history.days * DAY_MS && transactions >= THRESHOLDS.history.transactions;

/**
 * Whether a history of this length could lack the function by chance, if the identity calls it as rarely as its other callers do. This
 * never excuses a function that others call often, or that hardly anybody calls.
 */
function isOccasional(shares: readonly number[], earlierCalls: number): boolean {
  const { others, chance } = THRESHOLDS.firstCall;
  const missing = shares.reduce((sum, share) => sum + (1 - share) ** earlierCalls, 0);
  return shares.length >= others && missing / shares.length >= chance;
}

export const firstCall: Rule = ({ hour, calls }, { calls: earlierCalls, functions }, around) => {
  const matches: Match[] = [];
  calls.forEach(({ count, first }, call) => {
    const isNew = earlierCalls >= THRESHOLDS.history.transactions && !functions.has(call);
    if (isNew && !isOccasional(around.callShares(call, Math.floor(hour / 24)), earlierCalls)) {
      const facts = { kind: 'first_call', call, count, earlierCalls, earlierFunctions: functions.size } as const;
      matches.push({ facts, moment: first, strength: count, subject: call });
    }
  });
  return matches;
};

export const burst: Rule = ({ transactions: count, first }, before) => {
  const { least, factor, activeHours, activeDays, near } = THRESHOLDS.burst;
  const most = before.most.transactions;
  if (before.activeHours < activeHours && before.activeDays < activeDays) {
    return [];
  }
  const mean = before.transactions / before.activeHours;
  return count < Math.max(least, (count >= near.meanFactor * mean ? near.factor : factor) * most)
    ? []
    : [{ facts: { kind: 'burst', count, most, mean }, moment: first, strength: count }];
};

/** The margins allow for daylight saving time. The margin after the usual hours also allows for overtime. */
export const oddHour: Rule = ({ hour, transactions: count, first }, before) => {
  const { activeDays, activeHours, manyHours, hoursAfter, hoursBefore } = THRESHOLDS.oddHour;
  const isQuiet = (other: number) => before.byHourOfDay[hourOfDay(other)] === 0;
  const hasRhythm = before.activeHours >= (before.activeDays >= activeDays ? activeHours : manyHours);
  if (!hasRhythm || !isQuiet(hour)) {
    return [];
  }
  let [from, to] = [hour, hour];
  while (isQuiet(from - 1)) {
    from--;
  }
  while (isQuiet(to + 1)) {
    to++;
  }
  if (hour - from < hoursAfter || to - hour < hoursBefore) {
    return [];
  }
  const quiet = { quietFrom: isoOf(from * HOUR_MS), quietTo: isoOf((to + 1) * HOUR_MS) };
  return [
    { facts: { kind: 'odd_hour', count, activeDays: before.activeDays, ...quiet }, moment: first, strength: count },
  ];
};

export const failures: Rule = ({ hour, failed: count, decided, first }, before, around) => {
  const { least, factor, share, shareFactor, near } = THRESHOLDS.failures;
  const most = before.most.failed;
  const earlierShare = before.failed / before.decided;
  const isJump =
    before.decided >= THRESHOLDS.history.transactions &&
    count >= Math.max(least, (count / decided >= near.share ? near.factor : factor) * most) &&
    count / decided >= Math.max(share, shareFactor * earlierShare);
  return isJump && !around.outages.has(hour)
    ? [{ facts: { kind: 'failures', count, decided, most, earlierShare }, moment: first, strength: count }]
    : [];
};

export const deletions: Rule = ({ deletions: count, withKeys, first }, before) => {
  const { least, factor, near } = THRESHOLDS.deletions;
  const most = before.most.deletions;
  const isDenser = count / withKeys >= (near.rateFactor * before.deletions) / before.withKeys;
  const needed = Math.max(least, (isDenser ? near.factor : factor) * most);
  return before.withKeys < THRESHOLDS.history.transactions || count < needed
    ? []
    : [
        {
          facts: { kind: 'deletions', count, most, earlierDeletions: before.deletions },
          moment: first,
          strength: count,
        },
      ];
};

/** A value is far outside if it is many range widths away from the range, or negative where no earlier value was. */
export const farValue: Rule = ({ values }, before) =>
  values === null
    ? []
    : [...values.values()].flatMap((now): Match[] => {
        const known = before.values?.get(rangeName(now));
        if (known === undefined || known.count < THRESHOLDS.value.values) {
          return [];
        }
        const { call, field, min, max, count: earlierValues } = known;
        // Without a minimum width, any new value of a field that hardly varied would count as far outside.
        const width = Math.max(max - min, Math.abs(max) / 10) || 1;
        const [above, below] = [(now.max - max) / width, (min - now.min) / width];
        const isHigh = above >= THRESHOLDS.value.widths;
        if (!isHigh && below < THRESHOLDS.value.widths && !(min >= 0 && now.min < 0)) {
          return [];
        }
        const [value, moment, strength] = isHigh ? [now.max, now.maxIn, above] : [now.min, now.minIn, below];
        return [
          { facts: { kind: 'value', call, field, value, min, max, earlierValues }, moment, strength, subject: call },
        ];
      });

/** A pause counts only if FTL saw other clients act during it. Otherwise the network was idle, or its records are missing. */
export const comeback: Rule = ({ first }, { lastAt, longestPauseMs }, around) => {
  const { days, factor } = THRESHOLDS.return;
  const pauseMs = first.at - lastAt;
  if (pauseMs < Math.max(days * DAY_MS, factor * longestPauseMs)) {
    return [];
  }
  const [from, to] = [Math.floor(lastAt / DAY_MS), Math.floor(first.at / DAY_MS)];
  const observed = [...around.observedDays].filter((day) => day > from && day < to).length;
  return observed < (to - from - 1) / 2
    ? []
    : [{ facts: { kind: 'return', pauseMs, longestPauseMs }, moment: first, strength: pauseMs }];
};

export const isoOf = (millis: number): string => new Date(millis).toISOString();
