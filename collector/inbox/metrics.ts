import type { Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';
import { COLLECTOR_PREFIX } from '../metrics.ts';

export type InboxMetrics = Readonly<ReturnType<typeof createInboxMetrics>>;

/** Registers the metrics of the inbox. `removeCollectorMetrics` removes them. */
export function createInboxMetrics(registry: Registry) {
  const { counter, gauge } = metricFactory(registry, `${COLLECTOR_PREFIX}inbox_`);
  return {
    events: counter('events_total', 'Events that were decoded, stored and removed from the inbox.'),
    waiting: gauge('waiting_events', 'Events in the inbox.'),
  };
}
