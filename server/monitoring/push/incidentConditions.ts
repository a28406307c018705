import type { Incident } from '#diagnosis/basics/incident.ts';
import { currentId } from '#diagnosis/incidents/incidentById.ts';
import { type Labels, withLabels } from '../alerts/alerts.ts';
import { alertSeverityOf, isMoreUrgent } from '../alerts/alertSeverity.ts';
import { alertLabels, alertOfIncident, describeAsAlert } from '../alerts/incidentAlerts.ts';
import {
  isCurrent,
  isPending,
  outlastedDelay,
  type ReportWithLag,
  TRANSIENT_KINDS,
} from '../alerts/notificationDelay.ts';
import {
  byImportance,
  covers,
  GROUP_INTERVAL_MS,
  hasLostQuorumSince,
  type Notified,
  recurrencesOf,
  totalCost,
  withRecurrences,
} from '../grouping/relatedIncidents.ts';
import { type AlertEnd, type AlertState, type Condition, NotifiedIncident } from './alertState.ts';
import { type Evaluation, isBehind } from './evaluation.ts';

/** Tells receivers that the end of the alert is not a recovery. */
const WITHDRAWN = {
  withdrawn: 'true',
  description: 'New evidence has changed this incident. If the fault persists, another alert replaces this one.',
  description_zh: '新的证据改变了该故障。如果故障仍然存在，将由另一条告警取代本告警。',
};

interface Watch {
  readonly now: number;
  /** When FTL last began to watch the network; null while it is not watching. */
  readonly resumedAt: number | null;
  /** The incidents that are open, or that ended too recently to be history. */
  readonly recent: readonly Incident[];
  readonly unconfirmed: Evaluation['unconfirmed'];
  readonly overdue: ReadonlySet<Incident>;
  /** Whether an alert with these labels reaches the receiver now. Only such an alert can stand for other incidents. */
  readonly isHeard: (labels: Labels) => boolean;
}

type Sent = Pick<AlertState, 'labels' | 'incident'>;

/** An alert that may stand for other incidents. */
interface Carrier extends Notified {
  readonly sent: Sent;
  readonly isResolved: boolean;
}

/** Returns the alerts that fire for the incidents of a report. An incident that ended before its alert could fire is returned once. */
export function incidentConditions(states: readonly AlertState[], report: ReportWithLag, watch: Watch): Condition[] {
  const { now, recent, overdue, isHeard } = watch;
  const isConfirmed = (incident: Incident) => watch.unconfirmed?.has(incident) !== true;
  // The alert of a merged incident continues for its successor.
  const byIncident = Map.groupBy(states, ({ labels: { incident } }) => incident && currentId(report, incident));
  /** By the incident ID in their labels. */
  const conditions = new Map<string, Condition>();
  const carriers: Carrier[] = [];
  const fire = (incident: Incident, sent: Sent) =>
    conditions.set(sent.labels['incident']!, conditionOf(incident, sent));
  const carry = (incident: Incident, sent: Sent, isResolved: boolean) => {
    if (isHeard(sent.labels)) {
      carriers.push({ incident, labels: sent.labels, at: sent.incident?.at ?? -Infinity, sent, isResolved });
    }
  };

  for (const incident of report.incidents.filter(({ id }) => byIncident.has(id))) {
    // Of merged incidents, the gravest and then the latest notification is what the receiver knows.
    const [latest, ...others] = byIncident.get(incident.id)!.toSorted(gravestFirst) as [AlertState, ...AlertState[]];
    const isResolved = latest.phase === 'resolved' && incident.to !== null;
    const whole = isResolved ? incident : withRecurrences(incident, report.incidents);
    const isNews =
      isConfirmed(incident) &&
      (whole.to === null
        ? needsNewNotification(whole, latest, watch)
        : recent.includes(incident) && hasFailedCalls(whole) && isMoreUrgent(whole, latest.labels));
    const sent = isNews ? newNotification(whole, now, latest.labels) : latest;
    if (whole.to === null || isNews) {
      [sent, ...others.filter(({ phase }) => phase === 'firing')].forEach((one) => fire(whole, one));
    }
    carry(incident, sent, isResolved && !isNews);
  }

  const isDue = (one: Incident) =>
    one.to === null
      ? overdue.has(one) || (isCurrent(report, now) && !isPending(one, report, now))
      : wasMissed(one, watch);
  for (const incident of recent.filter((one) => !byIncident.has(one.id) && isDue(one)).toSorted(byImportance)) {
    const isOpen = incident.to === null;
    const carrier = carriers.find((one) => !(isOpen && one.isResolved) && covers(one, incident, report.incidents, now));
    if (carrier === undefined && isConfirmed(incident)) {
      const sent = newNotification(incident, now);
      fire(incident, sent);
      carry(incident, sent, false);
    } else if (carrier !== undefined && isOpen && !conditions.has(carrier.labels['incident']!)) {
      // The shared alert must not be resolved while one of its incidents is open.
      fire({ ...incident, from: carrier.incident.from }, carrier.sent);
    }
  }
  return [...conditions.values()];
}

