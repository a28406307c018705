import { DROPPED_METRICS } from '#trace/metrics/fabricMetrics.ts';
import type { NodeRef } from '../metricsSource.ts';
import { TARGET_LABELS, targetOf } from '../nodes/nodeLabels.ts';
import type { StoredSeries } from '../storedSeries.ts';
import type { PrometheusClient } from './prometheusClient.ts';
import { Vector } from './prometheusHeights.ts';
import { Matrix } from './prometheusSource.ts';

/** Most of the series that FTL would discard anyway. */
const RUNTIME = '(go_(gc|memstats|sched)|nodejs|promhttp|scrape|ftl)_.+';

/**
 * Adds the nodes' raw samples of the last `rangeMs`. Each node has its own query, which keeps the responses small.
 * @throws MonitoringError
 */
export async function prometheusSamples(
  client: PrometheusClient,
  nodes: readonly NodeRef[],
  rangeMs: number,
  series: StoredSeries,
): Promise<void> {
  const { result } = (await client.get('/api/v1/query', { query: 'timestamp(fabric_version)' }, Vector)).data;
  const seen = result.map(({ metric, value }) => ({ labels: metric, seen: Number(value[1]) }));
  for (const [target, [node]] of Map.groupBy(nodes, (one) => targetOf(one, seen))) {
    if (target === null) {
      continue;
    }
    const matchers = TARGET_LABELS.map((name) => `${name}=${JSON.stringify(target.labels[name] ?? '')}`).join();
    const query = `{__name__=~".+",__name__!~"${DROPPED_METRICS}|${RUNTIME}",${matchers}}[${rangeMs}ms]`;
    for (const { metric, values } of (await client.get('/api/v1/query', { query }, Matrix)).data.result) {
      const { __name__: name = '', ...labels } = metric;
      const samples = values.map(([seconds, value]) => [Math.round(seconds * 1000), Number(value)] as const);
      series.add(node!.id, { name, labels }, samples);
    }
  }
}
