import type { Incident } from '#diagnosis/basics/incident.ts';
import { type Attributed, responsibleFor } from '#diagnosis/incidents/isFaultOf.ts';
import { type Alert, alertOf, type Labels } from './alerts.ts';
import { alertSeverityOf, type IncidentAlertSeverity } from './alertSeverity.ts';
import { type AlertScope, incidentAnnotations } from './incidentAnnotations.ts';

type LabelFields = Pick<Incident, 'id' | 'kind' | 'severity' | 'channel'> & Attributed;

/** The names of the Prometheus rules on `ftl_incident_open`. Each has a runbook. */
export const INCIDENT_ALERT_NAMES = { critical: 'FtlIncident', warning: 'FtlIncidentWarning' } as const;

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

/** The labels of an incident's alert. Its `severity` follows the harm, and can differ from that of the incident. */
export function alertLabels(incident: LabelFields, severity: IncidentAlertSeverity): Labels {
  return { alertname: INCIDENT_ALERT_NAMES[severity], ...incidentLabels(incident), severity };
}

/** Returns the labels and annotations of an incident's alert, in the form of a Prometheus rule. */
export const describeAsAlert = (incident: Incident, scope: AlertScope = {}) => ({
  labels: alertLabels(incident, alertSeverityOf(incident)),
  annotations: incidentAnnotations(incident, scope),
});

export function alertOfIncident(incident: Incident, severity = alertSeverityOf(incident)): Alert {
  const { id, from, to } = incident;
  const { nodes } = responsibleFor(incident);
  const alert = alertOf(alertLabels(incident, severity), incidentAnnotations(incident, {}), from);
  return { ...alert, incident: id, nodes, ...(to !== null && { until: to }) };
}
