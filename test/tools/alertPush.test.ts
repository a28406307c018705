import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, test } from 'vitest';
import { AlertPush } from '#server/monitoring/push/alertPush.ts';
import { AlertWebhook } from '#test/kit/monitoring/alertWebhook.ts';
import { RunningAlertmanager } from '#test/kit/monitoring/prometheus.ts';
import { reportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';

test("Alertmanager notifies of a pushed incident, its end and a test alert in the same way as FTL's own webhook", async () => {
  await using notified = await AlertWebhook.start();
  await using direct = await AlertWebhook.start();
  await using alertmanager = await RunningAlertmanager.start(notified.url);
  // Go leaves out trailing zeros of a time, so the milliseconds must have none.
  const open = sampleIncident({ from: new Date(new Date(Date.now() - 100_000).setMilliseconds(123)).toISOString() });
  let incidents = [open];
  // A resolved alert is sent a minute after the incident's end was seen.
  let lateMs = 61_000;
  const pushTo = (url: string, format: 'alertmanager' | 'webhook'): AlertPush =>
    new AlertPush(
      { urls: [url], format, network: null, pageUrl: 'https://ftl.example.com' },
      {
        incidents: () => Promise.resolve(reportOf(incidents)),
        logger: pino({ level: 'silent' }),
        now: () => Date.now() - lateMs,
        registry: new Registry(),
      },
    );
  const push = pushTo(alertmanager.url, 'alertmanager');
  await push.look();
  await pushTo(direct.url, 'webhook').look();
  const firing = await notified.alert(({ status }) => status === 'firing');
  expect(firing.labels).toMatchObject({ alertname: 'FtlIncident', incident: open.id, severity: 'critical' });
  expect(direct.told).toEqual([{ ...firing, fingerprint: expect.stringMatching(/^[\da-f]{16}$/) }]);

  incidents = [{ ...open, to: new Date(Date.now() - 70_000).toISOString() }];
  await push.look();
  lateMs = 0;
  await push.look();
  expect((await notified.alert(({ status }) => status === 'resolved')).labels).toEqual(firing.labels);

  expect(await push.test('Ann')).toMatchObject([{ problem: null }]);
  const tested = await notified.alert(({ labels }) => labels['alertname'] === 'FtlTestAlert');
  expect(tested.annotations['description']).toContain('Ann');
});
