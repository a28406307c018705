import type { Logger } from 'pino';
import { Registry } from 'prom-client';
import type { Round } from '#base/round.ts';
import type { CollectorOptions } from '#collector/openSources.ts';
import type { Summaries } from '#store/summaryLoop.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { openVerifierInThread } from '../threads/verifierThread.ts';
import type { MetricValues } from './summedMetrics.ts';
import { StoreCollector } from './storeCollector.ts';

/** The configuration of a collector, as plain data that can be sent to a thread. */
export interface CollectorPlan {
  readonly options: CollectorOptions;
  readonly readsInbox: boolean;
  /** When the first collector started, if this collector replaces another one in the same process. */
  readonly followedSince?: number;
}

export interface RunModules {
  readonly store: TraceStore;
  readonly logger: Logger;
  readonly round: Round;
  readonly summaries: Summaries;
  /** Called with the error of a failed write, and with null when writes recover. */
  readonly onFailure: (error: unknown) => void;
  /** Called with the number of records of each stored batch. */
  readonly onWritten?: (records: number) => void;
}

/** One run of a collector in one thread. */
export interface CollectorRun {
  metrics(): Promise<MetricValues[]>;
  /**
   * Stops the collector and returns the last values of its metrics.
   * @param patienceMs how long to wait for a failing store; records that are still unwritten then are read again later. Null for no limit.
   */
  finish(patienceMs: number | null): Promise<MetricValues[]>;
}

const valuesOf = async (from: Registry) => (await from.getMetricsAsJSON()) as unknown as MetricValues[];

/** Starts a collector in this thread. @throws as `startCollector` */
export async function startRun(
  { options, readsInbox, followedSince }: CollectorPlan,
  modules: RunModules,
): Promise<CollectorRun & { readonly collector: StoreCollector }> {
  const registry = new Registry();
  const inbox = readsInbox ? modules.store.inbox?.() : undefined;
  const collector = await StoreCollector.start(options, {
    ...modules,
    registry,
    openVerifier: openVerifierInThread,
    ...(inbox !== undefined && { inbox }),
    ...(followedSince !== undefined && { followedSince }),
  });
  return {
    collector,
    metrics: () => valuesOf(registry),
    async finish(patienceMs) {
      // Copy the registry first, because a collector removes its metrics from its registry when it stops.
      const kept = Registry.merge([registry]);
      const signal = patienceMs === null ? null : AbortSignal.timeout(patienceMs);
      await collector.stop(signal === null ? {} : { signal }).catch((error: unknown) => {
        if (signal?.aborted !== true) {
          throw error;
        }
      });
      return valuesOf(kept);
    },
  };
}
