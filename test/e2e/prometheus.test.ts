import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { NodeOperations } from '#node/operations/nodeOperations.ts';
import { Alerting } from '../kit/monitoring/alerting.ts';
import type { AlertWebhook, ToldAlert } from '../kit/monitoring/alertWebhook.ts';
import {
  answers,
  caughtUp,
  DASHBOARDS,
  isOfFtl,
  PANELS,
  rowsOf,
  TABLES,
  unanswered,
} from '../kit/monitoring/dashboards.ts';
import { LiveNetwork } from '../kit/processes/liveNetwork.ts';
import { familiesOf, recordedBody, serveRecorded } from '../kit/monitoring/operationsBodies.ts';
import { RunningPrometheus, type Target } from '../kit/monitoring/prometheus.ts';
import { selectorsOf } from '../kit/monitoring/promql.ts';
import { GRAFANA, RULES } from '../kit/monitoring/ruleFiles.ts';
import { following } from '../kit/processes/servingFtl.ts';
import { type StartedFtl, startFtl } from '../kit/processes/startFtl.ts';
import { LEISURELY_MS, SteadyClient } from '../kit/processes/steadyClient.ts';
import { tlsMaterial } from '../kit/organization/tlsMaterial.ts';
import { SENDERS } from './faultyTransactions.ts';

/** A peer of Org2 that gets no proposals during the test. */
const PEER = 'peer0.org2.example.com';
const SILENT = { debug() {}, info() {}, warn() {}, error() {} };

/** Panels that stay empty on a network of FTL's nodes, with the reason for each. The recorded Go nodes fill them. */
const GO_ONLY: Readonly<Record<string, string>> = {
  'FTL: peers: Goroutines (Go peers)': 'a matter of Go',
  'FTL: orderers: Queued cluster messages': 'the orderer is alone',
};
/** These metrics stay empty: both peers endorse, so no private data is sent, and reconciliation runs only once a minute. */
const SELDOM = /gossip_privdata_(?:send|reconciliation)_duration/;
/** Metrics that neither a live network nor the recorded nodes export, with the reason for each. */
const NOWHERE: Readonly<Record<string, string>> = {
  ftl_network_up: 'FTL exports it only for networks with a name',
  ftl_otlp_export_failing: 'FTL exports it only with otlpExport',
  ftl_otlp_export_rejected_traces_total: 'FTL exports it only with otlpExport',
};
/** Metrics, other than FTL's own, that the peer, orderer and chaincode dashboards query but the recorded Go nodes do not have. */
const NOT_RECORDED: Readonly<Record<string, string>> = {
  blockcutter_block_fill_duration_bucket: 'told by the leader; a follower was recorded',
};

