import { starterOf } from '#trace/organizationOf.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import { CANNOT_TELL } from '../../basics/responsibility.ts';
import { shareOf } from '../../basics/statistics.ts';
import { factOf, isSymptom } from '../../observations/observation.ts';
import { blockGapsAt, orderersInGap } from '../../reach/blockGaps.ts';
import { failedLinksOf, type Link } from '../../reach/matrix.ts';
import { BRIEF_MS, IN_FLIGHT_MS, NOTICE_MS, STALL_MS, STARTUP_MS } from '../../signals/durations.ts';
import { isWithoutResponse } from '../../signals/failures.ts';
import { between, endOf, overlaps } from '../../signals/time.ts';
import { errorsOf, type Fault, isOfLinks, type SideRule } from '../fault.ts';
import {
  asGuess,
  isOwnNode,
  organizationOf,
  ownOrganizations,
  readsOrderers,
  sideOfNodes,
  sideOfOrganizations,
} from '../parties.ts';

/** FTL lacks a log, or cannot reach nodes that work. */
export const monitoring: SideRule = ({ timeline, assumed }) =>
  assumed.kind === 'blind_spot' ? sideOfOrganizations(timeline, ownOrganizations(timeline), 'own_connection') : null;

/** The links to peers that began to fail at about the time of the fault. */
const lostPeerLinks = ({ timeline, assumed: { from } }: Fault): Link[] =>
  failedLinksOf(timeline).filter((link) => Math.abs(link.from - from) <= NOTICE_MS && timeline.isPeer(link.ends[1]));

const lacksEndorsers = (fault: Fault): boolean =>
  shareOf([...errorsOf(fault), ...fault.harmed.flatMap(({ errors }) => errors.slice(-1))], ({ says }) =>
    says.has('too_few_peers'),
  ) > 0.5;

/** Whether a third member's transaction was endorsed by the called peer while the link to it failed. */
function isReachedByOthers({ timeline }: Fault, { ends: [caller, called], from, failedUntil }: Link): boolean {
  const parties = new Set([null, organizationOf(timeline, caller), organizationOf(timeline, called)]);
  const until = Math.min(failedUntil - IN_FLIGHT_MS, from + STARTUP_MS);
  return timeline.channels
    .flatMap((channel) => timeline.evidence.traffic.calls({ channel, chaincode: null }, from, until))
    .some(({ summary }) => summary.endorsers.includes(called) && !parties.has(starterOf(summary)));
}

/** Other members' peers seem gone, but two members rarely fail at once, and a peer that serves a third member has not failed. */
export const pathToMembers: SideRule = (fault) => {
  const { timeline, assumed } = fault;
  const blamesOnlyOthers = assumed.nodes.every((id) => timeline.isPeer(id) && !isOwnNode(timeline, id));
  const areMissing = isSymptom(assumed) || assumed.kind === 'node_down' || lacksEndorsers(fault);
  if (assumed.area === 'ordering' || (assumed.kind !== 'node_cut_off' && !(blamesOnlyOthers && areMissing))) {
    return null;
  }
  const memberOf = ({ ends }: Link) => organizationOf(timeline, ends[1]);
  const links = lostPeerLinks(fault).filter((link) => memberOf(link) !== null && !isOwnNode(timeline, link.ends[1]));
  const isOneOfTwo = (link: Link) =>
    links.some((other) => memberOf(other) !== memberOf(link) && Math.abs(other.from - link.from) <= STALL_MS);
  // A peer that refuses connections may have restarted, and endorsed again before we reconnected.
  const isSilent = ({ reports }: Link) =>
    assumed.kind !== 'node_down' &&
    reports.every(({ failure }) => failure !== 'refused') &&
    reports.some(({ failure }) => isWithoutResponse(failure));
  const ours = links.filter((link) => isOneOfTwo(link) || (isSilent(link) && isReachedByOthers(fault, link)));
  return asGuess(sideOfNodes(timeline, uniqueIds(ours.map(({ ends }) => ends[0])), 'own_connection'));
};

/** The nodes that failed links have in common. Of a single link to another member, that member's end is the likelier one to be broken. */
export const brokenConnection: SideRule = ({ timeline, assumed: { kind, nodes } }) => {
  if (!isOfLinks(kind)) {
    return null;
  }
  const foreign = nodes.filter((id) => timeline.isPeer(id) && !isOwnNode(timeline, id));
  const side = sideOfNodes(timeline, foreign.length === 1 && nodes.length === 2 ? foreign : nodes, 'own_connection');
  return uniqueIds(nodes.map((id) => organizationOf(timeline, id))).length > 1 ? asGuess(side) : side;
};

