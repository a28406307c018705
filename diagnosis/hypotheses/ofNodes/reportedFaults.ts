import { paragraph } from '#trace/texts/templates.ts';
import { causeOf } from '../../causes/findCause.ts';
import { explained } from '../../signals/seen.ts';
import { between, byTime, firstAfter, lastUntil, SECOND, timeValue } from '../../signals/time.ts';
import { channelStopsOf } from '../../outages/channelStops.ts';
import { CAUSES, REMEDIES, TITLES } from './outageTexts.ts';
import { afterwards, type Case, type Diagnosis, reasonOf } from './outageCase.ts';
import { BRIEF_MS } from '../../signals/durations.ts';

/** Explanations based on the node's own reports. */
export const REPORTED_FAULTS = [namedFaults, crashed, stoppedChannel];

/** The faults that have their own kind of incident, with their titles while they last and afterwards. */
const NAMED = [
  ['disk_full', 'disk_full', TITLES.diskFull, TITLES.diskWasFull, REMEDIES.disk],
  ['certificate_expired', null, TITLES.expired, TITLES.expired, REMEDIES.readPanic],
  [
    'state_database_unavailable',
    'state_database_unreachable',
    TITLES.database,
    TITLES.hadNoDatabase,
    REMEDIES.database,
  ],
] as const;

function namedFaults({ node, own, probes, starts, crashes, isOpen }: Case): Diagnosis[] {
  return NAMED.flatMap(([kind, event, present, past, remedy]): Diagnosis | [] => {
    // A fault without an event of its own counts only if it ended the process.
    const reports = (event === null ? crashes : [...own, ...probes]).filter(
      (one) => one.kind === event || causeOf(one.message)?.incident === kind,
    );
    if (reports[0] === undefined) {
      return [];
    }
    const { at } = reports.toSorted(byTime).at(-1)!;
    const exit = Math.min(firstAfter(crashes, at - SECOND)?.at ?? Infinity, starts.find((one) => one > at) ?? Infinity);
    const isOutdated = [...crashes, ...channelStopsOf(own)].some((one) => one.at > Math.max(exit, at + SECOND));
    const cause = reasonOf(reports[0]);
    const crash = firstAfter(crashes, reports[0].at - SECOND);
    const effect = crash ? CAUSES.thenCrashed({ time: timeValue(crash.at) }) : null;
    return {
      kind,
      basis: 'own_reason',
      reports,
      isOutdated,
      relapses: Math.max(0, crashes.length - 1),
      title: (isOpen && !isOutdated ? present : past)({ node }),
      cause: paragraph(explained(cause, reports[0]), event === null ? CAUSES.notStarting({ node }) : effect),
      remedy: cause?.remedy ?? remedy({ node }),
    };
  });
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
