import { RECREATION_MS, STALL_MS } from '#diagnosis/signals/durations.ts';
import { holdsDespiteLag, isBlindSpot, restsOnSilence } from '#diagnosis/incidents/blindness.ts';
import { harmedCount, type Incident, type IncidentReport } from '#diagnosis/basics/incident.ts';
import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import type { Lag } from '#trace/lagSchema.ts';
import { alertSeverityOf, isBehindGateway } from './alertSeverity.ts';
import { OWN_ALERTS } from './ownAlerts.ts';

export interface ReportWithLag extends IncidentReport {
  /** Set if FTL has not read or summarised all records, so that incidents may be missing. */
  readonly lag?: Lag | null;
  /** When a health check last failed, by the ID of each node that has not passed it since. */
  readonly failedCheckAt?: ReadonlyMap<string, number>;
}

/** These kinds of incidents are delayed, because a restart or a busy machine causes them for a moment. */
export const TRANSIENT_KINDS: ReadonlySet<IncidentKind> = new Set([
  'node_down',
  'node_frozen',
  'node_unreachable',
  'node_cut_off',
  'peer_behind',
  'no_leader',
  'chaincode_unavailable',
  'organization_absent',
]);
/** The delay for incidents about missing logs. It is long, because log shippers retry for minutes and no client is harmed. */
const BLIND_SPOT_MS = 10 * 60_000;
/** Without a collector, records this recent come from probes. Older records are historical data and must not page anybody. */
export const RECENT_MS = 120_000;
/** How long an alert that is due by the clock waits for a lagging report, which might still show that the fault is over. */
const MAX_LAG_WAIT_MS = 30_000;

export const isCurrent = ({ isLive, at }: IncidentReport, now: number): boolean =>
  isLive || now - Date.parse(at ?? '') < RECENT_MS;

/** How long an incident must last before its alert fires, like `for` in a Prometheus rule. */
function delayOf(incident: Incident): number {
  const { kind, severity, hasUncountedHarm = false } = incident;
  if (kind === 'network_stopped') {
    return RECREATION_MS;
  }
  // A clock that is stepped harms no client either, and NTP may set it right again.
  if (isBlindSpot(incident) || (kind === 'clock_skew' && severity === 'warning')) {
    return BLIND_SPOT_MS;
  }
  // The first failed calls may show only seconds after a node has failed. A warning before them would be a second notification.
  if (severity === 'error' && isBehindGateway(incident) && alertSeverityOf(incident) === 'warning') {
    return OWN_ALERTS.downMs;
  }
  // Only its start shows whether an orderer was stopped for an upgrade, and the others replace a leader within this time anyway.
  if (incident.restart?.rolloutAt === null && incident.area === 'ordering' && harmedCount(incident) > 0) {
    return STALL_MS;
  }
  const isDoubtful = severity === 'warning' && incident.certainty === 'suspected';
  // One failed call does not make a doubtful warning urgent.
  const isHarmful = severity === 'critical' || hasUncountedHarm || harmedCount(incident) > Number(isDoubtful);
  const mayBeTransient = TRANSIENT_KINDS.has(kind) || isDoubtful;
  return isHarmful || !mayBeTransient ? 0 : OWN_ALERTS.downMs;
}

/** Whether the alert of an open incident must wait, because the incident is too young or may only reflect FTL's own lag. */
export function isPending(incident: Incident, { at, isLive, lag = null }: ReportWithLag, now: number): boolean {
  // Without a collector the clock is used, because the time of the report then advances only when a probe writes a record.
  const time = isLive && at !== null ? Date.parse(at) : now;
  return !holdsDespiteLag(incident, lag, isLive) || Math.max(0, time - Date.parse(incident.from)) < delayOf(incident);
}

/** Ages incidents by the clock, because a slow store may show no later record for minutes. */
export class OverdueIncidents {
  /** When each open incident first appeared in a current report. */
  #seenAt: ReadonlyMap<string, number> = new Map();

  /** Returns the open incidents whose alerts must wait no longer. The lag itself may explain an incident that no record states. */
  update(report: IncidentReport, now: number): ReadonlySet<Incident> {
    const seen = report.incidents
      .filter(({ id, to }) => to === null && (this.#seenAt.has(id) || isCurrent(report, now)))
      .map((incident) => ({ incident, at: this.#seenAt.get(incident.id) ?? now }));
    this.#seenAt = new Map(seen.map(({ incident, at }) => [incident.id, at]));
    const overdue = seen.filter(({ incident, at }) => {
      // The start of an incident comes from a node's clock, which may be fast.
      const dueAt = Math.min(at, Date.parse(incident.from)) + delayOf(incident);
      return !restsOnSilence(incident) && now - Math.max(at, dueAt) >= MAX_LAG_WAIT_MS;
    });
    return new Set(overdue.map(({ incident }) => incident));
  }
}

/** Whether an incident that ended while FTL was not watching lasted long enough for a late notification. */
export function outlastedDelay(ended: Incident): boolean {
  const minMs = Math.max(delayOf(ended), ended.severity === 'warning' ? OWN_ALERTS.downMs : 0);
  return !isBlindSpot(ended) && Date.parse(ended.to!) - Date.parse(ended.from) >= minMs;
}
