import { expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { describeAsAlert } from '#server/monitoring/alerts/incidentAlerts.ts';
import { AlertWebhook } from '#test/kit/monitoring/alertWebhook.ts';
import { RunningAlertmanager } from '#test/kit/monitoring/prometheus.ts';
import { readRuleGroups } from '#test/kit/monitoring/ruleFiles.ts';
import { sampleIncident } from '#test/kit/server/sampleIncident.ts';

const OF_STOPPED_NODE = ['PeerDown', 'PeerBehind', 'PeerStuck', 'PeerSilentInGossip'];

type Case = readonly [Partial<Incident>, string];

/** Pairs of an incident and the alert rule that reports the same fault. */
const CASES: Case[] = [
  ...OF_STOPPED_NODE.map((rule) => [{}, `Ftl${rule}`] as const),
  // The failure of an orderer that harms no call is a warning.
  [{ area: 'ordering' }, 'FtlOrdererDown'],
  [{ kind: 'node_slow' }, 'FtlCommitSlow'],
  [{ kind: 'state_database_slow', severity: 'warning' }, 'FtlStateDatabaseSlow'],
  [{ kind: 'chaincode_unavailable' }, 'FtlEndorsementsFail'],
  [{ kind: 'disk_full' }, 'FtlDiskFull'],
  [{ kind: 'no_leader', nodes: [] }, 'FtlOrdererWithoutLeader'],
  [{ kind: 'quorum_lost', nodes: [] }, 'FtlNeverOrdered'],
  [{ kind: 'ledgers_diverge', nodes: [] }, 'FtlLedgersDiverge'],
  [{ kind: 'conflict_storm', nodes: [], severity: 'warning' }, 'FtlConflicts'],
];

/** An incident and a rule about the same node that must still notify: it is another fault, or it is more urgent. */
const NOT_INHIBITED: Case[] = [
  [{ kind: 'node_slow' }, 'FtlPeerDown'],
  [{ kind: 'peer_behind', severity: 'warning' }, 'FtlPeerStuck'],
  [{ kind: 'disk_full', area: 'ordering' }, 'FtlDiskFull'],
];

const labelsOf = (alertname: string, place = alertname) => ({ alertname, node: place, msp: 'Org1MSP', channel: place });

test('Alertmanager inhibits the rules that repeat an incident, but not rules about another fault, node or channel', async () => {
  const rules = readRuleGroups().flatMap((group) => group.rules.map(({ alert }) => alert));
  expect(rules).toEqual(expect.arrayContaining(CASES.map(([, rule]) => rule)));
  await using webhook = await AlertWebhook.start();
  await using alertmanager = await RunningAlertmanager.start(webhook.url, { incidentsInhibit: true });
  const url = `${alertmanager.url}/api/v2/alerts`;
  // Each case has its own node and channel, so that no rule inhibits another.
  const alerts = CASES.flatMap(([incident, alertname]) => [
    describeAsAlert(sampleIncident({ nodes: [`Org1MSP/${alertname}`], channel: alertname, ...incident })),
    { labels: labelsOf(alertname) },
    { labels: labelsOf(alertname, `beside ${alertname}`) },
  ]);
  for (const [incident, alertname] of NOT_INHIBITED) {
    const place = `other ${alertname}`;
    const cause = describeAsAlert(sampleIncident({ nodes: [`Org1MSP/${place}`], channel: place, ...incident }));
    alerts.push(cause, { labels: labelsOf(alertname, place) });
  }
  const headers = { 'content-type': 'application/json' };
  expect((await fetch(url, { method: 'POST', headers, body: JSON.stringify(alerts) })).status).toBe(200);

  const inhibited = async () => {
    const all = (await (await fetch(`${url}?active=false&unprocessed=false`)).json()) as typeof alerts;
    return new Set(all.map(({ labels }) => labels));
  };
  await expect.poll(inhibited).toEqual(new Set(CASES.map(([, alertname]) => labelsOf(alertname))));
});
