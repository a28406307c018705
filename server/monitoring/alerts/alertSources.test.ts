import { afterAll, describe, expect, it } from 'vitest';
import { answers, standIn } from '#test/kit/server/standIn.ts';
import { alertOf, sortAlerts } from './alerts.ts';
import { alertmanagerAlerts, prometheusAlerts } from './alertSources.ts';
import { describeAlert } from './describeAlert.ts';
import { PrometheusClient } from '../prometheus/prometheusClient.ts';

const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
const timeoutMs = 20_000;
const at = async (paths: Parameters<typeof answers>[0]) => stack.use(await standIn(answers(paths))).url.href;

/** An alert in the format of Alertmanager 0.25. */
const held = (name: string, state: string) => ({
  annotations: { summary: `${name} fires`, summary_zh: '触发', description: 'Look.', description_zh: '请查看。' },
  endsAt: '2026-11-21T00:24:43.600Z',
  fingerprint: '2b8c3b2f0b2b7d0c',
  receivers: [{ name: 'mail' }],
  startsAt: '2026-11-21T00:19:43.600Z',
  status: { inhibitedBy: [], silencedBy: [], state },
  updatedAt: '2026-11-21T00:20:43.600Z',
  generatorURL: 'http://prometheus:9090/graph',
  labels: { alertname: name, severity: 'critical', node: 'peer0', msp: 'Org1MSP', channel: 'mychannel' },
});

describe('Alertmanager', () => {
  it('lists active alerts, including silenced ones', async () => {
    let query = '';
    const url = await at({
      '/am/api/v2/alerts': (request, response) => {
        query = request.url ?? '';
        response.end(JSON.stringify([held('FtlPeerDown', 'active'), held('FtlDiskFull', 'suppressed')]));
      },
    });
    const source = alertmanagerAlerts({ url: `${url}am/`, timeoutMs });
    expect((await source.active()).map(describeAlert)).toMatchObject([
      {
        name: 'FtlPeerDown',
        severity: 'critical',
        node: 'peer0',
        msp: 'Org1MSP',
        channel: 'mychannel',
        summary: 'FtlPeerDown fires',
        translations: { 'zh-CN': '触发' },
        description: 'Look.',
        descriptionTranslations: { 'zh-CN': '请查看。' },
        since: '2026-11-21T00:19:43.600Z',
        silenced: false,
      },
      { name: 'FtlDiskFull', silenced: true },
    ]);
    expect(query).toBe('/am/api/v2/alerts?active=true');
  });

  it.each([
    ['without JSON', '<html>', 'Alertmanager returned status 200 without JSON; check its URL'],
    ['from another API', { status: 'success' }, 'Alertmanager returned status 200 and an unexpected response'],
  ])('reports a bad_answer error that names Alertmanager for a response %s', async (_, body, message) => {
    const source = alertmanagerAlerts({ url: await at({ '/api/v2/alerts': body }), timeoutMs });
    await expect(source.active()).rejects.toMatchObject({ code: 'bad_answer', message });
  });
});

describe('Prometheus', () => {
  it('lists firing alerts and omits pending ones', async () => {
    const { annotations, labels } = held('FtlPeerDown', '');
    const one = { labels, annotations, state: 'firing', activeAt: '2026-11-21T00:19:43.6Z', value: '1e+00' };
    const url = await at({
      '/api/v1/alerts': { status: 'success', data: { alerts: [one, { ...one, state: 'pending' }] } },
    });
    const client = new PrometheusClient({ url, timeoutMs });
    expect(await prometheusAlerts(client).active()).toMatchObject([
      { name: 'FtlPeerDown', node: 'peer0', since: '2026-11-21T00:19:43.6Z', silenced: false },
    ]);
  });
});

const make = (name: string, severity: string, since: string | null, silenced = false) =>
  alertOf({ alertname: name, severity }, {}, since, silenced);

describe('alert parsing and sorting', () => {
  it('fills in defaults and sanitises fields for the alert of a third-party rule', () => {
    expect(describeAlert(alertOf({}, {}, null))).toEqual({
      name: 'unnamed',
      severity: 'warning',
      node: null,
      msp: null,
      channel: null,
      summary: 'unnamed',
      description: null,
      runbook: null,
      since: null,
      silenced: false,
      labels: {},
    });
    for (const [runbook, link] of [
      ['https://wiki.example.org/a?b#c', 'https://wiki.example.org/a?b#c'],
      ['docs/runbooks/A.md', null],
      ['javascript:alert(1)', null],
      [`https://example.org/${'x'.repeat(1000)}`, null],
    ] as const) {
      expect(describeAlert(alertOf({}, { runbook_url: runbook }, null)).runbook).toBe(link);
    }
    const told = alertOf({ alertname: 'A', severity: 'page', peer: 'p' }, { message: 'x'.repeat(2000) }, null, true);
    expect(describeAlert(told)).toMatchObject({
      name: 'A',
      severity: 'warning',
      node: 'p',
      summary: 'x'.repeat(1000),
      silenced: true,
    });
  });

  it('sorts alerts by severity, then oldest first, with silenced ones last', () => {
    const sorted = sortAlerts([
      make('silenced', 'critical', '2026-01-01', true),
      make('info', 'info', '2026-01-01'),
      make('late', 'critical', '2026-01-03'),
      make('warning', 'warning', null),
      make('early', 'critical', '2026-01-02'),
    ]);
    expect(sorted.map(({ name }) => name)).toEqual(['early', 'late', 'warning', 'info', 'silenced']);
  });
});
