import type { Logger } from 'pino';
import type { TraceStore } from '#store/traceStore.ts';
import { withMetrics } from '#trace/checkpoints/metricHistory.ts';
import { DIAGNOSED_METRICS } from '#trace/metrics/fabricMetrics.ts';
import { ChunkBuilder, STEP_MS } from '#trace/metrics/metricChunk.ts';
import { parseSamples } from '#trace/metrics/prometheusText.ts';
import { type NodeRef, nodeRefsOf } from './metricsSource.ts';
import type { PrometheusClient } from './prometheus/prometheusClient.ts';
import { prometheusSamples } from './prometheus/prometheusSamples.ts';

/** The first query reaches this far back, so that a fault just after FTL's start has a baseline. */
const BACKFILL_MS = 600_000;

interface RecorderModules {
  readonly store: Pick<TraceStore, 'append' | 'checkpoints' | 'nodes'>;
  readonly logger: Logger;
  readonly targets: () => readonly NodeRef[];
  readonly prometheus: PrometheusClient | null;
}

/** Writes the nodes' metrics to the store, so that every process derives the same clues from them. */
export class MetricRecorder {
  readonly #modules: RecorderModules;
  /** The latest scrape of each node. It is parsed only when it is saved, because a step keeps only one scrape. */
  readonly #scrapes = new Map<string, { readonly at: number; readonly text: string }>();
  #savedAt = -Infinity;
  #isSaving = false;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(modules: RecorderModules) {
    this.#modules = modules;
  }

  start(): void {
    this.#timer ??= setInterval(() => {
      if (this.#isSaving) {
        return;
      }
      this.#isSaving = true;
      // The node pages and the health check already report a failing Prometheus or store.
      void this.save(Date.now())
        .catch((error: unknown) => this.#modules.logger.debug({ err: error }, 'failed to store metrics'))
        .finally(() => (this.#isSaving = false));
    }, STEP_MS).unref();
  }

  close(): void {
    clearInterval(this.#timer);
    this.#isClosed = true;
  }

  addScrape(node: string, at: number, text: string): void {
    this.#scrapes.set(node, { at, text });
  }

  async save(now: number): Promise<void> {
    const { store, targets, prometheus } = this.#modules;
    const builder = new ChunkBuilder();
    for (const [node, { at, text }] of this.#scrapes) {
      for (const { name, labels, value } of parseSamples(text, DIAGNOSED_METRICS)) {
        builder.series({ name, labels: { ...labels, node } })?.(at, value);
      }
    }
    this.#scrapes.clear();
    if (prometheus !== null) {
      // The ranges overlap, because a sample has the time at which its scrape began.
      const rangeMs = Math.min(BACKFILL_MS, Math.abs(now - this.#savedAt) + STEP_MS);
      await prometheusSamples(prometheus, [...targets(), ...nodeRefsOf(await store.nodes())], rangeMs, builder);
    }
    if (builder.chunks.size > 0 && !this.#isClosed) {
      await store.append([], await withMetrics(store, builder.chunks));
      this.#savedAt = now;
    }
  }
}
