import { backoffDelay } from '#base/backoff.ts';
import { causeKey, withLabels } from '../alerts/alerts.ts';
import type { RuleAlert, RuleAlerts } from '../alerts/ruleAlerts.ts';
import type { AlertState, Condition } from './alertState.ts';

/** The pause between two notifications of a rule, which may match many times a second. */
const PAUSE = { firstMs: 10_000, maxMs: 3_600_000 };

/** Returns the alerts that fire for custom rules. */
export function ruleConditions(states: readonly AlertState[], { alerts }: RuleAlerts, now: number): Condition[] {
  return alerts.map((alert) => {
    const last = states.find((state) => causeKey(state) === causeKey(alert))?.rule;
    // An alert without a time of its own begins when FTL first sends it. The start does not move while the alert fires.
    const since = last?.since ?? alert.since ?? new Date(now).toISOString();
    const rule = { ...nextNotification(last, alert, now), since };
    // A repeat gets a numbered label, because receivers do not notify again about the same labels.
    const labels = { ...alert.labels, ...(rule.number > 1 && { notification: String(rule.number) }) };
    return { alert: withLabels({ ...alert, since }, labels), rule };
  });
}

/** If the rule has new findings and the pause is over, the notification gets the next number. */
function nextNotification(last: AlertState['rule'], { findings }: RuleAlert, now: number) {
  const next = { number: (last?.number ?? 0) + 1, at: now, ...findings };
  if (last === undefined) {
    return next;
  }
  // The count is compared too, because a finding that was collected late is not the latest finding.
  if (findings.latest <= last.latest && findings.count <= last.count) {
    return { ...last, count: findings.count };
  }
  return now - last.at >= backoffDelay(last.number - 1, PAUSE) ? next : last;
}
