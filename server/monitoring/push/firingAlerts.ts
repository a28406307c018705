import { currentId } from '#diagnosis/incidents/incidentById.ts';
import { describeAsAlert } from '../alerts/incidentAlerts.ts';
import type { GatedReport } from '../alerts/notificationGate.ts';
import type { PageAlert, RuleAlerts } from '../alerts/ruleAlerts.ts';
import { type FiringIncident, FiringIncidents, isCurrent } from './firingIncidents.ts';
import { nextNotification } from './firingRules.ts';
import type { End, Firing } from './outbox.ts';
import type { OutboxState } from './savedOutbox.ts';
import { alertOfStore, STORE_RECOVERED, type StoreFailure } from './storeAlert.ts';

/** Its receivers must not take this for a recovery. */
const WITHDRAWN = {
  withdrawn: 'true',
  description: 'New evidence has changed this incident. If the fault persists, another alert replaces this one.',
  description_zh: '新的证据改变了该故障。如果故障仍然存在，将由另一条告警取代本告警。',
};

/** What FTL knows at one look. */
export interface Evaluation {
  /** Null if the incidents are unknown. */
  readonly report: GatedReport | null;
  readonly rules: RuleAlerts;
  readonly storeFailure: StoreFailure | null;
}

/** The alerts of incidents, of rules and of the store, with labels that follow from what a receiver got before. */
export class FiringAlerts {
  readonly #state: OutboxState;
  readonly #incidents: FiringIncidents;

  /** @param state is changed in place */
  constructor(state: OutboxState) {
    this.#state = state;
    this.#incidents = new FiringIncidents(state.incidents);
  }

  update({ report, rules, storeFailure }: Evaluation, now: number): PageAlert[] {
    const ofStore = storeFailure && alertOfStore(storeFailure, now);
    const incidents = report === null ? [] : this.#incidents.update(report, now);
    return [...(ofStore === null ? [] : [ofStore]), ...incidents.map(alertOfIncident), ...this.#ofRules(rules, now)];
  }

  #ofRules({ alerts }: RuleAlerts, now: number): PageAlert[] {
    const state = this.#state;
    const inOutbox = new Set(state.entries.map(({ alert }) => alert.labels['rule']));
    const before = new Map(state.rules.map((one) => [one.rule, one]));
    const next = alerts.map((alert) => nextNotification(before.get(alert.labels['rule']!), alert, now));
    next.forEach(({ rule }) => inOutbox.delete(rule));
    state.rules = [...state.rules.filter(({ rule }) => inOutbox.has(rule)), ...next];
    return alerts.map((alert, index) => {
      const { number } = next[index]!;
      // Receivers do not notify again about the same labels.
      const labels = { ...alert.labels, ...(number > 1 && { notification: String(number) }) };
      return Object.assign({}, alert, { labels });
    });
  }
}

/** The end of an alert that does not fire in this evaluation. Null if its absence proves nothing. */
export function endOf({ labels }: Firing, { report, rules, storeFailure }: Evaluation, now: number): End | null {
  const { incident, rule } = labels;
  if (rule !== undefined) {
    return rules.isKnown(rule) ? { annotations: {}, endsAt: now } : null;
  }
  if (report === null) {
    return null;
  }
  if (incident === undefined) {
    return storeFailure === null ? { annotations: STORE_RECOVERED, endsAt: now } : null;
  }
  const lastId = currentId(report, incident);
  const last = report.incidents.find(({ id }) => id === lastId);
  if (last === undefined) {
    return isCurrent(report, now) && report.isBehind !== true ? { annotations: WITHDRAWN, endsAt: now } : null;
  }
  return last.to === null ? null : { annotations: describeAsAlert(last).annotations, endsAt: Date.parse(last.to) };
}

const alertOfIncident = ({ incident, labelled }: FiringIncident): PageAlert => ({
  ...describeAsAlert(incident),
  labels: describeAsAlert({ ...incident, ...labelled }).labels,
  startsAt: Date.parse(incident.from),
  path: `/incidents/${encodeURIComponent(incident.id)}`,
});
