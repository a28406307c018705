import { memoised } from '#base/memoised.ts';
import { SLOW_STAGE_US } from '#trace/figures.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { NEARLY_ALL, shareOf } from '../basics/statistics.ts';
import { type FailureMode, failureOfCall, isStated, modesOf, STATED_MODES } from '../harm/failureModes.ts';
import type { Harm, Located } from '../harm/harm.ts';
import type { Part } from '../observations/dependencies.ts';
import { elementOf } from '../observations/elements.ts';
import { allMembers, groupOf } from '../observations/group.ts';
import { factOf, type Observation, outageOf } from '../observations/observation.ts';
import { foundNobody, leftOverUntil } from '../reach/leftovers.ts';
import { FELT_MS } from '../signals/normal.ts';
import type { TransactionError } from '../signals/readTransaction.ts';

type Modes = readonly FailureMode[];

const OF_ORDERING: Modes = ['unordered', 'slow_order', 'slow_deliver', 'slow'];
// A simulation and a commit wait for each other's lock on the state.
const OF_PEER: Modes = [
  'unendorsed',
  'stale_read',
  'slow_endorse',
  'slow_deliver',
  'slow_commit',
  'slow_client',
  'slow',
];
/** A peer also submits the transactions of its gateway. */
const OF_NODE: Modes = [...OF_PEER, ...OF_ORDERING];
const ANY: Modes = [...OF_NODE, ...STATED_MODES];

/** How calls can go wrong if a part of the network fails. */
const PRODUCES: Readonly<Record<Part, Modes>> = {
  result: ['mismatch', 'unendorsed'],
  ledger: ['mismatch', 'stale_read', 'invalid', 'conflict'],
  chaincode: OF_PEER,
  called_chaincode: OF_PEER,
  private_data: OF_PEER,
  endorser: OF_PEER,
  remote_endorser: OF_PEER,
  endorsement: [...OF_PEER, 'denied', 'chaincode_error'],
  verification: OF_PEER,
  state_database: OF_NODE,
  commit: OF_NODE,
  writing: OF_PEER,
  delivery: OF_NODE,
  deliver_slot: ['slow_deliver'],
  submission: [...OF_ORDERING, 'denied'],
  ordering: OF_ORDERING,
  quorum: OF_ORDERING,
  consenter: OF_ORDERING,
  organization: OF_NODE,
  node: OF_NODE,
  link: OF_NODE,
  process: OF_NODE,
  supervisor: OF_NODE,
  capacity: OF_NODE,
  load: OF_NODE,
  network: OF_NODE,
  identity: [...OF_NODE, 'denied', 'invalid'],
  // A node refuses a client at once, so that no call waits or times out.
  credentials: ['denied', 'unendorsed', 'unordered'],
  configuration: ANY,
  client: ANY,
  none: ANY,
};

/** These kinds of faults say more than their parts do. */
const PRODUCES_BY_KIND: Partial<Record<IncidentKind, Modes>> = {
  conflict_storm: ['conflict'],
  policy_changed: ['invalid', 'denied', 'unendorsed'],
};

/** If a fault was seen only in calls that give a reason, nothing shows that it delays calls or keeps nodes from responding. */
function modesOfFault(one: Observation): Modes {
  const calls =
    factOf(one, 'harm')?.harm.located.map(modesOf) ??
    factOf(one, 'errors')?.errors.flatMap(({ transaction }) => (transaction ? [[failureOfCall(transaction)]] : []));
  const isOfReasons = calls !== undefined && shareOf(calls, (modes) => modes.every(isStated)) >= NEARLY_ALL;
  const isPossible = (mode: FailureMode) =>
    isStated(mode) || (!isOfReasons && (one.area !== 'ordering' || OF_ORDERING.includes(mode)));
  return PRODUCES_BY_KIND[one.kind] ?? PRODUCES[elementOf(one).part].filter(isPossible);
}

type IsAt = (node: string) => boolean;

