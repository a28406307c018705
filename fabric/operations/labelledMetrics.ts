import { Counter, Gauge, Histogram, type Registry } from 'prom-client';
import { HeldCounter, HeldHistogram } from './heldSeries.ts';

/** The default buckets of Prometheus, in seconds, which most of Fabric's histograms have. */
const BUCKETS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

/** Registers metrics that have the same labels, and whose names start with the prefix. */
export function labelledMetrics<Label extends string>(registry: Registry, labelNames: readonly Label[], prefix = '') {
  const named = (name: string, help: string) => ({ name: prefix + name, help, labelNames, registers: [registry] });
  return {
    gauge: (name: string, help: string) => new Gauge(named(name, help)),
    counter: (name: string, help: string) => new Counter(named(name, help)),
    histogram: (name: string, help: string) => new Histogram(named(name, help)),
    heldCounter: (name: string, help: string) => new HeldCounter(named(name, help)),
    heldHistogram: (name: string, help: string) => new HeldHistogram({ ...named(name, help), buckets: BUCKETS }),
  };
}

type ChannelMetric = Gauge<'channel'> | Counter<'channel'> | HeldCounter<'channel'> | HeldHistogram<'channel'>;

type Series<Metric> = Metric extends { held(labels: never): infer Held }
  ? Held
  : Metric extends Gauge<'channel'>
    ? { set(value: number): void }
    : { inc(by?: number): void };

/** One channel's series of each metric. As in Fabric, a series is exported only after its first value. */
export function seriesOf<Metrics extends Record<string, ChannelMetric>>(metrics: Metrics, channel: string) {
  const of = (metric: ChannelMetric) => ('held' in metric ? metric.held({ channel }) : metric.labels(channel));
  const series = Object.entries(metrics).map(([key, metric]) => [key, of(metric)]);
  return Object.fromEntries(series) as { readonly [Key in keyof Metrics]: Series<Metrics[Key]> };
}
