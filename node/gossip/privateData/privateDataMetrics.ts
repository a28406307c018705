import type { Histogram, Registry } from 'prom-client';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';

const HELP = {
  list_missing: 'Time it takes to list the missing private data (in seconds)',
  fetch: 'Time it takes to fetch missing private data from peers (in seconds)',
  purge: 'Time it takes to purge private data (in seconds)',
  send: 'Time it takes to send a missing private data element (in seconds)',
  reconciliation: 'Time it takes for reconciliation to complete (in seconds)',
  pull: 'Time it takes to pull a missing private data element (in seconds)',
  retrieve: 'Time it takes to retrieve missing private data elements from the ledger (in seconds)',
};

/** Steps in the handling of private data. */
export type PrivateDataStep = keyof typeof HELP;

/** Durations of these steps, under Fabric's names (gossip/metrics). */
export class PrivateDataMetrics {
  readonly #durations: ReadonlyMap<string, Histogram<'channel'>>;

  constructor(registry: Registry) {
    const { histogram } = labelledMetrics(registry, ['channel'], 'gossip_privdata_');
    this.#durations = new Map(Object.entries(HELP).map(([step, help]) => [step, histogram(`${step}_duration`, help)]));
  }

  /** Starts a measurement. @returns a function that ends it */
  start(step: PrivateDataStep, channel: string): () => void {
    const start = performance.now();
    return () => this.#durations.get(step)?.observe({ channel }, (performance.now() - start) / 1000);
  }
}
