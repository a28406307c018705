import { expect, test } from 'vitest';
import { ALERTS } from '#test/kit/monitoring/ruleFiles.ts';
import { builtInAlertsOf, labelsOf, RULE_TESTS, type RuleTest } from '#test/kit/monitoring/ruleTests.ts';
import { parseExpression } from '../promql/parse.ts';
import { keyOf } from '../promql/seriesStore.ts';
import { EXPIRY_ALERT_NAMES } from './expiryAlerts.ts';
import { INCIDENT_ALERT_NAMES } from './incidentAlerts.ts';
import { OWN_ALERT_NAMES } from './ownAlerts.ts';
import { type Coverage, RULE_COVERAGE } from './ruleCoverage.ts';
import { SHIPPED_RULES } from './shippedRules.ts';

const FIRING = /^count(?: by \(([^)]*)\) )?\(ALERTS\{alertname="(\w+)", alertstate="firing"\}\)$/;

const namesBy = (by: Coverage['by']) => Object.keys(RULE_COVERAGE).filter((name) => RULE_COVERAGE[name]!.by === by);

test('says for each shipped rule how a user without Prometheus gets it, or why not', () => {
  expect(new Set(Object.keys(RULE_COVERAGE))).toEqual(
    new Set([...ALERTS.map(({ alert }) => alert), ...OWN_ALERT_NAMES]),
  );
  expect(new Set(namesBy('rule'))).toEqual(new Set(SHIPPED_RULES.flatMap(({ alert }) => alert ?? [])));
  expect(new Set(namesBy('check'))).toEqual(new Set(OWN_ALERT_NAMES));
  expect(new Set(namesBy('ftl'))).toEqual(
    new Set([
      ...Object.values(INCIDENT_ALERT_NAMES),
      ...EXPIRY_ALERT_NAMES,
      'FtlCertificateExpires1d',
      'FtlStoreFails',
    ]),
  );
});

/** The checks of a promtool test that concern rules which FTL evaluates. */
const checksOf = (one: RuleTest) =>
  one.promql_expr_test.flatMap(({ expr, eval_time: time, exp_samples: samples = [] }) => {
    const [, by = '', alert = ''] = FIRING.exec(expr) ?? [];
    if (RULE_COVERAGE[alert]?.by !== 'rule') {
      return [];
    }
    const keys = samples.flatMap(({ labels, value }) => Array<string>(value).fill(keyOf(labelsOf(labels))));
    return { alert, time, by: by.split(', '), keys };
  });

test.for(RULE_TESTS.map((one) => [one.name, one] as const).filter(([, one]) => checksOf(one).length > 0))(
  'fires the alerts that the promtool test expects: %s',
  ([, one]) => {
    const firing = builtInAlertsOf(one);
    for (const { alert, time, by, keys } of checksOf(one)) {
      const own = firing
        .get(time)!
        .filter(({ labels }) => labels['alertname'] === alert)
        .map(({ labels }) => keyOf(Object.fromEntries(by.map((name) => [name, labels[name] ?? '']))));
      expect({ alert, time, keys: own.toSorted() }).toEqual({ alert, time, keys: keys.toSorted() });
    }
  },
);

test('compares each rule with a promtool test in which it fires', () => {
  const fired = RULE_TESTS.flatMap(checksOf).filter(({ keys }) => keys.length > 0);
  expect(new Set(fired.map(({ alert }) => alert))).toEqual(new Set(namesBy('rule')));
});

test.each(['up ^ 2', 'up > bool 1', 'rate(up[5m:1m])', 'a / on (b) group_left (c) d', 'sum(up'])(
  'refuses %s, so that a rule is never misread',
  (text) => {
    expect(() => parseExpression(text)).toThrow(SyntaxError);
  },
);
