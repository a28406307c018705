import { endOf, type RuleFinding } from '#trace/rules/ruleFindings.ts';
import { alertOf } from '../monitoring/alerts/alerts.ts';
import { RULE_ALERT_NAME, type RuleAlert } from '../monitoring/alerts/ruleAlerts.ts';
import type { OwnRule } from './ruleDefinition.ts';

/** A finding fires an alert only for this long. Older findings are historical data and must not page anybody. */
const FIRING_MS = 3_600_000;

/**
 * One alert for all recent findings of a rule that nobody has acknowledged; null if there are none. Its receivers have no right to see
 * contents, so it names no search, client or transaction. For a rule on contents it has neither a count nor a time, which would identify
 * the transactions.
 * @param open the latest first
 * @param isNamed false calls the rule by its ID
 */
export function alertOfRule(
  rule: OwnRule,
  open: readonly RuleFinding[],
  now: number,
  isNamed: boolean,
): RuleAlert | null {
  const recent = open.filter((finding) => finding.row?.isEarlier !== true && endOf(finding) / 1000 > now - FIRING_MS);
  const oldest = recent.at(-1);
  if (oldest === undefined) {
    return null;
  }
  const { id, name, usesContents, selectsSince } = rule;
  // The severity `error` becomes `critical`, because alerts have no such severity.
  const labels = {
    alertname: RULE_ALERT_NAME,
    rule: id,
    severity: rule.severity === 'error' ? 'critical' : rule.severity,
  };
  const called = isNamed ? `“${name}”` : id;
  const annotations = {
    summary: `Rule ${called} has new findings${usesContents ? '' : `: ${recent.length}`}`,
    summary_zh: `规则${isNamed ? called : ` ${id} `}有新的问题${usesContents ? '' : `：${recent.length} 个`}`,
    description: 'Review and acknowledge them on the Rules page.',
    description_zh: '请在“规则”页面查看并确认。',
  };
  // The transaction can be older than the rule, and its client's clock can be ahead.
  const began = Math.max(Math.floor(oldest.raised / 1000), selectsSince === null ? 0 : Date.parse(selectsSince));
  const since = usesContents ? null : Math.min(began, now);
  return { ...alertOf(labels, annotations, since), findings: { count: recent.length, latest: recent[0]!.raised } };
}