/**
 * The faults of a group, each with what it can produce and with a test for its nodes. The test is null if any call may pass through the
 * fault. The harms that joined the group are only its effects.
 */
const faultsOf = memoised((fault: Observation) => {
  const group = groupOf(fault);
  const members = allMembers(group).map((one) => one.group.main);
  return [group.main, ...members.filter(({ type }) => type !== 'harm')].map((one) => {
    const { part, nodes, organization } = elementOf(one);
    // A link or a certificate also fails at the other end.
    const hasEnds = one.type !== 'outage' && (part === 'link' || part === 'identity');
    const places = new Set(hasEnds ? nodes.concat(one.affectedNodes ?? []) : nodes);
    const isAt: IsAt = (id) => places.has(id) || mspIdOf(id) === organization;
    // Each peer reports a hanging chaincode only after its timeout, so further peers may follow.
    const isHanging = part === 'chaincode' && factOf(one, 'errors')?.errors[0]!.report.says.has('timed_out') === true;
    const isUnlocated = isHanging || (places.size === 0 && organization === undefined);
    const isEverywhere = one.area === 'ordering' || one.standstills !== undefined || isUnlocated;
    return { one, modes: modesOfFault(one), isAt: isEverywhere ? null : isAt };
  });
});

/** The nodes at which a call may have gone wrong in this way. Empty if no record shows them. */
function suspectsOf({ transaction, stage, nodes }: Located, mode: FailureMode): readonly string[] {
  const { gateway, orderers, summary, errors } = transaction;
  const gateways = gateway === null ? [] : [gateway];
  switch (mode) {
    case 'stale_read':
      return summary.participants;
    case 'slow_endorse': {
      // A gateway whose own simulation began late may have waited for a sibling.
      const isSibling = (id: string) => nodes.includes(gateway!) && mspIdOf(id) === mspIdOf(gateway!);
      return stage === 'endorse' ? nodes.concat(summary.participants.filter(isSibling)) : summary.endorsers;
    }
    case 'unendorsed': {
      const failed = errors.flatMap(({ called }) => called ?? []);
      // A gateway that is slow itself runs out of time before it has asked another organisation.
      const isStuck =
        errors.some(({ says }) => says.has('timed_out')) &&
        failed.every((id) => mspIdOf(id) === mspIdOf(gateway ?? ''));
      return failed.length > 0 && isStuck ? failed.concat(gateways) : failed;
    }
    case 'slow_client':
      // A slow endorser whose response is not logged looks like a pause of the client.
      return gateways.concat(summary.endorsers);
    case 'slow_deliver':
    case 'slow_commit':
      return nodes;
    default:
      return gateway === null && mode === 'slow' && transaction.isSampled
        ? summary.endorsers
        : gateways.concat(orderers);
  }
}

/** The endorsers whose simulations account for the call's wait. */
function slowSimulations({ transaction: { summary, simulations, isSampled } }: Located, mode: FailureMode): string[] {
  const endorseMs = (summary.stages.endorse ?? summary.durationUs ?? 0) / 1000;
  const isWait = (ms: number) => mode === 'slow_endorse' || (mode === 'slow' && isSampled && ms >= FELT_MS);
  return simulations.filter(({ ms }) => isWait(ms) && ms >= endorseMs / 4).map(({ node }) => node);
}

/** Whether the call waited for work that this fault does not slow down. */
function waitedForOtherWork(fault: Observation, call: Located, mode: FailureMode): boolean {
  const { chaincode, function: name, stages } = call.transaction.summary;
  const harm = factOf(fault, 'harm')?.harm;
  // A peer that is cut off simulates and writes as fast as ever.
  if (fault.kind === 'node_cut_off' || harm?.step === 'submit') {
    const wroteSlowly = mode === 'slow_commit' && (stages.commit ?? 0) > SLOW_STAGE_US.commit;
    return wroteSlowly || (call.ms >= FELT_MS && slowSimulations(call, mode).length > 0);
  }
  if (mode !== 'slow_endorse' || harm?.function == null) {
    return false;
  }
  // A function that is slow only on certain peers may need something there, such as the state database, that other chaincodes need too.
  const maySharePlace = harm.place.nodes.length > 0 && chaincode !== (harm.place.chaincode ?? chaincode);
  return !maySharePlace && (name ?? harm.function) !== harm.function;
}

