import { APART_MS, NOTICE_MS } from '../signals/durations.ts';
import { absorb, type Hypothesis, isUndisputed, spanning } from '../hypotheses/hypothesis.ts';
import { hasExactPeriod } from '../hypotheses/elements.ts';
import { explains, isSymptom } from '../hypotheses/explains.ts';
import { isSameFault } from './sameFault.ts';
import { isLeaderless, withFailingSubmissions, withLeaderlessTime } from '../hypotheses/ofOrdering/leaderlessTime.ts';
import { endOf, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { withHarm } from '../hypotheses/ofHarm/describeHarm.ts';
import { wasStoppedAlone } from '../outages/tearDowns.ts';
import { withCommonFailures, withCommonLags, withRelapses, isStarved } from '../hypotheses/ofNodes/commonFaults.ts';
import { isOfNode } from '../hypotheses/ofNodes/nodeIncidents.ts';
import { withLostQuorums } from '../hypotheses/ofOrdering/quorum.ts';

/** Merges consequences into their causes, so that one hypothesis remains for each cause. */
export function withoutConsequences(timeline: Timeline, offered: readonly Hypothesis[]): Hypothesis[] {
  // Merge starved nodes first, so that an orderer that only waits for a failed leader does not count against the quorum.
  const all = mergeSymptoms(timeline, offered, (one, root) => isStarved(one) && isOfNode(root) && !isStarved(root));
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
  const isConfirmed = (node: string) => wasStoppedAlone(timeline, node, one.from);
  const isUnderWay = one.to === null && timeline.isFollowedAt(timeline.at) && !one.nodes.some(isConfirmed);
  return { ...one, ifHarmless: one.severity !== 'error' ? null : isUnderWay ? 'drop' : 'warn' };
}

/** Merges each hypothesis into the one that explains it, so that one remains for each faulty element. */
export function mergeSymptoms(
  timeline: Timeline,
  all: readonly Hypothesis[],
  mayMerge: (symptom: Hypothesis, root: Hypothesis) => boolean = () => true,
): Hypothesis[] {
  const kept = [...all];
  for (let index = 0; index < kept.length; index++) {
    const symptom = kept[index]!;
    const reach = { from: symptom.from - NOTICE_MS, to: endOf(symptom) + NOTICE_MS };
    const [best] = kept
      .filter((root) => overlaps(root, reach) && root !== symptom && mayMerge(symptom, root))
      .flatMap((root) => {
        const dependence = isSameFault(root, symptom) ? 'certain' : explains(timeline, root, symptom);
        const distance = Math.abs(root.from - symptom.from);
        return dependence === null ? [] : { root, distance, merit: meritOf(root, symptom, dependence === 'certain') };
      })
      .toSorted((a, b) => b.merit - a.merit || a.distance - b.distance);
    if (best !== undefined) {
      kept[kept.indexOf(best.root)] = merged(timeline, best.root, symptom);
      kept.splice(index--, 1);
    }
  }
  return kept;
}

/** Prefers a root that is certainly needed, above all if it was reported at that moment. Then a lasting root, and then an earlier one. */
const meritOf = (root: Hypothesis, symptom: Hypothesis, isCertain: boolean): number =>
  8 * Number(root.evidence.some(({ at }) => Math.abs(at - symptom.from) <= APART_MS) && isCertain) +
  4 * Number(isCertain) +
  2 * Number(root.ifHarmless !== 'drop') +
  Number(root.from <= symptom.from + APART_MS);

function merged(timeline: Timeline, root: Hypothesis, symptom: Hypothesis): Hypothesis {
  if (isLeaderless(symptom)) {
    return withLeaderlessTime(root, symptom, timeline);
  }
  if (hasExactPeriod(root)) {
    return absorb(root, symptom);
  }
  const { harm } = symptom;
  // The incident states what is proved. A limit that refuses calls is more precise than the load that exceeded it.
  const saysMore =
    symptom.kind === 'limit_reached' || (!isSymptom(symptom) && isUndisputed(symptom) && !isUndisputed(root));
  return saysMore ? spanning(symptom, root) : spanning(harm === undefined ? root : withHarm(root, harm), symptom);
}