describe('a real Prometheus and Alertmanager', () => {
  const stack = new AsyncDisposableStack();
  let network: LiveNetwork;
  let ftl: StartedFtl;
  let prometheus: RunningPrometheus;
  let webhook: AlertWebhook;
  let client: SteadyClient;

  beforeAll(async () => {
    network = stack.use(await LiveNetwork.start({ steady: true, peers: { 'chaincode.executetimeout': '3s' } }));
    const { folder } = network;
    ftl = await startFtl({ imports: [], arguments: [...following(folder), '--probe', 'all'] });
    stack.defer(() => ftl.stop());
    ({ prometheus, webhook } = stack.use(
      await Alerting.start({
        fabric: JSON.parse(readFileSync(folder.prometheusTargets, 'utf8')),
        ftl: [{ targets: [ftl.url.replace('http://', '')] }],
      }),
    ));
    client = new SteadyClient(network, { prefix: 'watched-', pauseMs: LEISURELY_MS });
    stack.defer(() => client.stop());
  });
  afterAll(async () => {
    await stack.disposeAsync();
  });

  it('fills every panel that can be filled from a live network of FTL’s nodes', async () => {
    for (const kind of [
      'private data',
      'read what another changed in the meantime',
      'refused by the chaincode',
      'whose chaincode hangs',
      'a change of the configuration',
    ] as const) {
      await SENDERS[kind](network);
    }
    await fetch(`${ftl.url}/api/v1/traces`);
    const asked = PANELS.filter(({ panel, expr }) => GO_ONLY[panel] === undefined && !SELDOM.test(expr));
    expect(await unanswered(prometheus, asked)).toEqual([]);
    // Check that each exception is still needed.
    for (const one of PANELS.filter(({ panel }) => GO_ONLY[panel] !== undefined)) {
      expect(await answers(prometheus, one.expr), one.panel).toBe(false);
    }
    for (const panel of Object.keys(GO_ONLY)) {
      expect(PANELS.map((one) => one.panel)).toContain(panel);
    }
  });

  it('fills the variables of every dashboard', async () => {
    for (const { title, templating } of DASHBOARDS) {
      for (const { name, query } of templating.list) {
        const [, selector, label] = /^label_values\((.*), (\w+)\)$/.exec(query?.query ?? '') ?? [];
        if (selector === undefined) {
          continue;
        }
        const values = (await prometheus.query(`count by (${label}) (${selector})`)).map(
          ({ metric }) => metric[label!],
        );
        expect(values.filter((value) => value !== undefined).length, `${title}: ${name}`).toBeGreaterThan(0);
      }
    }
  });

  it('fills every table of single transactions from FTL’s API', async () => {
    expect(TABLES.length).toBeGreaterThan(0);
    // The table of lost transactions stays empty, because FTL's orderer loses nothing that it has accepted.
    const lost = TABLES.find(({ panel }) => panel.endsWith(': Lost'))!;
    expect(await rowsOf(ftl.url, lost)).toEqual([]);
    for (const table of TABLES.filter((one) => one !== lost)) {
      await expect.poll(() => rowsOf(ftl.url, table), { message: table.panel }).not.toEqual([]);
    }
    const [latest] = TABLES;
    const rows = await rowsOf(ftl.url, latest!);
    for (const { text } of latest!.columns) {
      expect(
        rows.some((row) => row[text] != null),
        text,
      ).toBe(true);
    }
  });

  it('evaluates every rule, and each rule uses only exported metrics', async () => {
    const bodies = await Promise.all(
      [
        ...(JSON.parse(readFileSync(network.folder.prometheusTargets, 'utf8')) as { targets: [string] }[]).map(
          ({ targets: [address] }) => `http://${address}`,
        ),
        ftl.url,
      ].map(async (url) => (await fetch(`${url}/metrics`)).text()),
    );
    const exported = new Set([
      'up',
      'ALERTS',
      ...RULES.flatMap(({ record }) => record ?? []),
      ...[...bodies, recordedBody('peer'), recordedBody('orderer')]
        .flatMap(familiesOf)
        .flatMap((family) => [family, `${family}_bucket`, `${family}_sum`, `${family}_count`]),
    ]);
    const named = [...RULES.map(({ expr }) => expr), ...PANELS.map(({ expr }) => expr)].flatMap(selectorsOf);
    const unknown = named.map(({ name }) => name).filter((name) => !exported.has(name));
    expect([...new Set(unknown)].toSorted()).toEqual(Object.keys(NOWHERE).toSorted());

    const recorded = RULES.flatMap(({ record }) => record ?? []).map((expr) => ({ panel: expr, expr }));
    expect(await unanswered(prometheus, recorded)).toEqual([]);
    for (const { expr } of RULES) {
      expect(await prometheus.query(expr)).toBeInstanceOf(Array);
    }
  });

  it("keeps exemplars that link each stage's duration to a transaction", async () => {
    const exemplars = await prometheus.exemplars('ftl_stage_duration_seconds_bucket');
    expect(exemplars.length).toBeGreaterThan(0);
    const { datasources } = parse(readFileSync(join(GRAFANA, 'provisioning/datasources/prometheus.yaml'), 'utf8'));
    for (const { name } of datasources[0].jsonData.exemplarTraceIdDestinations) {
      expect(exemplars.every((labels) => labels[name] !== undefined)).toBe(true);
    }
  });

  it('alerts when a peer is stopped, and resolves the alert when it is back', async () => {
    const isDown = ({ labels }: ToldAlert): boolean => labels['alertname'] === 'FtlPeerDown' && labels['node'] === PEER;
    process.kill(await network.pidOf(PEER), 'SIGTERM');
    const fired = await webhook.alert((alert) => isDown(alert) && alert.status === 'firing');
    expect(fired.labels).toMatchObject({ severity: 'critical', msp: 'Org2MSP', kind: 'peer' });
    expect(fired.annotations['summary']).toBe(`Peer ${PEER} of Org2MSP is unreachable`);
    expect(fired.annotations['runbook_url']).toBe('http://localhost:3850/runbooks/FtlPeerDown');
    await network.up();
    await webhook.alert((alert) => isDown(alert) && alert.status === 'resolved');
    const others = webhook.told.filter(
      ({ labels }) => labels['alertname']!.endsWith('Down') && labels['node'] !== PEER,
    );
    expect(others).toEqual([]);
  });

  it('reports a peer that hangs under load as behind, with its channel, until it resumes', async () => {
    const isBehind = ({ labels }: ToldAlert): boolean =>
      labels['alertname'] === 'FtlPeerBehind' && labels['node'] === PEER && labels['channel'] === 'mychannel';
    expect(await caughtUp(prometheus)).toBe(true);
    const before = webhook.told.length;
    const pid = await network.pidOf(PEER);
    process.kill(pid, 'SIGSTOP');
    try {
      const fired = await webhook.alert((alert) => isBehind(alert) && alert.status === 'firing', before);
      expect(fired.annotations['summary']).toMatch(/^peer0\.org2\.example\.com is \d+ blocks behind on mychannel$/);
    } finally {
      process.kill(pid, 'SIGCONT');
    }
    await webhook.alert((alert) => isBehind(alert) && alert.status === 'resolved', before);
    const blamed = webhook.told
      .slice(before)
      .filter(({ labels, status }) => labels['alertname'] === 'FtlPeerBehind' && status === 'firing');
    expect(new Set(blamed.map(({ labels }) => labels['node']))).toEqual(new Set([PEER]));
  });
});

