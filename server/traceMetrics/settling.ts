import type { TraceSummary } from '#trace/trace.ts';

export interface SettlingOptions {
  /** Milliseconds without a change after which a trace has settled. */
  readonly quietMs: number;
  /** Milliseconds after which a trace that keeps changing is treated as settled. */
  readonly patienceMs: number;
  /** Maximum number of waiting traces. Beyond it, the oldest are treated as settled. */
  readonly limit: number;
}

interface Waiting {
  readonly summary: TraceSummary;
  readonly first: number;
  readonly last: number;
}

/** Delays the counting of traces, because records from several nodes arrive over seconds, and an incomplete trace would count as faulty. */
export class Settling {
  readonly #options: SettlingOptions;
  readonly #waiting = new Map<string, Waiting>();

  constructor(options: SettlingOptions) {
    this.#options = options;
  }

  add(summary: TraceSummary, now: number): void {
    const first = this.#waiting.get(summary.traceId)?.first ?? now;
    // Delete and insert again to move the trace to the end, because the map is ordered by the last change.
    this.#waiting.delete(summary.traceId);
    this.#waiting.set(summary.traceId, { summary, first, last: now });
  }

  /** Removes and returns the settled traces. */
  take(now: number): TraceSummary[] {
    const { quietMs, patienceMs, limit } = this.#options;
    const settled: TraceSummary[] = [];
    for (const [traceId, { summary, first, last }] of this.#waiting) {
      if (last <= now - quietMs || first <= now - patienceMs || this.#waiting.size > limit) {
        settled.push(summary);
        this.#waiting.delete(traceId);
      }
    }
    return settled;
  }
}
