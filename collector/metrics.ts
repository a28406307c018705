import { Gauge, Histogram, type Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';

/** The lag of a followed file. */
export interface FileLag {
  readonly file: string;
  readonly bytes: number;
  readonly seconds: number;
}

export type CollectorMetrics = Readonly<ReturnType<typeof createCollectorMetrics>>;

/** The sources of the gauges, called at each scrape. */
export interface CollectorGauges {
  readonly queued: () => number;
  readonly lags: () => Iterable<FileLag>;
}

const WRITE_BUCKETS = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

/** `removeCollectorMetrics` finds the metrics by this prefix. */
export const COLLECTOR_PREFIX = 'ftl_collector_';

/** Registers the collector's metrics. `removeCollectorMetrics` removes them. */
export function createCollectorMetrics(registry: Registry, gauges: CollectorGauges) {
  const registers = [registry];
  const { counter, gauge } = metricFactory(registry, COLLECTOR_PREFIX);
  const lagGauge = (unit: 'bytes' | 'seconds', help: string) =>
    new Gauge({
      name: `ftl_collector_lag_${unit}`,
      help,
      labelNames: ['file'],
      registers,
      collect() {
        this.reset();
        for (const lag of gauges.lags()) {
          this.set({ file: lag.file }, lag[unit]);
        }
      },
    });
  return {
    queued: gauge('queue_records', 'Records waiting for the store.', () => gauges.queued()),
    lagBytes: lagGauge('bytes', 'Bytes of a followed file that have not been read.'),
    lagSeconds: lagGauge('seconds', 'How long the collector has lagged behind a followed file; 0 when caught up.'),
    lines: counter('lines_total', 'Lines read.'),
    bytes: counter('bytes_total', 'Bytes read, after decompression.'),
    records: counter('records_total', 'Records that were new to the store.'),
    known: counter('records_known_total', 'Records that were already in the store.'),
    deadLetters: counter('dead_letters_total', 'Lines and files that could not be understood, by reason.', ['code']),
    deadLetterWriteErrors: counter('dead_letter_write_errors_total', 'Dead letters that could not be written.'),
    batches: counter('batches_total', 'Batches written to the store.'),
    writeSeconds: new Histogram({
      name: 'ftl_collector_write_seconds',
      help: 'Time the store takes to append a batch.',
      buckets: WRITE_BUCKETS,
      registers,
    }),
    retries: counter('write_retries_total', 'Retries of failed writes to the store.'),
    dropped: counter('dropped_records_total', 'Dropped records. Expected to stay 0.'),
    rotations: counter('rotations_total', 'Rotations of followed files, by kind.', ['kind']),
    missedFiles: counter('missed_files_total', 'Files deleted before they were read to the end.'),
    sourceErrors: counter(
      'source_errors_total',
      'Failures to read files or the inbox, or to pull blocks. They are retried.',
    ),
    blockFiles: counter('block_files_total', 'Blocks read from files.'),
    deliveredBlocks: counter('delivered_blocks_total', 'Blocks pulled from nodes.'),
  };
}

/** Removes the collector's metrics, so that the process can start another collector. */
export function removeCollectorMetrics(registry: Registry): void {
  for (const { name } of registry.getMetricsAsArray()) {
    if (name.startsWith(COLLECTOR_PREFIX)) {
      registry.removeSingleMetric(name);
    }
  }
}
