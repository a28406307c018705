import { wasStoppedAlone } from '../outages/tearDowns.ts';
import { absorb, type Hypothesis } from '../checks/hypothesis.ts';
import { withCommonFailures, withCommonLags, withRelapses } from '../outages/commonFaults.ts';
import { isOfNode } from '../outages/nodeIncidents.ts';
import { withFailingSubmissions } from '../ordering/leaderlessTime.ts';
import { withLostQuorums } from '../ordering/quorum.ts';
import type { Timeline } from '../signals/timeline.ts';
import { type Inhibition, INHIBITIONS, STARVATION } from './inhibitions.ts';
import { APART_MS } from '../checks/durations.ts';

/** Merges consequences into their causes, so that one hypothesis remains for each cause. */
export function withoutConsequences(timeline: Timeline, offered: readonly Hypothesis[]): Hypothesis[] {
  const apply = (all: readonly Hypothesis[], rule: Inhibition) => inhibit(timeline, all, rule);
  // Apply this rule first, so that an orderer that only waits for a failed leader does not count against the quorum.
  const all = apply(offered, STARVATION);
  const found = [...withLostQuorums(timeline, all.filter(isOfNode)), ...all.filter((one) => !isOfNode(one))];
  const causes = withCommonFailures(timeline, INHIBITIONS.reduce(apply, withCommonLags(found)));
  const spared = causes.map((one) => sparingMaintenance(timeline, one));
  return withRelapses(timeline, withFailingSubmissions(timeline, spared));
}

/**
 * Hides a restart in progress that affects no transaction, so that it wakes nobody up. A stop that the platform confirms is still shown.
 */
function sparingMaintenance(timeline: Timeline, one: Hypothesis): Hypothesis {
  const mayBePlanned = one.mayBePlanned === true && one.severity === 'error';
  const isUnderWay =
    mayBePlanned &&
    one.to === null &&
    timeline.isFollowedAt(timeline.at) &&
    !one.nodes.some((node) => wasStoppedAlone(timeline, node, one.from));
  return { ...one, mayBePlanned, ...(isUnderWay && { needsTransactions: true }) };
}

/** Merges each target into a source that caused it. If several sources qualify, the latest one is taken as the cause. */
function inhibit(timeline: Timeline, all: readonly Hypothesis[], rule: Inhibition): Hypothesis[] {
  const kept = all.filter((one) => !rule.target(one));
  const unexplained: Hypothesis[] = [];
  for (const target of all.filter((one) => rule.target(one))) {
    const linked = kept
      .filter((one) => rule.source(one) && rule.isLinked(one, target, timeline))
      .toSorted((a, b) => a.from - b.from);
    const source = linked.findLast(({ from }) => from <= target.from + APART_MS) ?? linked[0];
    if (source === undefined) {
      unexplained.push(target);
    } else {
      kept[kept.indexOf(source)] = (rule.merge ?? absorb)(source, target, timeline);
    }
  }
  return [...kept, ...unexplained];
}
