import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import pino from 'pino';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { z } from 'zod';
import { operationsTargets } from '#app/config/readOperations.ts';
import type * as Schemas from '#server/monitoring/schemas.ts';
import type { Trace } from '#server/traces/schemas.ts';
import { startServer } from '#server/httpServer.ts';
import { nodeTargets } from '#server/monitoring/nodes/nodeTarget.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { Alerting } from '../kit/monitoring/alerting.ts';
import type { Finished } from '../kit/processes/ftlProcess.ts';
import { LiveNetwork } from '../kit/processes/liveNetwork.ts';
import { type RunningPrometheus } from '../kit/monitoring/prometheus.ts';
import { GRAFANA } from '../kit/monitoring/ruleFiles.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { LEISURELY_MS, SteadyClient } from '../kit/processes/steadyClient.ts';

type Metrics = z.output<typeof Schemas.NodeMetrics>;
type State = z.output<typeof Schemas.MonitoringState>;
type Health = z.output<typeof Schemas.NodeHealth>;
type Spec = z.output<typeof Schemas.LogSpecState>;
type Alerts = z.output<typeof Schemas.AlertList>;

const PEER = { msp: 'Org1MSP', name: 'peer0.org1.example.com' };
/** This peer gets no proposals. */
const OTHER = { msp: 'Org2MSP', name: 'peer0.org2.example.com' };
const ORDERER = { msp: 'OrdererMSP', name: 'orderer.example.com' };
type Named = typeof PEER;
const idOf = ({ msp, name }: Named): string => `${msp}/${name}`;

const TURN_MS = 250;
/** The wait must exceed the one-minute window over which heights are compared. */
const PATIENCE_MS = 300_000;
const MAX_AGE_MS = 80_000;
/** The panels that a peer and an orderer fill under load. */
const PEER_PANELS = ['cpu', 'memory', 'height', 'commit', 'endorse', 'transactions', 'gossipBuffer', 'gossipOverflow'];
const ORDERER_PANELS = ['cpu', 'memory', 'height', 'enqueue', 'broadcasts', 'blockWrite'];

interface Served {
  readonly url: string;
  /** Stops FTL gracefully, as an operator does. */
  stop(): Promise<Finished>;
}

const end = async (ftl: Served): Promise<void> => void (await ftl.stop());

/** Runs `ftl start` or `ftl serve` until it serves. */
async function run(args: readonly string[]): Promise<Served> {
  const ftl = spawnServing([...args, '--log-level', 'info']);
  return { url: await ftl.url, stop: () => ftl.end() };
}

async function get<T>(url: string): Promise<T> {
  const answer = await fetch(url);
  const body = (await answer.json()) as T;
  expect({ url, status: answer.status, body }).toMatchObject({ status: 200 });
  return body;
}
const put = (url: string, spec: string, minutes: number): Promise<Response> =>
  fetch(url, {
    method: 'PUT',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ spec, minutes }),
  });
const at = ({ url }: { readonly url: string }, { msp, name }: Named, what: string): string =>
  `${url}/api/v1/nodes/${msp}/${name}/${what}`;

/** Polls until the response meets the condition. @throws Error with the last response, on timeout */
async function until<T>(ask: () => Promise<T>, so: (answer: T) => boolean): Promise<T> {
  const deadline = Date.now() + PATIENCE_MS;
  for (;;) {
    const answer = await ask();
    if (so(answer)) {
      return answer;
    }
    if (Date.now() > deadline) {
      throw new Error(`it stays so: ${JSON.stringify(answer)}`);
    }
    await delay(TURN_MS);
  }
}
const filledOf = ({ panels }: Metrics): string[] => panels.filter(({ lines }) => lines.length > 0).map(({ id }) => id);
const namesOf = ({ panels }: Metrics): object =>
  Object.fromEntries(panels.map(({ id, lines }) => [id, lines.map(({ name }) => name)]));
const filled = (ftl: Served, node: Named, expected: readonly string[]): Promise<Metrics> =>
  until(
    () => get<Metrics>(at(ftl, node, 'metrics')),
    (metrics) => expected.every((id) => filledOf(metrics).includes(id)),
  );
