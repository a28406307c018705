import type { Incident } from '#diagnosis/basics/incident.ts';
import type { ExpiryBatch } from '#diagnosis/configuration/expiry/expiry.ts';
import { readExpiries } from '#diagnosis/configuration/expiry/expiryBatches.ts';
import type { UserStore } from '#store/traceStore.ts';
import { withoutNotices } from '#diagnosis/incidents/notices.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { linkToIncident } from '../grouping/faults.ts';
import type { NodeRef } from '../metricsSource.ts';
import { MonitoringError, type Trouble, troubleOf } from '../monitoringError.ts';
import type { Alert, AlertSource } from './alerts.ts';
import { FiredSeverities } from './alertSeverity.ts';
import { withExpiryAlerts } from './expiryAlerts.ts';
import { ExpiryWatch } from './expiryWatch.ts';
import { alertOfIncident, INCIDENT_ALERT_NAMES } from './incidentAlerts.ts';
import { isPending } from './notificationDelay.ts';

const TEXTS = defineTexts('activeAlerts', {
  storeUnreadable: ['The store cannot be read, so incidents are missing', '无法读取存储，因此缺少故障'],
});

const STORE_UNREADABLE = troubleOf(messageOf(TEXTS.storeUnreadable()));

export interface AlertModules {
  /** Absent in a command, because only a running server knows the alerts on the metrics of nodes. */
  readonly monitoring?: { readonly alerts: AlertSource; readonly targets: () => readonly NodeRef[] };
  readonly store: UserStore;
}

/**
 * Returns the alerts of the rules, of the open incidents and of expiring certificates. If the rules or the store fail, `trouble` says which.
 * @throws MonitoringError if the rules' alerts are unknown and FTL has no alert of its own
 */
export async function activeAlerts({ monitoring, store }: AlertModules): Promise<{
  readonly alerts: readonly Alert[];
  readonly trouble: Trouble | null;
}> {
  const now = Date.now();
  const [rules, report, expiries] = await Promise.allSettled([
    monitoring?.alerts.active() ?? [],
    shownIncidents(store).then(withoutNotices),
    shownExpiries(store, now),
  ]);
  const batches = expiries.status === 'fulfilled' ? expiries.value : [];
  const open = report.status === 'fulfilled' ? report.value.incidents.filter(({ to }) => to === null) : [];
  const severities = SEVERITIES.get(store) ?? new FiredSeverities();
  SEVERITIES.set(store, severities);
  if (report.status === 'fulfilled') {
    severities.update(open.filter((one) => severities.has(one) || !isPending(one, report.value, now)));
  }
  const ofRules = withExpiryAlerts(rules.status === 'fulfilled' ? rules.value : [], batches, now);
  const alerts = withIncidentAlerts(ofRules, open, monitoring?.targets() ?? [], severities);
  if (rules.status === 'fulfilled') {
    return { alerts, trouble: report.status === 'rejected' ? STORE_UNREADABLE : null };
  }
  if (alerts.length === 0 || !(rules.reason instanceof MonitoringError)) {
    throw rules.reason;
  }
  return { alerts, trouble: troubleOf(rules.reason) };
}

const SEVERITIES = new WeakMap<UserStore, FiredSeverities>();
const WATCHES = new WeakMap<UserStore, ExpiryWatch<readonly ExpiryBatch[]>>();

/** Reads the user's own store, so that an account with limits learns only of the certificates and channels that it may see. */
async function shownExpiries(store: UserStore, now: number): Promise<readonly ExpiryBatch[]> {
  const watch = WATCHES.get(store) ?? new ExpiryWatch<readonly ExpiryBatch[]>((at) => readExpiries(store, at));
  WATCHES.set(store, watch);
  await watch.refresh(now);
  return watch.current(now) ?? [];
}

/**
 * Lists each fault once. If a rule reports the same fault as an incident, the rule's alert stands for both, because programs and silences
 * use its name and labels. The warning about a batch of certificates is only linked, because it does not say that anything has failed.
 * Copies of incident alerts in Prometheus or Alertmanager may be outdated, so they only supply `silenced`.
 */
export function withIncidentAlerts(
  ofRules: readonly Alert[],
  open: readonly Incident[],
  targets: readonly NodeRef[],
  severities = new FiredSeverities(),
): Alert[] {
  const copies = ofRules.filter(({ name }) => Object.values(INCIDENT_ALERT_NAMES).some((one) => one === name));
  const copiesOf = (id: string | undefined) => copies.filter(({ cause }) => cause.id === id);
  const linked = ofRules
    .filter((alert) => !copies.includes(alert))
    .map((alert) => linkToIncident(alert, open, targets))
    // The rule's alert is not shown as silenced if the incident's own alert inhibits it and notifies in its place.
    .map((alert) => withSilence(alert, alert.silenced && copiesOf(alert.incident).every(isSilenced)));
  const own = open
    .filter(({ id }) => !linked.some(({ cause, incident }) => incident === id && cause.type !== 'expiry'))
    .map((incident) =>
      withSilence(alertOfIncident(incident, severities.of(incident)), copiesOf(incident.id).some(isSilenced)),
    );
  return [...own, ...linked];
}

const isSilenced = ({ silenced }: Alert): boolean => silenced;
const withSilence = (alert: Alert, silenced: boolean): Alert => ({ ...alert, silenced });
