import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { Registry } from 'prom-client';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { createBacklogMetrics } from '#server/health/backlogMetrics.ts';
import { createProbeMetrics } from '#server/health/probeMetrics.ts';
import { createVerificationMetrics } from '#server/health/verificationMetrics.ts';
import { createIncidentGauge } from '#server/monitoring/alerts/incidentMetric.ts';
import { createTraceGauges } from '#server/traceMetrics/metrics.ts';
import { PANELS } from '#test/kit/monitoring/dashboards.ts';
import { selectorsOf } from '#test/kit/monitoring/promql.ts';
import { RULES, yamlFiles } from '#test/kit/monitoring/ruleFiles.ts';
import { requireProgram } from '#test/kit/setup/needs.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

interface Series {
  readonly series: string;
  readonly values: string;
}

interface RuleTest {
  readonly interval?: string;
  readonly input_series: readonly Series[];
  readonly promql_expr_test: readonly { readonly eval_time: string }[];
}

/** The metrics that every server computes from the store. Those named `ftl_server_…` describe the server itself. */
const SHARED = (() => {
  const registry = new Registry();
  const unused = undefined as never;
  createTraceGauges(registry, unused);
  createIncidentGauge(registry, unused);
  createProbeMetrics(registry, unused);
  createVerificationMetrics(registry, unused);
  createBacklogMetrics(registry, unused);
  return registry.getMetricsAsArray().flatMap(({ name }) => (name.startsWith('ftl_server_') ? [] : name));
})();

const isShared = (name: string) => SHARED.includes(name.replace(/_bucket$/, ''));
const nameOf = ({ series }: Series) => series.split('{')[0]!;

async function promtool(tests: readonly RuleTest[], settings: object = {}): Promise<string> {
  using folder = temporaryFolder();
  const file = join(folder.path, 'test.yml');
  writeFileSync(file, stringify({ evaluation_interval: '1m', ...settings, tests }, { aliasDuplicateObjects: false }));
  return (await promisify(execFile)(requireProgram('promtool'), ['test', 'rules', file])).stdout;
}

/** The same series as a second server exports it, with the labels that the Prometheus Operator gives a pod. */
function ofSecondServer({ series, values }: Series): Series {
  const labels = /\{(.*)\}/.exec(series)?.[1]?.split(/,(?=\w+=)/) ?? [];
  const others = labels.filter((label) => !label.startsWith('instance='));
  return {
    series: `${nameOf({ series, values })}{${[...others, 'instance="second"', 'pod="ftl-1"'].join(',')}}`,
    values,
  };
}

const RULE_TESTS = yamlFiles('prometheus/tests').flatMap((file) => {
  const { tests, ...settings } = parse(readFileSync(file, 'utf8')) as { tests: RuleTest[] };
  // Tests that cover days take a minute, and read no further metric.
  const concerned = tests.filter(
    ({ input_series: series, promql_expr_test: steps }) =>
      series.map(nameOf).some(isShared) && !steps.some(({ eval_time: at }) => at.includes('d')),
  );
  return concerned.length === 0 ? [] : { file: basename(file), settings, tests: concerned };
});
const WITH_RULES = { rule_files: yamlFiles('prometheus/rules') };

it.each(RULE_TESTS)('the rules give the same results with a second server in $file', async ({ settings, tests }) => {
  const doubled = tests.map(({ input_series: series, ...test }) => {
    const ofServer = series.filter((one) => isShared(nameOf(one)) || /^process_.*job="ftl"/.test(one.series));
    return Object.assign(test, { input_series: [...series, ...ofServer.map(ofSecondServer)] });
  });
  expect(await promtool(doubled, { ...settings, ...WITH_RULES })).toContain('SUCCESS');
});

