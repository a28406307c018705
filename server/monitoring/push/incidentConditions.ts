import type { Incident, IncidentReport } from '#diagnosis/basics/incident.ts';
import { currentId } from '#diagnosis/incidents/incidentById.ts';
import { alertLabels, describeAsAlert } from '../alerts/incidentAlerts.ts';
import { isPending, outlastedDelay, type ReportWithLag, TRANSIENT_KINDS } from '../alerts/notificationDelay.ts';
import { type AlertEnd, type AlertState, type Condition, NotifiedIncident } from './alertState.ts';
import { type Evaluation, isBehind } from './evaluation.ts';
import { incidentPath } from '#trace/pagePaths.ts';

/** Without a collector, records this recent come from probes. Older records are historical data and must not page anybody. */
export const RECENT_MS = 120_000;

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
}

const isCurrent = ({ isLive, at }: IncidentReport, now: number): boolean =>
  isLive || now - Date.parse(at ?? '') < RECENT_MS;

/** Returns the alerts that fire for the incidents of a report. An incident that ended before its alert could fire is returned once. */
export function incidentConditions(states: readonly AlertState[], report: ReportWithLag, watch: Watch): Condition[] {
  // The alert of a merged incident continues for its successor.
  const byIncident = Map.groupBy(states, ({ labels: { incident } }) => incident && currentId(report, incident));
  return report.incidents.flatMap((incident) => {
    const known = byIncident.get(incident.id);
    if (known === undefined) {
      const isDue =
        incident.to === null
          ? isCurrent(report, watch.now) && !isPending(incident, report, watch.now)
          : wasMissed(incident, watch);
      return isDue ? [conditionOf(incident, newNotification(incident, incident.id))] : [];
    }
    if (incident.to !== null) {
      return [];
    }
    const main = known.find(({ labels }) => labels['incident'] === incident.id) ?? known[0];
    return known
      .filter((state) => state === main || state.phase === 'firing')
      .map((state) => {
        const isNews = state === main && needsNewNotification(incident, state);
        // The labels keep the alert's own incident ID, because a merge can be undone.
        return conditionOf(incident, isNews ? newNotification(incident, state.labels['incident']!) : state);
      });
  });
}

/** Returns null unless the evaluation proves that the incident has ended or was withdrawn. */
export function endOfIncident(id: string, evaluation: Evaluation, now: number): AlertEnd | null {
  const { report } = evaluation;
  if (report === null) {
    return null;
  }
  const incident = report.incidents.find((one) => one.id === currentId(report, id));
  if (incident === undefined) {
    return isCurrent(report, now) && !isBehind(evaluation) ? { annotations: WITHDRAWN, endsAt: now } : null;
  }
  const { to } = incident;
  return to === null ? null : { annotations: describeAsAlert(incident).annotations, endsAt: Date.parse(to) };
}

const newNotification = (incident: Incident, id: string) => ({
  labels: alertLabels({ ...incident, id }),
  incident: NotifiedIncident.parse(incident),
});

/** The alert has the current texts of the incident, and the labels of its last notification. */
const conditionOf = (incident: Incident, notified: Pick<AlertState, 'labels' | 'incident'>): Condition => ({
  alert: {
    labels: notified.labels,
    annotations: describeAsAlert(incident).annotations,
    startsAt: Date.parse(incident.from),
    path: incidentPath(incident.id),
  },
  incident: notified.incident,
});

function wasMissed(ended: Incident, { resumedAt }: Watch): boolean {
  const { lost, rejected, invalid } = ended.transactions;
  // Failed calls always get an alert: a short fault often ends before they are known, and somebody has to submit them again.
  const hasFailedCalls = ended.severity !== 'warning' && lost + rejected + invalid > 0;
  return resumedAt !== null && (hasFailedCalls || (Date.parse(ended.to!) <= resumedAt && outlastedDelay(ended)));
}

/** Receivers are notified again only if the incident has become more urgent, or if FTL has corrected the cause that it stated. */
function needsNewNotification(incident: Incident, { incident: sent }: AlertState): boolean {
  if (sent === undefined) {
    return false;
  }
  const isMoreUrgent = sent.severity === 'warning' && incident.severity !== 'warning';
  const hasSpread =
    sent.severity !== 'critical' &&
    incident.severity === 'critical' &&
    sent.nodes.length > 0 &&
    incident.nodes.length > sent.nodes.length;
  // Finding the reason for an unavailable node or a repeated error is not a correction, because the original alert stays true.
  const isCorrected =
    sent.certainty === 'established' &&
    !TRANSIENT_KINDS.has(sent.kind) &&
    sent.kind !== incident.kind &&
    ![sent.kind, incident.kind].includes('repeated_error');
  return isMoreUrgent || hasSpread || isCorrected;
}
