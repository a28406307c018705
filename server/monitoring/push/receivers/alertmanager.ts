import { type HttpFormat, httpSender, isWebPage } from './httpSender.ts';
import { fingerprintOf, timesOf } from './receiver.ts';

const API_PATH = '/api/v2/alerts';
const API_REPEAT_MS = 60_000;
/** Go's zero time, which Alertmanager sends for an alert without an end. */
const NO_END = '0001-01-01T00:00:00Z';

const headers: NonNullable<HttpFormat['headers']> = ({ secret }) =>
  secret === undefined ? {} : { Authorization: secret };

/** Alertmanager's API v2. As with Prometheus, an alert expires after four missed repetitions. */
export const ALERTMANAGER = httpSender({
  headers,
  receipt: (_json, text) => (isWebPage(text) ? 'unknown' : 'accepted'),
  pace: { mustRepeat: true, repeatMs: API_REPEAT_MS, batchSize: 1, minPauseMs: 0 },
  completeUrl(url) {
    url.pathname = url.pathname.endsWith(API_PATH) ? url.pathname : url.pathname.replace(/\/*$/, API_PATH);
  },
  body: (alerts, { now }) =>
    alerts.map((alert) => {
      const { labels, annotations, link } = alert;
      const { startsAt, endsAt } = timesOf(alert, now);
      const expiresAt = new Date(now + 4 * API_REPEAT_MS).toISOString();
      return { labels, annotations, startsAt, endsAt: endsAt ?? expiresAt, ...(link !== '' && { generatorURL: link }) };
    }),
});

/** What Alertmanager sends to a `webhook_config`, with each alert as a group of its own. */
export const WEBHOOK = httpSender({
  headers,
  // Webhook responses have no standard format, so any body counts as a confirmation.
  receipt: () => 'accepted',
  pace: { mustRepeat: false, repeatMs: 3_600_000, batchSize: 1, minPauseMs: 0 },
  body([alert], { now, pageUrl }) {
    const { labels, annotations, link } = alert!;
    const { startsAt, endsAt } = timesOf(alert!, now);
    const status = endsAt === null ? 'firing' : 'resolved';
    const fingerprint = fingerprintOf(labels);
    return {
      version: '4',
      groupKey: `{}:{fingerprint="${fingerprint}"}`,
      truncatedAlerts: 0,
      status,
      receiver: 'ftl',
      groupLabels: { alertname: labels['alertname'] },
      commonLabels: labels,
      commonAnnotations: annotations,
      externalURL: pageUrl,
      alerts: [{ status, labels, annotations, startsAt, endsAt: endsAt ?? NO_END, generatorURL: link, fingerprint }],
    };
  },
});
