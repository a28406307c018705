import type { Incident } from '#diagnosis/basics/incident.ts';
import { type Attributed, responsibleFor } from '#diagnosis/incidents/isFaultOf.ts';
import { type Alert, alertOf } from './alerts.ts';
import { type AlertScope, incidentAnnotations } from './incidentAnnotations.ts';

type Labels = Readonly<Record<string, string>>;
type LabelFields = Pick<Incident, 'id' | 'kind' | 'severity' | 'channel'> & Attributed;

/** The names of the Prometheus rules on `ftl_incident_open`. Each has a runbook. */
export const INCIDENT_ALERT_NAMES = ['FtlIncident', 'FtlIncidentWarning'] as const;

/**
 * The labels of the metric. An incident is one series and one alert, so `node` lists several nodes with commas. Alerts are routed by `node`
 * and `msp`, so these labels name no mere suspect.
 */
export function incidentLabels(incident: LabelFields): Labels {
  const { id, kind, severity, channel } = incident;
  const { nodes, organizations } = responsibleFor(incident);
  const [msp = null, ...otherMsps] = organizations;
  return {
    incident: id,
    kind,
    severity,
    ...(channel !== null && { channel }),
    ...(nodes.length > 0 && { node: nodes.map((one) => one.slice(one.indexOf('/') + 1)).join(',') }),
    ...(msp !== null && otherMsps.length === 0 && { msp }),
  };
}

export function alertLabels(incident: LabelFields): Labels {
  // An incident of severity `error` becomes `critical`, because alerts have no such severity and a failed node needs action at once.
  const [alertname, severity] =
    incident.severity === 'warning' ? [INCIDENT_ALERT_NAMES[1], 'warning'] : [INCIDENT_ALERT_NAMES[0], 'critical'];
  return { alertname, ...incidentLabels(incident), severity };
}

/** Returns the labels and annotations of an incident's alert, in the form of a Prometheus rule. */
export const describeAsAlert = (incident: Incident, scope: AlertScope = {}) => ({
  labels: alertLabels(incident),
  annotations: incidentAnnotations(incident, scope),
});

export function alertOfIncident(incident: Incident): Alert {
  const { labels, annotations } = describeAsAlert(incident);
  const { id, from, to } = incident;
  const { nodes } = responsibleFor(incident);
  return { ...alertOf(labels, annotations, from, false), incident: id, nodes, ...(to !== null && { until: to }) };
}
