import { APART_MS, NOTICE_MS, STALL_MS } from '../checks/durations.ts';
import { absorb, certaintyOf, type Hypothesis, spanning } from '../checks/hypothesis.ts';
import { elementOf } from '../model/elements.ts';
import { explains, isRefutedBy, isSymptom } from '../model/explains.ts';
import { isLeaderless, withLeaderlessTime } from '../ordering/leaderlessTime.ts';
import { isOfNode } from '../outages/nodeIncidents.ts';
import { endOf, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { withHarm } from '../harm/describeHarm.ts';

/** Merges each hypothesis into the one that explains it, so that one remains for each faulty element. */
export function mergeSymptoms(
  timeline: Timeline,
  all: readonly Hypothesis[],
  mayMerge: (symptom: Hypothesis, root: Hypothesis) => boolean = () => true,
): Hypothesis[] {
  const kept = new Map(all.entries());
  for (const [index, symptom] of kept) {
    const roots = [...kept].flatMap(([key, root]) => {
      const dependence =
        key === index || !mayMerge(symptom, root)
          ? null
          : isSameFault(root, symptom)
            ? 'certain'
            : explains(timeline, root, symptom);
      return dependence === null ? [] : { key, root, merit: meritOf(root, symptom, dependence === 'certain') };
    });
    const [best] = roots.toSorted(
      (a, b) => b.merit - a.merit || Math.abs(a.root.from - symptom.from) - Math.abs(b.root.from - symptom.from),
    );
    if (best !== undefined) {
      kept.delete(index);
      kept.set(best.key, merged(timeline, best.root, symptom));
    }
  }
  return [...kept.values()];
}

/** Prefers a root that is certainly needed, above all if it was reported at that moment. Then a lasting root, and then an earlier one. */
const meritOf = (root: Hypothesis, symptom: Hypothesis, isCertain: boolean): number =>
  8 * Number(root.evidence.some(({ at }) => Math.abs(at - symptom.from) <= APART_MS) && isCertain) +
  4 * Number(isCertain) +
  2 * Number(root.ifHarmless !== 'drop') +
  Number(root.from <= symptom.from + APART_MS);

const callsOf = ({ harm }: Hypothesis): number => harm?.transactions.length ?? 0;

/** Whether the second hypothesis repeats the first, for another channel, another stage or from other evidence. */
function isSameFault(root: Hypothesis, other: Hypothesis): boolean {
  // One fault delays some calls and fails others. The harm with more calls describes it.
  const areUnexplained = [root, other].every((one) => one.kind.startsWith('transactions_'));
  if (
    (areUnexplained ? callsOf(root) < callsOf(other) : root.kind !== other.kind) ||
    isOfNode(other) ||
    !overlaps({ from: root.from - STALL_MS, to: endOf(root) + STALL_MS }, other)
  ) {
    return false;
  }
  const [own, its] = [elementOf(root), elementOf(other)];
  const isAtPlace =
    own.nodes.length === 0
      ? (root.channel ?? other.channel) === other.channel ||
        (areUnexplained && Math.abs(root.from - other.from) <= NOTICE_MS)
      : its.nodes.some((id) => own.nodes.includes(id));
  // Repeated errors share one kind, but have many causes.
  return (
    (isOfNode(root) || other.harm !== undefined || areUnexplained) &&
    isAtPlace &&
    (other.harm === undefined || !isRefutedBy(other.harm, root)) &&
    (root.kind === 'repeated_error' ? root.title.id === other.title.id : own.part === its.part)
  );
}

function merged(timeline: Timeline, root: Hypothesis, symptom: Hypothesis): Hypothesis {
  if (isLeaderless(symptom)) {
    return withLeaderlessTime(root, symptom, timeline);
  }
  // An outage has its own proof of when it began and ended.
  if (isOfNode(root) || root.kind === 'network_stopped' || root.kind === 'quorum_lost') {
    return absorb(root, symptom);
  }
  const { harm } = symptom;
  // The incident states what is proved. A limit that refuses calls is more precise than the load that exceeded it.
  const saysMore =
    symptom.kind === 'limit_reached' ||
    (!isSymptom(symptom) && certaintyOf(symptom) === 'established' && certaintyOf(root) !== 'established');
  return saysMore ? spanning(symptom, root) : spanning(harm === undefined ? root : withHarm(root, harm), symptom);
}
