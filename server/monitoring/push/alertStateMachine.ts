import { z } from 'zod';
import { currentId } from '#diagnosis/incidents/incidentById.ts';
import { type Alert, causeKey, causeOf, type Labels } from '../alerts/alerts.ts';
import { OverdueIncidents, RECENT_MS } from '../alerts/notificationDelay.ts';
import { GROUP_INTERVAL_MS, KEEP_FIRING_MS } from '../grouping/relatedIncidents.ts';
import { type AlertEnd, AlertState } from './alertState.ts';
import { builtInConditions, endOfBuiltIn } from './builtInConditions.ts';
import { type Evaluation, isBehind } from './evaluation.ts';
import { endOfExpiry, expiryConditions } from './expiryConditions.ts';
import { endOfIncident, incidentConditions } from './incidentConditions.ts';
import { ruleConditions } from './ruleConditions.ts';
import { STORE_RECOVERED, storeConditions } from './storeAlert.ts';

/** An incident that ended longer ago than this gets no alert, even if FTL has not been watching since then. */
const CATCH_UP_MS = 86_400_000;
/** If two evaluations are further apart than this, an incident may have opened and ended unnoticed between them. */
const GAP_MS = 10_000;
/** `historyUntil` advances in steps, because each change is written to the store. */
const STEP_MS = 60_000;

export const SavedAlerts = z.object({
  alerts: z.array(AlertState),
  /** Incidents that ended before this time are history, and get no alert. Null until a collector has run. */
  historyUntil: z.number().nullable(),
});
type SavedAlerts = z.infer<typeof SavedAlerts>;

/** The end of an alert in the phase `ending`, or of an alert that has just been resolved. */
export interface EndedAlert extends AlertEnd {
  /** The result of `causeKey`. */
  readonly cause: string;
  readonly isResolved: boolean;
}

/**
 * Decides when alerts fire and when they are resolved. An alert goes through these phases:
 *
 * - pending: its condition is true, but has not lasted long enough. The start of the condition is known, so nothing is saved.
 * - firing: it stays here until an evaluation proves that the condition has ended.
 * - ending: it returns to `firing` if the condition returns before the end has been proven for a whole minute.
 * - resolved: the alert of a recent incident is remembered, so that neither that incident nor its consequences count as missed.
 */
export class AlertStateMachine {
  readonly #saved: SavedAlerts;
  readonly #isHeard: (labels: Labels) => boolean;
  readonly #overdue = new OverdueIncidents();
  #watchedAt = -Infinity;
  /** The end of the last period in which FTL was stopped, behind, or without a collector. */
  #resumedAt = -Infinity;

  /**
   * @param saved is changed in place
   * @param isHeard whether the receiver would get an alert with these labels now
   */
  constructor(
    saved: SavedAlerts = { alerts: [], historyUntil: null },
    isHeard: (labels: Labels) => boolean = () => true,
  ) {
    this.#saved = saved;
    this.#isHeard = isHeard;
  }

  /** Applies an evaluation. An alert for which the evaluation is inconclusive is in neither of the returned lists. */
  update(evaluation: Evaluation, now: number): { firing: Alert[]; ended: EndedAlert[] } {
    const { report, unconfirmed, rules, storeFailure } = evaluation;
    const { alerts } = this.#saved;
    const isWatching = report?.isLive === true && !isBehind(evaluation);
    const historyUntil = this.#advanceHistory(isWatching, now);
    const recent = report?.incidents.filter(({ to }) => to === null || Date.parse(to) > historyUntil) ?? [];
    const watch = { now, resumedAt: isWatching ? this.#resumedAt : null, recent, unconfirmed, isHeard: this.#isHeard };
    const conditions = [
      ...storeConditions(storeFailure, now),
      ...(report === null
        ? []
        : incidentConditions(alerts, report, { ...watch, overdue: this.#overdue.update(report, now) })),
      ...ruleConditions(alerts, rules, now),
      ...expiryConditions(alerts, evaluation, now),
      ...builtInConditions(alerts, evaluation, now),
    ];
    const active = new Set(conditions.map(({ alert }) => causeKey(alert)));
    const inactive = alerts.filter((state) => !active.has(causeKey(state)));
    const ended = inactive.flatMap((state) => advanceEnd(state, endOf(state, alerts, evaluation, now), now));
    const isRemembered = ({ labels: { incident }, endSeenAt }: AlertState) =>
      incident !== undefined &&
      (report === null ||
        endSeenAt! + GROUP_INTERVAL_MS >= historyUntil ||
        recent.some(({ id }) => id === currentId(report, incident)));
    this.#saved.alerts = [
      ...inactive.filter((state) => state.phase !== 'resolved' || isRemembered(state)),
      ...conditions.map(({ alert, ...notified }) =>
        Object.assign(notified, { labels: alert.labels, phase: 'firing' as const, endSeenAt: null }),
      ),
    ];
    return { firing: conditions.map(({ alert }) => alert), ended };
  }

  /** Resolves all alerts without the usual wait. */
  resolveAll(end: AlertEnd, now: number): EndedAlert[] {
    return this.#saved.alerts.flatMap((state) => advanceEnd(state, end, now, 0));
  }

  /** Returns the time before which ended incidents get no alert. It does not advance while FTL is not watching, or shortly after. */
  #advanceHistory(isWatching: boolean, now: number): number {
    const saved = this.#saved;
    if (isWatching) {
      this.#resumedAt = now - this.#watchedAt > GAP_MS ? now : this.#resumedAt;
      this.#watchedAt = now;
      saved.historyUntil ??= now;
      if (now - RECENT_MS > Math.max(this.#resumedAt, saved.historyUntil + STEP_MS)) {
        saved.historyUntil = now - RECENT_MS;
      }
    }
    return Math.max(saved.historyUntil ?? now - RECENT_MS, now - CATCH_UP_MS);
  }
}

/** Moves an alert whose condition is not true to its next phase. @param end null if the evaluation does not prove an end */
function advanceEnd(state: AlertState, end: AlertEnd | null, now: number, waitMs = KEEP_FIRING_MS): EndedAlert[] {
  if (state.phase === 'resolved') {
    return [];
  }
  if (end === null) {
    // Reset the wait, which starts again once an evaluation proves the end.
    state.endSeenAt = null;
    return [];
  }
  state.endSeenAt ??= now;
  const isResolved = now - state.endSeenAt >= waitMs;
  state.phase = isResolved ? 'resolved' : 'ending';
  return [{ ...end, endsAt: Math.min(end.endsAt, state.endSeenAt), cause: causeKey(state), isResolved }];
}

/** Returns the end of an alert whose condition is not true, or null if the evaluation does not prove an end. */
function endOf(state: AlertState, all: readonly AlertState[], evaluation: Evaluation, now: number): AlertEnd | null {
  const { report, rules, storeFailure } = evaluation;
  const { type, id } = causeOf(state.labels);
  switch (type) {
    case 'custom_rule':
      return rules.isKnown(id) ? { annotations: {}, endsAt: now } : null;
    case 'metrics':
      return endOfBuiltIn(state.labels, evaluation, now);
    case 'expiry':
      return endOfExpiry(id, evaluation, now);
    case 'incident':
      return endOfIncident(state, all, evaluation, now);
    default:
      return report !== null && storeFailure === null ? { annotations: STORE_RECOVERED, endsAt: now } : null;
  }
}
