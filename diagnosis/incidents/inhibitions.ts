import { absorb, type Hypothesis } from '../checks/hypothesis.ts';
import { hasVanished, isDeniedLag, isPlainLag, isStarved } from '../outages/commonFaults.ts';
import { isOfNode } from '../outages/nodeIncidents.ts';
import { beganWithStop } from '../outages/outages.ts';
import { withLeaderlessTime } from '../ordering/leaderlessTime.ts';
import type { NoLeaderHypothesis } from '../checks/ordering/noLeader.ts';
import { termBefore } from '../ordering/terms.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { IncidentKind } from './kinds.ts';
import {
  APART_MS,
  BACKOFF_MS,
  IN_FLIGHT_MS,
  NOTICE_MS,
  SETTLING_MS,
  STALL_MS,
  STARTUP_MS,
  STOPPING_MS,
} from '../checks/durations.ts';
import { between, endOf, isWithin, laterEnd, MINUTE, overlaps, SECOND } from '../signals/time.ts';

type Matcher = (hypothesis: Hypothesis) => boolean;

/** As in Alertmanager, a source suppresses a target. The target's evidence and transactions become the source's. */
export interface Inhibition<Target = Hypothesis> {
  readonly source: Matcher;
  readonly target: Matcher;
  /** Tests the causal link. Happening at the same time is not enough. */
  readonly isLinked: (source: Hypothesis, target: Target, timeline: Timeline) => boolean;
  readonly merge?: (source: Hypothesis, target: Target, timeline: Timeline) => Hypothesis;
}

const kindIs =
  (...kinds: IncidentKind[]): Matcher =>
  ({ kind }) =>
    kinds.includes(kind);
const isOfCertificate = kindIs('certificate_expired', 'certificate_wrong_name', 'orderer_not_consenter');
/** Whether the hypothesis is derived from the errors of calls. */
const isOfErrors =
  (...kinds: IncidentKind[]): Matcher =>
  (one) =>
    one.subject !== undefined && one.isRepetition !== true && kinds.includes(one.kind);

const involves = (hypothesis: Hypothesis, node: string): boolean =>
  hypothesis.nodes.includes(node) || hypothesis.affectedNodes?.includes(node) === true;

const involvesAll = (source: Hypothesis, { nodes }: Hypothesis): boolean =>
  nodes.every((node) => involves(source, node));
const hasNodesOf = (source: Hypothesis, { nodes }: Hypothesis): boolean =>
  nodes.every((node) => source.nodes.includes(node));
/** Whether the two overlap. The source counts from a minute earlier, because nodes report some causes only once a minute. */
const coincide = ({ from, to }: Hypothesis, target: Hypothesis): boolean =>
  overlaps({ from: from - MINUTE, to }, target);
/** Whether the target ends about when the source does. A target that outlasts the source must have a different cause. */
const endsWith = (source: Hypothesis, target: Hypothesis, { at }: Timeline, within: number): boolean =>
  Math.min(endOf(target), at) <= endOf(source) + within;

export const spanning = (source: Hypothesis, target: Hypothesis): Hypothesis => ({
  ...absorb(source, target),
  from: Math.min(source.from, target.from),
  to: laterEnd(source.to, target.to),
  severity: target.severity === 'critical' ? 'critical' : source.severity,
});

/** A node that gets no blocks from a failed orderer or gossip leader is not at fault. */
export const STARVATION: Inhibition = {
  source: isOfNode,
  target: isStarved,
  isLinked: (source, target, timeline) =>
    isWithin(target.from, source, NOTICE_MS, SETTLING_MS) &&
    endsWith(source, target, timeline, BACKOFF_MS) &&
    suppliedBlocks(timeline, source.nodes[0]!, target),
};