function wentWrongAt(call: Located, mode: FailureMode, isAt: IsAt | null): boolean {
  const { summary } = call.transaction;
  // Endorsers that agree on a stale value were all behind.
  if (mode === 'stale_read' && summary.state === 'invalid') {
    return isAt !== null && summary.endorsers.length > 0 && summary.endorsers.every(isAt);
  }
  const measured = slowSimulations(call, mode);
  const suspects = suspectsOf(call, mode);
  return isAt === null || (measured.length > 0 ? measured.every(isAt) : suspects.length === 0 || suspects.some(isAt));
}

type Failed = Pick<TransactionError, 'at' | 'called' | 'failure'>;

/** Whether the errors found nobody at the address of a node only when its outage had long been over. */
function areAfterOutage(fault: Observation, errors: readonly Failed[]): boolean {
  const outage = outageOf(fault);
  const own = errors.filter(({ called, failure }) => called === outage?.node && foundNobody(failure));
  return outage !== undefined && own.length > 0 && own.every(({ at }) => at > leftOverUntil(outage));
}

/**
 * Whether the fault can have caused the call's own error, code or delay, and the call went wrong at the fault's place. If the call's error
 * or code gives a reason, the fault must have been observed in that very call.
 */
export function canProduce(fault: Observation, call: Located): boolean {
  const { transaction } = call;
  const fit = fault.fit(transaction) ?? 'late';
  if (fault.type === 'harm' && groupOf(fault).main.fit(transaction) === 'by_node') {
    return true;
  }
  const isTimeout =
    elementOf(fault).part === 'credentials' && transaction.errors.some(({ failure }) => failure !== null);
  if (fit !== 'by_cause' && (isTimeout || areAfterOutage(fault, transaction.errors))) {
    return false;
  }
  return modesOf(call).some((mode) =>
    faultsOf(fault).some(({ one, modes, isAt }) => {
      // An error can show the place. But the gateway may then have turned to another endorser, and waited there.
      const hasWaited = mode === 'slow_endorse' || slowSimulations(call, mode).length > 0;
      const isShown = fit === 'by_cause' ? !hasWaited : fit === 'by_node' && mode === 'unendorsed';
      return (
        (modes.includes(mode) || (fit === 'by_cause' && mode === 'unendorsed')) &&
        !waitedForOtherWork(one, call, mode) &&
        (isStated(mode) ? fit !== 'late' : isShown || wentWrongAt(call, mode, isAt))
      );
    }),
  );
}

/** Whether the harm is one function that was slow on every peer. */
export const isSlowFunction = ({ effect, place, function: name }: Harm): boolean =>
  effect === 'slow' && name !== null && place.nodes.length === 0;

/** Whether one function was slow on every peer, while the fault slowed all functions on certain peers. */
export const isSlowBeyond = (harm: Harm, fault: Observation): boolean =>
  isSlowFunction(harm) && fault.nodes.length > 0 && factOf(fault, 'harm')?.harm.function === null;

/** Whether the fault can have caused most calls of a harm. */
export const canHarm = (fault: Observation, harm: Harm): boolean =>
  !isSlowBeyond(harm, fault) && shareOf(harm.located, (call) => !canProduce(fault, call)) <= 0.5;

/** Whether the fault can have broken all the links of an observation until their last failure. */
export const canBreak = (fault: Observation, symptom: Observation): boolean =>
  !factOf(symptom, 'links')?.links.some(({ ends, reports }) =>
    areAfterOutage(fault, [{ ...reports.at(-1)!, called: ends[1] }]),
  );
