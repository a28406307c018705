import { Counter, type Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';
import type { ExportFigures } from './exportFigures.ts';

/** Registers the metrics of `otlpExport`. */
export function createExportMetrics(registry: Registry, figures: () => ExportFigures): void {
  const addCounter = (name: string, help: string, of: Exclude<keyof ExportFigures, 'lagSeconds' | 'failure'>): void =>
    registry.registerMetric(
      new Counter({
        name: `ftl_otlp_export_${name}_total`,
        help,
        registers: [],
        collect() {
          this.reset();
          this.inc(figures()[of]);
        },
      }),
    );
  addCounter('traces', 'Transactions sent as spans. A transaction counts again if it gets more spans.', 'traces');
  addCounter('spans', 'Spans sent.', 'spans');
  addCounter('failures', 'Failed attempts to read or send spans. They are retried.', 'failures');
  addCounter(
    'rejected_traces',
    'Transactions that the destination kept rejecting while it accepted others. They are not sent again.',
    'rejected',
  );
  const { gauge } = metricFactory(registry);
  gauge(
    'ftl_otlp_export_failing',
    '1 while nothing can be sent, for example because the destination does not respond or rejects everything; otherwise 0.',
    () => (figures().failure === null ? 0 : 1),
  );
  gauge(
    'ftl_otlp_export_lag_seconds',
    'Age of the oldest change that has not been sent. A few seconds are normal, because a transaction is sent once it has settled.',
    () => figures().lagSeconds,
  );
}