/** The inhibition rules, in the order in which they apply. */
export const INHIBITIONS: readonly Inhibition[] = [
  // In this rule, the target hypotheses say what failed, and the source hypotheses say why.
  {
    source: (one) =>
      isOfCertificate(one) ||
      kindIs('peer_censored', 'ledgers_diverge')(one) ||
      (one.kind === 'misconfiguration' && one.nodes.length > 0),
    target: kindIs('peer_behind', 'node_cut_off', 'node_unreachable'),
    isLinked: (source, target) => coincide(source, target) && involvesAll(source, target),
    merge: spanning,
  },
  // A change of the configuration, such as maintenance mode, makes the orderers refuse both transactions and blocks.
  {
    source: kindIs('misconfiguration'),
    target: isDeniedLag,
    isLinked: (source, target, timeline) =>
      source.channel === target.channel &&
      Math.abs(source.from - target.from) <= STALL_MS &&
      endsWith(source, target, timeline, BACKOFF_MS),
  },
  // A peer commits nothing while a hanging chaincode holds the lock on its state.
  {
    source: kindIs('chaincode_unavailable'),
    target: isPlainLag,
    isLinked: (source, target) => isWithin(target.from, source, STALL_MS) && involvesAll(source, target),
    merge: spanning,
  },
  // The errors of calls only repeat what a removal or a node's outage already explains.
  {
    source: kindIs('orderer_removed', 'orderer_not_consenter'),
    target: isOfErrors('orderer_not_consenter'),
    isLinked: (source, target) => target.from >= source.from - STALL_MS && involvesAll(source, target),
  },
  {
    source: isOfNode,
    target: isOfErrors('state_database_unavailable', 'certificate_expired'),
    isLinked: (source, target) => source.kind === target.kind && coincide(source, target) && hasNodesOf(source, target),
  },
  { source: kindIs('node_down', 'node_frozen'), target: kindIs('chaincode_unavailable'), isLinked: tookChaincodeAlong },
  // An orderer that comes back learns late of the leader change that its own absence caused.
  leaderless(
    isOfNode,
    (source, period) =>
      period.isLed && isWithin(period.from, source, 0, IN_FLIGHT_MS) && isOnlyReporter(source, period),
  ),
  // The reports of misbehaviour led to this view change, whichever orderer was restarted near it.
  leaderless(
    ({ accusation }) => accusation !== undefined && accusation.basis !== 'reported',
    ({ evidence }, period) => evidence.some(({ at }) => Math.abs(at - period.from) <= IN_FLIGHT_MS),
  ),
  leaderless(kindIs('quorum_lost'), (source, period) => isWithin(period.from, source, STALL_MS)),
  leaderless(isOfCertificate, (source, period) => period.affectedNodes!.some((node) => involves(source, node))),
  leaderless(mayCostLeader, (source, period, timeline) => involvesLeader(source, period, timeline) === true),
  // The leader is unknown, or the fault is in the orderers that lost contact with it.
  leaderless(
    mayCostLeader,
    (source, period, timeline) =>
      !isOfNode(source) ||
      source.severity === 'critical' ||
      // Go's Raft leader sends no heartbeats while it waits for a connection to a consenter.
      source.kind === 'node_cut_off' ||
      isOnlyReporter(source, period) ||
      involvesLeader(source, period, timeline) === null,
  ),
  // Orderers that lose their leader tell their peers. A peer that was not told and lacks the next block was pulling from the silent
  // orderer.
  {
    source: kindIs('no_leader'),
    target: isPlainLag,
    isLinked: (source, target, timeline) =>
      source.channel === target.channel &&
      Math.abs(target.from - endOf(source)) <= SECOND &&
      !involvesAll(source, target) &&
      endsWith(source, target, timeline, BACKOFF_MS),
    merge: (source, target) => ({ ...spanning(source, target), needsTransactions: false }),
  },
  // Each restart of a restart loop is also an outage.
  {
    source: ({ isRepetition }) => isRepetition === true,
    target: isOfNode,
    isLinked: (source, target) =>
      hasNodesOf(source, target) &&
      overlaps(source, target) &&
      (source.kind !== 'leader_flapping' || (hasVanished(target) && target.kind !== 'node_down')),
    merge: spanning,
  },
  // While a network shuts down, nodes lose contact with each other, their databases and their chaincode.
  {
    source: kindIs('network_stopped'),
    target: ({ kind }) => kind !== 'network_stopped',
    isLinked: (source, target, timeline) =>
      target.area !== 'ledgers' &&
      target.accusation === undefined &&
      !isOfNode(target) &&
      isWithin(target.from, source, target.kind === 'node_down' ? STOPPING_MS : APART_MS) &&
      (target.evidence.every(({ at }) => at <= endOf(source)) || endsWith(source, target, timeline, STARTUP_MS)),
  },
];