const gravestFirst = (a: AlertState, b: AlertState): number =>
  Number(a.phase === 'resolved') - Number(b.phase === 'resolved') ||
  Number(a.labels['severity'] === 'warning') - Number(b.labels['severity'] === 'warning') ||
  (b.incident?.at ?? 0) - (a.incident?.at ?? 0);

/** Returns null unless the evaluation proves that the incident has ended or was withdrawn. */
export function endOfIncident(
  { labels, incident: sent }: AlertState,
  states: readonly AlertState[],
  evaluation: Evaluation,
  now: number,
): AlertEnd | null {
  const { report } = evaluation;
  if (report === null) {
    return null;
  }
  const incident = report.incidents.find((one) => one.id === currentId(report, labels['incident']!));
  if (incident === undefined) {
    return isCurrent(report, now) && !isBehind(evaluation) ? { annotations: WITHDRAWN, endsAt: now } : null;
  }
  const whole = withRecurrences(incident, report.incidents);
  if (whole.to === null) {
    return null;
  }
  // These texts are sent a minute after the end, when the calls that waited have ended too.
  const isComplete = report.isLive && !isBehind(evaluation);
  const counted = new Set([
    ...states.map(({ labels: { incident: id } }) => id && currentId(report, id)),
    ...recurrencesOf(incident, report.incidents).map(({ id }) => id),
  ]);
  const notified = { incident, labels, at: sent?.at ?? -Infinity };
  const sharedCost = totalCost(
    report.incidents.filter((one) => !counted.has(one.id) && covers(notified, one, report.incidents, now)),
  );
  return { annotations: describeAsAlert(whole, { isComplete, sharedCost }).annotations, endsAt: Date.parse(whole.to) };
}

/** After an earlier notification, the labels keep its incident ID, because a merge can be undone. */
const nextLabels = (incident: Incident, earlier: Labels): Labels =>
  alertLabels({ ...incident, id: earlier['incident'] ?? incident.id }, alertSeverityOf(incident, earlier['severity']));

const newNotification = (incident: Incident, at: number, earlier: Labels = {}): Sent => ({
  labels: nextLabels(incident, earlier),
  incident: NotifiedIncident.parse({ ...incident, at }),
});

/** The alert has the current texts of the incident, and the labels of its last notification. */
const conditionOf = (incident: Incident, sent: Sent): Condition => ({
  alert: withLabels(alertOfIncident(incident), sent.labels),
  incident: sent.incident,
});

/** Failed calls always get an alert: a short fault often ends before they are known, and somebody has to submit them again. */
function hasFailedCalls(ended: Incident): boolean {
  const { lost, rejected, invalid } = ended.transactions;
  return lost + rejected + invalid > 0 && (ended.severity !== 'warning' || alertSeverityOf(ended) === 'critical');
}

const wasMissed = (ended: Incident, { resumedAt }: Watch): boolean =>
  resumedAt !== null && (hasFailedCalls(ended) || (Date.parse(ended.to!) <= resumedAt && outlastedDelay(ended)));

/**
 * Receivers are notified again at once if a warning has become critical, if a further orderer has cost the quorum, or if the incident now
 * concerns them. Other news waits for the group interval, and counts only if it still holds then.
 */
function needsNewNotification(incident: Incident, { labels, incident: sent }: AlertState, watch: Watch): boolean {
  if (sent === undefined) {
    return false;
  }
  const isNewlyHeard = !watch.isHeard(labels) && watch.isHeard(nextLabels(incident, labels));
  const hasMoreNodes =
    sent.severity !== 'critical' && sent.nodes.length > 0 && incident.nodes.length > sent.nodes.length;
  const hasMoreChannels = labels['channel'] !== undefined && incident.channel === null;
  const hasSpread = incident.severity === 'critical' && (hasMoreNodes || hasMoreChannels);
  // Finding the reason for an unavailable node or a repeated error is not a correction, because the original alert stays true.
  const isCorrected =
    sent.certainty === 'established' &&
    !TRANSIENT_KINDS.has(sent.kind) &&
    sent.kind !== incident.kind &&
    ![sent.kind, incident.kind].includes('repeated_error');
  const hasWaited = watch.now - (sent.at ?? -Infinity) >= GROUP_INTERVAL_MS;
  return (
    isMoreUrgent(incident, labels) ||
    isNewlyHeard ||
    hasLostQuorumSince(labels, incident) ||
    (hasWaited && (hasSpread || isCorrected))
  );
}
