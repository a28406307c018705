import { metricsCatalogue, type MetricDescription, type NodeKind } from '#node/operations/metricsCatalogue.ts';
import { statsdName } from '#node/operations/statsdName.ts';

/** A metric of Fabric's nodes, from its metrics reference. */
export interface FabricMetric {
  readonly name: string;
  readonly type: string;
  readonly labels: readonly string[];
  /** Name in StatsD, with labels as `%{label}`. */
  readonly statsd: string;
  readonly nodes: readonly NodeKind[];
  /** As exported by recorded nodes. */
  readonly buckets?: readonly number[];
}

/** Why nodes do not export some of Fabric's metrics, by name prefix. */
export const ABSENT: readonly (readonly [string, string])[] = [
  ['endorser_chaincode_instantiation_failures', 'the lifecycle before 2.0 is not supported'],
];

/** Names that Prometheus client libraries share. */
const COMMON = /^(?:process|nodejs)_/;

/** `docs/nodes/metrics.md`. @param fabric all metrics of Fabric's nodes */
export function metricsPage(fabric: readonly FabricMetric[]): string {
  const all = metricsCatalogue();
  const names = new Set(fabric.map(({ name }) => name));
  const theirs = all.filter(({ name }) => names.has(name));
  const ours = all.filter(({ name }) => !names.has(name) && !COMMON.test(name));
  const absent = fabric.filter(({ name }) => !all.some((one) => one.name === name));
  return `<!-- Made by \`npm run docs\` from what the nodes declare; a test proves it current. -->
# Metrics of peers and orderers

FTL's own nodes serve metrics at \`/metrics\` of the operations service if \`metrics.provider\` is \`prometheus\`, or send them to StatsD if it is \`statsd\`. They have the names, types and labels of Fabric 3.1.6, so dashboards and alerts for Fabric work. Additional metrics begin with \`ftl_\`.

In StatsD, label values follow the name in the given order, with \`_\` for \`.\`, \`|\`, \`:\` and spaces. Durations are in seconds.

## Metrics of Fabric

${table(theirs)}

Differences: \`chaincode_shim_…\` does not count system chaincodes. \`chaincode_launch_…\` counts a chaincode from its first call on, not from the commit of its definition.

## Additional metrics

${table(ours)}

\`process_…\` and \`nodejs_…\` are the default metrics of prom-client. There are no \`go_…\` and \`promhttp_…\`.

## Missing metrics of Fabric

| reason | metrics |
| --- | --- |
${Array.from(
  Map.groupBy(absent, ({ name }) => missingReason(name) ?? ''),
  ([reason, same]) => `| ${reason} | ${same.map(({ name }) => `\`${name}\``).join(', ')} |`,
).join('\n')}
`;
}

export function missingReason(name: string): string | null {
  return ABSENT.find(([begin]) => name.startsWith(begin))?.[1] ?? null;
}

function table(metrics: readonly MetricDescription[]): string {
  const rows = metrics.map(({ name, type, labels, help, nodes }) => {
    const bucket = statsdName(name, [], {});
    const cells = [`\`${name}\``, type, labels.join(', '), nodes.join(', '), help, `\`${bucket}\``];
    return `| ${cells.join(' | ')} |`;
  });
  return ['| name | type | labels | nodes | meaning | StatsD |', '| --- | --- | --- | --- | --- | --- |', ...rows].join(
    '\n',
  );
}