function suppliedBlocks({ evidence, names, views }: Timeline, source: string, starved: Hypothesis): boolean {
  const { network } = evidence;
  const [node, channel] = [starved.nodes[0]!, starved.channel ?? ''];
  const from = new Date(starved.from + SECOND).toISOString();
  if (names.kindOf(source) === 'orderer') {
    const pulled = network.subscriptions(channel).findLast((one) => one.peer === node && one.from <= from)?.orderer;
    const view = views.findLast(
      (one) => one.at <= starved.from && one.orderer === node && one.leader !== null && !one.isRotating,
    );
    return (pulled === undefined ? view?.leader : names.of({ id: pulled })) === source;
  }
  const terms = network.leaders(channel).filter((term) => term.kind === 'gossip' && term.from <= from);
  return (
    network.resolve({ id: source }).msp === network.resolve({ id: node }).msp &&
    terms.some((term) => term.node === source) &&
    !terms.some((term) => term.node === node && (term.to === null || term.to > from))
  );
}

/**
 * Whether the chaincode failed because its peer stopped, froze or started, or because its organisation vanished, and recovered together
 * with it.
 */
function tookChaincodeAlong(source: Hypothesis, target: Hypothesis, timeline: Timeline): boolean {
  const peer = source.nodes[0]!;
  const mspOf = (id: string) => timeline.evidence.network.resolve({ id }).msp;
  const reporter = target.evidence[0]?.node ?? peer;
  const isNeighbour =
    hasVanished(source) && mspOf(reporter) === mspOf(peer) && Math.abs(target.from - source.from) <= APART_MS;
  return (
    source.area === 'peers' &&
    (isNeighbour || (reporter === peer && isWithin(target.from, source, SECOND, APART_MS))) &&
    endsWith(source, target, timeline, SETTLING_MS)
  );
}

/** A rule for the times in which a channel had no leader. */
function leaderless(source: Matcher, isLinked: Inhibition<NoLeaderHypothesis>['isLinked']): Inhibition {
  const rule: Inhibition<NoLeaderHypothesis> = {
    source,
    target: (one) => 'isLed' in one,
    isLinked: (cause, period, timeline) =>
      (cause.channel ?? period.channel) === period.channel &&
      isWithin(period.from, cause, STALL_MS, SETTLING_MS) &&
      !hasFailedAfter(timeline, cause, period) &&
      // A brief restart may be dropped later, so it must not absorb the complaints about a named leader.
      !(cause.needsTransactions === true && period.nodes.length > 0) &&
      isLinked(cause, period, timeline),
    merge: withLeaderlessTime,
  };
  return rule as Inhibition;
}

function mayCostLeader(one: Hypothesis): boolean {
  const isOfCluster = kindIs('quorum_lost', 'node_cut_off', 'node_unreachable', 'orderer_removed', 'misconfiguration');
  const isOfOrderer = isOfNode(one) || one.accusation !== undefined || one.isRepetition === true;
  return one.area === 'ordering' && (isOfOrderer || isOfCluster(one));
}

const isOnlyReporter = ({ nodes }: Hypothesis, { orderers }: NoLeaderHypothesis): boolean =>
  orderers.every((node) => nodes.includes(node));

/** Returns null if no single leader is known. */
function involvesLeader(
  source: Hypothesis,
  { channel, from, nodes }: NoLeaderHypothesis,
  timeline: Timeline,
): boolean | null {
  const isRotating = timeline.views.some((view) => view.channel === channel && view.isRotating);
  const id = isRotating ? undefined : (nodes[0] ?? termBefore(timeline, channel, from)?.node);
  return id === undefined ? null : [...source.nodes, source.accusation?.suspect].includes(timeline.names.of({ id }));
}

/**
 * Whether the orderer failed only after the channel had a leader again. The evidence is its own log, or a block that it wrote in between.
 */
function hasFailedAfter(timeline: Timeline, hypothesis: Hypothesis, period: NoLeaderHypothesis): boolean {
  if (!isOfNode(hypothesis) || hypothesis.from <= endOf(period) + SECOND) {
    return false;
  }
  const { outage } = hypothesis;
  const work = between(timeline.node(outage.node).work, period.from, outage.from);
  return beganWithStop(outage) || work.some(({ block }) => block.at > period.from);
}
