import type { Incident } from '#diagnosis/incidents/incident.ts';
import type { IncidentKind } from '#diagnosis/incidents/kinds.ts';
import type { UserStore } from '#store/traceStore.ts';
import { shownIncidents } from '#diagnosis/incidents/shownIncidents.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type NodeRef, nodeRefOf } from '../metricsSource.ts';
import { MonitoringError, type Trouble, troubleOf } from '../monitoringError.ts';
import type { Alert, AlertSource } from './alerts.ts';
import { subjectOf } from './alertSubject.ts';
import { alertOfIncident, INCIDENT_ALERT_NAMES } from './incidentAlerts.ts';

const TEXTS = defineTexts('activeAlerts', {
  storeUnreadable: ['The store cannot be read, so incidents are missing', '无法读取存储，因此缺少故障'],
});

const NODE_FAULTS: readonly IncidentKind[] = [
  'node_down',
  'network_stopped',
  'node_frozen',
  'node_unreachable',
  'node_crashing',
  'node_not_starting',
  'quorum_lost',
];
const COMMIT_FAULTS: readonly IncidentKind[] = ['state_database_unavailable', 'disk_full', 'channel_stopped'];
/** A peer that is away or cannot commit falls behind, so its lag is not a further fault. */
const LAG_FAULTS: readonly IncidentKind[] = ['peer_behind', ...NODE_FAULTS, ...COMMIT_FAULTS];

/** The rules that report the same fault as an incident, by what both must have in common. */
const SAME_FAULT = new Map<string, readonly ['node' | 'channel', readonly IncidentKind[]]>([
  ['FtlPeerDown', ['node', NODE_FAULTS]],
  ['FtlOrdererDown', ['node', NODE_FAULTS]],
  ['FtlPeerBehind', ['node', LAG_FAULTS]],
  ['FtlPeerStuck', ['node', LAG_FAULTS]],
  ['FtlPeerBehindInTraces', ['node', LAG_FAULTS]],
  ['FtlPeerSilentInGossip', ['node', NODE_FAULTS]],
  ['FtlNodeUnhealthy', ['node', COMMIT_FAULTS]],
  ['FtlDiskFull', ['node', ['disk_full']]],
  ['FtlCertificateExpires7d', ['node', ['certificate_expired']]],
  ['FtlChaincodeDoesNotStart', ['channel', ['chaincode_unavailable']]],
  ['FtlChaincodeTimeouts', ['channel', ['chaincode_unavailable']]],
  ['FtlOrdererWithoutLeader', ['channel', ['no_leader', 'quorum_lost']]],
  ['FtlCommitSlow', ['node', ['node_slow', 'state_database_slow']]],
  ['FtlStateDatabaseSlow', ['node', ['state_database_slow']]],
  ['FtlConflicts', ['channel', ['conflict_storm']]],
  ['FtlLedgersDiverge', ['channel', ['ledgers_diverge']]],
]);

const NO_INCIDENTS = troubleOf(messageOf(TEXTS.storeUnreadable()));

interface AlertModules {
  readonly monitoring: { readonly alerts: AlertSource; readonly targets: () => readonly NodeRef[] };
  readonly store: UserStore;
}

/**
 * The alerts of the rules and of the open incidents that the store shows. `trouble` says which of the two are missing.
 * @throws MonitoringError if the rules' alerts are unknown and no incident is open
 */
export async function activeAlerts({ monitoring, store }: AlertModules): Promise<{
  readonly alerts: readonly Alert[];
  readonly trouble: Trouble | null;
}> {
  const [rules, report] = await Promise.allSettled([monitoring.alerts.active(), shownIncidents(store)]);
  const open = report.status === 'fulfilled' ? report.value.incidents.filter(({ to }) => to === null) : [];
  if (rules.status === 'fulfilled') {
    const alerts = mergeAlerts(rules.value, open, monitoring.targets());
    return { alerts, trouble: report.status === 'rejected' ? NO_INCIDENTS : null };
  }
  if (open.length === 0 || !(rules.reason instanceof MonitoringError)) {
    throw rules.reason;
  }
  return { alerts: open.map(alertOfIncident), trouble: troubleOf(rules.reason) };
}

/**
 * Lists no fault twice. A rule's alert keeps its name and labels, because programs and silences use them, and stands for the incident of
 * the same fault. What Prometheus or Alertmanager repeat about incidents is older than the incidents, and only tells their silences.
 */
export function mergeAlerts(
  ofRules: readonly Alert[],
  open: readonly Incident[],
  targets: readonly NodeRef[],
): Alert[] {
  const { true: repeated = [], false: others = [] } = Object.groupBy(ofRules, ({ name }) =>
    INCIDENT_ALERT_NAMES.some((one) => one === name) ? 'true' : 'false',
  );
  const alerts = others.map((alert) => {
    const incident = open.find((one) => isSameFault(alert, one, targets));
    if (incident === undefined) {
      return alert;
    }
    // The incident's own alert may inhibit this one, and notify in its place.
    const isNotified = repeated.some(({ silenced, labels }) => !silenced && labels['incident'] === incident.id);
    return Object.assign({}, alert, { incident: incident.id, silenced: alert.silenced && !isNotified });
  });
  const own = open
    .filter(({ id }) => !alerts.some(({ incident }) => incident === id))
    .map((incident) => {
      const silenced = repeated.some((alert) => alert.silenced && alert.labels['incident'] === incident.id);
      return Object.assign(alertOfIncident(incident), { silenced });
    });
  return [...own, ...alerts];
}

function isSameFault(alert: Alert, { kind, channel, nodes }: Incident, targets: readonly NodeRef[]): boolean {
  const [common, kinds] = SAME_FAULT.get(alert.name) ?? [];
  if (kinds?.includes(kind) !== true || (alert.channel !== null && channel !== null && alert.channel !== channel)) {
    return false;
  }
  const known = [...targets, ...nodes.map((id) => nodeRefOf(id, 'peer'))];
  return common === 'channel' || subjectOf(alert, known).nodes.some((id) => nodes.includes(id));
}
