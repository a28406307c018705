import { isFabricMetric } from './fabricMetrics.ts';
import type { MetricSample } from './prometheusText.ts';

/** A series keeps one sample for each step. */
export const STEP_MS = 10_000;
export const CHUNK_MS = 30 * STEP_MS;
export const KEPT_HOURS = 6;
export const KEPT_MS = KEPT_HOURS * 3_600_000;
export const MAX_SERIES = 10_000;
const MAX_KEY_LENGTH = 1000;
/** These labels describe the scraped node. All other labels distinguish its series. */
const TARGET_LABELS = new Set(['node', 'msp', 'kind', 'instance', 'job', 'pod']);

/** The columns of one node by series, with a value for each step. A series is its name, a space, and its labels as JSON. */
export type Columns = Record<string, (number | null)[]>;
/** The column with the times of the scrapes. */
export const TIME = 'time';
/** The samples of `CHUNK_MS`, by the labels of their node as JSON. A stored format. */
export type MetricChunk = Record<string, Columns>;

export const isFabricNode = (columns: Columns): boolean => Object.keys(columns).some(isFabricMetric);

/** Sorts samples of any order into chunks, and keeps the latest `KEPT_MS`. */
export class ChunkBuilder {
  /** By start time. */
  readonly chunks = new Map<number, MetricChunk>();
  readonly #series = new Set<string>();
  #latest = -Infinity;

  /** Returns a function that adds a sample to the series; null if there are too many series, or if its labels are too long. */
  series({ name, labels }: Omit<MetricSample, 'value'>): ((at: number, value: number) => void) | null {
    const names = Object.keys(labels).toSorted();
    const { ofNode = [], own = [] } = Object.groupBy(names, (one) => (TARGET_LABELS.has(one) ? 'ofNode' : 'own'));
    const [target, key] = [JSON.stringify(labels, ofNode), `${name} ${JSON.stringify(labels, own)}`];
    const id = target + key;
    if (id.length > MAX_KEY_LENGTH || (this.#series.size >= MAX_SERIES && !this.#series.has(id))) {
      return null;
    }
    this.#series.add(id);
    return (at, value) => {
      const chunk = Number.isFinite(value) ? this.#chunkAt(at - (at % CHUNK_MS)) : undefined;
      if (chunk !== undefined) {
        const columns = (chunk[target] ??= {});
        const step = Math.floor((at % CHUNK_MS) / STEP_MS);
        (columns[TIME] ??= [])[step] = at;
        (columns[key] ??= [])[step] = Math.round(value * 10_000) / 10_000;
      }
    };
  }

  #chunkAt(from: number): MetricChunk | undefined {
    if (!this.chunks.has(from) && from > this.#latest - KEPT_MS) {
      this.#latest = Math.max(this.#latest, from);
      this.chunks.set(from, {});
      for (const old of this.chunks.keys().filter((start) => start <= this.#latest - KEPT_MS)) {
        this.chunks.delete(old);
      }
    }
    return this.chunks.get(from);
  }
}
