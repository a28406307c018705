import { readFileSync } from 'node:fs';
import { INCIDENT_KINDS } from '#diagnosis/basics/kinds.ts';
import { JUDGED_BY_INCIDENT } from '#server/monitoring/alerts/alertSeverity.ts';
import { SAME_FAULT } from '#server/monitoring/grouping/sameFault.ts';
import { ALERTS } from '#test/kit/monitoring/ruleFiles.ts';

const SEVERITIES = new Map(ALERTS.map(({ alert, labels }) => [alert, labels?.['severity']]));

/** A configuration of Alertmanager, with inhibit rules that are generated from the table of same faults. */
export function alertmanagerFile(path: string): string {
  const rules = SAME_FAULT.flatMap(([causes, repeats, equal]) => {
    const kinds = causes.filter((cause) => Object.hasOwn(INCIDENT_KINDS, cause));
    const alerts = repeats.filter((name) => SEVERITIES.has(name));
    return Array.from(
      Map.groupBy(alerts, (name) => SEVERITIES.get(name) === 'critical' && !JUDGED_BY_INCIDENT.has(name)),
      ([outranksWarnings, targets]) => {
        // An incident that is only a warning must not inhibit an alert that pages somebody.
        const names = outranksWarnings ? ['FtlIncident'] : ['FtlIncident', 'FtlIncidentWarning'];
        const ofIncident = [
          anyOf('alertname', names),
          anyOf('kind', kinds),
          ...(equal.includes('node') ? [`'node!=""'`] : []),
        ];
        return `  - source_matchers: [${kinds.length > 0 ? ofIncident.join(', ') : anyOf('alertname', causes)}]
    target_matchers: [${anyOf('alertname', targets)}]
    equal: [${equal.join(', ')}]
`;
      },
    );
  });
  const file = readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
  return file.replace(/(?<=^inhibit_rules:\n)(?: .*\n)+/m, () => rules.join(''));
}

const anyOf = (label: string, values: readonly string[]) => `'${label}=~"${values.join('|')}"'`;
