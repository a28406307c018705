import { memoised } from '#base/memoised.ts';
import { SECOND_MS } from '#base/timeUnits.ts';
import { BACKOFF_MS, NOTICE_MS, SETTLING_MS, STALL_MS, APART_MS } from '../signals/durations.ts';
import { beganWithStop } from '../outages/outage.ts';
import { isOnlyProbed } from '../outages/outageSignal.ts';
import { between, endOf, isWithin, type Period } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Harm } from '../harm/harm.ts';
import { shareOf } from '../basics/statistics.ts';
import { refusalOf } from '../harm/errorGroups.ts';
import type { Relation } from '../basics/relations.ts';
import { type Need, needsOf, type Part } from '../observations/dependencies.ts';
import { elementOf, hasExactPeriod, mayCause } from '../observations/elements.ts';
import { factOf, isClear, isSymptom, type Observation, outageOf } from '../observations/observation.ts';
import { isStarved } from '../observations/ofNodes/nodeOutages.ts';
import { SLOW_STAGE_US } from '#trace/figures.ts';
import type { Outage } from '../outages/outage.ts';
import { canBreak, canHarm, isSlowBeyond } from './canProduce.ts';

/** `needs`: the dependent element cannot work without the faulty one. `may_need`: it may. */
export type Dependence = Extract<Relation, 'needs' | 'may_need'> | null;

const agree = (a: string | null, b: string | null): boolean => a === null || b === null || a === b;

/** How much an element with these needs depends on the element that was seen to fail. */
export function dependenceOn(root: Observation, needs: readonly Need[]): Dependence {
  const { part, nodes, channel, chaincode } = elementOf(root);
  const isOfChannel =
    ['ordering', 'quorum', 'load', 'network'].includes(part) || (part === 'configuration' && nodes.length === 0);
  // A link or a certificate also fails at the other end. The nodes that only report an outage do not share it.
  const ends = new Set(root.type === 'outage' ? nodes : nodes.concat(root.affectedNodes ?? []));
  // A node has many links and callers. One that has failed without harm so far is not certainly needed.
  const isTolerated = root.severity === 'warning' && (part === 'link' || part === 'identity');
  const isNamed = (need: Need) => (isOfChannel ? part !== 'configuration' : need.nodes.some((node) => ends.has(node)));
  const mayBeMeant = (need: Need) => ends.size === 0 || (need.nodes.length === 0 && root.area !== 'ordering');
  const meant = needs
    .filter((need) => need.part === part && agree(need.channel, channel) && agree(need.chaincode, chaincode))
    .filter((need) => isOfChannel || isNamed(need) || mayBeMeant(need));
  const isCertain = !isTolerated && meant.some((need) => need.isCertain && isNamed(need));
  return part === 'none' || meant.length === 0 ? null : isCertain ? 'needs' : 'may_need';
}

/** Whether a symptom began when the root could have caused it. A fault that was harmless for long does not explain a new symptom. */
export const beganWith = (root: Period, { from }: Period, dependence: Dependence): boolean =>
  dependence !== null &&
  isWithin(from, root, dependence === 'needs' ? NOTICE_MS : STALL_MS, SETTLING_MS) &&
  (dependence === 'needs' || from - root.from <= NOTICE_MS);

/** Whether the node's own commits took seconds when it fell behind. */
const wroteSlowly = ({ names }: Timeline, { node, lags }: Outage): boolean =>
  lags.some(({ first }) =>
    first.work.steps.some(({ by, durationUs = 0 }) => names.of(by) === node && durationUs > SLOW_STAGE_US.commit),
  );

/** A node that only lacks blocks may be healthy itself, and an error with a proved reason came from a node that worked. */
function failedPartOf(timeline: Timeline, symptom: Observation): Part {
  const hasReason = (symptom.kind === 'repeated_error' || symptom.kind === 'clock_skew') && isClear(symptom);
  const isRefusing = outageOf(symptom)?.own.some(({ kind }) => kind === 'block_refused');
  const lagging = () =>
    symptom.kind === 'node_cut_off' ? 'delivery' : wroteSlowly(timeline, outageOf(symptom)!) ? 'writing' : 'commit';
  return isRefusing ? 'verification' : isStarved(symptom) ? lagging() : hasReason ? 'result' : elementOf(symptom).part;
}

const needsOfSymptom = memoised((timeline: Timeline) =>
  memoised((symptom: Observation) =>
    needsOf(timeline, { ...elementOf(symptom), part: failedPartOf(timeline, symptom) }, symptom.from).slice(1),
  ),
);

