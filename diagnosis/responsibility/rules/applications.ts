import { uniqueIds } from '../../basics/distinct.ts';
import type { IncidentKind } from '../../basics/kinds.ts';
import { CANNOT_TELL } from '../../basics/responsibility.ts';
import { NEARLY_ALL, shareOf } from '../../basics/statistics.ts';
import { refusalOf } from '../../harm/errorGroups.ts';
import { factOf } from '../../observations/observation.ts';
import { IN_FLIGHT_MS, STARTUP_MS } from '../../signals/durations.ts';
import { isEndorsedEnough } from '../../signals/endorsements.ts';
import { isInvalidRequest, type ReadTransaction } from '../../signals/readTransaction.ts';
import { sideOfCallers } from '../callers.ts';
import { errorsOf, type SideRule } from '../fault.ts';
import { asGuess, sideOfNodes } from '../parties.ts';

const APPLICATION_KINDS: ReadonlySet<IncidentKind> = new Set(['conflict_storm', 'overload', 'chaincode_slow']);

const isInvalid = ({ summary }: ReadTransaction): boolean => summary.state === 'invalid';

/** The applications must collect the missing endorsements, even if another member changed the policy. */
export const changedPolicy: SideRule = ({ timeline, assumed, harmed }) =>
  assumed.kind === 'policy_changed' && shareOf(harmed, isInvalid) > 0.5
    ? asGuess(sideOfCallers(timeline, harmed))
    : null;

/** A chaincode that keeps answering other calls on our peers is running, so the fault is in its code or in what it is asked. */
export const partlyWorkingChaincode: SideRule = (fault) => {
  const { timeline, assumed } = fault;
  const { chaincode = null, nodes: peers = [] } = assumed.element ?? {};
  const [side, errors] = [sideOfNodes(timeline, peers, 'own_application'), errorsOf(fault)];
  if (assumed.kind !== 'chaincode_unavailable' || side?.side !== 'own_application' || errors.length === 0) {
    return null;
  }
  const [from, to] = [
    assumed.from + IN_FLIGHT_MS,
    Math.min(errors.at(-1)!.at - IN_FLIGHT_MS, assumed.from + STARTUP_MS),
  ];
  const hasAnswered = timeline.channels
    .flatMap((channel) => (chaincode === null ? [] : timeline.evidence.traffic.calls({ channel, chaincode }, from, to)))
    .some(({ summary: { state, endorsers } }) => state === 'valid' && endorsers.some((id) => peers.includes(id)));
  return hasAnswered ? asGuess(side) : null;
};

/** If only one function of a chaincode is slow on our peers, they are not the reason. */
export const slowFunction: SideRule = ({ timeline, assumed: { kind, harm, nodes } }) => {
  const side =
    kind === 'chaincode_slow' && harm?.function != null ? sideOfNodes(timeline, nodes, 'own_application') : null;
  return side?.side === 'own_application' ? side : null;
};

/** Our gateways are asked for a chaincode that no channel defines, although FTL has the channels' other definitions. */
export const undefinedChaincode: SideRule = (fault) => {
  const { timeline } = fault;
  const defined = timeline.channels.flatMap((channel) => timeline.evidence.network.definitions(channel));
  const calls = errorsOf(fault).filter(({ unservedChaincode }) => unservedChaincode !== null);
  const isUndefined =
    defined.length > 0 && calls.every((one) => defined.every(({ value }) => value.name !== one.unservedChaincode));
  return isUndefined
    ? asGuess(sideOfNodes(timeline, uniqueIds(calls.map(({ node }) => node)), 'own_application'))
    : null;
};

/** An orderer that rejects an invalid request works as it should. */
export const invalidRequests: SideRule = ({ timeline, assumed, harmed }) =>
  assumed.type !== 'change' && shareOf(harmed, isInvalidRequest) >= NEARLY_ALL
    ? asGuess(sideOfCallers(timeline, harmed))
    : null;

/** The applications asked the right endorsers, so an endorser's identity or a key's own policy made the transactions invalid. */
export const sufficientEndorsers: SideRule = ({ timeline, harmed }) => {
  const askedEnough = (call: ReadTransaction) =>
    call.summary.code === 'ENDORSEMENT_POLICY_FAILURE' && isEndorsedEnough(timeline.evidence.network, call) === true;
  return shareOf(harmed, askedEnough) > 0.5 ? CANNOT_TELL : null;
};

/** Working nodes refused or invalidated the calls, or the time was spent in the application or in its chaincode. */
export const callingApplication: SideRule = ({ timeline, assumed, harmed }) => {
  const isOfCalls =
    APPLICATION_KINDS.has(assumed.kind) ||
    assumed.harm?.step === 'client' ||
    shareOf(harmed, (call) => isInvalid(call) || refusalOf(call) !== undefined) > 0.5;
  return isOfCalls && harmed.length > 0 ? sideOfCallers(timeline, harmed) : null;
};

/** A gateway logs that an endorser refused its client before the call itself counts as failed. */
export const refusedClient: SideRule = (fault) => {
  const refusals = errorsOf(fault).filter(({ says, other }) => says.has('client_identity') && other !== null);
  return asGuess(sideOfNodes(fault.timeline, uniqueIds(refusals.map(({ node }) => node)), 'own_application'));
};

/** A chaincode whose results differ on all endorsers is at fault itself. */
export const scatteredResults: SideRule = ({ timeline, assumed, harmed }) =>
  factOf(assumed, 'results')?.pattern === 'scattered' ? asGuess(sideOfCallers(timeline, harmed)) : null;
