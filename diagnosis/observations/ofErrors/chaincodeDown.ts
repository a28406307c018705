import { hostOf } from '#base/address.ts';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { causeOf } from '../../causes/findCause.ts';
import { containersOf, type Exit, mayRun } from '../../signals/containers.ts';
import { waitedForEndorsers } from '../../signals/readTransaction.ts';
import { isWithin, overlaps } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { type End, IN_A_ROW_MS, NODE_QUIET_MS, quietEnd } from '../../signals/episodes.ts';
import type { CauseEpisode, Errors, ReportedCause } from './reportedCauses.ts';
import { onlyFailing } from '../../harm/place.ts';
import type { Signals } from '../signals.ts';
import { chaincodeOf, errorObserver, lastEnd, type Particulars, successEnd } from './errorEpisodes.ts';

/** Finds chaincode that cannot be built, started or reached, or that does not respond. */
export const chaincodeDown = errorObserver({ kinds: ['chaincode_unavailable'], subjectOf, endOf, locate });

/** Whether only a single call was late, such as the first call, which waits for the launch. */
function isOneLateCall({ transactions }: Signals, { errors, to }: CauseEpisode): boolean {
  if (to === null || errors.some(({ report }) => report.kind !== 'chaincode_overdue')) {
    return false;
  }
  const { at: from, chaincode } = errors[0]!;
  const calls = transactions.filter(
    ({ at, endedAt, summary }) => summary.chaincode === chaincode && overlaps({ from, to }, { from: at, to: endedAt }),
  );
  return calls.length <= 1 && calls.every((call) => call.errors.length === 0);
}

/** Groups an error under the chaincode of a nearby failed call, because a node's log often names only the container or package. */
function subjectOf({ kind, chaincode, report, at }: ReportedCause, { outages }: Signals, all: Errors): string | null {
  const signals = outages.flatMap((one) => (one.node === report.node && isWithin(at, one) ? one.signals : []));
  const lacksDatabase = signals.some((one) => one.type === 'own' && one.report.kind === 'state_database_unreachable');
  const isOfCall = (one: ReportedCause) =>
    one.transaction !== null &&
    Math.abs(one.at - at) < MINUTE_MS &&
    (one.chaincode === chaincode || chaincode === null || Math.abs(one.report.at - at) < SECOND_MS);
  const call = report.kind === 'request_refused' || report.source === 'node' ? undefined : all.find(isOfCall);
  // A chaincode cannot respond while it waits for its peer's state database.
  return lacksDatabase && report.kind === 'chaincode_overdue' ? null : `${kind} ${call?.chaincode ?? chaincode ?? ''}`;
}

/** The peer that could not run the chaincode. */
export const peerOf = ({ report, transaction }: ReportedCause): string =>
  transaction === null ? report.node : (report.other ?? report.node);

/** One error stands for a call, but its other endorsers may have failed alike. */
const otherEndorsers = ({ transaction, cause }: ReportedCause): (string | null)[] =>
  (transaction?.errors ?? [])
    .filter(({ message }) => cause !== null && causeOf(message)?.id === cause.id)
    .map(({ called, by }) => called ?? by);

/** Whether a chaincode service is unreachable. The peer does not start it, and it often starts only after its definition's commit. */
export const lacksService = ({ cause }: ReportedCause): boolean => cause?.id === 'chaincode_service_unreachable';

/** How long a container must run before this exit for its start to count as a success. A service may take minutes to fail. */
const trialOf = ({ manner }: Exit): number => (manner === 'failed' ? 10 * MINUTE_MS : IN_A_ROW_MS);

/** A service needs time to listen. So a peer's single attempt to connect before any call can fail although the container has started. */
const LISTENS_AFTER_MS = 20 * SECOND_MS;

/** When the container of the missing service started; Infinity unless it did, and kept running. */
function serviceStart(timeline: Timeline, error: ReportedCause): number {
  const { starts, exits } = containersOf(timeline);
  const host = hostOf(error.cause?.values['address'] ?? '');
  const since = error.report.at - (error.report.says.has('launch_in_advance') ? LISTENS_AFTER_MS : 0);
  const lasting = (lacksService(error) ? [...starts.values()].flat() : [])
    .filter((one) => one.role === 'chaincode' && one.at > since)
    .filter((one) => one.workload === host || (one.node === peerOf(error) && mayRun(one, error.chaincode)))
    .filter(({ slot, at }) => !exits.some((one) => one.slot === slot && at <= one.at && one.at < at + trialOf(one)));
  return Math.min(...lasting.map(({ at }) => at));
}

