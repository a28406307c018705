import { Gauge, type Registry } from 'prom-client';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { FiredSeverities } from './alertSeverity.ts';
import { alertLabels, incidentLabels } from './incidentAlerts.ts';
import { isPending, OverdueIncidents, type ReportWithLag } from './notificationDelay.ts';
import { byImportance, covers, type Notified } from '../grouping/relatedIncidents.ts';

/** How long a scrape waits for the store. */
const READ_MS = 2000;

/** The gauges keep their last values while the store cannot be read, so that a read failure does not resolve alerts. */
export function createIncidentGauge(registry: Registry, read: () => Promise<ReportWithLag>): Gauge {
  let reading: Promise<void> | null = null;
  const overdueIncidents = new OverdueIncidents();
  const severities = new FiredSeverities();
  /** When each firing incident stopped being pending, by its ID. */
  let firedAt: ReadonlyMap<string, number> = new Map();
  // The incidents of the first report may have fired before a restart, so they hold back no related incident.
  let hasRead = false;
  // The gauges share one read, so that a scrape shows the same report in all.
  const collect = () =>
    (reading ??= orTimeout(update(), READ_MS, () => {}, BACKGROUND_CLOCK)
      .catch(() => {})
      .finally(() => (reading = null)));
  const gauge = new Gauge({
    name: 'ftl_incident_open',
    help: '1 for each open incident. Several nodes are separated by commas.',
    labelNames: ['incident', 'kind', 'severity', 'channel', 'node', 'msp'],
    registers: [registry],
    collect,
  });
  const pendingGauge = new Gauge({
    name: 'ftl_incident_pending',
    help: '1 for each open incident that notifies nobody yet, because it is short and harmless, another alert stands for it, or FTL is behind.',
    labelNames: ['incident'],
    registers: [registry],
    collect,
  });
  // This is not a label of `ftl_incident_open`, because a change of its labels would restart the alerts of users' own rules.
  const criticalGauge = new Gauge({
    name: 'ftl_incident_critical',
    help: 'For each open incident, 1 if its alert is critical, and 0 if it is a warning.',
    labelNames: ['incident'],
    registers: [registry],
    collect,
  });
  async function update(): Promise<void> {
    const report = await read();
    const open = report.incidents.filter(({ to }) => to === null);
    const now = Date.now();
    const overdue = overdueIncidents.update(report, now);
    const notified = (incident: Incident): Notified => ({
      incident,
      labels: alertLabels(incident, severities.of(incident)),
      at: firedAt.get(incident.id) ?? (hasRead ? now : -Infinity),
    });
    // A firing alert never becomes pending again, because Prometheus would resolve it, which reads as a recovery.
    const firing = open.filter(({ id }) => firedAt.has(id)).map(notified);
    for (const one of open.filter(({ id }) => !firedAt.has(id)).toSorted(byImportance)) {
      const isDue = overdue.has(one) || !isPending(one, report, now);
      if (isDue && !firing.some((other) => covers(other, one, report.incidents, now))) {
        firing.push(notified(one));
      }
    }
    firedAt = new Map(firing.map(({ incident, at }) => [incident.id, at]));
    severities.update(firing.map(({ incident }) => incident));
    hasRead = true;
    criticalGauge.reset();
    pendingGauge.reset();
    gauge.reset();
    for (const incident of open) {
      if (!firedAt.has(incident.id)) {
        pendingGauge.set({ incident: incident.id }, 1);
      }
      criticalGauge.set({ incident: incident.id }, Number(severities.of(incident) === 'critical'));
      gauge.set(incidentLabels(incident), 1);
    }
  }
  return gauge;
}
