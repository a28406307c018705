import type { Rule } from '#trace/rules/rule.ts';
import { endOf, type RuleFinding } from '#trace/rules/ruleFindings.ts';
import { alertOf } from '../monitoring/alerts/alerts.ts';
import { RULE_ALERT_NAME, type RuleAlert } from '../monitoring/alerts/ruleAlerts.ts';

/** A finding fires an alert only for this long. Older findings are historical data and must not page anybody. */
const FIRING_MS = 3_600_000;

/**
 * One alert for all recent findings of a rule that nobody has acknowledged; null if there are none. Its receivers have no right to see
 * contents, so it names no search, client or transaction, and for a rule on contents not even the rule's name or a count.
 * @param open the latest first
 */
export function alertOfRule(rule: Rule, open: readonly RuleFinding[], now: number): RuleAlert | null {
  const recent = open.filter((finding) => finding.row?.isEarlier !== true && endOf(finding) / 1000 > now - FIRING_MS);
  const oldest = recent.at(-1);
  if (oldest === undefined) {
    return null;
  }
  const { id, name, usesContents } = rule;
  const raised = Math.floor(oldest.raised / 1000);
  // The severity `error` becomes `critical`, because alerts have no such severity.
  const labels = {
    alertname: RULE_ALERT_NAME,
    rule: id,
    severity: rule.severity === 'error' ? 'critical' : rule.severity,
  };
  const annotations = {
    summary: usesContents ? `Rule ${id} has new findings` : `Rule “${name}” has new findings: ${recent.length}`,
    summary_zh: usesContents ? `规则 ${id} 有新的问题` : `规则“${name}”有新的问题：${recent.length} 个`,
    description: 'Review and acknowledge them on the Rules page.',
    description_zh: '请在“规则”页面查看并确认。',
  };
  // For a rule on contents the time is rounded to the hour, because the exact time would identify the transaction.
  const since = usesContents ? Math.floor(raised / FIRING_MS) * FIRING_MS : raised;
  return { ...alertOf(labels, annotations, since), findings: { count: recent.length, latest: recent[0]!.raised } };
}