it('runs these tests on every shared metric that a rule reads', () => {
  const tested = new Set(
    RULE_TESTS.flatMap(({ tests }) => tests.flatMap(({ input_series: series }) => series.map(nameOf))),
  );
  const read = RULES.flatMap(({ expr }) => selectorsOf(expr).map(({ name }) => name)).filter(isShared);
  expect(read.filter((name) => !tested.has(name))).toEqual([]);
});

const inTurn = (name: string, labels: string, value: number): Series[] => [
  { series: `${name}{${labels},instance="a"}`, values: `${value}x15 stale _x2 ${value}x11` },
  { series: `${name}{${labels},instance="b"}`, values: `${value}x20 stale _x2 ${value}x6` },
];

it('fires each alert once and without a break while the servers restart in turn', async () => {
  const input = [
    ...inTurn('ftl_incident_open', 'incident="i",kind="node_down",severity="error"', 1),
    ...inTurn('ftl_partially_committed', 'channel="c"', 3),
    ...inTurn('ftl_peer_behind_seconds', 'channel="c",peer="p"', 400),
    // A restarted server may hold back an incident that the other server already reports.
    { series: 'ftl_incident_pending{incident="i",instance="a"}', values: '_x19 1 stale' },
  ];
  const checks = ['FtlIncident', 'FtlPartlyCommitted', 'FtlPeerBehindInTraces'].flatMap((name) => {
    const minutes = `count_over_time(ALERTS{alertname="${name}", alertstate="firing"}[14m30s])`;
    return Object.entries({ count: 1, sum: 15 }).map(([aggregate, value]) => ({
      expr: `${aggregate}(${minutes})`,
      eval_time: '28m',
      exp_samples: [{ labels: '{}', value }],
    }));
  });
  expect(await promtool([{ interval: '1m', input_series: input, promql_expr_test: checks }], WITH_RULES)).toContain(
    'SUCCESS',
  );
});

/** Compares a panel's lines and their total for two servers with `factor` times those for one server. */
function comparison(expr: string, factor: { lines: number; total: number }): RuleTest {
  const names = [...new Set(selectorsOf(expr).map(({ name }) => name))];
  const first = names.flatMap((name) =>
    (name.endsWith('_bucket') ? [',le="1"', ',le="+Inf"'] : ['']).map((le) => ({
      series: `${name}{job="ftl",instance="first",channel="c"${le}}`,
      values: '4+4x20',
    })),
  );
  const alone = first.map(({ series, values }) => ({ series: `alone_${series}`, values }));
  const ofTwo = expr.replaceAll('[20s]', '[5m]');
  const ofOne = ofTwo.replaceAll(/\bftl_/g, 'alone_ftl_');
  return {
    interval: '1m',
    input_series: [...alone, ...first, ...first.map(ofSecondServer)],
    promql_expr_test: Object.entries({ count: factor.lines, sum: factor.total }).map(([aggregate, value]) => ({
      expr: `${aggregate}(${ofTwo}) / ${aggregate}(${ofOne})`,
      eval_time: '20m',
      exp_samples: [{ labels: '{}', value }],
    })),
  };
}

it('shows the same lines and figures about the network with two servers as with one', async () => {
  const panels = PANELS.filter(({ expr }) => selectorsOf(expr).some(({ name }) => isShared(name)));
  expect(panels.length).toBeGreaterThan(15);
  expect(await promtool(panels.map(({ expr }) => comparison(expr, { lines: 1, total: 1 })))).toContain('SUCCESS');
});

const panelsOfProcess = (title: string) => PANELS.filter(({ panel }) => panel.endsWith(`collector: ${title}`));

it('adds up the work and the losses of both processes', async () => {
  const tests = [
    ...panelsOfProcess('Lines and records').map(({ expr }) => comparison(expr, { lines: 2, total: 2 })),
    ...[...panelsOfProcess('Collector losses'), ...panelsOfProcess('Requests')].map(({ expr }) =>
      comparison(expr, { lines: 1, total: 2 }),
    ),
  ];
  expect(tests).toHaveLength(8);
  expect(await promtool(tests)).toContain('SUCCESS');
});
