import { Counter, type Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';

/** Statistics of a record writer since its start. */
export interface TraceStatistics {
  readonly records: number;
  /** Written to the destination. */
  readonly bytes: number;
  readonly dropped: number;
  /** Time of the event loop for creating and writing records. */
  readonly seconds: number;
  /** Number of buffered characters. */
  readonly waiting: number;
  /** Whether the last write failed. */
  readonly failing: boolean;
}

/** Metrics of the cost and the losses of tracing. @param statistics null if tracing is off */
export function declareTraceMetrics(registry: Registry, statistics: () => TraceStatistics | null): void {
  const registers = [registry];
  const counter = (name: string, help: string, value: (now: TraceStatistics) => number): Counter =>
    new Counter({
      name,
      help,
      registers,
      collect() {
        const now = statistics();
        this.reset();
        if (now !== null) {
          this.inc(value(now));
        }
      },
    });
  counter('ftl_trace_records_total', 'Trace records written.', ({ records }) => records);
  counter('ftl_trace_bytes_total', 'Bytes of written trace records.', ({ bytes }) => bytes);
  counter(
    'ftl_trace_dropped_records_total',
    'Trace records lost because they could not be written or created.',
    ({ dropped }) => dropped,
  );
  counter('ftl_trace_seconds_total', 'Time spent on creating and writing trace records.', ({ seconds }) => seconds);
  const { gauge } = metricFactory(registry);
  gauge(
    'ftl_trace_waiting_characters',
    'Characters of trace records waiting to be written.',
    () => statistics()?.waiting ?? 0,
  );
  gauge('ftl_trace_destination_failing', '1 while trace records cannot be written, for example to a full disk.', () =>
    Number(statistics()?.failing ?? false),
  );
}
