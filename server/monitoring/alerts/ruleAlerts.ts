import type { Principal } from '../../http/principal.ts';
import { type Alert, alertOf } from './alerts.ts';

export const RULE_ALERT_NAME = 'FtlRuleMatched';

/** An alert that links to one of FTL's pages. */
export interface PageAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  /** Milliseconds since 1970. */
  readonly startsAt: number;
  /** Of its page. */
  readonly path: string;
}

/** The alert of a rule that a user has written (server/rules/). */
export interface RuleAlert extends PageAlert {
  /** Their number, and when the latest was raised. They are not sent, and only tell when to notify again. */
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

/** Adds the alerts of own rules. Alertmanager's copies of them only tell their silences, because it shows them to everybody. */
export function withRuleAlerts(others: readonly Alert[], own: readonly RuleAlert[]): Alert[] {
  const isSilenced = (rule: string | undefined) =>
    others.some(({ name, silenced, labels }) => name === RULE_ALERT_NAME && silenced && labels['rule'] === rule);
  return [
    ...others.filter(({ name }) => name !== RULE_ALERT_NAME),
    ...own.map(({ labels, annotations, startsAt }) =>
      alertOf(labels, annotations, new Date(startsAt).toISOString(), isSilenced(labels['rule'])),
    ),
  ];
}
