import { isCounter, TYPE_LABEL } from './fabricMetrics.ts';
import { type MetricChunk, TIME } from './metricChunk.ts';

type Labels = Readonly<Record<string, string>>;

export interface MetricPoint {
  readonly at: number;
  readonly value: number;
}

/** A counter as its rate per second, a histogram as its mean, or a gauge. A point describes the time since the previous scrape. */
export interface MetricSeries {
  /** The labels of the node. */
  readonly target: Labels;
  readonly name: string;
  readonly labels: Labels;
  readonly how: 'rate' | 'mean' | 'gauge';
  readonly points: readonly MetricPoint[];
}

/** The name and the labels in the key of a column. */
export function seriesOfKey(key: string): Pick<MetricSeries, 'name' | 'labels'> {
  const space = key.indexOf(' ');
  return { name: key.slice(0, space), labels: JSON.parse(key.slice(space)) as Labels };
}

/** @param chunks oldest first */
export function* seriesIn(chunks: readonly MetricChunk[]): Generator<MetricSeries> {
  for (const node of new Set(chunks.flatMap(Object.keys))) {
    const parts = chunks.map((chunk) => chunk[node]).filter((part) => part !== undefined);
    const scrapes = parts.flatMap((part) => part[TIME]!.flatMap((at, step) => (at === null ? [] : { at, part, step })));
    const keys = new Set(parts.flatMap(Object.keys));
    const column = (key: string) => scrapes.map(({ part, step }) => part[key]?.[step] ?? NaN);
    const target = JSON.parse(node) as Labels;
    for (const key of keys) {
      const [, name, sum, labels] = /^(\S+?)(_sum)? (.*)$/s.exec(key) ?? [];
      if (name === undefined || (keys.has(`${name.replace(/_count$/, '_sum')} ${labels}`) && name.endsWith('_count'))) {
        continue;
      }
      const own = JSON.parse(labels!) as Labels;
      const how = sum ? 'mean' : isCounter(name, own[TYPE_LABEL]) ? 'rate' : 'gauge';
      const divisors = sum ? column(`${name}_count ${labels}`) : scrapes.map(({ at }) => at / 1000);
      const values = how === 'gauge' ? column(key) : ratiosOf(column(key), divisors);
      const points = scrapes
        .map(({ at }, n) => ({ at, value: values[n]! }))
        .filter(({ value }) => Number.isFinite(value));
      yield { target, name, labels: own, how, points };
    }
  }
}

/** An absent counter is 0, because Fabric omits it until it counts. A reset gives no value. */
function increaseAt(counter: readonly number[], n: number): number {
  const by = (counter[n] || 0) - (counter[n - 1] || 0);
  return n === 0 || by < 0 ? NaN : by;
}

const ratiosOf = (counter: readonly number[], divisor: readonly number[]): number[] =>
  counter.map((_, n) => increaseAt(counter, n) / increaseAt(divisor, n));
