import { DROPPED_METRICS, KEPT_METRICS } from '#trace/metrics/fabricMetrics.ts';
import type { ChunkBuilder } from '#trace/metrics/metricChunk.ts';
import type { NodeRef } from '../metricsSource.ts';
import { TARGET_LABELS, targetOf } from '../nodes/nodeLabels.ts';
import type { PrometheusClient } from './prometheusClient.ts';
import { Vector } from './prometheusHeights.ts';
import { Matrix } from './prometheusSource.ts';

/**
 * Adds the nodes' raw samples of the last `rangeMs`. Each node has its own query, which keeps the responses small.
 * @throws MonitoringError
 */
export async function prometheusSamples(
  client: PrometheusClient,
  nodes: readonly NodeRef[],
  rangeMs: number,
  builder: ChunkBuilder,
): Promise<void> {
  const { result } = (await client.get('/api/v1/query', { query: 'timestamp(fabric_version)' }, Vector)).data;
  const seen = result.map(({ metric, value }) => ({ labels: metric, seen: Number(value[1]) }));
  for (const [target, [node]] of Map.groupBy(nodes, (one) => targetOf(one, seen))) {
    if (target === null) {
      continue;
    }
    const matchers = TARGET_LABELS.map((name) => `${name}=${JSON.stringify(target.labels[name] ?? '')}`).join();
    const query = `{__name__=~"${KEPT_METRICS}",__name__!~"${DROPPED_METRICS}",${matchers}}[${rangeMs}ms]`;
    for (const { metric, values } of (await client.get('/api/v1/query', { query }, Matrix)).data.result) {
      const { __name__: name = '', ...labels } = metric;
      const add = builder.series({ name, labels: { ...labels, node: node!.id } });
      values.forEach(([seconds, value]) => add?.(Math.round(seconds * 1000), Number(value)));
    }
  }
}
