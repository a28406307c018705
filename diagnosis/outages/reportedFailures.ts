import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { causeOf } from '../causes/findCause.ts';
import { containersOf } from '../signals/containers.ts';
import { probeFailuresOf } from '../signals/probeFailures.ts';
import type { Report } from '../signals/reports.ts';
import { seenIn } from '../signals/seen.ts';
import { firstAfter } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { isRetirement } from './channelStops.ts';
import { CONNECTION_FAILURES, OWN_FAILURES, REQUEST_FAILURES } from './eventKinds.ts';
import type { ReportedFailure } from './outageSignal.ts';

/** Further attempts to reach CouchDB within this time belong to the same wait. */
const MAX_COUCHDB_WAIT_MS = 10 * MINUTE_MS;
/** A peer that fails within this time of its first record after the wait has given up, and has not continued. */
const GIVING_UP_MS = SECOND_MS;

/** The failures that nodes logged about themselves, and FTL's requests that they failed. */
export function reportedFailuresOf(timeline: Timeline): ReportedFailure[] {
  const probed = probeFailuresOf(timeline).filter(({ topic }) => topic === 'silence' || topic === 'height');
  return [...timeline.reports, ...probed]
    .filter((report) => !report.isEnd && (report.source === 'probe' || isOwnFailure(report)))
    .filter((report) => !ROUTINE_EVENTS.some((isRoutine) => isRoutine(timeline, report)))
    .map((report) => {
      const { at, node, source } = report;
      return { type: source === 'probe' ? 'probe' : 'own', at, node, report, seen: seenIn(report) };
    });
}

const isOwnFailure = ({ kind, message }: Report): boolean =>
  OWN_FAILURES.has(kind) ||
  (!CONNECTION_FAILURES.has(kind) && !REQUEST_FAILURES.has(kind) && causeOf(message)?.incident === 'node_not_starting');

/** Events that look like failures, but are part of normal operation. */
const ROUTINE_EVENTS: readonly ((timeline: Timeline, report: Report) => boolean)[] = [
  isWaitForCouchDb,
  isRetirement,
  isWaitForLedgerLock,
];

/** A starting peer polls CouchDB's root URL until it responds, and does nothing else. If the peer continues, CouchDB has started. */
function isWaitForCouchDb(timeline: Timeline, { at, node, kind, says }: Report): boolean {
  if (kind !== 'state_database_unreachable' || !says.has('couchdb_root')) {
    return false;
  }
  const later = timeline.reportsBy(node, at, at + MAX_COUCHDB_WAIT_MS).filter((one) => !one.isEnd);
  const lastAttemptAt = later.findLast((one) => one.kind === kind)?.at ?? at;
  // Also look under the peer's full name. Older peers log it only once they have started, and go by their file's name until then.
  const histories = timeline.nodes.filter(({ id }) => id === node || id.replace(/^.*\//, '').startsWith(`${node}.`));
  const continuedAt = Math.min(...histories.map(({ life }) => firstAfter(life, lastAttemptAt)?.at ?? Infinity));
  const otherFailures = later.filter(
    (one) => OWN_FAILURES.has(one.kind) && one.kind !== kind && one.kind !== 'stopped',
  );
  return continuedAt < Infinity && otherFailures.every((one) => one.at > continuedAt + GIVING_UP_MS);
}

/** A new container cannot open the ledger while the container that it replaces is still stopping. */
function isWaitForLedgerLock(timeline: Timeline, report: Report): boolean {
  return containersOf(timeline).handovers.some(({ refusals }) => refusals.includes(report));
}
