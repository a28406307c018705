import { RECREATION_MS } from '#diagnosis/checks/durations.ts';
import { holdsDespiteLag, isBlindSpot } from '#diagnosis/incidents/blindness.ts';
import { EFFECTS, type Incident, type IncidentReport } from '#diagnosis/incidents/incident.ts';
import type { IncidentKind } from '#diagnosis/incidents/kinds.ts';
import type { Lag } from '#trace/lagSchema.ts';
import { OWN_ALERTS } from './ownAlerts.ts';

export interface GatedReport extends IncidentReport {
  /** IDs of the open incidents that notify nobody yet. */
  readonly pending?: ReadonlySet<string>;
  /** FTL has not read or summarised everything, so incidents may be missing. */
  readonly isBehind?: boolean;
}

/** A restart or a busy machine causes these for a moment. */
export const PASSING: ReadonlySet<IncidentKind> = new Set([
  'node_down',
  'node_frozen',
  'node_unreachable',
  'node_cut_off',
  'peer_behind',
  'no_leader',
  'chaincode_unavailable',
  'organization_absent',
]);
/** Shippers of logs retry for minutes, and no client suffers meanwhile. */
const BLIND_MS = 10 * 60_000;

/** How long an incident must last to be worth a notification. */
function waitOf(incident: Incident): number {
  const { kind, severity, transactions, hasUncountedHarm = false } = incident;
  if (kind === 'network_stopped') {
    return RECREATION_MS;
  }
  if (isBlindSpot(incident)) {
    return BLIND_MS;
  }
  const isHarmful = severity === 'critical' || hasUncountedHarm || EFFECTS.some((effect) => transactions[effect] > 0);
  const mayPass = PASSING.has(kind) || (severity === 'warning' && incident.certainty === 'suspected');
  return isHarmful || !mayPass ? 0 : OWN_ALERTS.downMs;
}

/** Whether an incident that ended while FTL was not watching is worth a late notification. A brief warning is not. */
export function wouldHavePassed(ended: Incident): boolean {
  const leastMs = Math.max(waitOf(ended), ended.severity === 'warning' ? OWN_ALERTS.downMs : 0);
  return !isBlindSpot(ended) && Date.parse(ended.to!) - Date.parse(ended.from) >= leastMs;
}

/** Holds back incidents without harm or lasting risk. One that has passed stays so, because a resolved alert reads as a recovery. */
export class NotificationGate {
  #passed: ReadonlySet<string> = new Set();

  apply(report: IncidentReport, lag: Lag | null, now = Date.now()): GatedReport {
    // Without a collector, the time of the report advances only with each record of a probe.
    const at = report.isLive && report.at !== null ? Date.parse(report.at) : now;
    const isDue = (incident: Incident) =>
      this.#passed.has(incident.id) ||
      (holdsDespiteLag(incident, lag, report.isLive) &&
        Math.max(0, at - Date.parse(incident.from)) >= waitOf(incident));
    const open = report.incidents.filter(({ to }) => to === null);
    this.#passed = new Set(open.filter(isDue).map(({ id }) => id));
    return { ...report, isBehind: lag !== null, pending: new Set(open.map(({ id }) => id)).difference(this.#passed) };
  }
}
