import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import { CANNOT_TELL } from '../../basics/responsibility.ts';
import { commonValues, NEARLY_ALL } from '../../basics/statistics.ts';
import { isAboutPeer } from '../../causes/catalogue.ts';
import { MIN_STREAK } from '../../harm/findHarms.ts';
import { factOf } from '../../observations/observation.ts';
import { failingNodes } from '../../signals/readTransaction.ts';
import { errorsOf, type SideRule } from '../fault.ts';
import {
  asGuess,
  isOwnNode,
  ORDERING_SERVICE,
  organizationOf,
  ownOrganizations,
  sideOfNodes,
  sideOfOrganizations,
} from '../parties.ts';

/** An accused orderer is among the nodes only once its misbehaviour is proved. */
export const accusedOrderer: SideRule = ({ assumed }) =>
  assumed.area === 'ordering' && assumed.accusation ? ORDERING_SERVICE : null;

/** A gateway that only logged failures of its clients need not have caused them, unless they were its own handshakes. */
export const untracedCalls: SideRule = ({ timeline, assumed }) => {
  const { example, gateways = [] } = factOf(assumed, 'untraced') ?? {};
  // Clients normally use a gateway of their own organisation. An orderer's callers may be anybody's.
  if (example?.says.has('caller_refused') === true && gateways.every((id) => timeline.isPeer(id))) {
    return asGuess(sideOfNodes(timeline, gateways, 'own_application')) ?? CANNOT_TELL;
  }
  return example === undefined ||
    example.says.has('tls') ||
    (assumed.kind !== 'transactions_failing' && assumed.kind !== 'transactions_slow')
    ? null
    : CANNOT_TELL;
};

export const blamedNodes: SideRule = ({ timeline, assumed: { nodes } }) => {
  const areClients = nodes.length > 0 && nodes.every((id) => timeline.names.kindOf(id) === 'client');
  return sideOfNodes(timeline, nodes, areClients ? 'own_application' : 'own_node');
};

/** An organisation is missing as an endorser, or has changed its part of the configuration. */
export const blamedOrganization: SideRule = ({ timeline, assumed: { element, area } }) =>
  element?.organization === undefined || area === 'ordering'
    ? null
    : sideOfOrganizations(timeline, [element.organization], 'own_node');

/** No member can undo a setting of the whole channel alone, so the reader has to call the others. */
export const channelSetting: SideRule = ({ timeline, assumed }) => {
  const change = factOf(assumed, 'change')?.blames[0]!.change;
  if (change?.block === undefined || change.chaincode !== undefined || assumed.area === 'ordering') {
    return null;
  }
  const members = timeline.evidence.network.config(change.channel!, Infinity)?.organizations ?? [];
  const others = members.filter(({ role, msp }) => role === 'application' && !ownOrganizations(timeline).includes(msp));
  return asGuess(sideOfOrganizations(timeline, uniqueIds(others.map(({ msp }) => msp)), 'own_node'));
};

export const orderingService: SideRule = ({ assumed, place }) =>
  assumed.area === 'ordering' || place.party === 'ordering' ? ORDERING_SERVICE : null;

/** Several peers failed alike, so none of them stands out. The error is still about their chaincode service, database or ledger. */
export const failingPeers: SideRule = (fault) => {
  const { timeline, assumed, harmed } = fault;
  if (assumed.kind !== 'chaincode_unavailable' && assumed.kind !== 'limit_reached' && !isAboutPeer(assumed.error?.id)) {
    return null;
  }
  const failed = commonValues(harmed, failingNodes, 1 - NEARLY_ALL);
  const peers = assumed.element?.nodes ?? (failed.length > 0 ? failed : errorsOf(fault).map(({ node }) => node));
  return sideOfNodes(timeline, peers, 'own_node');
};

/** Two endorsers that disagree do not show who is wrong, unless we disagree with one member in all calls and agree with another. */
export const disagreeingMember: SideRule = ({ timeline, assumed }) => {
  const errors = factOf(assumed, 'results')?.errors;
  if (errors === undefined) {
    return null;
  }
  const foreignOf = (peers: readonly string[]) =>
    uniqueIds(peers.map((id) => (isOwnNode(timeline, id) ? null : organizationOf(timeline, id))));
  const member = theOnly(foreignOf(errors.flatMap(({ sides }) => sides.flat())));
  const agreeing = timeline.evidence.traffic
    .calls(errors[0]!, errors[0]!.at, errors.at(-1)!.at)
    .filter(({ summary }) => summary.state === 'valid' && summary.endorsers.some((id) => isOwnNode(timeline, id)));
  const partners = foreignOf(agreeing.flatMap(({ summary }) => summary.endorsers));
  const isAlone = member !== null && errors.length >= MIN_STREAK && partners.length > 0 && !partners.includes(member);
  return asGuess(isAlone ? sideOfOrganizations(timeline, [member], 'own_node') : null) ?? CANNOT_TELL;
};

/** The nodes at which the calls failed or waited, if a guess has named no other ones. */
export const observedPlace: SideRule = ({ timeline, place }) => asGuess(sideOfNodes(timeline, place.nodes, 'own_node'));

/** Our nodes keep logging an error that fails no known call. If it is about a caller, that caller may be anybody's. */
export const ownErrors: SideRule = (fault) => {
  const { timeline } = fault;
  const errors = errorsOf(fault);
  const named = errors.flatMap(({ other, refused }) => refused ?? other ?? []);
  const isOfCaller = errors.some(({ kind }) => kind === 'request_refused' || kind === 'handshake_failed');
  const nodes = named.length > 0 || isOfCaller ? named : errors.map(({ node }) => node);
  return asGuess(
    sideOfNodes(timeline, nodes, nodes.some((id) => timeline.isPeer(id)) ? 'own_node' : 'own_application'),
  );
};