/**
 * Each organisation runs its own copy of the chaincode. The incident ends when every organisation in which it failed has run it again or
 * started its service.
 */
function endOf(timeline: Timeline, errors: Errors): End | null {
  const chaincode = chaincodeOf(errors.toReversed());
  if (chaincode === null) {
    return quietEnd(timeline, errors.at(-1)!.report, NODE_QUIET_MS);
  }
  const { firstSuccess } = timeline.evidence;
  const lastOfEach = new Map(errors.map((one) => [mspIdOf(peerOf(one)) ?? peerOf(one), one]));
  const times = [...lastOfEach.values()].map((last) => {
    // Transactions are known by the chaincode that the client called, which may have called the faulty one.
    const question = { after: last.report.at, chaincode: last.transaction?.summary.chaincode ?? chaincode };
    const participant = peerOf(last);
    const msp = mspIdOf(participant);
    const endorsed = msp === null ? null : firstSuccess({ ...question, endorsedBy: msp });
    // Every peer takes part in a committed transaction, but a query involves only the peer that ran it.
    const answered = firstSuccess({ ...question, participant, isCommitted: false });
    const started = Math.max(serviceStart(timeline, last), last.report.at);
    return Math.min(endorsed ?? Infinity, answered ?? Infinity, started);
  });
  // The calling chaincode also has functions that work without the called one.
  const quietMs = errors.at(-1)!.report.says.has('of_called_chaincode') ? MINUTE_MS : 0;
  return successEnd(timeline, errors, lastEnd(times)?.at ?? null, quietMs);
}

/** Whether the start of the missing service's container ended the errors. */
export const endedWithStart = (timeline: Timeline, errors: Errors, to: number | null): boolean =>
  to !== null &&
  new Map(errors.map((one) => [peerOf(one), one])).values().some((last) => serviceStart(timeline, last) === to);

function locate(signals: Signals, episode: CauseEpisode): Particulars | null {
  if (isOneLateCall(signals, episode)) {
    return null;
  }
  const { timeline } = signals;
  const { errors, to } = episode;
  const chaincode = chaincodeOf(errors);
  const peers = uniqueIds(errors.map(peerOf));
  const isNamed = chaincode !== null && chaincode !== '_lifecycle';
  const { at: from, report, transaction } = errors[0]!;
  // The chaincode's peers are at fault only if transactions were endorsed without them.
  const question = { after: from, chaincode: transaction?.summary.chaincode ?? chaincode!, isCommitted: true };
  const committed = isNamed ? timeline.evidence.firstSuccess(question) : null;
  const peerStart = timeline.lastStart(report.node, from);
  const isLocal = committed !== null && committed < (to ?? Infinity) && new Set(peers.map(mspIdOf)).size === 1;
  const isUncalled = errors.every((one) => lacksService(one) && one.report.says.has('launch_in_advance'));
  return {
    area: 'chaincode',
    ...(isUncalled && { severity: 'warning' }),
    // End the incident at its last error, because the first call may come long after the service has started.
    ...(isUncalled && to !== null && !endedWithStart(timeline, errors, to) && { to: errors.at(-1)!.at }),
    isAmbiguous: isUncalled && to === null,
    element: { chaincode, nodes: uniqueIds([...peers, ...errors.flatMap(otherEndorsers)]) },
    nodes: isLocal ? peers : onlyFailing(timeline, peers, errors),
    // Errors just after a peer's start count only if they affect a transaction, because its chaincode service often starts later.
    ifHarmless: to !== null && errors.at(-1)!.at - peerStart < IN_A_ROW_MS ? 'drop' : null,
    fitOfOthers: ({ summary, submittedAfter, errors: own }) => {
      // A plain timeout also fits, because the gateway gives up before the peer does and logs nothing else.
      const isUnendorsed = summary.state === 'rejected' && submittedAfter === null;
      const hasTimedOut = isUnendorsed && own.every(({ says }) => says.has('timed_out') || says.has('too_few_peers'));
      return summary.chaincode === chaincode && (hasTimedOut || waitedForEndorsers(summary)) ? 'by_node' : null;
    },
  };
}
