import { hasSize, type SampleSize, type SliceSample } from '../durationSample.ts';
import { bytesOfSlice, type CountedSlice } from '../sliceTotals.ts';
import { askAbout } from './askAbout.ts';
import type { BlockEdgeReader } from './blockEdgeReader.ts';
import type { Cluster } from './cluster.ts';
import { SliceReader } from './sliceReader.ts';

/** Estimated bytes of all kept slices together. */
const MOST_BYTES = 128 * 2 ** 20;
/** Maximum numbers of slices and of their traces that are read at once. A single slice may have more traces. */
const SLICES_AT_ONCE = 20;
const TRACES_AT_ONCE = 10_000;

/** A time range, divided into buckets. */
export interface SlicedTime {
  /** Selects the traces. */
  readonly filter: readonly object[];
  /** Identifies the filter, apart from its times. */
  readonly name: string;
  /** Start times in microseconds: [from, to). */
  readonly from: number;
  readonly to: number;
  readonly bucketUs: number;
}

/** The traces of a bucket. */
export interface TraceSlice {
  /** Position of the bucket, counted from 1970; null for traces without a start time. */
  readonly bucket: number | null;
  readonly traces: number;
  /** Selects its traces. */
  readonly filter: readonly object[];
  readonly key: string;
  readonly figures: Figures;
}

interface Figures {
  readonly state: string;
  readonly counts: CountedSlice;
  sample: SliceSample | null;
}

interface Bucket {
  readonly key: number;
  readonly doc_count: number;
  readonly revision: { readonly value: number | null };
  readonly until: { readonly value: number | null };
}

/**
 * Reads traces in slices of time, at most one bucket wide, and keeps their figures for the next question. These hold while a slice has the
 * same number of traces, the same highest revision, and the same time at which its next summary expires. Every change of a summary changes
 * one of them.
 */
export class TraceSlices {
  readonly #cluster: Cluster;
  readonly #reader: SliceReader;
  /** The least recently used ones come first. */
  readonly #kept = new Map<string, { readonly figures: Figures; readonly bytes: number }>();
  #bytes = 0;

  constructor(cluster: Cluster, blockEdges: BlockEdgeReader) {
    this.#cluster = cluster;
    this.#reader = new SliceReader(cluster, blockEdges);
  }

  /** Returns the slices that have traces, with their counts. */
  async read(time: SlicedTime): Promise<TraceSlice[]> {
    const { name, from, to, bucketUs } = time;
    const found: TraceSlice[] = [];
    const missing: (Omit<TraceSlice, 'figures'> & { readonly state: string })[] = [];
    for (const { key: begin, doc_count: traces, revision, until } of await this.#buckets(time)) {
      const slice = {
        bucket: begin < 0 ? null : Math.round(begin / bucketUs),
        traces,
        filter: [...time.filter, { range: { started: { gte: begin, lt: begin + bucketUs } } }],
        key: JSON.stringify([name, Math.max(from, begin), Math.min(to, begin + bucketUs)]),
      };
      const state = JSON.stringify([traces, revision.value, until.value]);
      const figures = this.#kept.get(slice.key)?.figures;
      if (figures?.state === state) {
        this.#keep(slice.key, figures);
        found.push({ ...slice, figures });
      } else {
        missing.push({ ...slice, state });
      }
    }
    await inParts(missing, async ({ state, ...slice }) => {
      const figures = { state, counts: await this.#reader.counts(slice.filter), sample: null };
      found.push({ ...slice, figures });
      // Otherwise, it has changed in the meantime.
      if (figures.counts.kinds.values().reduce((sum, count) => sum + count, 0) === slice.traces) {
        this.#keep(slice.key, figures);
      }
    });
    return found;
  }

  /** Returns the samples of the slices, in any order. */
  async samples(slices: readonly TraceSlice[], size: SampleSize): Promise<SliceSample[]> {
    const found: SliceSample[] = [];
    const missing: TraceSlice[] = [];
    for (const slice of slices) {
      if (hasSize(slice.figures.sample, size)) {
        found.push(slice.figures.sample);
      } else {
        missing.push({ ...slice, traces: slice.traces / size.every });
      }
    }
    await inParts(missing, async ({ key, filter, figures }) => {
      const sample = await this.#reader.sample(filter, size);
      found.push(sample);
      figures.sample = sample;
      if (this.#kept.get(key)?.figures === figures) {
        this.#keep(key, figures);
      }
    });
    return found;
  }

  async #buckets({ filter, bucketUs }: SlicedTime): Promise<readonly Bucket[]> {
    const ask = askAbout(this.#cluster, filter);
    const { buckets } = await ask({
      buckets: {
        histogram: { field: 'started', interval: bucketUs, min_doc_count: 1 },
        aggs: { revision: { max: { field: 'revision' } }, until: { min: { field: 'until' } } },
      },
    });
    return (buckets as { readonly buckets: readonly Bucket[] }).buckets;
  }

  /** Also marks it as the most recently used one. */
  #keep(key: string, figures: Figures): void {
    this.#drop(key);
    const bytes = bytesOfSlice(figures.counts, figures.sample);
    this.#kept.set(key, { figures, bytes });
    this.#bytes += bytes;
    for (const oldest of this.#kept.keys()) {
      if (this.#bytes <= MOST_BYTES) {
        break;
      }
      this.#drop(oldest);
    }
  }

  #drop(key: string): void {
    this.#bytes -= this.#kept.get(key)?.bytes ?? 0;
    this.#kept.delete(key);
  }
}

/** Reads a few slices at a time, because the cluster holds all answers to a request in memory. */
async function inParts<Slice extends { readonly traces: number }>(
  slices: readonly Slice[],
  read: (slice: Slice) => Promise<void>,
): Promise<void> {
  const parts: Slice[][] = [];
  let room = 0;
  for (const slice of slices) {
    if (slice.traces > room || parts.at(-1)?.length === SLICES_AT_ONCE) {
      parts.push([]);
      room = TRACES_AT_ONCE;
    }
    parts.at(-1)?.push(slice);
    room -= slice.traces;
  }
  for (const part of parts) {
    await Promise.all(part.map(read));
  }
}
