import type { ContainerFact, FactType } from '../observations/facts.ts';
import { type Group, latestOf, membersBy } from '../observations/group.ts';
import { factOf, isSymptom, type Observation } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import type { Exit } from '../signals/containers.ts';
import { groupedBy } from '../signals/time.ts';
import type { Narrative, Narratives } from './narrative.ts';
import { CALL_NARRATIVES } from './callNarratives.ts';
import { CLAIM_NARRATIVES } from './claimNarratives.ts';
import { ERROR_NARRATIVES } from './errorNarratives.ts';
import { describeHarm, HARM_NARRATIVES } from './harmNarratives.ts';
import { jointNarrative, withCompanions } from './jointNarrative.ts';
import { NODE_NARRATIVES } from './nodeNarratives.ts';
import { NOTICE_NARRATIVES } from './noticeNarratives.ts';
import { ORDERING_NARRATIVES } from './orderingNarratives.ts';
import { PLATFORM_NARRATIVES } from './platformNarratives.ts';
import { rolloutNarrative } from './rolloutNarrative.ts';

const NARRATIVES: Narratives<FactType> = {
  ...NODE_NARRATIVES,
  ...ORDERING_NARRATIVES,
  ...CALL_NARRATIVES,
  ...HARM_NARRATIVES,
  ...ERROR_NARRATIVES,
  ...NOTICE_NARRATIVES,
  ...PLATFORM_NARRATIVES,
  ...CLAIM_NARRATIVES,
};

const ownNarrative = <Type extends FactType>(group: Group<Type>, signals: Signals): Narrative =>
  NARRATIVES[group.type](group, signals);

/** The words for the main observation of a group, with what its members add. */
export function narrativeOf(signals: Signals, group: Group): Narrative {
  if (group.rollout !== undefined) {
    const { outage, wasLeader } = factOf(group, 'outage')!;
    return rolloutNarrative(group.rollout, outage.node, ownNarrative(group, signals), wasLeader);
  }
  if (membersBy(group, 'together').length > 0) {
    return group.type === 'quorum'
      ? withCompanions(signals.timeline, group, ownNarrative(group, signals))
      : jointNarrative(signals.timeline, group);
  }
  const own = ownNarrative(group, signals);
  const latest = latestOf(group);
  const { title, nextStep } = latest === group ? own : ownNarrative(latest, signals);
  // A symptom adds nothing to an event of the platform that explains it.
  const effect = group.type === 'container' ? membersBy(group, 'needs').findLast((one) => !isSymptom(one)) : undefined;
  const { harm, nodes } = group;
  // If no node is at fault, the function of the harmed calls says where to look.
  const isPlace = group.type !== 'harm' && nodes.length === 0 && (harm?.function ?? harm?.missingFunction) != null;
  const statements = [
    ...own.statements,
    ...(effect ? narrativeOf(signals, effect).statements : []),
    isPlace ? describeHarm(harm!) : null,
  ];
  return { ...own, title, nextStep, statements };
}

function kindOf(one: Observation<'container'>) {
  const [{ proves, signals }, [node]] = [one.fact, one.nodes];
  const { event, exit_code: code, requestedAt }: Partial<Exit> = signals[0]!;
  const ending = requestedAt !== undefined ? 'requested' : code === undefined ? 'no_code' : 'code';
  return proves === 'nothing' ? `${node} ${event} ${ending}` : one;
}

/** What Docker or Kubernetes add to a group. A restart loop has the same event again and again, so only the first of each kind counts. */
export function platformNarratives(signals: Signals, group: Group): (Narrative & ContainerFact)[] {
  const events = membersBy(group, 'platform').filter((one): one is Group<'container'> => one.type === 'container');
  return groupedBy(events, kindOf).map(([first]) => Object.assign(ownNarrative(first!, signals), first!.fact));
}
