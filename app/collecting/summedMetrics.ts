import type { Registry } from 'prom-client';

interface Sample {
  readonly labels: Readonly<Record<string, string | number>>;
  readonly value: number;
  /** The name of a histogram's bucket, sum or count series. */
  readonly metricName?: string;
}

/** A metric as prom-client returns it. */
export interface MetricValues {
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  readonly values: readonly Sample[];
}

/** Adds up the metrics of successive collectors, so that counters do not reset when the collector moves to another thread. */
export class SummedMetrics {
  readonly #read: () => Promise<readonly MetricValues[]>;
  /** The summed metrics of the collectors that have stopped. */
  readonly #earlier = new Map<string, readonly Sample[]>();
  #latest: readonly MetricValues[] = [];

  /** @param read the values of the running collector; none between two collectors */
  constructor(read: () => Promise<readonly MetricValues[]>) {
    this.#read = read;
  }

  /** Declares the metrics that the running collector has. */
  async registerIn(registry: Registry): Promise<void> {
    this.#latest = await this.#read();
    let reading: Promise<void> = Promise.resolve();
    for (const [index, { name, help, type }] of this.#latest.entries()) {
      const get = async (): Promise<MetricValues> => {
        // A scrape reads the metrics in order, so one call to the collector's thread, made for the first metric, serves them all.
        await (index === 0 ? (reading = this.#update()) : reading);
        return { name, help, type, values: this.#sum(name) };
      };
      registry.registerMetric({ name, help, type, get } as never);
    }
  }

  /** @param last the final values of a collector; by default the latest known ones, because its thread has failed */
  retire(last: readonly MetricValues[] = this.#latest): void {
    this.#latest = last;
    for (const { name } of last.filter(({ type }) => type !== 'gauge')) {
      this.#earlier.set(name, this.#sum(name));
    }
    this.#latest = [];
  }

  async #update(): Promise<void> {
    const before = this.#latest;
    const values = await this.#read().catch(() => []);
    // The collector may have stopped in the meantime, and its values must not be counted twice.
    if (values.length > 0 && this.#latest === before) {
      this.#latest = values;
    }
  }

  #sum(name: string): Sample[] {
    const current = this.#latest.find((metric) => metric.name === name)?.values ?? [];
    const sums = new Map<string, Sample>();
    for (const sample of [...(this.#earlier.get(name) ?? []), ...current]) {
      const key = JSON.stringify([sample.metricName, sample.labels]);
      sums.set(key, { ...sample, value: sample.value + (sums.get(key)?.value ?? 0) });
    }
    return [...sums.values()];
  }
}
