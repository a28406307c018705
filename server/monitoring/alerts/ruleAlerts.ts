import type { Principal } from '../../http/principal.ts';
import type { Alert } from './alerts.ts';

export const RULE_ALERT_NAME = 'FtlRuleMatched';

/** The alert of a rule that a user has written (server/rules/). */
export interface RuleAlert extends Alert {
  /** The count of findings and the time of the latest finding. Both only decide when to notify again, and are not sent. */
  readonly findings: { readonly count: number; readonly latest: number };
}

export interface RuleAlerts {
  readonly alerts: readonly RuleAlert[];
  /** False until the rule has been evaluated, so that a restart resolves no alert. */
  isKnown(rule: string): boolean;
}

export interface RuleAlertsContext {
  readonly rules: { alerts(viewer: Principal): Promise<readonly RuleAlert[]> };
}

/** Adds the alerts of custom rules. Alertmanager's copies only supply `silenced`, because they are not limited to what the user may see. */
export function withRuleAlerts(others: readonly Alert[], own: readonly RuleAlert[]): Alert[] {
  const isSilenced = (rule: string) =>
    others.some(({ name, silenced, labels }) => name === RULE_ALERT_NAME && silenced && labels['rule'] === rule);
  return [
    ...others.filter(({ name }) => name !== RULE_ALERT_NAME),
    ...own.map((alert) => Object.assign({}, alert, { silenced: isSilenced(alert.cause.id) })),
  ];
}