describe('a real Prometheus on Go’s nodes', () => {
  it("fills all panels except FTL's own from the metrics of recorded Go nodes", async () => {
    await using stack = new AsyncDisposableStack();
    const peer = stack.use(await serveRecorded('peer'));
    const orderer = stack.use(await serveRecorded('orderer'));
    const prometheus = stack.use(
      await RunningPrometheus.start({
        jobs: {
          fabric: [
            { targets: [peer.address], labels: { node: 'peer0.org1.example.com', msp: 'Org1MSP', kind: 'peer' } },
            {
              targets: [orderer.address],
              labels: { node: 'orderer1.example.com', msp: 'OrdererMSP', kind: 'orderer' },
            },
          ],
        },
      }),
    );
    const asked = PANELS.filter(
      (one) => !isOfFtl(one) && !Object.keys(NOT_RECORDED).some((part) => one.expr.includes(part)),
    );
    expect(asked.length).toBeGreaterThan(50);
    expect(await unanswered(prometheus, asked)).toEqual([]);
    for (const panel of Object.keys(GO_ONLY)) {
      expect(asked.map((one) => one.panel)).toContain(panel);
    }
  });
});

describe('a real Prometheus at operations services with TLS', () => {
  it('scrapes nodes over mutual TLS with the settings that the configuration provides', async () => {
    await using stack = new AsyncDisposableStack();
    const folder = mkdtempSync(join(tmpdir(), 'ftl-operations-'));
    stack.defer(() => rmSync(folder, { recursive: true }));
    const [ours, others] = [tlsMaterial(), tlsMaterial()];
    const targets: Target[] = [];
    for (const [node, { ca, server }, clientAuthRequired] of [
      ['known', ours, false],
      ['strict', ours, true],
      ['stranger', others, false],
    ] as const) {
      const tls = { certificate: server.cert, key: server.key, clientAuthRequired, clientRoots: [ca] };
      const options = { host: '127.0.0.1', port: 0, tls, version: '', commit: '', folder };
      const operations = stack.use(
        await NodeOperations.start({ ...options, metrics: { provider: 'prometheus' } }, { sink: SILENT }),
      );
      targets.push({ targets: [operations.address], labels: { node, msp: 'Org1MSP', kind: 'peer' } });
    }
    const prometheus = stack.use(await RunningPrometheus.start({ jobs: { fabric: targets }, tls: ours }));
    const states = async (): Promise<unknown> =>
      Object.fromEntries((await prometheus.query('up')).map(({ metric, value }) => [metric['node'], value]));
    await expect.poll(states).toEqual({ known: 1, strict: 1, stranger: 0 });
  });
});
