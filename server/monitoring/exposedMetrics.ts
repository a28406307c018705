import { compareText } from '#base/compareText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Panel, PanelUnit } from '#diagnosis/metricPanels.ts';
import { isCounter } from '#trace/metrics/fabricMetrics.ts';
import type { MetricMetadata, MetricSample } from '#trace/metrics/prometheusText.ts';

export const METRIC_TYPES = ['counter', 'gauge', 'histogram'] as const;
/** The most metrics that are listed for a node. Go's nodes have about 120. */
export const MAX_METRICS = 2000;
const MAX_HELP = 300;

/** A metric that a node exposes. A summary counts as a histogram, because both have a sum and a count. */
export interface ExposedMetric {
  readonly name: string;
  readonly type: (typeof METRIC_TYPES)[number];
  readonly help: string;
  /** The labels by which its series can be told apart. */
  readonly labels: readonly string[];
}

const PART = /_(?:sum|count|bucket)$/;
const OF_DISTRIBUTION = new Set(['le', 'quantile']);

/** Groups series into metrics, sorted by name. Without a declared type, the name decides. */
export function exposedIn(
  series: readonly Omit<MetricSample, 'value'>[],
  metadata: ReadonlyMap<string, MetricMetadata>,
): ExposedMetric[] {
  const names = new Set(series.map(({ name }) => name));
  const isHistogram = (name: string) => names.has(`${name}_sum`) && names.has(`${name}_count`);
  const labelsOf = new Map<string, Set<string>>();
  for (const { name, labels } of series) {
    const stem = name.replace(PART, '');
    const known = getOrMake(labelsOf, isHistogram(stem) ? stem : name, () => new Set<string>());
    Object.keys(labels).forEach((label) => known.add(label));
  }
  return [...labelsOf]
    .toSorted(([a], [b]) => compareText(a, b))
    .slice(0, MAX_METRICS)
    .map(([name, labels]) => {
      const { type, help = '' } = metadata.get(name) ?? {};
      return {
        name,
        type: isHistogram(name) ? 'histogram' : isCounter(name, type) ? 'counter' : 'gauge',
        help: help.slice(0, MAX_HELP),
        labels: [...(isHistogram(name) ? labels.difference(OF_DISTRIBUTION) : labels)].toSorted(),
      };
    });
}

/** Fabric's durations are in seconds, although their names rarely say so. */
const DURATION = /_(?:seconds|duration|time|latency)(?:_|$)/;

function unitOf(name: string, how: Panel['how']): PanelUnit {
  if (how === 'rate') {
    return 'perSecond';
  }
  const isDuration = how === 'mean' ? DURATION.test(name) : /(?<!_time)_seconds$/.test(name);
  return /_bytes(?:_|$)/.test(name) ? 'bytes' : isDuration ? 'seconds' : 'count';
}

/** Shows a counter as its rate, and a histogram as its mean or as the rate of its observations. */
export function panelOf({ name, type }: ExposedMetric, by: string | null, statistic: 'mean' | 'rate' = 'mean'): Panel {
  const how = type === 'histogram' ? statistic : type === 'counter' ? 'rate' : 'gauge';
  const metric = type === 'histogram' && how === 'rate' ? `${name}_count` : name;
  return { id: name, title: [name, name], unit: unitOf(name, how), metric, how, by };
}
