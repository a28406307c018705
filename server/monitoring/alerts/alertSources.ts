import { z } from 'zod';
import { type Alert, alertOf, type AlertSource } from './alerts.ts';
import { PrometheusClient, type PrometheusOptions } from '../prometheus/prometheusClient.ts';
import { redactQuote } from '#trace/record/redactQuote.ts';

/** Other rules can quote log lines, and an alert that an earlier release of FTL pushed can come back from Alertmanager. */
const Texts = z.record(z.string(), z.string().transform(redactQuote));

const ManagerAlerts = z.array(
  z.object({
    labels: Texts,
    annotations: Texts,
    startsAt: z.string(),
    status: z.object({ state: z.string() }),
  }),
);

/** All active alerts in Alertmanager. */
export function alertmanagerAlerts(options: PrometheusOptions): AlertSource {
  const client = new PrometheusClient(options, 'Alertmanager');
  return {
    kind: 'alertmanager',
    async active(): Promise<readonly Alert[]> {
      const alerts = await client.get('/api/v2/alerts', { active: 'true' }, ManagerAlerts);
      return alerts.map(({ labels, annotations, startsAt, status }) =>
        alertOf(labels, annotations, startsAt, status.state === 'suppressed'),
      );
    },
  };
}

const PrometheusAlerts = z.object({
  data: z.object({
    alerts: z.array(
      z.object({ labels: Texts, annotations: Texts, state: z.string(), activeAt: z.string().optional() }),
    ),
  }),
});

/** Firing alerts from Prometheus, if there is no Alertmanager. */
export function prometheusAlerts(client: PrometheusClient): AlertSource {
  return {
    kind: 'prometheus',
    async active(): Promise<readonly Alert[]> {
      const { data } = await client.get('/api/v1/alerts', {}, PrometheusAlerts);
      return data.alerts
        .filter(({ state }) => state === 'firing')
        .map(({ labels, annotations, activeAt }) => alertOf(labels, annotations, activeAt ?? null));
    },
  };
}
