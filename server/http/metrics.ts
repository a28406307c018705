import { type Counter, Gauge, Histogram, Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';
import { declareLostLogLines } from '#fabric/operations/lostLogLines.ts';
import { OPENMETRICS_TYPE, openMetrics, prefersOpenMetrics } from './openMetrics.ts';
import { declareProcessMetrics } from './processMetrics.ts';

/** The server's metrics. Each server has its own registry, so that a process can run several. */
export interface ServerMetrics extends LiveMetrics {
  readonly requestDuration: Histogram<'method' | 'route' | 'status'>;
  readonly inFlight: Gauge;
  readonly refused: Counter<'reason'>;
}

/** The metrics of a network's live streams. Its other metrics are in the same registry. */
export interface LiveMetrics {
  readonly registry: Registry;
  readonly liveListeners: Gauge;
  readonly liveEvents: Counter<'event'>;
  readonly liveGaps: Counter<'reason'>;
  readonly livePollErrors: Counter;
}

/**
 * @param beside the collector's registry, which is exposed on the same page. If it has the process metrics, they are not repeated.
 * @param lostLogLines the number of log lines that could not be written since the start
 */
export function createMetrics(beside?: Registry, lostLogLines: () => number = () => 0): ServerMetrics {
  const registry = new Registry();
  const { counter, gauge } = metricFactory(registry);
  if (beside?.getSingleMetric('process_cpu_user_seconds_total') === undefined) {
    declareProcessMetrics(registry);
  }
  declareLostLogLines(registry, lostLogLines);
  return {
    ...createLiveMetrics(registry),
    requestDuration: new Histogram({
      name: 'ftl_server_http_request_duration_seconds',
      help: 'Duration of HTTP requests until the last byte of the response, by route.',
      labelNames: ['method', 'route', 'status'],
      buckets: [0.001, 0.0025, 0.005, 0.01, 0.015, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10],
      registers: [registry],
    }),
    inFlight: gauge(
      'ftl_server_http_requests_in_flight',
      'API requests in progress, without live streams and slow downloads.',
    ),
    refused: counter('ftl_server_http_requests_refused_total', 'Refused requests, by problem code.', ['reason']),
  };
}

/** @param registry has the network's name as a default label, unless the network is unnamed */
export function createLiveMetrics(registry: Registry): LiveMetrics {
  const { counter, gauge } = metricFactory(registry);
  return {
    registry,
    liveListeners: gauge('ftl_server_live_listeners', 'Open live streams.'),
    liveEvents: counter(
      'ftl_server_live_events_total',
      'Events for live streams, by kind. Each is sent to every listener.',
      ['event'],
    ),
    liveGaps: counter('ftl_server_live_gaps_total', 'Gaps in live streams, by reason.', ['reason']),
    livePollErrors: counter('ftl_server_live_poll_errors_total', 'Failed reads of the store for live streams.'),
  };
}

/** @param states the names of the networks, and whether each is healthy */
export function createNetworkGauge(
  registry: Registry,
  states: () => Promise<readonly (readonly [network: string, isHealthy: boolean])[]>,
): Gauge {
  return new Gauge({
    name: 'ftl_network_up',
    help: 'Whether the named network has started and its store works (1) or not (0).',
    labelNames: ['network'],
    registers: [registry],
    async collect() {
      for (const [network, isHealthy] of await states()) {
        this.set({ network }, isHealthy ? 1 : 0);
      }
    },
  });
}

export function createLongReadsGauge(registry: Registry, counts: () => Readonly<Record<string, number>>): Gauge {
  return new Gauge({
    name: 'ftl_server_long_reads',
    help: 'Searches, statistics and exports that are in the main thread, in a worker thread, or waiting.',
    labelNames: ['place'],
    registers: [registry],
    collect() {
      for (const [place, count] of Object.entries(counts())) {
        this.set({ place }, count);
      }
    },
  });
}

export interface Exposition {
  readonly type: string;
  readonly text: string;
}

/** The metrics in the format that the `Accept` header asks for. Each name appears once, with the values of all registries. */
export async function exposition(accept: string | undefined, registries: readonly Registry[]): Promise<Exposition> {
  if (prefersOpenMetrics(accept)) {
    return { type: OPENMETRICS_TYPE, text: await openMetrics(registries) };
  }
  const families = new Map<string, string[]>();
  for (const registry of registries) {
    for (const { name } of registry.getMetricsAsArray()) {
      const lines = (await registry.getSingleMetricAsString(name)).split('\n');
      const known = families.get(name);
      // Skip the HELP and TYPE lines of a metric that another registry has already described.
      families.set(name, known === undefined ? lines : [...known, ...lines.slice(2)]);
    }
  }
  const texts = Array.from(families.values(), (lines) => `${lines.join('\n')}\n`);
  return { type: Registry.PROMETHEUS_CONTENT_TYPE, text: texts.join('\n') };
}
