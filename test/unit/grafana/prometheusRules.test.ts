import { readdirSync, readFileSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { OWN_ALERT_NAMES } from '#server/monitoring/alerts/ownAlerts.ts';
import { RULE_ALERT_NAME } from '#server/monitoring/alerts/ruleAlerts.ts';
import { DEFAULT_FOLDER } from '#app/cli/localnet/networkOptions.ts';
import { alertOf } from '#server/monitoring/alerts/alerts.ts';
import { describeAlert } from '#server/monitoring/alerts/describeAlert.ts';
import { ALERTS, GRAFANA, RULES, yamlFiles } from '../../kit/monitoring/ruleFiles.ts';

const RUNBOOKS = join(GRAFANA, '../docs/runbooks');

interface RuleTest {
  readonly promql_expr_test: readonly {
    readonly expr: string;
    readonly eval_time: string;
    readonly exp_samples: readonly unknown[];
  }[];
}

const tests = yamlFiles('prometheus/tests').flatMap(
  (file) => (parse(readFileSync(file, 'utf8')) as { tests: RuleTest[] }).tests,
);

it('local.yml reads what `ftl network create` writes by default', () => {
  const { scrape_configs: jobs } = parse(readFileSync(`${GRAFANA}prometheus/local.yml`, 'utf8')) as {
    scrape_configs: { file_sd_configs?: { files: string[] }[] }[];
  };
  const files = jobs.flatMap(({ file_sd_configs: found = [] }) => found.flatMap((one) => one.files));
  const { prometheusTargets } = new NetworkFolder(DEFAULT_FOLDER);
  expect(files.filter((file) => matchesGlob(prometheusTargets, join('grafana/prometheus', file)))).toHaveLength(1);
});

/** Returns an annotation's template placeholders, sorted. */
const valuesIn = (text: string) => (text.match(/\{\{.*?\}\}/g) ?? []).toSorted();

describe('each alert', () => {
  it.each(ALERTS.map((rule) => [rule.alert, rule]))(
    '%s has a test in which it starts quiet, fires, and becomes quiet again',
    (name) => {
      const courses = tests.map(({ promql_expr_test: steps }) =>
        steps
          .filter(({ expr }) => expr.includes(`alertname="${name}"`) && expr.includes('alertstate="firing"'))
          .map(({ exp_samples: samples }) => (samples.length > 0 ? 'F' : '-'))
          .join(''),
      );
      expect(courses.filter((course) => /^-+F+-+$/.test(course)).length).toBeGreaterThan(0);
    },
  );

  it.each(ALERTS.map((rule) => [rule.alert, rule]))(
    '%s has a severity, a summary, a remedy and a runbook',
    (name, { labels, annotations }) => {
      expect(name).toMatch(/^Ftl[A-Z]/);
      expect(labels?.['severity']).toMatch(/^(?:critical|warning)$/);
      expect(annotations?.['summary']).toMatch(/\S/);
      expect(annotations?.['description']).toMatch(/\b(?:Check|Free|Preserve|Renew|Read|Search)\b|FTL’s log names/);
      expect(annotations?.['runbook_url']).toBe(`http://localhost:3850/runbooks/${name}`);
      // FTL's own page links to the runbook at its own address.
      expect(describeAlert(alertOf({ alertname: name }, annotations ?? {}, null)).runbook).toBeNull();
      const page = readFileSync(join(RUNBOOKS, `${name}.md`), 'utf8');
      const headings = page.match(/^#+ .*$/gm);
      expect(headings).toEqual([`# ${name}`, '## Meaning', '## Impact', '## Diagnosis', '## Remediation']);
    },
  );

  it.each(ALERTS.map((rule) => [rule.alert, rule]))(
    '%s has Chinese annotations with the same values',
    (_, { annotations = {} }) => {
      for (const name of ['summary', 'description']) {
        const [english = '', chinese = ''] = [annotations[name], annotations[`${name}_zh`]];
        expect(chinese).toMatch(/\p{Script=Han}/u);
        expect(valuesIn(chinese)).toEqual(valuesIn(english));
      }
    },
  );

  it('gives each alert a unique name', () => {
    expect(new Set(ALERTS.map(({ alert }) => alert)).size).toBe(ALERTS.length);
  });
});

it.each(RULES.flatMap(({ record }) => (record === undefined ? [] : [record])))('%s is tested with values', (name) => {
  const steps = tests.flatMap(({ promql_expr_test: all }) => all);
  expect(steps.filter(({ expr, exp_samples: samples }) => expr.includes(name) && samples.length > 0)).not.toEqual([]);
});

describe('docs/runbooks', () => {
  const pages = readdirSync(RUNBOOKS).filter((name) => name.endsWith('.md'));

  it('has no runbook for an alert that does not exist', () => {
    const names = new Set([...ALERTS.map(({ alert }) => alert), ...OWN_ALERT_NAMES, RULE_ALERT_NAME]);
    expect(pages.filter((page) => !names.has(page.replace(/\.md$/, '')))).toEqual([]);
  });

  it("has a runbook for each of FTL's built-in alerts", () => {
    expect(OWN_ALERT_NAMES.filter((name) => !pages.includes(`${name}.md`))).toEqual([]);
  });
});