/** A peer that gets blocks late, or whose submissions go unanswered while the channel works, is most likely cut off from the orderers. */
export const pathToOrderers: SideRule = ({ timeline, transactions, assumed }) => {
  const { nodes, harm, from } = assumed;
  const peers = isSymptom(assumed) ? nodes.filter((id) => timeline.isPeer(id)) : [];
  const isUnanswered = between(transactions, from - IN_FLIGHT_MS, from + NOTICE_MS).some(({ errors }) =>
    errors.some(
      ({ by, isOfOrdering, failure }) => isOfOrdering && peers.includes(by ?? '') && isWithoutResponse(failure),
    ),
  );
  const isOfPath =
    harm?.step === 'submit' || (isUnanswered && (assumed.kind === 'peer_behind' || harm?.step === 'deliver'));
  return isOfPath ? asGuess(sideOfNodes(timeline, peers, 'own_connection')) : null;
};

/** Blocks that arrive late at all our peers were delayed on their way. A single peer may be slow itself, or have a slow source. */
export const lateBlocks: SideRule = ({ timeline, assumed }) => {
  const { nodes, harm, channel } = assumed;
  const peers = timeline.nodes.filter(
    ({ id, channels }) => timeline.isPeer(id) && timeline.hasLog(id) && channels.has(channel ?? ''),
  );
  const late = peers.filter(({ id }) => nodes.includes(id));
  if (!isSymptom(assumed) || harm?.step !== 'deliver' || late.length === 0) {
    return null;
  }
  if (late.length === 1) {
    return CANNOT_TELL;
  }
  return late.length === peers.length ? asGuess(sideOfNodes(timeline, nodes, 'own_connection')) : null;
};

/** Whether a commit or a simulation took long on the peer while it was behind. Neither waits for the orderers. */
function isSlowItself({ timeline, transactions, assumed }: Fault, peer: string): boolean {
  const [from, to] = [assumed.from - STALL_MS, endOf(assumed)];
  const commits = between(timeline.node(peer).work, from, to).flatMap(({ block }) => block.work.steps);
  const simulations = between(transactions, from, to).flatMap((call) => call.simulations);
  return (
    commits.some(({ by, durationUs = 0 }) => durationUs / 1000 >= BRIEF_MS && timeline.names.of(by) === peer) ||
    simulations.some(({ node, ms }) => ms >= BRIEF_MS && node === peer)
  );
}

/** A peer that keeps logging, reports no error and works quickly may be stuck, or its blocks may not reach it. */
export const unexplainedLag: SideRule = (fault) => {
  const { timeline, assumed } = fault;
  const { state, next } = factOf(assumed, 'outage') ?? {};
  const isUnexplained = state?.name === 'behind' && state.said === undefined && next !== null;
  const isOfOwnPeers =
    assumed.kind === 'peer_behind' && assumed.nodes.every((id) => timeline.isPeer(id) && timeline.hasLog(id));
  return isUnexplained && isOfOwnPeers && !assumed.nodes.some((id) => isSlowItself(fault, id)) ? CANNOT_TELL : null;
};

/** A gateway that gets no blocks is slow whatever its own state, and a bad connection delays its calls to other endorsers too. */
export const slowWithoutBlocks: SideRule = ({ timeline, assumed }) => {
  const { kind, nodes, from } = assumed;
  if (
    kind !== 'transactions_slow' ||
    nodes.length === 0 ||
    !nodes.every((id) => timeline.isPeer(id) && timeline.hasLog(id))
  ) {
    return null;
  }
  const lost = failedLinksOf(timeline).filter(
    ({ ends, reports, ...link }) =>
      timeline.isOrderer(ends[1]) &&
      nodes.some((id) => organizationOf(timeline, id) === organizationOf(timeline, ends[0])) &&
      overlaps(link, { from, to: Math.min(endOf(assumed), from + NOTICE_MS) }) &&
      reports.some(({ failure }) => isWithoutResponse(failure)),
  );
  // The loss of a single orderer may be that orderer's fault.
  if (uniqueIds(lost.map(({ ends }) => ends[1])).length > 1) {
    return asGuess(sideOfNodes(timeline, nodes, 'own_connection'));
  }
  return blockGapsAt(timeline, assumed).length > 0 ? CANNOT_TELL : null;
};

/** A channel stands still, and FTL has neither an orderer's log nor its response. Our own connection would look the same. */
export const unexplainedStandstill: SideRule = ({ timeline, transactions, assumed }) =>
  assumed.kind === 'blocks_overdue' &&
  !readsOrderers(timeline) &&
  !blockGapsAt(timeline, assumed).some((gap) => orderersInGap(timeline, transactions, gap).wasReached)
    ? CANNOT_TELL
    : null;

/** Gateways do not say whose peers they lack. If they have just lost the peers of one member, that member is the likely reason. */
export const missingEndorsers: SideRule = (fault) => {
  if (!lacksEndorsers(fault)) {
    return null;
  }
  const { timeline } = fault;
  const peers = uniqueIds(lostPeerLinks(fault).map(({ ends }) => ends[1]));
  const isOfOne = theOnly(peers.map((id) => organizationOf(timeline, id))) !== null;
  return asGuess(isOfOne ? sideOfNodes(timeline, peers, 'own_node') : null) ?? CANNOT_TELL;
};
