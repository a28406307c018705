import { theOnly, uniqueIds } from '../basics/distinct.ts';
import type { Place } from '../basics/incident.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { CANNOT_TELL, type Responsibility } from '../basics/responsibility.ts';
import { commonValues, NEARLY_ALL, shareOf } from '../basics/statistics.ts';
import { isAboutPeer } from '../causes/catalogue.ts';
import { refusalOf } from '../harm/errorGroups.ts';
import { factOf, type Observation } from '../observations/observation.ts';
import { failedLinksOf } from '../reach/matrix.ts';
import { IN_FLIGHT_MS, NOTICE_MS, STARTUP_MS } from '../signals/durations.ts';
import { failingNodes, isInvalidRequest, type ReadTransaction } from '../signals/readTransaction.ts';
import type { Report } from '../signals/reports.ts';
import { between, endOf, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { sideOfCallers } from './callers.ts';
import {
  asGuess,
  isOwnNode,
  ORDERING_SERVICE,
  organizationOf,
  ownOrganizations,
  readsOrderers,
  sideOfNodes,
  sideOfOrganizations,
} from './parties.ts';

/** What is known about a fault when its side is decided. */
export interface Fault {
  readonly timeline: Timeline;
  /** The observation as it is if the most likely cause is true. */
  readonly assumed: Observation;
  readonly place: Place;
  readonly harmed: readonly ReadTransaction[];
}

/** Returns null if the rule does not apply. A certain answer is certain only if the cause is established too. */
type SideRule = (fault: Fault) => Responsibility | null;

const errorsOf = ({ assumed }: Fault): readonly Report[] =>
  factOf(assumed, 'errors')?.errors.map(({ report }) => report) ?? [];

/** FTL lacks a log, or cannot reach nodes that work. */
const monitoring: SideRule = ({ timeline, assumed }) =>
  assumed.kind === 'blind_spot' ? sideOfOrganizations(timeline, ownOrganizations(timeline), 'own_connection') : null;

/** An accused orderer is among the nodes only once its misbehaviour is proved. */
const accusedOrderer: SideRule = ({ assumed }) =>
  assumed.area === 'ordering' && assumed.accusation ? ORDERING_SERVICE : null;

const LINK_KINDS: ReadonlySet<IncidentKind> = new Set(['node_cut_off', 'link_slow']);

/** The nodes that failed links have in common. Of a single link, either end may be at fault. */
const brokenConnection: SideRule = ({ timeline, assumed: { kind, nodes } }) => {
  const side = LINK_KINDS.has(kind) ? sideOfNodes(timeline, nodes, 'own_connection') : null;
  const owners = uniqueIds(nodes.map((id) => organizationOf(timeline, id)));
  return side !== null && owners.length > 1 ? asGuess(side) : side;
};

/** Transactions that lack endorsements are mended by their applications, whoever changed the policy. */
const changedPolicy: SideRule = ({ timeline, assumed, harmed }) =>
  assumed.kind === 'policy_changed' && shareOf(harmed, ({ summary }) => summary.state === 'invalid') > 0.5
    ? asGuess(sideOfCallers(timeline, harmed))
    : null;

/** A chaincode that keeps answering other calls on our peers is running, so the fault is in its code or in what it is asked. */
const partlyWorkingChaincode: SideRule = (fault) => {
  const { timeline, assumed } = fault;
  const { chaincode = null, nodes: peers = [] } = assumed.element ?? {};
  const [side, errors] = [sideOfNodes(timeline, peers, 'own_application'), errorsOf(fault)];
  if (assumed.kind !== 'chaincode_unavailable' || side?.side !== 'own_application' || errors.length === 0) {
    return null;
  }
  const { traffic } = timeline.evidence;
  const [from, to] = [
    assumed.from + IN_FLIGHT_MS,
    Math.min(errors.at(-1)!.at - IN_FLIGHT_MS, assumed.from + STARTUP_MS),
  ];
  const hasAnswered = timeline.channels
    .flatMap((channel) => (chaincode === null ? [] : traffic.calls({ channel, chaincode }, from, to)))
    .some(({ summary: { state, endorsers } }) => state === 'valid' && endorsers.some((id) => peers.includes(id)));
  return hasAnswered ? asGuess(side) : null;
};

/** A gateway that only logged failures of its clients need not have caused them, unless they were its own handshakes. */
const untracedCalls: SideRule = ({ assumed }) => {
  const example = factOf(assumed, 'untraced')?.example;
  return example === undefined || example.says.has('tls') || assumed.kind.startsWith('certificate_')
    ? null
    : CANNOT_TELL;
};

/** A channel stands still, and FTL has neither an orderer's log nor its response. Our own connection would look the same. */
const unexplainedStandstill: SideRule = ({ timeline, assumed }) => {
  const hasResponse = ({ other, failure, isEnd }: Report) =>
    !isEnd && other !== null && timeline.isOrderer(other) && (failure === null || failure === 'refused');
  const isUnexplained =
    assumed.kind === 'blocks_overdue' &&
    !readsOrderers(timeline) &&
    !between(timeline.reports, assumed.from, endOf(assumed)).some(hasResponse);
  return isUnexplained ? CANNOT_TELL : null;
};

const blamedNodes: SideRule = ({ timeline, assumed: { nodes } }) => {
  const areClients = nodes.length > 0 && nodes.every((id) => timeline.names.kindOf(id) === 'client');
  return sideOfNodes(timeline, nodes, areClients ? 'own_application' : 'own_node');
};

/** An organisation is missing as an endorser, or has changed its part of the configuration. */
const blamedOrganization: SideRule = ({ timeline, assumed: { element, area } }) =>
  element?.organization === undefined || area === 'ordering'
    ? null
    : sideOfOrganizations(timeline, [element.organization], 'own_node');

/** Gateways do not say whose peers they lack. If they have just lost the peers of one member, that member is the likely reason. */
const missingEndorsers: SideRule = (fault) => {
  const { timeline, assumed, harmed } = fault;
  const errors = [...errorsOf(fault), ...harmed.flatMap((call) => call.errors.slice(-1))];
  if (shareOf(errors, ({ says }) => says.has('too_few_peers')) <= 0.5) {
    return null;
  }
  const around = { from: assumed.from - NOTICE_MS, to: assumed.from + NOTICE_MS };
  const lost = uniqueIds(failedLinksOf(timeline).flatMap((link) => (overlaps(link, around) ? link.ends[1] : [])));
  const peers = lost.filter((id) => timeline.isPeer(id));
  const isOfOne = theOnly(peers.map((id) => organizationOf(timeline, id))) !== null;
  return asGuess((isOfOne ? sideOfNodes(timeline, peers, 'own_node') : null) ?? CANNOT_TELL);
};

/** An orderer that rejects an invalid request works as it should. */
const invalidRequests: SideRule = ({ timeline, assumed, harmed }) =>
  assumed.type !== 'change' && shareOf(harmed, isInvalidRequest) >= NEARLY_ALL
    ? asGuess(sideOfCallers(timeline, harmed))
    : null;

const orderingService: SideRule = ({ assumed, place }) =>
  assumed.area === 'ordering' || place.party === 'ordering' ? ORDERING_SERVICE : null;

/** Several peers failed alike, so none of them stands out. The error is still about their chaincode service, database or ledger. */
const failingPeers: SideRule = (fault) => {
  const { timeline, assumed, harmed } = fault;
  const isOfPeers =
    assumed.kind === 'chaincode_unavailable' || assumed.kind === 'limit_reached' || isAboutPeer(assumed.error?.id);
  const failed = commonValues(harmed, failingNodes, 1 - NEARLY_ALL);
  const peers = assumed.element?.nodes ?? (failed.length > 0 ? failed : errorsOf(fault).map(({ node }) => node));
  return isOfPeers ? sideOfNodes(timeline, peers, 'own_node') : null;
};

/** Endorsers that disagree do not show who is wrong, unless all of them differ, which is a fault of the chaincode. */
const differentResults: SideRule = ({ timeline, assumed, harmed }) => {
  const pattern = factOf(assumed, 'results')?.pattern;
  return pattern === undefined
    ? null
    : pattern === 'scattered'
      ? asGuess(sideOfCallers(timeline, harmed))
      : CANNOT_TELL;
};

const APPLICATION_KINDS: ReadonlySet<IncidentKind> = new Set(['conflict_storm', 'overload', 'chaincode_slow']);

const wasTurnedDown = (call: ReadTransaction) => call.summary.state === 'invalid' || refusalOf(call) !== undefined;

/** Working nodes refused or invalidated the calls, or the time was spent in the application or in its chaincode. */
const callingApplication: SideRule = ({ timeline, assumed: { kind, harm }, harmed }) => {
  const isOfCalls = APPLICATION_KINDS.has(kind) || harm?.step === 'client' || shareOf(harmed, wasTurnedDown) > 0.5;
  return isOfCalls && harmed.length > 0 ? sideOfCallers(timeline, harmed) : null;
};

/** A gateway logs that an endorser refused its client before the call itself counts as failed. */
const refusedClient: SideRule = (fault) => {
  const refusals = errorsOf(fault).filter(({ says, other }) => says.has('client_identity') && other !== null);
  const side = sideOfNodes(fault.timeline, uniqueIds(refusals.map(({ node }) => node)), 'own_application');
  return side && asGuess(side);
};

/** The nodes at which the calls failed or waited, if a guess has named no other ones. */
const observedPlace: SideRule = ({ timeline, place }) => {
  const side = sideOfNodes(timeline, place.nodes, 'own_node');
  return side && asGuess(side);
};

/** Our nodes keep logging an error that fails no known call. If it is about a caller, that caller may be anybody's. */
const ownErrors: SideRule = (fault) => {
  const { timeline } = fault;
  const errors = errorsOf(fault);
  const named = errors.flatMap(({ other, refused }) => refused ?? other ?? []);
  const isOfCaller = errors.some(({ kind }) => kind === 'request_refused' || kind === 'handshake_failed');
  const nodes =
    named.length > 0 || isOfCaller ? named : errors.map(({ node }) => node).filter((id) => isOwnNode(timeline, id));
  const side = sideOfNodes(timeline, nodes, nodes.some((id) => timeline.isPeer(id)) ? 'own_node' : 'own_application');
  return side && asGuess(side);
};

/** The first rule that applies decides. Rules that explain why a node only seems at fault come before those that blame a node. */
export const SIDE_RULES: Readonly<Record<string, SideRule>> = {
  monitoring,
  accusedOrderer,
  brokenConnection,
  changedPolicy,
  partlyWorkingChaincode,
  untracedCalls,
  unexplainedStandstill,
  blamedNodes,
  blamedOrganization,
  missingEndorsers,
  invalidRequests,
  orderingService,
  failingPeers,
  differentResults,
  callingApplication,
  refusedClient,
  observedPlace,
  ownErrors,
};
