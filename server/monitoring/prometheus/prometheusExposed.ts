import { z } from 'zod';
import { type ExposedMetric, exposedIn } from '../exposedMetrics.ts';
import type { PrometheusClient } from './prometheusClient.ts';
import { Vector } from './prometheusHeights.ts';

const Metadata = z.object({ data: z.record(z.string(), z.array(z.object({ type: z.string(), help: z.string() }))) });
const MAX_SERIES = 20_000;

/**
 * The metrics that a target has exposed in the last hour.
 * @throws MonitoringError
 */
export async function prometheusExposed(client: PrometheusClient, selector: string): Promise<ExposedMetric[]> {
  // Buckets are most of the series, and the sum of a histogram has all its other labels.
  const query = `last_over_time(${selector.replace('{', '{__name__=~".+",le="",')}[1h])`;
  const [{ data }, metadata] = await Promise.all([
    client.get('/api/v1/query', { query, limit: String(MAX_SERIES) }, Vector),
    // Not every store has metadata. The names then tell the types.
    client.get('/api/v1/metadata', { limit_per_metric: '1' }, Metadata).catch(() => ({ data: {} })),
  ]);
  // Prometheus adds the labels of `up` to every series of the target.
  const ofTarget = new Set(
    data.result.flatMap(({ metric }) => (metric['__name__'] === 'up' ? Object.keys(metric) : [])),
  );
  const series = data.result.map(({ metric: { __name__: name = '', ...labels } }) => ({
    name,
    labels: Object.fromEntries(Object.entries(labels).filter(([label]) => !ofTarget.has(label))),
  }));
  const declared = Object.entries<z.infer<typeof Metadata>['data'][string]>(metadata.data);
  return exposedIn(series, new Map(declared.map(([name, [first = {}]]) => [name, first])));
}
