import type { PanelLines, RangeQuery } from '../metricsSource.ts';
import { firstLines, timesOf } from '../panelLines.ts';
import { type Panel, WINDOW_S } from '#diagnosis/metricPanels.ts';
import type { MetricSample } from '#trace/metrics/prometheusText.ts';

/** Number of scrapes after which a value is stale. */
const STALE_AFTER = 3;
/** The limit per node. A series is one metric with one label value; a busy peer has about forty. */
export const MAX_NODE_SERIES = 250;
/** The limit for all nodes together. It takes 58 MB for an hour of scrapes every 5 s. */
export const MAX_SERIES = 10_000;
const MAX_LABEL = 256;

/** Limits the number of series of all nodes together. */
export class SeriesBudget {
  #left: number;

  constructor(limit = MAX_SERIES) {
    this.#left = limit;
  }

  get left(): number {
    return this.#left;
  }

  take(): boolean {
    if (this.#left <= 0) {
      return false;
    }
    this.#left--;
    return true;
  }

  giveBack(count: number): void {
    this.#left += count;
  }
}

interface Ring {
  readonly values: Float64Array;
  /** Number of the last scrape that contained the series. */
  last: number;
}

type Series = Pick<Panel, 'metric' | 'how' | 'by'>;

/** The names of the samples that the panels need. */
export function samplesOf(panels: readonly Series[]): Set<string> {
  return new Set(
    panels.flatMap(({ metric, how }) => (how === 'mean' ? [`${metric}_sum`, `${metric}_count`] : [metric])),
  );
}

/**
 * The recent samples of one node that the panels need, summed by the panel's label. Each series is a ring buffer of fixed length, which
 * bounds the memory.
 */
export class SampleHistory {
  readonly #by: ReadonlyMap<string, string | null>;
  readonly #intervalMs: number;
  readonly #times: Float64Array;
  readonly #series = new Map<string, Map<string, Ring>>();
  readonly #budget: SeriesBudget;
  #count = 0;
  #written = 0;

  /** @param length number of scrapes to keep */
  constructor(
    panels: readonly Series[],
    length: number,
    intervalMs: number,
    budget: SeriesBudget = new SeriesBudget(),
  ) {
    this.#by = new Map(panels.flatMap((panel) => [...samplesOf([panel])].map((name) => [name, panel.by])));
    this.#intervalMs = intervalMs;
    this.#times = new Float64Array(length).fill(Number.NaN);
    this.#budget = budget;
  }

  /** Number of series. */
  get size(): number {
    return this.#count;
  }

  /** Time of the oldest scrape; null before the first. */
  get since(): number | null {
    if (this.#written === 0) {
      return null;
    }
    return this.#times[this.#slot(Math.max(0, this.#written - this.#times.length))] as number;
  }

  /**
   * Adds a scrape. If the clock was set back, clears the history, which would be in the future.
   * @returns the number of samples that were dropped because there are too many series
   */
  add(at: number, samples: Iterable<MetricSample>): number {
    if (this.#written > 0 && at <= (this.#times[this.#slot(this.#written - 1)] as number)) {
      this.clear();
    }
    const slot = this.#slot(this.#written);
    this.#times[slot] = at;
    for (const rings of this.#series.values()) {
      for (const { values } of rings.values()) {
        values[slot] = Number.NaN;
      }
    }
    let cut = 0;
    let pruned = false;
    for (const { name, labels, value } of samples) {
      const by = this.#by.get(name);
      if (by === undefined || !Number.isFinite(value)) {
        continue;
      }
      const label = by === null ? '' : (labels[by] ?? '');
      let ring = this.#ring(name, label);
      if (ring === null && !pruned) {
        // At most once per scrape: removes series without recent samples.
        this.#prune();
        pruned = true;
        ring = this.#ring(name, label);
      }
      if (ring === null) {
        cut++;
        continue;
      }
      const before = ring.values[slot] as number;
      ring.values[slot] = Number.isNaN(before) ? value : before + value;
      ring.last = this.#written;
    }
    this.#written++;
    if (this.#written % this.#times.length === 0) {
      this.#prune();
    }
    return cut;
  }

  /** Removes all series and returns them to the budget. */
  clear(): void {
    this.#budget.giveBack(this.#count);
    this.#count = 0;
    this.#written = 0;
    this.#series.clear();
    this.#times.fill(Number.NaN);
  }

