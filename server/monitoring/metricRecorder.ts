import type { Logger } from 'pino';
import { Counter, type Registry } from 'prom-client';
import type { TraceStore } from '#store/traceStore.ts';
import { withMetrics } from '#trace/checkpoints/metricHistory.ts';
import { KEPT_HOURS, MAX_KEY_LENGTH, MAX_SERIES, STEP_MS } from '#trace/metrics/metricChunk.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { compareText } from '#base/compareText.ts';
import type { Timer } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import { type Warning, warningOf } from '../http/warnings.ts';
import { type NodeRef, nodeRefsOf } from './metricsSource.ts';
import type { PrometheusClient } from './prometheus/prometheusClient.ts';
import { prometheusSamples } from './prometheus/prometheusSamples.ts';
import { StoredSeries } from './storedSeries.ts';

const TEXTS = defineTexts('metricRecorder', {
  tooManySeries: [
    'FTL does not store some of the nodes’ metrics, so incidents may lack clues. It stores at most {limit} series of a network, each with labels of at most {length} characters. Monitor fewer nodes, or drop the series that you do not need in Prometheus',
    'FTL 未存储节点的部分指标，因此事件可能缺少线索。每个网络最多存储 {limit} 个序列，每个序列的标签最多 {length} 个字符。请减少监控的节点，或在 Prometheus 中丢弃不需要的序列',
  ],
  laterMetrics: [
    'FTL does not store the nodes’ metrics, because the store is full with {hours} hours of metrics that are dated later. Check the clock of FTL, and the times of imported dumps',
    'FTL 未存储节点的指标，因为存储中已有 {hours} 小时时间更晚的指标。请检查 FTL 的时钟以及已导入转储的时间',
  ],
});

const TOO_MANY_SERIES = TEXTS.tooManySeries({ limit: MAX_SERIES, length: MAX_KEY_LENGTH });
const LATER_METRICS = TEXTS.laterMetrics({ hours: KEPT_HOURS });

/** The first query reaches this far back, so that a fault just after FTL's start has a baseline. */
const BACKFILL_MS = 600_000;

interface RecorderModules {
  readonly store: Pick<TraceStore, 'append' | 'checkpoints' | 'nodes'>;
  readonly logger: Logger;
  readonly registry: Registry;
  readonly targets: () => readonly NodeRef[];
  readonly prometheus: PrometheusClient | null;
}

export function createDroppedSeriesCounter(registry: Registry): Counter {
  return new Counter({
    name: 'ftl_server_stored_series_dropped_total',
    help: 'Series of nodes that were not stored for clues, because there are too many. Each save counts them again.',
    registers: [registry],
  });
}

/** Writes the nodes' metrics to the store, so that every process derives the same clues from them. */
export class MetricRecorder {
  readonly #modules: RecorderModules;
  /** The latest scrape of each node. It is parsed only when it is saved, because a step keeps only one scrape. */
  readonly #scrapes = new Map<string, { readonly at: number; readonly text: string }>();
  readonly #dropped: Counter;
  /** Why the last save left out metrics; null if it did not. */
  #loss: Text | null = null;
  #savedAt = -Infinity;
  #isSaving = false;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(modules: RecorderModules) {
    this.#modules = modules;
    this.#dropped = createDroppedSeriesCounter(modules.registry);
  }

  /** Names no counts, because accounts with limited visibility see it too. */
  get warning(): Warning | null {
    return this.#loss && warningOf('metrics', this.#loss);
  }

  start(): void {
    this.#timer ??= onTicks(STEP_MS, () => {
      if (this.#isSaving) {
        return;
      }
      this.#isSaving = true;
      // The node pages and the health check already report a failing Prometheus or store.
      void this.save(Date.now())
        .catch((error: unknown) => this.#modules.logger.debug({ err: error }, 'failed to store metrics'))
        .finally(() => (this.#isSaving = false));
    });
  }

  close(): void {
    this.#timer?.cancel();
    this.#isClosed = true;
  }

  addScrape(node: string, at: number, text: string): void {
    this.#scrapes.set(node, { at, text });
  }

  async save(now: number): Promise<void> {
    const { store, targets, prometheus } = this.#modules;
    const series = new StoredSeries();
    // The order is fixed, so that the limit drops the same series each time. A counter that comes and goes would look like a burst.
    for (const [node, { at, text }] of [...this.#scrapes].toSorted(([a], [b]) => compareText(a, b))) {
      series.addScrape(node, at, text);
    }
    this.#scrapes.clear();
    if (prometheus !== null) {
      // The ranges overlap, because a sample has the time at which its scrape began.
      const rangeMs = Math.min(BACKFILL_MS, Math.abs(now - this.#savedAt) + STEP_MS);
      await prometheusSamples(prometheus, [...targets(), ...nodeRefsOf(await store.nodes())], rangeMs, series);
    }
    const builder = series.finish();
    if (builder.chunks.size > 0 && !this.#isClosed) {
      const { checkpoints, refused } = await withMetrics(store, builder.chunks);
      await store.append([], checkpoints);
      this.#savedAt = now;
      this.#noteLoss(builder.droppedSeries, refused.length > 0);
    }
  }

  #noteLoss(droppedSeries: number, isRefused: boolean): void {
    this.#dropped.inc(droppedSeries);
    const before = this.#loss;
    this.#loss = isRefused ? LATER_METRICS : droppedSeries > 0 ? TOO_MANY_SERIES : null;
    if (this.warning !== null && this.#loss !== before) {
      this.#modules.logger.warn({ droppedSeries }, this.warning.reason);
    }
  }
}
