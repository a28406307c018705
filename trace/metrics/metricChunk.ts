import { isFabricMetric } from './fabricMetrics.ts';
import type { MetricSample } from './prometheusText.ts';

/** A series keeps one sample for each step. */
export const STEP_MS = 10_000;
export const CHUNK_MS = 30 * STEP_MS;
export const KEPT_HOURS = 6;
export const KEPT_MS = KEPT_HOURS * 3_600_000;
/** The number of chunks that FTL keeps. They need not be consecutive, so that a dump of yesterday fits beside a dump of today. */
export const MAX_CHUNKS = KEPT_MS / CHUNK_MS;
export const MAX_SERIES = 10_000;
export const MAX_KEY_LENGTH = 1000;
/** These labels describe the scraped node. All other labels distinguish its series. */
const TARGET_LABELS = new Set(['node', 'msp', 'kind', 'instance', 'job', 'pod']);

/** The columns of one node by series, with a value for each step. A series is its name, a space, and its labels as JSON. */
export type Columns = Record<string, (number | null)[]>;
/** The column with the times of the scrapes. */
export const TIME = 'time';
/** The samples of `CHUNK_MS`, by the labels of their node as JSON. A stored format. */
export type MetricChunk = Record<string, Columns>;

export const isFabricNode = (columns: Columns): boolean => Object.keys(columns).some(isFabricMetric);

/**
 * Puts a value into a step of a column. A step keeps its highest value, so that the result does not depend on the order of the samples. For
 * times and counters, that is the latest value.
 */
export function addToStep(column: Columns[string], step: number, value: number): void {
  column[step] = Math.max(value, column[step] ?? value);
}

/** Returns the start times of the chunks that do not fit, because FTL keeps only the latest `MAX_CHUNKS`. */
export const surplusOf = (starts: Iterable<number>): number[] =>
  [...new Set(starts)].toSorted((a, b) => b - a).slice(MAX_CHUNKS);

/** Sorts samples of any order into chunks, and keeps the latest `MAX_CHUNKS`. */
export class ChunkBuilder {
  /** By start time. */
  readonly chunks = new Map<number, MetricChunk>();
  /** The start times of the chunks that did not fit. */
  readonly droppedChunks = new Set<number>();
  readonly #series = new Set<string>();
  #droppedSeries = 0;

  /** How often `series` has refused a series. */
  get droppedSeries(): number {
    return this.#droppedSeries;
  }

  /** Returns a function that adds a sample to the series; null if there are too many series, or if its labels are too long. */
  series({ name, labels }: Omit<MetricSample, 'value'>): ((at: number, value: number) => void) | null {
    const names = Object.keys(labels).toSorted();
    const { ofNode = [], own = [] } = Object.groupBy(names, (one) => (TARGET_LABELS.has(one) ? 'ofNode' : 'own'));
    const [target, key] = [JSON.stringify(labels, ofNode), `${name} ${JSON.stringify(labels, own)}`];
    const id = target + key;
    if (id.length > MAX_KEY_LENGTH || (this.#series.size >= MAX_SERIES && !this.#series.has(id))) {
      this.#droppedSeries++;
      return null;
    }
    this.#series.add(id);
    return (at, value) => {
      const chunk = Number.isFinite(value) ? this.#chunkAt(at - (at % CHUNK_MS)) : undefined;
      if (chunk !== undefined) {
        const columns = (chunk[target] ??= {});
        const step = Math.floor((at % CHUNK_MS) / STEP_MS);
        addToStep((columns[TIME] ??= []), step, at);
        addToStep((columns[key] ??= []), step, Math.round(value * 10_000) / 10_000);
      }
    };
  }

  #chunkAt(from: number): MetricChunk | undefined {
    if (!this.chunks.has(from) && !this.droppedChunks.has(from)) {
      this.chunks.set(from, {});
      for (const old of surplusOf(this.chunks.keys())) {
        this.chunks.delete(old);
        this.droppedChunks.add(old);
      }
    }
    return this.chunks.get(from);
  }
}