  /** The panel's lines that have values, sorted by name. */
  lines(panel: Panel, query: RangeQuery): PanelLines {
    const { metric, how } = panel;
    const times = timesOf(query);
    const names = [...(this.#series.get(how === 'mean' ? `${metric}_count` : metric)?.keys() ?? [])];
    const lines = names
      .toSorted()
      .map((name) => ({
        name,
        points: times.map((at) => [at, this.#valueAt(metric, how, name, at, query.stepMs)] as const),
      }))
      .filter(({ points }) => points.some(([, value]) => value !== null));
    return firstLines(panel, lines);
  }

  /** The gauge at that time or shortly before, by label value. */
  gaugeAt(metric: string, at: number): Map<string, number> {
    const found = new Map<string, number>();
    for (const name of this.#series.get(metric)?.keys() ?? []) {
      const value = this.#valueAt(metric, 'gauge', name, at, this.#intervalMs);
      if (value !== null) {
        found.set(name, value);
      }
    }
    return found;
  }

  /** The gauge at the last scrape by label value, and the time of the scrape; null before the first. */
  lastGauges(metric: string): { readonly at: number | null; readonly values: ReadonlyMap<string, number> } {
    const values = new Map<string, number>();
    if (this.#written === 0) {
      return { at: null, values };
    }
    const slot = this.#slot(this.#written - 1);
    for (const [name, ring] of this.#series.get(metric) ?? []) {
      const value = ring.values[slot] as number;
      if (!Number.isNaN(value)) {
        values.set(name, value);
      }
    }
    return { at: this.#times[slot] as number, values };
  }

  /** The counter's increase since that time, or since the oldest scrape. An absent counter is 0, because Fabric omits it until then. */
  increaseSince(metric: string, name: string, since: number): number {
    const ring = this.#series.get(metric)?.get(name)?.values;
    let [by, later] = [0, 0];
    for (const slot of this.#before(Infinity)) {
      const value = ring?.[slot] || 0;
      by += later >= value ? later - value : later;
      later = value;
      if ((this.#times[slot] as number) <= since) {
        break;
      }
    }
    return by;
  }

  #valueAt(metric: string, how: Panel['how'], name: string, at: number, stepMs: number): number | null {
    if (how === 'gauge') {
      return this.#gauge(this.#series.get(metric)?.get(name)?.values, at, stepMs);
    }
    if (how === 'rate') {
      return this.#increase(this.#series.get(metric)?.get(name)?.values, at, stepMs)?.perSecond ?? null;
    }
    const sum = this.#increase(this.#series.get(`${metric}_sum`)?.get(name)?.values, at, stepMs);
    const count = this.#increase(this.#series.get(`${metric}_count`)?.get(name)?.values, at, stepMs);
    return sum === null || count === null || count.by === 0 ? null : sum.by / count.by;
  }

  #gauge(ring: Float64Array | undefined, at: number, stepMs: number): number | null {
    const oldest = at - Math.max(STALE_AFTER * this.#intervalMs, stepMs);
    for (const slot of this.#before(at)) {
      if ((this.#times[slot] as number) <= oldest) {
        return null;
      }
      const value = ring?.[slot] ?? Number.NaN;
      if (!Number.isNaN(value)) {
        return value;
      }
    }
    return null;
  }

  /** The counter's increase in the last minute, or in the step if that is longer. Handles counter resets after a restart of the node. */
  #increase(
    ring: Float64Array | undefined,
    at: number,
    stepMs: number,
  ): { readonly by: number; readonly perSecond: number } | null {
    // A node without a recent sample gets no rate, even though the window still holds its last scrapes.
    if (ring === undefined || this.#gauge(ring, at, stepMs) === null) {
      return null;
    }
    const begin = at - Math.max(WINDOW_S * 1000, stepMs);
    let by = 0;
    let later = Number.NaN;
    let last = Number.NaN;
    let first = Number.NaN;
    for (const slot of this.#before(at)) {
      const time = this.#times[slot] as number;
      if (time < begin) {
        break;
      }
      const value = ring[slot] as number;
      if (Number.isNaN(value)) {
        continue;
      }
      if (Number.isNaN(last)) {
        last = time;
      } else {
        by += later >= value ? later - value : later;
      }
      [later, first] = [value, time];
    }
    return first < last ? { by, perSecond: (by * 1000) / (last - first) } : null;
  }

  /** Slots of the scrapes up to that time, the latest first. */
  *#before(at: number): Generator<number> {
    const oldest = Math.max(0, this.#written - this.#times.length);
    // Binary search for the last scrape up to that time.
    let [low, high] = [oldest, this.#written];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#times[this.#slot(middle)] as number) <= at) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    for (let index = low - 1; index >= oldest; index--) {
      yield this.#slot(index);
    }
  }

  #slot(index: number): number {
    return index % this.#times.length;
  }

  #ring(name: string, label: string): Ring | null {
    const rings = this.#series.get(name);
    const known = rings?.get(label);
    if (known !== undefined) {
      return known;
    }
    if (this.#count >= MAX_NODE_SERIES || label.length > MAX_LABEL || !this.#budget.take()) {
      return null;
    }
    this.#count++;
    // The label is copied, because a substring would keep the whole response in memory.
    const own = Buffer.from(label).toString();
    const ring = { values: new Float64Array(this.#times.length).fill(Number.NaN), last: this.#written };
    if (rings === undefined) {
      this.#series.set(name, new Map([[own, ring]]));
    } else {
      rings.set(own, ring);
    }
    return ring;
  }

  /** Removes series without samples in the kept scrapes. */
  #prune(): void {
    const before = this.#count;
    for (const rings of this.#series.values()) {
      for (const [label, { last }] of rings) {
        if (last >= this.#written - this.#times.length) {
          continue;
        }
        rings.delete(label);
        this.#count--;
      }
    }
    this.#budget.giveBack(before - this.#count);
  }
}
