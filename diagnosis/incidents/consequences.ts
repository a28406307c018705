import { wasStoppedAlone } from '../outages/tearDowns.ts';
import type { Hypothesis } from '../checks/hypothesis.ts';
import { withCommonFailures, withCommonLags, withRelapses, isStarved } from '../outages/commonFaults.ts';
import { isOfNode } from '../outages/nodeIncidents.ts';
import { withFailingSubmissions } from '../ordering/leaderlessTime.ts';
import { withLostQuorums } from '../ordering/quorum.ts';
import type { Timeline } from '../signals/timeline.ts';
import { mergeSymptoms } from './mergeSymptoms.ts';

/** Merges consequences into their causes, so that one hypothesis remains for each cause. */
export function withoutConsequences(timeline: Timeline, offered: readonly Hypothesis[]): Hypothesis[] {
  // Merge starved nodes first, so that an orderer that only waits for a failed leader does not count against the quorum.
  const all = mergeSymptoms(
    timeline,
    offered,
    (symptom, root) => isStarved(symptom) && isOfNode(root) && !isStarved(root),
  );
  const found = [...withLostQuorums(timeline, all.filter(isOfNode)), ...all.filter((one) => !isOfNode(one))];
  const causes = withCommonFailures(timeline, withCommonLags(mergeSymptoms(timeline, found)));
  const spared = causes.map((one) => sparingMaintenance(timeline, one));
  return withRelapses(timeline, withFailingSubmissions(timeline, spared));
}

/**
 * Hides a restart in progress that affects no transaction, so that it wakes nobody up. A stop that the platform confirms is still shown.
 */
function sparingMaintenance(timeline: Timeline, one: Hypothesis): Hypothesis {
  if (one.ifHarmless !== 'warn') {
    return one;
  }
  const isUnderWay =
    one.to === null &&
    timeline.isFollowedAt(timeline.at) &&
    !one.nodes.some((node) => wasStoppedAlone(timeline, node, one.from));
  return { ...one, ifHarmless: one.severity !== 'error' ? null : isUnderWay ? 'drop' : 'warn' };
}
