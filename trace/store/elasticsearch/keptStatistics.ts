import type { Statistics, StatisticsQuery } from '../traceStore.ts';
import type { Parts } from './parts.ts';
import { sliceStatistics } from './sliceStatistics.ts';
import { statistics } from './statistics.ts';

/** Number of queries whose answers are kept. */
const MOST = 32;

interface Kept {
  readonly state: string;
  readonly answer: Promise<Statistics>;
}

/**
 * Answers the same query from memory while no summary has changed. Every change gives a summary a new revision or deletes it. Some summaries
 * also change at a time that is known beforehand (`SummaryDocument.until`).
 */
export class KeptStatistics {
  readonly #parts: Parts;
  /** By query. The least recently used ones come first. */
  readonly #kept = new Map<string, Kept>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  async read(query: StatisticsQuery): Promise<Statistics> {
    const key = JSON.stringify(query);
    const state = await this.#state();
    const known = this.#kept.get(key);
    this.#kept.delete(key);
    const kept = known?.state === state ? known : { state, answer: this.#compute(query) };
    this.#kept.set(key, kept);
    const [oldest] = this.#kept.keys();
    if (this.#kept.size > MOST && oldest !== undefined) {
      this.#kept.delete(oldest);
    }
    try {
      return await kept.answer;
    } catch (error) {
      if (this.#kept.get(key) === kept) {
        this.#kept.delete(key);
      }
      throw error;
    }
  }

  async #compute(query: StatisticsQuery): Promise<Statistics> {
    return query.view === undefined ? sliceStatistics(this.#parts, query) : statistics(this.#parts, query);
  }

  /** Differs whenever a summary has changed. */
  async #state(): Promise<string> {
    const { cluster } = this.#parts;
    await cluster.show(cluster.names.traces);
    const { total, aggregations } = await cluster.search(cluster.names.traces, {
      size: 0,
      track_total_hits: true,
      aggs: {
        revision: { max: { field: 'revision' } },
        later: {
          filter: { range: { until: { gt: this.#parts.now() } } },
          aggs: { until: { min: { field: 'until' } } },
        },
      },
    });
    return JSON.stringify([total, aggregations]);
  }
}
