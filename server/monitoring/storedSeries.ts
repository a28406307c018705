import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { DIAGNOSED_METRICS, isCounter, isUnknownMetric, TYPE_LABEL } from '#trace/metrics/fabricMetrics.ts';
import { ChunkBuilder } from '#trace/metrics/metricChunk.ts';
import { type MetricSample, parseSamples } from '#trace/metrics/prometheusText.ts';

/** The most series of a node that are stored of the metrics outside Fabric's families. */
export const MAX_UNKNOWN_SERIES = 100;

type Series = Omit<MetricSample, 'value'>;
type Samples = readonly (readonly [at: number, value: number])[];

/** Every scrape has the same few hundred names, on thousands of lines. */
const SORTS = new BoundedMap<string, 'known' | 'unknown' | 'dropped'>(4096);
const sortOf = (name: string) =>
  SORTS.get(name) ??
  // The name is copied, because a substring would keep the whole response in memory.
  getOrMake(SORTS, Buffer.from(name).toString(), () =>
    DIAGNOSED_METRICS.has(name) ? 'known' : isUnknownMetric(name) ? 'unknown' : 'dropped',
  );
const WANTED = { has: (name: string) => sortOf(name) !== 'dropped' };

/** Chooses the series of one save. Unknown metrics come last and are limited for each node, so that they displace no known one. */
export class StoredSeries {
  readonly #builder = new ChunkBuilder();
  readonly #unknown = new Map<string, (readonly [Series, Samples])[]>();

  addScrape(node: string, at: number, text: string): void {
    const types = new Map(
      Array.from(text.matchAll(/^# TYPE (\S+) (counter|gauge)$/gm), ([, name, type]) => [name, type]),
    );
    for (const { name, labels, value } of parseSamples(text, WANTED)) {
      const type = types.get(name);
      const isMisnamed = type !== undefined && isCounter(name) !== (type === 'counter');
      this.add(node, { name, labels: isMisnamed ? { ...labels, [TYPE_LABEL]: type } : labels }, [[at, value]]);
    }
  }

  add(node: string, series: Series, samples: Samples): void {
    const sort = sortOf(series.name);
    if (sort === 'known') {
      this.#store(node, series, samples);
    } else if (sort === 'unknown') {
      const own = getOrMake(this.#unknown, node, () => []);
      if (own.length < MAX_UNKNOWN_SERIES) {
        own.push([series, samples]);
      }
    }
  }

  finish(): ChunkBuilder {
    for (const [node, own] of this.#unknown) {
      own.forEach(([series, samples]) => this.#store(node, series, samples));
    }
    return this.#builder;
  }

  #store(node: string, { name, labels }: Series, samples: Samples): void {
    const add = this.#builder.series({ name, labels: { ...labels, node } });
    samples.forEach(([at, value]) => add?.(at, value));
  }
}
