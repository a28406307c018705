import { Counter, type CounterConfiguration, Histogram, type HistogramConfiguration } from 'prom-client';

type Labels<T extends string> = Readonly<Record<T, string>>;

export interface CounterSeries {
  inc(): void;
}

export interface HistogramSeries {
  observe(value: number): void;
}

/**
 * A counter whose callers can keep a reference to a series, a plain number that is added to the counter when metrics are read. prom-client
 * looks up and checks the labels on every update. That takes a microsecond, and a proposal updates a dozen metrics.
 */
export class HeldCounter<T extends string = never> extends Counter<T> {
  readonly #held: (() => void)[];

  constructor(configuration: Omit<CounterConfiguration<T>, 'collect'>) {
    const held: (() => void)[] = [];
    super({ ...configuration, collect: () => held.forEach((tell) => tell()) });
    this.#held = held;
  }

  /** Returns a series for frequently used labels. Call it once and keep the result. */
  held(labels: Labels<T>): CounterSeries {
    let count = 0;
    this.#held.push(() => {
      if (count > 0) {
        this.inc(labels, count);
        count = 0;
      }
    });
    return {
      inc() {
        count++;
      },
    };
  }
}

/** A histogram whose callers can hold a series, for the same reason as with `HeldCounter`. */
export class HeldHistogram<T extends string = never> extends Histogram<T> {
  /** Called for each observation of a held series. */
  onObserved: ((labels: Labels<T>, value: number) => void) | null = null;
  readonly #name: string;
  readonly #bounds: readonly number[];
  readonly #held: Held<T>[] = [];

  constructor(configuration: HistogramConfiguration<T> & { readonly buckets: readonly number[] }) {
    super({ ...configuration, buckets: [...configuration.buckets] });
    this.#name = configuration.name;
    this.#bounds = configuration.buckets;
  }

  /** Returns a series for frequently used labels. Call it once, and observe these labels only through it. */
  held(labels: Labels<T>): HistogramSeries {
    const bounds = this.#bounds;
    const held: Held<T> = { labels, buckets: bounds.map(() => 0), count: 0, sum: 0, exported: null };
    this.#held.push(held);
    return {
      observe: (value) => {
        let at = 0;
        while (at < bounds.length && value > (bounds[at] as number)) {
          at++;
        }
        if (at < bounds.length) {
          held.buckets[at] = (held.buckets[at] as number) + 1;
        }
        held.count++;
        held.sum += value;
        this.onObserved?.(labels, value);
      },
    };
  }

  /** prom-client exports all values through this method, although its types do not declare it. */
  async getForPromString(): Promise<Exported> {
    const others = await allOf.call(this);
    return { ...others, values: [...others.values, ...this.#held.flatMap((one) => this.#export(one))] };
  }

  /** Always the same objects, so that an exporter can cache what does not change. */
  #export(held: Held<T>): readonly ExportedValue[] {
    const { buckets, count, sum } = held;
    if (count === 0) {
      return [];
    }
    const values = (held.exported ??= this.#describe(held));
    let below = 0;
    for (const [index, number] of buckets.entries()) {
      below += number;
      (values[index] as ExportedValue).value = below;
    }
    const [all, total, times] = values.slice(buckets.length) as [ExportedValue, ExportedValue, ExportedValue];
    all.value = count;
    total.value = sum;
    times.value = count;
    return values;
  }

  #describe({ labels: sharedLabels }: Held<T>): readonly ExportedValue[] {
    const metricName = `${this.#name}_bucket`;
    return [
      ...[...this.#bounds, '+Inf'].map((le) => ({ labels: { le }, sharedLabels, value: 0, metricName })),
      { labels: {}, sharedLabels, value: 0, metricName: `${this.#name}_sum` },
      { labels: {}, sharedLabels, value: 0, metricName: `${this.#name}_count` },
    ];
  }
}

interface Held<T extends string> {
  readonly labels: Labels<T>;
  /** Observations per bucket, not cumulative. */
  readonly buckets: number[];
  count: number;
  sum: number;
  /** The exported values, kept for reuse; null before the first export. */
  exported: readonly ExportedValue[] | null;
}

interface ExportedValue {
  readonly labels: Readonly<Record<string, string | number>>;
  readonly sharedLabels: Readonly<Record<string, string>>;
  value: number;
  readonly metricName: string;
}

interface Exported {
  readonly values: readonly ExportedValue[];
}

const { getForPromString: allOf } = Histogram.prototype as unknown as {
  readonly getForPromString: (this: unknown) => Promise<Exported>;
};

/** Keeps one value for each combination of label values, created on first use. */
export class ByLabels<V> {
  /** One level for each label, because joining the values to a key costs more than the look-ups. */
  readonly #root: Level<V> = {};
  readonly #make: (...values: readonly string[]) => V;

  constructor(make: (...values: readonly string[]) => V) {
    this.#make = make;
  }

  /** @param values label values, always the same number and in the same order */
  of(...values: readonly string[]): V {
    let level = this.#root;
    for (const value of values) {
      level.below ??= new Map();
      let below = level.below.get(value);
      if (below === undefined) {
        below = {};
        level.below.set(value, below);
      }
      level = below;
    }
    return (level.made ??= this.#make(...values));
  }
}

interface Level<V> {
  made?: V;
  below?: Map<string, Level<V>>;
}
