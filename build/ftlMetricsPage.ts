import { Registry } from 'prom-client';
import { createRefreshErrors } from '#app/store/storeUpkeep.ts';
import { createBeatsMetrics } from '#collector/beats/metrics.ts';
import { createInboxMetrics } from '#collector/inbox/metrics.ts';
import { createCollectorMetrics } from '#collector/metrics.ts';
import { createOtlpMetrics } from '#collector/otlp/metrics.ts';
import { labelNamesOf } from '#node/operations/statsdExporter.ts';
import { createExportMetrics } from '#app/opentelemetry/metrics.ts';
import { NOTHING_SENT } from '#app/opentelemetry/exportFigures.ts';
import { createBacklogMetrics } from '#server/health/backlogMetrics.ts';
import { createLongReadsGauge, createMetrics, createNetworkGauge } from '#server/http/metrics.ts';
import { createIncidentGauge } from '#server/monitoring/alerts/incidentMetric.ts';
import { createDroppedSeriesCounter } from '#server/monitoring/metricRecorder.ts';
import { NodeClient } from '#server/monitoring/nodes/nodeClient.ts';
import { createPushGauge } from '#server/monitoring/push/alertPush.ts';
import { Scraper } from '#server/monitoring/scraping/scraper.ts';
import { createTraceGauges } from '#server/traceMetrics/metrics.ts';
import { createProbeMetrics } from '#server/health/probeMetrics.ts';
import { createVerificationMetrics } from '#server/health/verificationMetrics.ts';

/** The metrics, grouped by the component that exports them. */
const PARTS: readonly (readonly [title: string, about: string, declare: (registry: Registry) => void])[] = [
  [
    'Incidents',
    'See [alerts of incidents](../operate/notifications.md#alerts-of-incidents).',
    (all) => {
      createIncidentGauge(all, () => Promise.reject(new Error('not read')));
      createPushGauge(all, () => []);
    },
  ],
  [
    'Transactions',
    "Derived from traces, for Go Fabric and for FTL's own nodes.",
    (all) => createTraceGauges(all, () => {}),
  ],
  [
    'Collector',
    'Files, blocks and the store.',
    (all) => {
      createCollectorMetrics(all, { queued: () => 0, lags: () => [] });
      createRefreshErrors(all);
    },
  ],
  [
    'Summaries',
    'Lists and figures are behind by this much. Lookups by ID are not. See [FtlCollectorBehind](../runbooks/FtlCollectorBehind.md).',
    (all) =>
      createBacklogMetrics(all, {
        backlog: () => Promise.reject(new Error('not read')),
        checkpoints: async () => new Map(),
      }),
  ],
  [
    'Filebeat and Logstash',
    'With `--beats`.',
    (all) => createBeatsMetrics(all, { connections: () => 0, waiting: () => 0 }),
  ],
  ['Probes', 'With `--probe`.', (all) => createProbeMetrics(all, { probes: async () => [] })],
  [
    'Verification',
    'What FTL has [verified](verification.md) of each channel.',
    (all) => createVerificationMetrics(all, { checkpoints: async () => new Map() }),
  ],
  ['Inbox', 'With `--inbox`.', createInboxMetrics],
  ['OpenTelemetry export', 'With `--otlp-export`.', (all) => createExportMetrics(all, () => NOTHING_SENT)],
  [
    'OpenTelemetry input',
    'With `--otlp`.',
    (all) => createOtlpMetrics(all, { connections: () => 0, waiting: () => 0 }),
  ],
  ['Server', 'Requests and live streams.', serverMetrics],
  [
    'Networks',
    'If [several networks](../operate/several-networks.md) have names. All metrics about one of them have the label `network` too.',
    (registry) => createNetworkGauge(registry, async () => []),
  ],
  [
    'Stored metrics of nodes',
    'The metrics that FTL stores for [clues](../operate/incidents.md#clues).',
    createDroppedSeriesCounter,
  ],
  [
    'Scrapes',
    'If FTL scrapes the nodes itself.',
    (registry) => new Scraper({}, { targets: () => [], client: new NodeClient({ timeoutMs: 0 }), registry }),
  ],
];

/** `docs/reference/ftl-metrics.md`. */
export function ftlMetricsPage(): string {
  const parts = PARTS.map(([title, about, declare]) => {
    const registry = new Registry();
    declare(registry);
    return `## ${title}\n\n${about}\n\n${table(registry)}\n`;
  });
  return `<!-- Made by \`npm run docs\` from what FTL declares; a test proves it current. -->
# Metrics of FTL

FTL serves these at \`/metrics\`, in Prometheus' text format or as OpenMetrics with exemplars, together with the default metrics of prom-client (\`process_…\`, \`nodejs_…\`). Peers and orderers have [their own](../nodes/metrics.md).

FTL samples the delay of its event loop every two seconds, as the time from when a timer is due to the end of that turn of the loop. \`nodejs_eventloop_lag_p99_seconds\` and the other statistics cover the samples since the last scrape. A shorter stall than that can fall between two samples.

${parts.join('\n')}`;
}

function serverMetrics(registry: Registry): void {
  createLongReadsGauge(registry, () => ({}));
  for (const metric of createMetrics(registry).registry.getMetricsAsArray()) {
    if (metric.name.startsWith('ftl_')) {
      registry.registerMetric(metric as never);
    }
  }
}

function table(registry: Registry): string {
  const rows = registry
    .getMetricsAsArray()
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((metric) => {
      const { name, type, help } = metric;
      return `| \`${name}\` | ${String(type)} | ${labelNamesOf(metric).join(', ')} | ${help.replaceAll('|', '\\|')} |`;
    });
  return ['| name | type | labels | meaning |', '| --- | --- | --- | --- |', ...rows].join('\n');
}
