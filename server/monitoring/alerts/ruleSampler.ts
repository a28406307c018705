import { hostname } from 'node:os';
import type { Registry } from 'prom-client';
import { isDue } from '#base/isDue.ts';
import { type MetricSample, parseSamples } from '#trace/metrics/prometheusText.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';
import type { SeriesStore } from '../promql/seriesStore.ts';
import type { Scraped } from '../scraping/scraped.ts';

/** The `scrape_interval` of grafana/prometheus/prometheus.yml. */
const SAMPLE_MS = 15_000;
/** A node with more samples gives none, because a part of them could raise a false alert. A peer has about 30 for each channel. */
const MAX_SAMPLES = 3000;
const MAX_LABEL = 256;

type Labels = MetricSample['labels'];

const sample = (name: string, value: number): MetricSample => ({ name, labels: {}, value });
const labelsOf = ({ node, msp, kind }: NodeTarget): Labels => ({ job: 'fabric', instance: node, node, msp, kind });
const isTooLong = ({ labels }: MetricSample): boolean => Object.values(labels).some(({ length }) => length > MAX_LABEL);

/** Writes the metrics of the nodes and of FTL with the labels that the shipped configuration of Prometheus gives them. */
export class RuleSampler {
  readonly #store: SeriesStore;
  readonly #registries: readonly Registry[];
  /** The last sample of each node. `isRead` is false if it lacks the node's metrics. */
  readonly #nodes = new Map<string, { readonly at: number; readonly isRead: boolean }>();
  #ofFtl: readonly MetricSample[] = [];

  constructor(store: SeriesStore, registries: readonly Registry[]) {
    this.#store = store;
    this.#registries = registries;
  }

  addScrape(target: NodeTarget, at: number, text: string): void {
    const last = this.#nodes.get(target.id);
    if (last === undefined || isDue(last.at, SAMPLE_MS, at)) {
      const samples = parseSamples(text, this.#store)
        .take(MAX_SAMPLES + 1)
        .toArray();
      const isRead = samples.length <= MAX_SAMPLES && !samples.some(isTooLong);
      this.#write(target.id, at, labelsOf(target), isRead ? [...samples, sample('up', 1)] : []);
      this.#nodes.set(target.id, { at, isRead });
    }
  }

  /** Ends the series of nodes that fail, or are no longer targets. */
  addFailures(scraped: readonly Scraped[], now: number): void {
    for (const id of new Set(this.#nodes.keys()).difference(new Set(scraped.map(({ target }) => target.id)))) {
      this.#store.write(id, now, []);
      this.#nodes.delete(id);
    }
    for (const { target } of scraped.filter(({ failure }) => failure !== null && !failure.isStarved)) {
      this.#write(target.id, now, labelsOf(target), [sample('up', 0)]);
      this.#nodes.set(target.id, { at: -Infinity, isRead: false });
    }
  }

  /** Reads only the metrics that rules use, because some others query the store. */
  async addOwnMetrics(startedAt: number, now: number): Promise<void> {
    const texts = this.#registries.flatMap((registry) =>
      registry
        .getMetricsAsArray()
        .filter(({ name }) => name.startsWith('ftl_') && this.#store.has(name))
        .map(({ name }) => registry.getSingleMetricAsString(name).catch(() => '')),
    );
    this.#ofFtl = [...parseSamples((await Promise.all(texts)).join('\n'), this.#store)];
    const process = [sample('up', 1), sample('process_start_time_seconds', startedAt / 1000)];
    this.#write('ftl', now, { job: 'ftl', instance: hostname() }, [...this.#ofFtl, ...process]);
  }

  hasMetricsOf({ target, failure }: Scraped): boolean {
    return failure === null && this.#nodes.get(target.id)?.isRead !== false;
  }

  /** Whether this process exports the metric. Another server on the same store may be the one that collects. */
  exports(metric: string): boolean {
    return this.#registries.some((registry) => registry.getSingleMetric(metric) !== undefined);
  }

  hasProbeOf(metric: string, node: string): boolean {
    return this.#ofFtl.some(({ name, labels }) => name === metric && labels['node'] === node);
  }

  #write(source: string, at: number, target: Labels, samples: readonly MetricSample[]): void {
    const labelled = samples.map(({ name, labels, value }) => ({
      name,
      labels: Object.assign({}, labels, target),
      value,
    }));
    this.#store.write(source, at, labelled);
  }
}
