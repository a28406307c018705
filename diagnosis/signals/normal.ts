import { SECOND_MS } from '#base/timeUnits.ts';
import { mspIdOf, starterOf } from '#trace/organizationOf.ts';
import type { TxState } from '#trace/states.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { median, sum, tally } from '../basics/statistics.ts';

const MEASURES = ['valid', 'query', 'unknown', 'endorse', 'order', 'commit'] as const;

/** The baseline of a chaincode's calls in some period. */
export interface Normal {
  /** Medians in milliseconds: of whole calls by their state, and of stages. */
  readonly ms: Readonly<Partial<Record<TxState | (typeof MEASURES)[number], number>>>;
  /** The fastest endorsement of each function so far, in milliseconds. */
  readonly fastest?: ReadonlyMap<string, number>;
  readonly isSparse?: boolean;
  /** The size of the sample. */
  readonly calls: number;
  /** How many calls of the sample had each outcome. */
  readonly outcomes: ReadonlyMap<string, number>;
  /** How many transactions in blocks called each function. */
  readonly functions: ReadonlyMap<string, number>;
  /** How many valid transactions each organisation started, and how many it endorsed for others. */
  readonly starters: ReadonlyMap<string, number>;
  readonly endorsers: ReadonlyMap<string, number>;
  /** The same endorsements, counted by the key that `pairOf` returns. */
  readonly pairs: ReadonlyMap<string, number>;
}

/** A call is slow if it takes this many times as long as normal, and at least `FELT_MS` longer. */
const SLOW_FACTOR = 3;
export const FELT_MS = 2 * SECOND_MS;
/** In sparse traffic, where no queue explains a delay, this factor is enough for a call that takes over a second. */
const SPARSE_FACTOR = 5;
export const SLOW = 'slow';

export const durationOf = ({ durationUs }: TraceSummary): number => (durationUs ?? 0) / 1000;

type Times = Pick<Normal, 'ms' | 'fastest' | 'isSparse'>;

/** A function that has never been fast is compared with its own usual duration. */
export function usualDuration({ state, function: name }: TraceSummary, { ms, fastest }: Times): number | undefined {
  const usual = ms[state] ?? ms.valid ?? ms.unknown ?? ms.query;
  const own = (fastest?.get(name ?? '') ?? 0) - (ms.endorse ?? 0);
  return usual !== undefined && own > FELT_MS / 2 ? usual + own : usual;
}

/** Limits the memory used, because clients choose the function names. */
const MAX_FUNCTIONS = 200;

/** Returns the same map if nothing was faster, so that slots share it. */
export function fastestOf(
  calls: readonly TraceSummary[],
  before: ReadonlyMap<string, number> = new Map(),
): ReadonlyMap<string, number> {
  let fastest = before;
  for (const { state, function: name, stages } of calls) {
    if (name !== null && stages.endorse !== null && (state === 'valid' || state === 'query')) {
      const known = fastest.get(name) ?? (fastest.size < MAX_FUNCTIONS ? Infinity : 0);
      fastest = stages.endorse / 1000 < known ? new Map(fastest).set(name, stages.endorse / 1000) : fastest;
    }
  }
  return fastest;
}

const isMuchLonger = (ms: number, usual = Infinity, isSparse = false): boolean =>
  ms > Math.max(SLOW_FACTOR * usual, usual + FELT_MS) || (isSparse && ms > SECOND_MS && ms >= SPARSE_FACTOR * usual);

/**
 * What went wrong, as a key that is equal for calls with the same outcome. Null if nothing went wrong. A call that timed out counts as
 * slow.
 */
export function outcomeOf(summary: TraceSummary, normal: Times | null): string | null {
  const { state, code, findings } = summary;
  if (state === 'lost' || state === 'invalid') {
    return code ?? state;
  }
  if (normal !== null && isMuchLonger(durationOf(summary), usualDuration(summary, normal), normal.isSparse)) {
    return SLOW;
  }
  // The client got an error from Submit, although the transaction was ordered or may have been.
  const refusal = findings.find((one) => one.code === 'rejected_by_orderer')?.code ?? null;
  if (state === 'valid' || (state === 'unknown' && refusal !== null)) {
    return refusal;
  }
  // An endorser's error also counts as a failure, because without a gateway no node knows whether the client gave up.
  const hasFailed =
    state === 'rejected' || (state === 'unknown' && findings.some((one) => one.code === 'endorsement_failed'));
  return hasFailed
    ? (findings.find((one) => one.severity !== 'info' && one.code !== 'slow_stage')?.code ?? state)
    : null;
}

