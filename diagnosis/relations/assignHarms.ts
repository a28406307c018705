import { shareOf } from '../basics/statistics.ts';
import { harmOf } from '../harm/findHarms.ts';
import type { Located } from '../harm/harm.ts';
import { needsOf } from '../observations/dependencies.ts';
import { elementOfHarm, reachOf } from '../observations/elements.ts';
import { eitherFit, type Group, groupOf, withMember } from '../observations/group.ts';
import { isSymptom, type Observation } from '../observations/observation.ts';
import { observedHarm } from '../observations/ofCalls/harms.ts';
import type { Signals } from '../observations/signals.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { endOf, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { SLOT_MS } from '../signals/traffic.ts';
import { DELAYED_US } from '../signals/troubledTransaction.ts';
import { canProduce } from './canProduce.ts';
import { beganWith, dependenceOn, explains, isRefutedBy } from './explains.ts';
import { isLagDuring } from './sameFault.ts';

const fits = (one: Observation, call: Located): boolean =>
  (one.fit(call.transaction) ?? 'late') !== 'late' && canProduce(one, call);

const isDuring = (one: Observation, call: Located): boolean =>
  overlaps(
    { from: one.from - SLOT_MS, to: endOf(one) + SLOT_MS },
    { from: call.transaction.at, to: call.transaction.endedAt },
  ) && canProduce(one, call);

/** The group that accounts for most of a harm. */
function ownerOf(timeline: Timeline, observed: Observation<'harm'>, groups: readonly Group[]): Group | undefined {
  const { harm, surge } = observed.fact;
  const hasOwnCause = !isSymptom(observed) || surge !== null;
  const near = groups.filter(
    (one) =>
      // A missing log causes no harm.
      one.kind !== 'blind_spot' &&
      overlaps({ from: one.from - SLOT_MS, to: endOf(one) + reachOf(one, 3 * SLOT_MS) }, harm) &&
      !isRefutedBy(harm, one) &&
      !isLagDuring(observed, one) &&
      !(hasOwnCause && (one.kind === observed.kind || explains(timeline, observed, one) !== null)),
  );
  const needs = needsOf(timeline, elementOfHarm(harm), harm.from);
  const shares = near.map((group) => {
    const byPlace = beganWith(group, harm, dependenceOn(group, needs))
      ? shareOf(harm.located, (one) => isDuring(group, one))
      : 0;
    const byFit = shareOf(harm.located, (one) => fits(group, one)) * (overlaps(group, harm) ? 1 : 0.4);
    // As with single transactions, a match by time alone is the weakest, unless the channel stood still.
    const byTime = shareOf(harm.transactions, (one) => group.fit(one) === 'by_time');
    const share = byFit + byPlace / 2;
    return { group, share, weight: group.severity !== 'critical' && byTime > 0.5 ? 0.6 * share : share };
  });
  return shares.filter(({ share }) => share > (hasOwnCause ? 0.5 : 0.25)).toSorted((a, b) => b.weight - a.weight)[0]
    ?.group;
}

/** Whether the transaction was affected too mildly for a halt of ordering to be the cause. */
const isMild = ({ summary }: ReadTransaction): boolean =>
  summary.state === 'valid' && (summary.durationUs ?? 0) < DELAYED_US;

/** Harm with a reason of its own comes first, because it may explain the rest. A brief harm explains nothing. */
const rankOf = (one: Observation<'harm'>): number =>
  4 * Number(!one.fact.harm.isBrief) +
  2 * Number(!isSymptom(one) || one.fact.surge !== null) +
  Number(one.fact.harm.effect === 'slow');

/** Gives each harm to the group that accounts for its calls. Any other harm becomes a group of its own, unless it is a brief glitch. */
export function withHarms({ timeline, harms }: Signals, faults: readonly Group[]): Group[] {
  const groups = [...faults];
  const open = harms
    .map((harm) => observedHarm(timeline, harm))
    .toSorted((a, b) => rankOf(b) - rankOf(a) || b.fact.harm.transactions.length - a.fact.harm.transactions.length);
  for (const observed of open) {
    const { harm, reason, surge } = observed.fact;
    const owner = ownerOf(timeline, observed, groups);
    const isTaken = (call: Located) =>
      owner === undefined
        ? groups.some((other) => isDuring(other, call) && fits(other, call))
        : isDuring(owner, call) || fits(owner, call);
    const { taken = [], rest = [] } = Object.groupBy(harm.located, (call) => (isTaken(call) ? 'taken' : 'rest'));
    const partOf = (calls: readonly Located[]) =>
      calls.length === harm.located.length ? observed : observedHarm(timeline, harmOf(timeline, harm.outcome, calls));
    if (owner !== undefined) {
      const [part, own] = [partOf(taken), new Set(taken.map(({ transaction }) => transaction))];
      const fit: Group['fit'] = (one) =>
        own.has(one) && (owner.severity !== 'critical' || !isMild(one)) ? 'by_time' : null;
      const group = withMember(owner, part, 'calls');
      groups[groups.indexOf(owner)] = { harm: part.fact.harm, ...group, fit: eitherFit(owner.fit, fit) };
    } else if (
      reason !== null ||
      surge !== null ||
      (!harm.isBrief && (groups.some((one) => isLagDuring(observed, one)) || taken.length < rest.length))
    ) {
      groups.push(groupOf(observed));
      continue;
    }
    // What no fault accounts for is judged by itself.
    open.push(...(taken.length > 0 && rest.length > 0 ? [partOf(rest)] : []));
  }
  return groups;
}