/** How well the fault of one element explains the fault of another. Happening at the same time is not enough. */
export function explains(timeline: Timeline, root: Observation, symptom: Observation): Dependence {
  // Probes measure a lag directly, so another peer that has recovered must not hide it.
  const isMeasured = root.area === 'peers' && isStarved(symptom) && isOnlyProbed(outageOf(symptom)!.signals);
  // Nodes may need minutes to connect again, but calls that keep failing so long after a fault have another cause.
  const hasCalls = symptom.type === 'harm' || factOf(symptom, 'errors')?.errors.at(-1)!.transaction != null;
  // An orderer that still lacks the blocks which the others write again has a fault of its own.
  const isLeftBehind =
    (root.type === 'quorum' || root.type === 'leaderless') &&
    symptom.to === null &&
    symptom.kind === 'peer_behind' &&
    timeline.isOrderer(symptom.nodes[0]!);
  const aftermathMs = isSymptom(symptom) && !hasCalls && !isLeftBehind ? BACKOFF_MS : NOTICE_MS;
  const outlasts = Math.min(endOf(symptom), timeline.at) > endOf(root) + (isMeasured ? STALL_MS : aftermathMs);
  // An outage ends with proof that the node works. A later outage is a new fault, and a brief restart must not hide a longer fault.
  const hasRecovered =
    root.type === 'outage' &&
    (symptom.nodes.includes(outageOf(root)!.node) || symptom.waitingSince !== undefined) &&
    (symptom.type === 'outage' || root.ifHarmless === 'drop');
  if (
    !beganWith(root, symptom, 'needs') ||
    outlasts ||
    hasRecovered ||
    !canBreak(root, symptom) ||
    (symptom.harm && isSymptom(symptom) && isRefutedBy(symptom.harm, root)) ||
    hasFailedAfter(timeline, root, symptom)
  ) {
    return null;
  }
  const dependence = breaksQuorum(timeline, root, symptom)
    ? 'needs'
    : dependenceOn(root, needsOfSymptom(timeline)(symptom));
  // A fault with evidence of its own gives way only to a root that is certainly needed, at that very time, and that is grave enough.
  const isInTime =
    root.type === 'outage' ? isWithin(symptom.from, root, SECOND_MS, APART_MS) : root.from <= endOf(symptom) + APART_MS;
  const isEnough =
    isSymptom(symptom) ||
    (isStarved(symptom) && !isSymptom(root)) ||
    (dependence === 'needs' && isInTime && symptom.accusation === undefined && mayCause(root, symptom));
  // A node that certainly needs the root passes its fault on, so its calls need not have gone through the root itself.
  const isPassedOn = symptom.harm === undefined || (dependence === 'needs' && symptom.type !== 'harm');
  return isEnough && (isPassedOn || canHarm(root, symptom.harm)) && beganWith(root, symptom, dependence)
    ? dependence
    : null;
}

/** A quorum can spare any one orderer, but it cannot work while one fault keeps all its missing orderers from being reached. */
const breaksQuorum = (timeline: Timeline, root: Observation, { type, nodes, channel, from }: Observation): boolean =>
  type === 'quorum' &&
  root.type === 'errors' &&
  isClear(root) &&
  nodes.every(
    (id) =>
      root.nodes.includes(id) &&
      dependenceOn(root, needsOf(timeline, { part: 'node', nodes: [id], channel, chaincode: null }, from)) === 'needs',
  );

/** Whether the root began only after the symptom was over. A node may have failed before that was noticed, unless it logged or worked. */
function hasFailedAfter(timeline: Timeline, root: Observation, symptom: Period): boolean {
  const outage = outageOf(root);
  if (outage === undefined || root.from <= endOf(symptom) + SECOND_MS) {
    return hasExactPeriod(root) && root.from > endOf(symptom) + STALL_MS;
  }
  const work = between(timeline.node(outage.node).work, symptom.from, outage.from);
  return beganWithStop(outage) || work.some(({ block }) => block.at > symptom.from);
}

/**
 * Whether a harm has another cause: it is a function that was also slow elsewhere, it lasted much longer than a brief fault, or the
 * endorsers gave a reason that the fault does not.
 */
export function isRefutedBy(harm: Harm, root: Observation): boolean {
  const { transactions, effect, place } = harm;
  if (isSlowBeyond(harm, root)) {
    return true;
  }
  if (root.ifHarmless === 'drop' && transactions.at(-1)!.at > endOf(root) + SETTLING_MS) {
    return true;
  }
  const isRefusal = effect === 'rejected' && place.stage === 'endorse' && !isSymptom(root);
  const telling = isRefusal ? transactions.filter((one) => refusalOf(one) !== undefined) : [];
  return telling.length > transactions.length / 3 && shareOf(telling, (one) => root.fit(one) === null) > 0.75;
}
