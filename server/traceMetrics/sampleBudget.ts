/** The number of edges that may be read per second, and the burst that is allowed after a quiet time. */
const EDGES_PER_SECOND = 60;
const MAX_SAVED = 30_000;
/** Reading any trace costs as much as this many edges. */
const EDGES_PER_READ = 50;

/**
 * Limits the reads of whole traces by their size, because a trace of 100 peers costs many times as much as one of 2. That allows about one
 * trace per second in a small network, and one in 7 seconds with 100 peers. Each trace measures all peers.
 */
export class SampleBudget {
  #edges = MAX_SAVED;
  #lastCost = EDGES_PER_READ;
  #at: number | null = null;

  /** The number of traces that may be read now, if they are like the last one. */
  available(now: number): number {
    const earned = (Math.max(0, now - (this.#at ?? now)) * EDGES_PER_SECOND) / 1000;
    this.#edges = Math.min(MAX_SAVED, this.#edges + earned);
    this.#at = now;
    return Math.max(0, Math.ceil(this.#edges / this.#lastCost));
  }

  spend(edges: number): void {
    this.#lastCost = EDGES_PER_READ + edges;
    // The debt is capped, so that traces that were larger than expected do not stop the measuring for long.
    this.#edges = Math.max(-this.#lastCost, this.#edges - this.#lastCost);
  }
}
