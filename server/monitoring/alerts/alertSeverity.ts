import type { Incident } from '#diagnosis/basics/incident.ts';
import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import type { Labels } from './alerts.ts';

/** `critical` wakes somebody, and `warning` can wait for working hours. */
export type IncidentAlertSeverity = 'warning' | 'critical';

/** These faults only make calls wait. A call that waits is more likely to conflict, so their invalid transactions can be repeated. */
const DELAYS: ReadonlySet<IncidentKind> = new Set([
  'transactions_slow',
  'chaincode_slow',
  'node_slow',
  'state_database_slow',
  'link_slow',
  'overload',
  'resource_pressure',
]);

/** These faults take a node out of service. Other nodes may do its work. */
const NODE_FAILURES: ReadonlySet<IncidentKind> = new Set([
  'node_down',
  'node_frozen',
  'node_unreachable',
  'node_crashing',
  'node_not_starting',
  'node_cut_off',
  'channel_stopped',
  'disk_full',
  'state_database_unavailable',
  'peer_behind',
  'orderer_not_consenter',
  'no_leader',
  'leader_flapping',
]);

/** Whether an orderer or another member's peer has failed. Clients reach neither directly, so their gateways log the calls that fail. */
export const isBehindGateway = ({ kind, area, place }: Incident): boolean =>
  NODE_FAILURES.has(kind) && (place.party === 'other' || (place.party === 'ordering' && area === 'ordering'));

function isUrgent(incident: Incident): boolean {
  const { kind, subject, severity, transactions, hasUncountedHarm = false } = incident;
  if (severity === 'critical') {
    return true;
  }
  // Somebody is at work on a node that is back with another release or other settings.
  if (kind === 'conflict_storm' || subject?.type === 'conflict' || incident.restart?.rolloutAt != null) {
    return false;
  }
  const failed = transactions.lost + transactions.rejected + (DELAYS.has(kind) ? 0 : transactions.invalid);
  if (severity === 'warning') {
    // A single call fails now and then in every network.
    return failed > 1;
  }
  if (DELAYS.has(kind)) {
    // While calls wait and none has finished, nothing shows that they are only delayed.
    return failed > 0 || (hasUncountedHarm && transactions.delayed === 0);
  }
  // Any other error, such as a gateway that is down or a refused certificate, also fails calls that leave no record.
  return failed > 0 || hasUncountedHarm || !isBehindGateway(incident);
}

/**
 * The severity of an incident's alert. It is critical if a channel stands still, ledgers differ, an orderer misbehaves, or calls fail or
 * may fail unseen. It is a warning if calls are only delayed or conflict, if a node has failed that no call needs, or for an upgrade.
 * @param earlier the severity that the alert has had. It never falls, so that receivers do not take a change for a recovery
 */
export const alertSeverityOf = (incident: Incident, earlier?: string): IncidentAlertSeverity =>
  earlier === 'critical' || isUrgent(incident) ? 'critical' : 'warning';

/** Whether an incident is critical although a notification with these labels may not have woken anybody. */
export const isMoreUrgent = (incident: Incident, { severity }: Labels): boolean =>
  severity === 'warning' && isUrgent(incident);

/**
 * The rules of these critical alerts cannot tell whether the other orderers carry on. An incident of the same fault can, so it holds them
 * back even if its own alert is a warning.
 */
export const JUDGED_BY_INCIDENT: ReadonlySet<string> = new Set(['FtlOrdererDown', 'FtlOrdererWithoutLeader']);

/** Remembers the severities of the alerts that fire, for the views that have no outbox. */
export class FiredSeverities {
  #byId: ReadonlyMap<string, IncidentAlertSeverity> = new Map();

  of(incident: Incident): IncidentAlertSeverity {
    return alertSeverityOf(incident, this.#byId.get(incident.id));
  }

  /** Forgets all other incidents. */
  update(firing: readonly Incident[]): void {
    this.#byId = new Map(firing.map((incident) => [incident.id, this.of(incident)]));
  }

  has({ id }: Incident): boolean {
    return this.#byId.has(id);
  }
}
