import { readFileSync } from 'node:fs';
import { INCIDENT_ALERT_NAMES } from '#server/monitoring/alerts/incidentAlerts.ts';
import { OWN_ALERT_NAMES } from '#server/monitoring/alerts/ownAlerts.ts';
import { RULE_ALERT_NAME } from '#server/monitoring/alerts/ruleAlerts.ts';
import { ALERTS } from '#test/kit/monitoring/ruleFiles.ts';

/** `docs/reference/alerts.md`: severities from the rules, meanings from the runbooks. */
export function alertsPage(): string {
  const severities = new Map(ALERTS.map(({ alert, labels }) => [alert, labels?.['severity'] ?? '']));
  const rows = ALERTS.map(({ alert }) => `| ${linkTo(alert)} | ${severities.get(alert)} | ${meaningOf(alert)} |`);
  const own = [...INCIDENT_ALERT_NAMES, RULE_ALERT_NAME, ...OWN_ALERT_NAMES].map(
    (name) => `| ${linkTo(name)} | ${meaningOf(name)} |`,
  );
  return `<!-- Made by \`npm run docs\` from grafana/prometheus/rules and docs/runbooks; a test proves it current. -->
# Alerts

\`critical\` needs action at once, \`warning\` within the next working hours. Each name links to its runbook, 中文 to the one in Chinese. [Set up the alerts](../operate/monitoring.md#prometheus-and-alertmanager).

| alert | severity | fires when |
| --- | --- | --- |
${rows.join('\n')}

## Without Prometheus

FTL raises the [alerts of incidents](../operate/notifications.md#alerts-of-incidents) and of [custom rules](../audit/rules.md#alerts) itself, and can send them. It raises the others if it scrapes the nodes, and only shows them.

| alert | fires when |
| --- | --- |
${own.join('\n')}
`;
}

const linkTo = (name: string) => `[${name}](../runbooks/${name}.md) ([中文](../runbooks/zh-CN/${name}.md))`;

/** The first sentence of a runbook. */
function meaningOf(name: string): string {
  const page = readFileSync(new URL(`../docs/runbooks/${name}.md`, import.meta.url), 'utf8');
  const [, sentence = ''] = /^## Meaning\n\n(.*?)\.(?: |\n)/m.exec(page) ?? [];
  return sentence;
}
