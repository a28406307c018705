import { Registry } from 'prom-client';
import { expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { ALERTS } from '#test/kit/monitoring/ruleFiles.ts';
import { reportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { MonitoringError } from '../monitoringError.ts';
import { activeAlerts } from './activeAlerts.ts';
import { type Alert, alertOf } from './alerts.ts';
import { describeAsAlert } from './incidentAlerts.ts';
import { describeAlert } from './describeAlert.ts';
import { createIncidentGauge } from './incidentMetric.ts';

const DOWN = sampleIncident();
const ofRule = (labels: Record<string, string>, silenced = false): Alert => alertOf(labels, {}, null, silenced);
const settled = <T>(value: T | Error): Promise<T> =>
  value instanceof Error ? Promise.reject(value) : Promise.resolve(value);

function alertsOf(rules: readonly Alert[] | Error, incidents: readonly Incident[] | Error) {
  return activeAlerts({
    monitoring: { alerts: { kind: 'prometheus', active: () => settled(rules) }, targets: () => [] },
    store: { incidents: () => settled(incidents).then(reportOf) } as unknown as TraceStore,
  });
}

test('lists the open incidents with their causes in both languages, and omits ended incidents', async () => {
  const { alerts } = await alertsOf([], [DOWN, sampleIncident({ id: 'ended', to: DOWN.from })]);
  expect(alerts.map(describeAlert)).toMatchObject([
    {
      name: 'FtlIncident',
      severity: 'critical',
      incident: DOWN.id,
      since: DOWN.from,
      summary: 'peer0.org1 is down',
      translations: { 'zh-CN': 'peer0.org1 已停止运行' },
      description: 'It refuses connections. Start it.',
    },
  ]);
  expect(alerts[0]?.nodes).toEqual(DOWN.nodes);
});

test('merges an incident only with the rule alert for the same fault and node', async () => {
  const rules = ['peer0.org1', 'peer1.org1'].map((node) => ofRule({ alertname: 'FtlPeerDown', node, msp: 'Org1MSP' }));
  const behind = sampleIncident({ id: 'behind', kind: 'peer_behind', severity: 'warning' });
  const { alerts } = await alertsOf(rules, [DOWN, behind]);
  expect(alerts.map(({ name, node, incident }) => [name, node, incident])).toEqual([
    ['FtlIncidentWarning', 'peer0.org1', 'behind'],
    ['FtlPeerDown', 'peer0.org1', DOWN.id],
    ['FtlPeerDown', 'peer1.org1', undefined],
  ]);
});

test.each(['node_down', 'disk_full', 'state_database_unavailable'] as const)(
  'links the lag alerts of a peer to its incident %s, but not the lag alerts of another peer',
  async (kind) => {
    const rules = ['FtlPeerBehind', 'FtlPeerStuck', 'FtlPeerBehindInTraces'].flatMap((alertname) =>
      ['peer0.org1', 'peer1.org1'].map((node) => ofRule({ alertname, node, msp: 'Org1MSP' })),
    );
    const { alerts } = await alertsOf(rules, [sampleIncident({ kind })]);
    expect(alerts.map(({ incident }) => incident)).toEqual(
      rules.map(({ node }) => (node === 'peer0.org1' ? DOWN.id : undefined)),
    );
  },
);

test('takes only the silenced flag from Alertmanager’s copies of incident alerts', async () => {
  const repeated = [DOWN.id, 'ended'].map((incident) => ofRule({ alertname: 'FtlIncident', incident }, true));
  const { alerts } = await alertsOf(repeated, [DOWN]);
  expect(alerts.map(describeAlert)).toMatchObject([
    { incident: DOWN.id, silenced: true, summary: 'peer0.org1 is down' },
  ]);
});

test('says which alerts are missing if Prometheus or the store fails', async () => {
  const failure = new MonitoringError('unreachable', 'Prometheus is unreachable');
  expect(await alertsOf(failure, [DOWN])).toMatchObject({
    alerts: [{ incident: DOWN.id }],
    trouble: { problem: 'Prometheus is unreachable' },
  });
  await expect(alertsOf(failure, [])).rejects.toBe(failure);
  expect((await alertsOf([], new Error('gone'))).trouble?.problem).toContain('incidents are missing');
});

test.each(['warning', 'error', 'critical'] as const)(
  'labels an incident of severity %s like the Prometheus rules',
  (severity) => {
    const { labels } = describeAsAlert(sampleIncident({ severity }));
    const rule = ALERTS.find(({ alert }) => alert === labels['alertname']);
    expect(rule?.expr).toContain(severity);
    expect(rule?.labels?.['severity']).toBe(labels['severity']);
  },
);

test('exports a series while an incident is open, also while the store cannot be read', async () => {
  let incidents: readonly Incident[] | Error = [sampleIncident({ nodes: ['A/o1', 'B/o2'], channel: 'trade' })];
  const registry = new Registry();
  createIncidentGauge(registry, () => settled(incidents).then(reportOf));
  const series = `ftl_incident_open{incident="${DOWN.id}",kind="node_down",severity="error",channel="trade",node="o1,o2"} 1`;
  expect(await registry.metrics()).toContain(series);
  incidents = new Error('gone');
  expect(await registry.metrics()).toContain(series);
  incidents = [sampleIncident({ to: DOWN.from })];
  expect(await registry.metrics()).not.toMatch(/^ftl_incident_open/m);
});
