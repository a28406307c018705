import { paragraph } from '#trace/texts/templates.ts';
import { causeOf } from '../signals/causeOf.ts';
import { explained, seenIn } from '../checks/hypothesis.ts';
import type { Report } from '../signals/reports.ts';
import { between, byTime, firstAfter, lastUntil, SECOND, timeValue } from '../signals/time.ts';
import { channelStopsOf } from './channelStops.ts';
import { CAUSES, REMEDIES, TITLES } from './outageTexts.ts';
import { afterwards, type Case, type Diagnosis, reasonOf } from './outageCase.ts';
import { BRIEF_MS } from '../checks/durations.ts';

/** Explanations based on the node's own reports. */
export const REPORTED_FAULTS = [fullDisk, expiredCertificate, lostDatabase, crashed, stoppedChannel];

/** The reports that name a fault. If a later process fails without naming the fault, that fault no longer applies. */
function evidenceOf({ outage, own, probes, crashes, isOpen }: Case, kind: Diagnosis['kind'], event?: Report['kind']) {
  const reports = [...own, ...probes].filter((one) => one.kind === event || causeOf(one.message)?.incident === kind);
  if (reports[0] === undefined) {
    return null;
  }
  const { at } = reports.toSorted(byTime).at(-1)!;
  const exit = Math.min(
    firstAfter(crashes, at - SECOND)?.at ?? Infinity,
    outage.starts.find((one) => one > at) ?? Infinity,
  );
  const against = [...crashes, ...channelStopsOf(outage.own)]
    .filter((one) => one.at > Math.max(exit, at + SECOND))
    .map(seenIn);
  const common = { kind, basis: 'own_reason', reports, against, relapses: Math.max(0, crashes.length - 1) } as const;
  return { common, report: reports[0], isPresent: isOpen && against.length === 0 };
}

function fullDisk(known: Case): Diagnosis | null {
  const { node } = known;
  const found = evidenceOf(known, 'disk_full', 'disk_full');
  return (
    found && {
      ...found.common,
      title: (found.isPresent ? TITLES.diskFull : TITLES.diskWasFull)({ node }),
      cause: explained(causeOf(found.report.message), found.report),
      remedy: REMEDIES.disk({ node }),
    }
  );
}

function expiredCertificate(known: Case): Diagnosis | null {
  const { node, crashes } = known;
  const found = evidenceOf({ ...known, own: crashes, probes: [] }, 'certificate_expired');
  const cause = found && reasonOf(found.report);
  return (
    found &&
    cause && {
      ...found.common,
      title: TITLES.expired({ node }),
      cause: paragraph(cause.cause, CAUSES.notStarting({ node })),
      remedy: cause.remedy,
    }
  );
}

function lostDatabase(known: Case): Diagnosis | null {
  const { node, crashes } = known;
  const found = evidenceOf(known, 'state_database_unavailable', 'state_database_unreachable');
  if (found === null) {
    return null;
  }
  const cause = reasonOf(found.report);
  const crash = firstAfter(crashes, found.report.at - SECOND);
  return {
    ...found.common,
    title: (found.isPresent ? TITLES.database : TITLES.hadNoDatabase)({ node }),
    cause: paragraph(
      explained(cause, found.report),
      crash === undefined ? null : CAUSES.thenCrashed({ time: timeValue(crash.at) }),
    ),
    remedy: cause?.remedy ?? REMEDIES.database({ node }),
  };
}

function crashed(known: Case): Diagnosis | null {
  const { timeline, outage, crashes, node, subject, isOpen } = known;
  const [first, last] = [crashes[0], crashes.at(-1)];
  if (first === undefined || last === undefined) {
    return null;
  }
  const cause = reasonOf(last);
  const original = reasonOf(first);
  // A fault with its own kind of incident is diagnosed separately.
  const isOther = original !== null && original.id !== cause?.id && (original.incident ?? 'node_').startsWith('node_');
  const reason = paragraph(
    explained(cause, last),
    isOther ? CAUSES.also({ what: original.title, time: timeValue(first.at) }) : null,
  );
  const remedy = cause?.remedy ?? REMEDIES.readPanic({ node });
  const common = { basis: 'own_failure', reports: crashes, remedy, relapses: crashes.length - 1 } as const;
  const { starts, work } = timeline.node(outage.node);
  const start = lastUntil(starts, last.at)?.at ?? -Infinity;
  const isAtStart = last.at - start < SECOND && between(work, start, last.at).length === 0;
  const isStartError = last.kind === 'start_failed' || cause?.incident === 'node_not_starting';
  if (isStartError || (isAtStart && (cause?.incident ?? null) === null)) {
    const title = (isOpen ? TITLES.notStarting : TITLES.didNotStart)({ node });
    return { ...common, kind: 'node_not_starting', title, cause: paragraph(reason, CAUSES.notStarting({ node })) };
  }
  const now = afterwards(known, last.at) ?? (isOpen ? CAUSES.isDown({ node }) : null);
  const count = crashes.length;
  const title = count === 1 ? TITLES.crashed({ node: subject }) : TITLES.crashing({ node: subject, count });
  return { ...common, kind: count === 1 ? 'node_down' : 'node_crashing', title, cause: paragraph(reason, now) };
}

function stoppedChannel(known: Case): Diagnosis | null {
  const { outage, node, isOpen } = known;
  const stops = channelStopsOf(outage.own);
  const last = stops.at(-1);
  if (last === undefined) {
    return null;
  }
  const { at } = stops.find((one) => one.channel === last.channel)!;
  const values = { node, channel: last.channel ?? CAUSES.unnamed(), time: timeValue(at) };
  const cause = reasonOf(last);
  const isNotLoaded = last.says.has('ledger_not_loaded');
  return {
    kind: 'channel_stopped',
    basis: 'own_failure',
    reports: stops,
    title: (isOpen ? TITLES.channelStopped : TITLES.channelHadStopped)(values),
    cause: paragraph(
      explained(cause, last),
      (isNotLoaded ? CAUSES.notLoaded : CAUSES.channelStopped)(values),
      afterwards(known, last.at + BRIEF_MS),
    ),
    remedy: isNotLoaded
      ? paragraph(cause?.remedy ?? null, REMEDIES.loadAgain())
      : (cause?.remedy ?? REMEDIES.repairChannel({ node })),
  };
}
