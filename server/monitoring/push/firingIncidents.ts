import { z } from 'zod';
import { CERTAINTIES, type Incident } from '#diagnosis/incidents/incident.ts';
import { currentId } from '#diagnosis/incidents/incidentById.ts';
import type { IncidentKind } from '#diagnosis/incidents/kinds.ts';
import { type GatedReport, PASSING, wouldHavePassed } from '../alerts/notificationGate.ts';

/** Without a collector, records this recent are from probes. Older ones are history, which must not wake anybody. */
const RECENT_MS = 120_000;
/** What ended longer ago is history, even if FTL has not watched since. */
const CATCH_UP_MS = 86_400_000;
/** An incident may open and end unseen between two reports that are further apart. */
const GAP_MS = 10_000;
/** `since` advances in steps, because each change is saved. */
const STEP_MS = 60_000;

const Labelled = z.object({
  id: z.string(),
  kind: z.custom<IncidentKind>((kind) => typeof kind === 'string'),
  severity: z.enum(['warning', 'error', 'critical']),
  certainty: z.enum(CERTAINTIES),
  channel: z.string().nullable(),
  nodes: z.array(z.string()).readonly(),
});
type Labelled = z.infer<typeof Labelled>;

export const FiredIncidents = z.object({
  /** Incidents that ended before this time are history. Null until a collector has run. */
  since: z.number().nullable(),
  /** `goneAt` is null while the incident is open. */
  fired: z.array(z.object({ id: z.string(), labelled: Labelled, goneAt: z.number().nullable() })),
});
type FiredIncidents = z.infer<typeof FiredIncidents>;

export interface FiringIncident {
  /** Of the incident for which the alert began. It may have been merged since. */
  readonly id: string;
  readonly incident: Incident;
  /** The incident as it was when its alert got its labels. */
  readonly labelled: Labelled;
}

export const isCurrent = ({ isLive, at }: GatedReport, now: number): boolean =>
  isLive || now - Date.parse(at ?? '') < RECENT_MS;

/** Decides for which incidents an alert fires. */
export class FiringIncidents {
  readonly #state: FiredIncidents;
  #watchedAt = -Infinity;
  /** The end of the last period in which FTL was stopped, behind or blind. */
  #resumedAt = -Infinity;

  /** @param state is changed in place */
  constructor(state: FiredIncidents = { since: null, fired: [] }) {
    this.#state = state;
  }

  /** Returns those that fire after this report. One that has ended unseen is returned once. */
  update(report: GatedReport, now: number): readonly FiringIncident[] {
    const state = this.#state;
    const since = this.#advance(report, now);
    const recent = report.incidents.filter(({ to }) => to === null || Date.parse(to) > since);
    // The alert of a merged incident continues for its successor.
    const known = Map.groupBy(state.fired, ({ id }) => currentId(report, id));
    const firing = recent.flatMap((incident): FiringIncident[] => {
      const alerts = known.get(incident.id);
      if (alerts === undefined) {
        const isDue =
          incident.to === null
            ? isCurrent(report, now) && report.pending?.has(incident.id) !== true
            : isWatching(report) && this.#wasMissed(incident);
        return isDue ? [{ id: incident.id, incident, labelled: Labelled.parse(incident) }] : [];
      }
      if (incident.to !== null) {
        return [];
      }
      const main = alerts.find(({ id }) => id === incident.id) ?? alerts[0];
      return alerts
        .filter((alert) => alert === main || alert.goneAt === null)
        .map(({ id, labelled }) => {
          // The labels keep the alert's own ID, because a merged incident may return.
          const isNews = id === main?.id && deservesNotice(incident, labelled);
          return { id, incident, labelled: isNews ? Labelled.parse({ ...incident, id }) : labelled };
        });
    });
    const gone = state.fired
      .filter(({ id }) => !firing.some((one) => one.id === id))
      .map(({ id, labelled, goneAt }) => ({ id, labelled, goneAt: goneAt ?? now }))
      .filter(({ id, goneAt }) => goneAt >= since || recent.some((one) => one.id === currentId(report, id)));
    state.fired = [...gone, ...firing.map(({ id, labelled }) => ({ id, labelled, goneAt: null }))];
    return firing;
  }

  /** Returns the time before which ended incidents are history. It stands still while FTL does not watch, and shortly after. */
  #advance(report: GatedReport, now: number): number {
    const state = this.#state;
    if (isWatching(report)) {
      this.#resumedAt = now - this.#watchedAt > GAP_MS ? now : this.#resumedAt;
      this.#watchedAt = now;
      state.since ??= now;
      if (now - RECENT_MS > Math.max(this.#resumedAt, state.since + STEP_MS)) {
        state.since = now - RECENT_MS;
      }
    }
    return Math.max(state.since ?? now - RECENT_MS, now - CATCH_UP_MS);
  }

  #wasMissed(ended: Incident): boolean {
    return hasFailedCalls(ended) || (Date.parse(ended.to!) <= this.#resumedAt && wouldHavePassed(ended));
  }
}

const isWatching = ({ isLive, isBehind }: GatedReport): boolean => isLive && isBehind !== true;

/** A short fault is often over before its cost is known, and somebody still has to submit its transactions again. */
const hasFailedCalls = ({ severity, transactions: { lost, rejected, invalid } }: Incident): boolean =>
  severity !== 'warning' && lost + rejected + invalid > 0;

/** Other labels make another alert, which notifies again. Only a higher urgency and the correction of a stated cause deserve that. */
function deservesNotice(incident: Incident, sent: Labelled): boolean {
  const isMoreUrgent = sent.severity === 'warning' && incident.severity !== 'warning';
  const hasSpread =
    sent.severity !== 'critical' &&
    incident.severity === 'critical' &&
    sent.nodes.length > 0 &&
    incident.nodes.length > sent.nodes.length;
  // That something is away stays true when the reason is found.
  const isCorrected = sent.certainty === 'established' && !PASSING.has(sent.kind) && sent.kind !== incident.kind;
  return isMoreUrgent || hasSpread || isCorrected;
}
