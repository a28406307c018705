import type { Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';
import { COLLECTOR_PREFIX } from '../metrics.ts';

export type BeatsMetrics = Readonly<ReturnType<typeof createBeatsMetrics>>;

/** Registers the metrics of the Beats input. `removeCollectorMetrics` removes them. */
export function createBeatsMetrics(
  registry: Registry,
  gauges: { readonly connections: () => number; readonly waiting: () => number },
) {
  const { counter, gauge } = metricFactory(registry, `${COLLECTOR_PREFIX}beats_`);
  return {
    connections: gauge('open_connections', 'Open connections from senders.', gauges.connections),
    accepted: counter('connections_total', 'Accepted connections from senders.'),
    refused: counter('refused_total', 'Refused connections, by reason.', ['reason']),
    bytes: counter('bytes_total', 'Received bytes, before decompression.'),
    events: counter('events_total', 'Received events.'),
    repeated: counter('events_repeated_total', 'Events received again.'),
    acknowledged: counter('events_acknowledged_total', 'Stored and acknowledged events.'),
    keepAlives: counter('keep_alives_total', 'Keep-alives sent while the store is slow.'),
    waiting: gauge('waiting_events', 'Events not acknowledged yet.', gauges.waiting),
  };
}