/** The share of calls that may have this outcome in a healthy network. It errs on the high side, more so for a small sample. */
export const steadyShare = ({ calls, outcomes }: Pick<Normal, 'calls' | 'outcomes'>, outcome: string): number =>
  Math.min(0.99, Math.max(0.005, (1.3 * (outcomes.get(outcome) ?? 0) + 1) / calls));

/** Whether several calls in a row hardly have this outcome by chance. The first of them may already be part of the baseline. */
export const isRare = ({ calls, outcomes }: Normal, outcome: string, share = outcome === SLOW ? 0.15 : 0.05): boolean =>
  (outcomes.get(outcome) ?? 0) - 1 <= share * calls;

function medians<T>(items: readonly T[], valueOf: (item: T, name: (typeof MEASURES)[number]) => number | undefined) {
  const lists = MEASURES.map(
    (name) => [name, items.map((item) => valueOf(item, name)).filter((ms) => ms !== undefined)] as const,
  );
  return Object.fromEntries(lists.filter(([, all]) => all.length > 0).map(([name, all]) => [name, median(all)]));
}

export const pairOf = (starter: string | null, endorser: string | null): string => `${starter} ${endorser}`;

const otherEndorsers = (call: TraceSummary) =>
  [...new Set(call.endorsers.map(mspIdOf))].filter((msp) => msp !== starterOf(call));

export const functionsIn = (calls: readonly TraceSummary[]): Map<string, number> =>
  tally(calls.map((call) => call.block && call.function));

export function measure(calls: readonly TraceSummary[], before: Normal | null): Normal {
  const ms = medians(calls, ({ state, durationUs, stages }, name) => {
    const isStage = name === 'endorse' || name === 'order' || name === 'commit';
    const us = isStage ? stages[name] : state === name ? durationUs : null;
    return us === null ? undefined : us / 1000;
  });
  const valid = calls.filter(({ state, creator }) => state === 'valid' && creator !== null);
  return {
    ms,
    calls: calls.length,
    outcomes: tally(calls.map((call) => outcomeOf(call, before ?? { ms }))),
    functions: functionsIn(calls),
    starters: tally(valid.map(starterOf)),
    endorsers: tally(valid.flatMap(otherEndorsers)),
    pairs: tally(valid.flatMap((call) => otherEndorsers(call).map((msp) => pairOf(starterOf(call), msp)))),
  };
}

export function combine(parts: readonly Normal[]): Normal {
  const added = (name: 'outcomes' | 'functions' | 'starters' | 'endorsers' | 'pairs') => {
    const counts = new Map<string, number>();
    const add = (count: number, key: string) => counts.set(key, (counts.get(key) ?? 0) + count);
    for (const part of parts) {
      part[name].forEach(add);
    }
    return counts.size > MAX_FUNCTIONS && name === 'functions' ? new Map<string, number>() : counts;
  };
  return {
    ms: medians(parts, ({ ms }, name) => ms[name]),
    calls: sum(parts.map(({ calls }) => calls)),
    outcomes: added('outcomes'),
    functions: added('functions'),
    starters: added('starters'),
    endorsers: added('endorsers'),
    pairs: added('pairs'),
  };
}

/** Whether the count exceeds the expected number by more than three standard deviations. */
export const exceedsChance = (count: number, calls: number, share: number): boolean =>
  count > Math.max(1, calls * share + 3 * Math.sqrt(calls * share * (1 - share)));

export const isUnusual = ({ calls, outcomes }: Normal, normal: Normal): boolean =>
  [...outcomes].some(([outcome, count]) => exceedsChance(count, calls, steadyShare(normal, outcome)));

/** Whether every call had a rare outcome. Unlike `isUnusual`, this also works with a baseline of a few calls. */
export const isStreak = ({ calls, outcomes }: Normal, normal: Normal): boolean =>
  sum([...outcomes.values()]) === calls && outcomes.keys().every((outcome) => isRare(normal, outcome));