const fires = ({ items }: Alerts, node: Named): boolean =>
  items.some((alert) => alert.name === 'FtlPeerDown' && alert.node === node.name && alert.msp === node.msp);

describe('the nodes of a live network', () => {
  const stack = new AsyncDisposableStack();
  let network: LiveNetwork;
  /** An `ftl start` that scrapes the nodes itself and follows their records. */
  let scraping: Served;
  /** An `ftl serve` that listens on a non-local address, and uses Prometheus and Alertmanager. */
  let asking: Served;
  /** An FTL that scrapes the nodes itself, at a shortened interval. */
  let own: { readonly url: string };
  let prometheus: RunningPrometheus;
  let targets: string;
  /** The response to the first change of a log specification. */
  let minute: Response;

  /** Asks the node directly for its log specification. */
  async function logSpecOf({ name }: Named): Promise<string> {
    const groups = JSON.parse(readFileSync(targets, 'utf8')) as { targets: [string]; labels: { node: string } }[];
    const address = groups.find(({ labels }) => labels.node === name)?.targets[0];
    return (await get<{ readonly spec: string }>(`http://${address}/logspec`)).spec;
  }

  beforeAll(async () => {
    network = stack.use(await LiveNetwork.start({ steady: true }));
    const { folder } = network;
    targets = folder.prometheusTargets;
    const store = mkdtempSync(join(tmpdir(), 'ftl-monitoring-'));
    stack.defer(() => rmSync(store, { recursive: true, force: true }));
    const shared = ['--store', `sqlite:${join(store, 'ftl.db')}`, '--operations', targets];
    scraping = await run(['start', '--logs', folder.records, '--nodes', folder.nodes, ...shared]);
    stack.defer(() => end(scraping));
    // Change it for one minute, so that the change has expired when the other tests are done.
    minute = await put(at(scraping, ORDERER, 'logspec'), 'orderer.common.broadcast=debug:info', 1);
    const client = new SteadyClient(network, { prefix: 'watched-', pauseMs: LEISURELY_MS });
    stack.defer(() => client.stop());

    const alerting = stack.use(
      await Alerting.start({
        fabric: JSON.parse(readFileSync(targets, 'utf8')),
        ftl: [{ targets: [scraping.url.replace('http://', '')] }],
      }),
    );
    ({ prometheus } = alerting);
    const external = ['--prometheus-url', prometheus.url, '--alertmanager-url', alerting.alertmanager.url];
    asking = await run(['serve', '--host', '0.0.0.0', '--allow-anonymous-readers', ...external, ...shared]);
    stack.defer(() => end(asking));

    const memory = await openSqliteStore(':memory:');
    stack.defer(() => memory.close());
    const server = await startServer(
      {
        port: 0,
        version: '1',
        traceMetrics: 'off',
        monitoring: {
          targets: operationsTargets([targets], nodeTargets),
          scraper: { intervalMs: 500 },
          ownAlerts: { downMs: 2000 },
        },
      },
      { store: memory, logger: pino({ level: 'silent' }) },
    );
    own = server;
    stack.defer(() => server.close());
  });
  afterAll(() => stack.disposeAsync());

  it("fills the panels of peers and orderers from FTL's scraper", async () => {
    const peer = await filled(scraping, PEER, PEER_PANELS);
    expect(filledOf(peer)).toEqual(PEER_PANELS);
    expect(peer).toMatchObject({ node: idOf(PEER), source: 'scraper', since: expect.any(String) });
    const orderer = await filled(scraping, ORDERER, ORDERER_PANELS);
    expect(filledOf(orderer)).toEqual(ORDERER_PANELS);
    expect(namesOf(peer)).toMatchObject({
      cpu: [''],
      height: ['mychannel'],
      transactions: ['VALID'],
      commit: ['mychannel'],
    });
    expect(namesOf(orderer)).toMatchObject({ broadcasts: ['SUCCESS'] });
    for (const { unit, lines } of [...peer.panels, ...orderer.panels]) {
      const values = lines.flatMap(({ points }) => points.flatMap(([, value]) => value ?? []));
      expect(values.every((value) => value >= 0 && (unit !== 'seconds' || value < 60))).toBe(true);
    }
  });

  it('reports every node as healthy, with its version', async () => {
    const { metrics, alerts, mayChange, items } = await get<State>(`${scraping.url}/api/v1/monitoring`);
    expect({ metrics, alerts, mayChange }).toEqual({ metrics: 'scraper', alerts: 'own', mayChange: true });
    expect(items.map(({ id, kind, health }) => `${kind} ${id}: ${health}`).toSorted()).toEqual([
      `orderer ${idOf(ORDERER)}: ok`,
      `peer ${idOf(PEER)}: ok`,
      `peer ${idOf(OTHER)}: ok`,
    ]);
    const { version } = await get<{ readonly version: string }>(`${scraping.url}/version`);
    for (const item of items) {
      expect(item.version).toContain(version);
    }
    expect(await get<Health>(at(scraping, PEER, 'health'))).toMatchObject({
      id: idOf(PEER),
      health: 'ok',
      problem: null,
    });
  });

  it('reports the heights of peers and orderers from the scraper and from a real Prometheus', async () => {
    for (const ftl of [scraping, asking]) {
      const state = await until(
        () => get<State>(`${ftl.url}/api/v1/monitoring`),
        ({ channels, items }) =>
          channels.some(({ channel, heightMinuteAgo }) => channel === 'mychannel' && heightMinuteAgo > 0) &&
          items.every(({ heights }) => heights.length === 1),
      );
      expect(state.items.map(({ heightsProblem }) => heightsProblem)).toEqual([null, null, null]);
      const [minuteAgo] = state.channels;
      for (const { heights } of state.items) {
        expect(heights[0]).toMatchObject({ channel: 'mychannel' });
        expect(heights[0]!.height).toBeGreaterThanOrEqual(minuteAgo!.heightMinuteAgo);
        expect(Math.abs(Date.now() - Date.parse(heights[0]!.at))).toBeLessThan(MAX_AGE_MS);
      }
    }
  });

  it('changes a log specification temporarily, and returns 403 to callers without permission', async () => {
    const before = await logSpecOf(PEER);
    const changed = await put(at(scraping, PEER, 'logspec'), 'gossip=debug:INFO', 10);
    const state = (await changed.json()) as Spec;
    expect(state).toMatchObject({ spec: 'gossip=debug:info', change: { restores: before, by: 'operator' } });
    expect(await logSpecOf(PEER)).toBe('gossip=debug:info');
    expect(await get<Spec>(at(scraping, PEER, 'logspec'))).toEqual(state);
    const refused = await put(at(scraping, PEER, 'logspec'), 'gossip=loud', 10);
    expect([refused.status, await refused.json()]).toMatchObject([
      400,
      { code: 'log_spec_refused', detail: expect.stringContaining("'gossip=loud'") },
    ]);
    // On an address that other machines can reach, everybody may read, but nobody may change anything.
    expect(await get<State>(`${asking.url}/api/v1/monitoring`)).toMatchObject({ mayChange: false });
    // This server learns of the other server's change through their shared folder.
    expect(await get<Spec>(at(asking, PEER, 'logspec'))).toEqual(state);
    const forbidden = await put(at(asking, PEER, 'logspec'), 'debug', 10);
    expect([forbidden.status, await forbidden.json()]).toMatchObject([403, { code: 'forbidden' }]);
    expect((await fetch(at(asking, PEER, 'logspec'), { method: 'DELETE' })).status).toBe(403);
    expect(await logSpecOf(PEER)).toBe('gossip=debug:info');
  });

  it('fills the same panels from a real Prometheus', async () => {
    expect(await get<State>(`${asking.url}/api/v1/monitoring`)).toMatchObject({
      metrics: 'prometheus',
      alerts: 'alertmanager',
    });
    for (const [node, expected] of [
      [PEER, PEER_PANELS],
      [ORDERER, ORDERER_PANELS],
    ] as const) {
      const metrics = await filled(asking, node, expected);
      expect(metrics.source).toBe('prometheus');
      expect(filledOf(metrics)).toEqual(expected);
      expect(namesOf(metrics)).toEqual(namesOf(await get<Metrics>(at(scraping, node, 'metrics'))));
    }
  });

  it('exports stage durations with exemplars that link to their traces', async () => {
    const exemplars = await until(
      () => prometheus.exemplars('ftl_stage_duration_seconds_bucket'),
      (found) => found.length > 0,
    );
    const file = readFileSync(join(GRAFANA, 'provisioning/datasources/prometheus.yaml'), 'utf8');
    const [{ name, url }] = parse(file).datasources[0].jsonData.exemplarTraceIdDestinations;
    // The web page at this link sends the same request to the API.
    const route = /^http:\/\/localhost:3850\/trace\/\$\$\{__value\.raw\}$/;
    expect(url).toMatch(route);
    expect(readFileSync(new URL('../../web/src/app.tsx', import.meta.url), 'utf8')).toContain('path="/trace/:txId"');
    for (const exemplar of exemplars.slice(0, 10)) {
      const trace = await get<z.output<typeof Trace>>(`${scraping.url}/api/v1/traces/${exemplar[name]}`);
      expect(trace).toMatchObject({ txId: exemplar['tx_id'], traceId: exemplar['trace_id'], channel: 'mychannel' });
    }
  });

  it('raises an alert when a peer stops, and clears it when the peer is back', async () => {
    const alertsAt = (ftl: { readonly url: string }, query = ''): Promise<Alerts> =>
      get(`${ftl.url}/api/v1/alerts${query}`);
    expect(await alertsAt(own)).toEqual({ source: 'own', items: [], total: 0 });
    process.kill(await network.pidOf(OTHER.name), 'SIGTERM');

    const down = await until(
      () => alertsAt(own),
      (alerts) => fires(alerts, OTHER),
    );
    expect(down).toMatchObject({
      source: 'own',
      items: [
        {
          name: 'FtlPeerDown',
          severity: 'critical',
          summary: `Peer ${OTHER.name} of Org2MSP is unreachable`,
          description: `${OTHER.name} is unreachable: connection refused`,
        },
      ],
      total: 1,
    });
    expect(await alertsAt(own, `?node=${idOf(PEER)}`)).toMatchObject({ items: [], total: 0 });
    // A node's response is cached for three seconds.
    const gone = await until(
      () => get<Health>(at(scraping, OTHER, 'health')),
      ({ health }) => health !== 'ok',
    );
    expect(gone).toMatchObject({
      health: 'unreachable',
      problem: `${OTHER.name} is unreachable: connection refused`,
    });
    // The node's earlier metrics are still available.
    expect(filledOf(await get<Metrics>(at(scraping, OTHER, 'metrics')))).toContain('height');
    const isTold = (alerts: Alerts): boolean => alerts.source === 'alertmanager' && fires(alerts, OTHER);
    await until(() => alertsAt(asking, `?node=${idOf(OTHER)}`), isTold);
    const { panels } = await get<Metrics>(at(asking, OTHER, 'metrics'));
    expect(panels.find(({ id }) => id === 'height')?.lines).toHaveLength(1);

    await network.up();
    await until(
      () => alertsAt(own),
      ({ items }) => items.length === 0,
    );
    await until(
      () => get<Health>(at(own, OTHER, 'health')),
      ({ health }) => health === 'ok',
    );
    await until(
      () => alertsAt(asking),
      (alerts) => !fires(alerts, OTHER),
    );
  });

  it('restores log specifications when they expire and when FTL stops', async () => {
    const usual = 'info';
    expect(await minute.json()).toMatchObject({ change: { restores: usual } });
    const serving = await run(['serve', '--store', 'sqlite::memory:', '--operations', targets]);
    expect((await put(at(serving, OTHER, 'logspec'), 'debug', 10)).status).toBe(200);
    expect(await logSpecOf(OTHER)).toBe('debug');
    const ended = await serving.stop();
    expect(ended).toMatchObject({ status: 0, stderr: expect.stringContaining('log specification restored') });
    expect(await logSpecOf(OTHER)).toBe(usual);

    expect(await logSpecOf(PEER)).toBe('gossip=debug:info');
    await until(
      () => get<Spec>(at(scraping, ORDERER, 'logspec')),
      ({ change }) => change === null,
    );
    expect(await logSpecOf(ORDERER)).toBe(usual);
    expect(await scraping.stop()).toMatchObject({ status: 0, signal: null });
    expect(await logSpecOf(PEER)).toBe(usual);
  });
});
