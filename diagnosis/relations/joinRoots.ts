import type { Relation } from '../basics/relations.ts';
import { hasExactPeriod } from '../observations/elements.ts';
import { type Group, including, spanning } from '../observations/group.ts';
import { isClear, isOfType, isSymptom, type Observation } from '../observations/observation.ts';
import { isStarved } from '../observations/ofNodes/nodeOutages.ts';
import { APART_MS, NOTICE_MS } from '../signals/durations.ts';
import { endOf, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { type Join, joinedToEqual, joinedToQuorum } from './commonFaults.ts';
import { explains } from './explains.ts';
import { withLeaderlessTime } from './leaderlessTime.ts';
import { isSameFault } from './sameFault.ts';

/** Joins each group with the one that explains it best, or else with an earlier one of the same fault. */
export function joinRoots(timeline: Timeline, all: readonly Group[]): Group[] {
  const rooted = joinEach(all, (one, groups, index) => {
    return joinedToRoot(timeline, one, groups) ?? joinedToEqual(timeline, one, groups.slice(0, index));
  });
  // This comes last, because a node's outage explains its own consequences, which the quorum would not.
  return joinEach(rooted, (one, groups) => joinedToQuorum(timeline, one, groups));
}

/** Joins only the nodes that lacked blocks with the outages that explain this. */
export const joinStarved = (timeline: Timeline, outages: readonly Group[]): Group[] =>
  joinEach(outages, (one, groups) =>
    isStarved(one)
      ? joinedToRoot(
          timeline,
          one,
          groups.filter((root) => !isStarved(root)),
        )
      : undefined,
  );

function joinEach(all: readonly Group[], join: (one: Group, groups: Group[], index: number) => Join | undefined) {
  const groups = [...all];
  for (let index = 0; index < groups.length; index++) {
    const found = join(groups[index]!, groups, index);
    if (found !== undefined) {
      groups[groups.indexOf(found.root)] = found.joined;
      groups.splice(index--, 1);
    }
  }
  return groups;
}

function joinedToRoot(timeline: Timeline, symptom: Group, groups: readonly Group[]): Join | undefined {
  const reach = { from: symptom.from - NOTICE_MS, to: endOf(symptom) + NOTICE_MS };
  const [best] = groups
    .filter((root) => overlaps(root, reach) && root !== symptom)
    .flatMap((root) => {
      const relation = isSameFault(root, symptom) ? ('same' as const) : explains(timeline, root, symptom);
      // A delay that was measured at this very node says most about it.
      const isAtPlace = relation === 'same' && symptom.type === 'outage' && root.nodes.length > 0;
      const distance = Math.abs(root.from - symptom.from);
      return relation === null
        ? []
        : { root, relation, distance, merit: meritOf(root, symptom, relation !== 'may_need') + 16 * Number(isAtPlace) };
    })
    .toSorted((a, b) => b.merit - a.merit || a.distance - b.distance);
  return best && { root: best.root, joined: joined(timeline, best.root, symptom, best.relation) };
}

/** Prefers a root that is certainly needed, above all if it was reported at that moment. Then a lasting root, and then an earlier one. */
const meritOf = (root: Observation, symptom: Observation, isCertain: boolean): number =>
  8 * Number(root.evidence.some(({ at }) => Math.abs(at - symptom.from) <= APART_MS) && isCertain) +
  4 * Number(isCertain) +
  2 * Number(root.ifHarmless !== 'drop') +
  Number(root.from <= symptom.from + APART_MS);

function joined(timeline: Timeline, root: Group, symptom: Group, relation: Relation): Group {
  if (isOfType(symptom, 'leaderless')) {
    return withLeaderlessTime(timeline, including(root, symptom, relation), symptom);
  }
  if (hasExactPeriod(root)) {
    return including(root, symptom, relation);
  }
  // The clearer observation leads. A limit that refuses calls is more precise than the load that exceeded it.
  const saysMore = symptom.kind === 'limit_reached' || (!isSymptom(symptom) && isClear(symptom) && !isClear(root));
  return saysMore ? spanning(symptom, root, 'same') : spanning(root, symptom, relation);
}
