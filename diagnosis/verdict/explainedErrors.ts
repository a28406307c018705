import { countUntil } from '#base/countUntil.ts';
import { type Cause, findCause, isHearsay, isVague } from '../causes/findCause.ts';
import type { NodeEvent, NodeEventKind } from '#trace/record/nodeEvents.ts';
import { RESTART_MS } from '#trace/topology/releases.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { VerdictEvidence } from './evidence.ts';
import { CURRENT_MS, isInIncident } from './unrecognizedErrors.ts';

/** An error of a node that belongs to no incident, and that the catalogue of causes knows. */
export interface ExplainedError extends Pick<NodeEvent, 'node' | 'to' | 'message'> {
  readonly cause: Cause;
}

/** These events are not errors, or a configuration finding shows them, or they form an incident while they last. */
const NOT_SHOWN: ReadonlySet<NodeEventKind> = new Set([
  'stopped',
  'consenter_removed',
  'certificate_expires',
  'call_failed',
  'state_database_unreachable',
]);
/** Healthy networks log these errors for some seconds while a channel is created or joined, or its configuration changes. */
const PASSING: ReadonlySet<string> = new Set([
  'block_number_unexpected',
  'consenter_error',
  'gossip_identity_unknown',
  'no_raft_leader',
  'tls_certificate_rejected',
  'tls_unknown_authority',
]);
/** An error counts as lasting after this time, because a problem that continues is reported again after a minute. */
const LASTING_MS = 55_000;
/** Nodes find each other within this time after one of them starts or stops. */
const SETTLING_MS = 30_000;

/**
 * The recent errors, one for each cause. Errors that give a reason come first, then the latest.
 * @param isWorking the records show that blocks are ordered or committed, so an error that has stopped did no harm
 */
export function explainedErrors(
  { nodes, report, lastFailure, missingChaincodes = [] }: VerdictEvidence,
  at: string | null,
  isWorking: boolean,
): ExplainedError[] {
  const changes = nodes.flatMap(({ starts, events }) => [
    starts,
    events.flatMap(({ kind, to }) => (kind === 'stopped' ? to : [])).toSorted(),
  ]);
  // A node may notice that another node is stopping before that node has logged its stop.
  const isSettling = (ms: number) =>
    changes.some(
      (times) =>
        countUntil(times, (time) => Date.parse(time) - 1000 <= ms) >
        countUntil(times, (time) => Date.parse(time) + SETTLING_MS < ms),
    );
  const isRecent = (ms: number) => at === null || Date.parse(at) - ms < CURRENT_MS;

  const ofEvents = nodes.flatMap(({ events, lastSeenAt }) =>
    events.flatMap((event) => {
      const { kind, ended } = event;
      const [from, to] = [Date.parse(event.from), Date.parse(event.to)];
      const isLast = lastSeenAt === null || to >= Date.parse(lastSeenAt);
      // Explain the last error of an import whatever its age, because a user who imports only a few log lines is asking about it.
      const isAskedAbout = isLast && !isWorking && !report.isLive;
      const isAftermath = () =>
        isInIncident(to, report.incidents) || (isInIncident(from, report.incidents) && to - from < CURRENT_MS);
      if (ended || NOT_SHOWN.has(kind) || (!isAskedAbout && (!isRecent(to) || isSettling(to))) || isAftermath()) {
        return [];
      }
      const isBrief = isWorking && to - from < LASTING_MS;
      return explained(event).filter(({ cause }) => !(isBrief && (isVague(cause) || PASSING.has(cause.id))));
    }),
  );
  const failedAt = Date.parse(lastFailure?.to ?? '');
  const isCurrent = lastFailure !== null && isRecent(failedAt) && !isInIncident(failedAt, report.incidents);
  const ofCalls = (isCurrent ? explained(lastFailure) : [])
    .filter(({ message, cause }) => cause.id !== 'chaincode_error' && !isHearsay(message, cause))
    // The area of chaincode already names a missing chaincode.
    .filter(({ cause }) => cause.id !== 'chaincode_not_installed' || missingChaincodes.length === 0);
  const sorted = [...nodes.flatMap(unfixedDefects), ...ofEvents, ...ofCalls].toSorted(
    (a, b) => Number(isVague(a.cause)) - Number(isVague(b.cause)) || Date.parse(b.to) - Date.parse(a.to),
  );
  return sorted.filter((one, n) => sorted.findIndex(({ cause }) => cause.id === one.cause.id) === n);
}

/** A crash from a known defect can recur after its incident has ended, until a later start that may have been an upgrade. */
function unfixedDefects({ events, starts }: NodeSummary): ExplainedError[] {
  const lastStart = starts.length === 0 ? -Infinity : Date.parse(starts.at(-1)!);
  return events
    .filter(({ kind, to }) => kind === 'panic' && lastStart - Date.parse(to) < RESTART_MS)
    .flatMap(explained)
    .filter(({ cause }) => cause.isDefect);
}

function explained({ node, to, message, release }: Pick<NodeEvent, 'node' | 'to' | 'message' | 'release'>) {
  const cause = findCause(message, release);
  return cause === null ? [] : [{ node, to, message, cause }];
}
