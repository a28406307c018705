import type { Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';
import { COLLECTOR_PREFIX } from '../metrics.ts';

export type OtlpMetrics = Readonly<ReturnType<typeof createOtlpMetrics>>;

/** Registers the metrics of the OTLP input. `removeCollectorMetrics` removes them. */
export function createOtlpMetrics(
  registry: Registry,
  gauges: { readonly connections: () => number; readonly waiting: () => number },
) {
  const { counter, gauge } = metricFactory(registry, `${COLLECTOR_PREFIX}otlp_`);
  return {
    connections: gauge('open_connections', 'Open connections from senders.', gauges.connections),
    requests: counter('requests_total', 'Requests with spans or logs, by protocol (`grpc` or `http`).', ['protocol']),
    refused: counter('refused_total', 'Refused connections and requests, by reason.', ['reason']),
    bytes: counter('bytes_total', 'Received bytes, before decompression.'),
    spans: counter('spans_total', 'Stored and acknowledged spans.'),
    rejected: counter('spans_rejected_total', 'Spans that cannot be stored, by reason.', ['reason']),
    own: counter('own_spans_total', 'Spans that FTL sent itself. They are not stored.'),
    discarded: counter('discarded_requests_total', 'Discarded requests with metrics or profiles, by signal.', [
      'signal',
    ]),
    discardedLines: counter(
      'discarded_lines_total',
      'Discarded log lines: from other programs, without text, or too large.',
    ),
    waiting: gauge('waiting_requests', 'Requests in progress.', gauges.waiting),
  };
}
