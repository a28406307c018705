import { memoised } from '#base/memoised.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { sum } from '../basics/statistics.ts';
import { exceedsChance, type Normal, steadyShare } from '../signals/normal.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { between, groupedBy, indexAfter } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { MIN_CALLS, reasonOf } from './errorGroups.ts';
import { failureOfCall, isStated } from './failureModes.ts';

/** Failures are compared with those of this much time before them. */
const COMPARED_MS = 10 * MINUTE_MS;

type KeyOf = (call: ReadTransaction) => string;

const byMode: KeyOf = (call) =>
  `${call.summary.channel} ${call.summary.chaincode} ${failureOfCall(call)} ${call.summary.code}`;
const byReason: KeyOf = memoised(
  (call: ReadTransaction) => `${byMode(call)} ${call.summary.function} ${reasonOf(call)}`,
);

const countBefore = (calls: readonly ReadTransaction[], at: number): number =>
  indexAfter(calls, at - 1) - indexAfter(calls, at - COMPARED_MS);

const steadyShareOf = (usual: number, { calls }: Normal): number =>
  steadyShare({ calls, outcomes: new Map([['', usual]]) }, '');

/** Failures of one chaincode, and the share of its calls that may fail in this way in a healthy network. */
export interface Failures {
  readonly calls: readonly ReadTransaction[];
  readonly steadyAt: (at: number, normal: Normal) => number;
}

/**
 * Separates failures by their function and reason, each with its own part of the baseline. Otherwise the errors that the application has
 * all the time would hide a new one.
 *
 * @param alike calls of one chaincode with this outcome, sorted by start
 */
export function failuresByReason(
  { evidence: { traffic } }: Timeline,
  outcome: string,
  alike: readonly ReadTransaction[],
): Failures[] {
  const stated = alike.filter((call) => isStated(failureOfCall(call)));
  return groupedBy(stated, byReason)
    .filter(({ length }) => length >= MIN_CALLS && length < alike.length)
    .map((calls) => ({
      calls,
      steadyAt(at, normal) {
        const [own, ofAll] = [countBefore(calls, at), normal.outcomes.get(outcome) ?? 0];
        const byRate = (own * normal.calls) / Math.max(1, traffic.count(calls[0]!.summary, at - COMPARED_MS, at));
        // The baseline may reach back further than the failures that were read, and the others may have had this reason.
        const byShare = (ofAll * (own + 1)) / (countBefore(alike, at) + 1) - 1;
        return steadyShareOf(Math.min(ofAll, Math.max(byRate, byShare)), normal);
      },
    }));
}

/**
 * Removes the errors and conflicts that the application has all the time. They also occur during a fault, but at their usual rate.
 *
 * @param run calls with the same outcome, sorted by start
 * @param all all troubled transactions, sorted by start
 */
export function withoutOrdinaryFailures(
  { evidence: { traffic } }: Timeline,
  run: readonly ReadTransaction[],
  all: readonly ReadTransaction[],
  period: { readonly from: number; readonly to: number },
): ReadTransaction[] {
  const stated = run.filter((call) => isStated(failureOfCall(call)));
  const { from, to } = period;
  const earlier = stated.length === 0 ? [] : between(all, from - COMPARED_MS, from - 1);
  const judged = (calls: readonly ReadTransaction[], keyOf: KeyOf) => {
    const before = Map.groupBy(earlier, keyOf);
    return Array.from(Map.groupBy(calls, keyOf), ([key, alike]) => {
      const { summary, at } = alike[0]!;
      const normal = traffic.normalAt(summary, at)!;
      const share = (before.get(key)?.length ?? 0) / Math.max(1, traffic.count(summary, from - COMPARED_MS, from));
      // The failures of an earlier fault are not usual, and the baseline leaves them out.
      const usual = Math.min(share * normal.calls, sum([...normal.outcomes.values()]));
      const steady = steadyShareOf(usual, normal);
      return { alike, usual, isExcess: exceedsChance(alike.length, traffic.countAround(summary, from, to), steady) };
    });
  };
  // A fault may be spread over so many functions and reasons that only their sum exceeds chance.
  const rest = judged(stated, byReason).flatMap(({ alike, isExcess }) => (isExcess ? [] : alike));
  const ordinary = new Set(
    judged(rest, byMode).flatMap(({ alike, usual, isExcess }) => (usual > 0 && !isExcess ? alike : [])),
  );
  return run.filter((call) => !ordinary.has(call));
}
