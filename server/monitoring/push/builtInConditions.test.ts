import { Counter, Registry } from 'prom-client';
import { expect, test } from 'vitest';
import { PANELS } from '#diagnosis/metricPanels.ts';
import { PushWorld, type Server, statusOf } from '#test/kit/monitoring/pushWorld.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { BuiltInAlerts } from '../alerts/builtInAlerts.ts';
import { OwnAlerts } from '../alerts/ownAlerts.ts';
import { SampleHistory } from '../scraping/sampleHistory.ts';
import type { Scraped } from '../scraping/scraped.ts';
import { openReceiver } from './receivers/openReceivers.ts';

const ROOMY = 'ftl_disk_free_bytes 5e11';
const FULL = 'ftl_disk_free_bytes 1e9';
const NO_HARM = { lost: 0, rejected: 0, invalid: 0, delayed: 0 };
const timeouts = (count: number) => `chaincode_execute_timeouts{chaincode="cc"} ${count}`;
const knows = (count: number) => `gossip_membership_total_peers_known{channel="trade"} ${count}`;

/** A server that scrapes peers, evaluates the rules and sends their alerts, on a virtual clock. */
class Site {
  readonly world = new PushWorld();
  /** What each peer answers to a scrape; null if it is unreachable. */
  readonly peers: Map<string, string | null>;
  registry = new Registry();
  readonly #scraped = new Map<string, Scraped>();
  readonly #kind: 'peer' | 'orderer';
  #running!: { server: Server; builtIn: BuiltInAlerts };

  constructor(peers: Readonly<Record<string, string>>, kind: 'peer' | 'orderer' = 'peer') {
    this.#kind = kind;
    this.peers = new Map(Object.entries(peers));
    this.#start();
  }

  #start(): void {
    const [scraped, now] = [() => [...this.#scraped.values()], () => this.world.now];
    const checks = new OwnAlerts({}, { scraped, states: { ofEach: async () => [], last: () => [] }, now });
    const builtIn = new BuiltInAlerts({ checks, scraped, registries: [this.registry], now });
    this.#running = { server: this.world.start(undefined, builtIn), builtIn };
  }

  async restart(): Promise<void> {
    await this.world.stop(this.#running.server);
    this.#scraped.clear();
    this.#start();
  }

  async shown(): Promise<string[]> {
    return (await this.#running.builtIn.active()).map(({ name, node }) => `${name} ${node}`);
  }

  /** Returns what the receiver has got meanwhile. */
  async run(minutes: number): Promise<string[]> {
    const { world } = this;
    const known = world.received.length;
    for (let round = 0; round < minutes * 6; round++) {
      this.#scrape();
      await this.#running.builtIn.evaluate();
      world.now += 8000;
      await world.run(2);
    }
    return world.received.slice(known).map((alert) => {
      const { incident, alertname, node = '' } = alert.labels;
      const status = 'withdrawn' in alert.annotations ? 'withdrawn' : statusOf(alert);
      return `${status} ${incident ?? `${alertname} ${node}`.trim()}`;
    });
  }

  #scrape(): void {
    const before = new Map(this.#scraped);
    this.#scraped.clear();
    for (const [name, text] of this.peers) {
      const target = targetAt(new URL('http://h:1'), name, this.#kind);
      const since = before.get(name)?.failure?.since ?? this.world.now;
      const failure = text === null ? { since, code: 'timeout' as const, message: 'no answer' } : null;
      this.#scraped.set(name, { target, history: new SampleHistory(PANELS, 1, 1), failure });
      if (text !== null) {
        this.#running.builtIn.addScrape(target, this.world.now, text);
      }
    }
  }
}

test('sends one alert for the nodes that fail together, another when a third joins, and resolves both', async () => {
  const site = new Site({ p1: FULL, p2: FULL, p3: ROOMY });
  expect(await site.run(20)).toEqual(['firing FtlDiskFull p1,p2']);
  expect(site.world.received[0]?.annotations).toMatchObject({
    summary: 'The disk of p1 has only 953.7MiB left (+1)',
    description_zh: expect.stringContaining('p2 的磁盘仅剩'),
  });
  expect(await site.shown()).toEqual(['FtlDiskFilling p1', 'FtlDiskFilling p2', 'FtlDiskFull p1', 'FtlDiskFull p2']);
  site.peers.set('p1', ROOMY).set('p3', FULL);
  expect(await site.run(5)).toEqual(['firing FtlDiskFull p1,p2,p3']);
  site.peers.set('p2', ROOMY).set('p3', ROOMY);
  expect(await site.run(5)).toEqual(['resolved FtlDiskFull p1,p2', 'resolved FtlDiskFull p1,p2,p3']);
});

test('sends nothing for a rolling restart, and only the cause if a peer stays down', async () => {
  const site = new Site({ p1: knows(1), p2: knows(1) });
  await site.run(3);
  for (const [down, other] of [
    ['p1', 'p2'],
    ['p2', 'p1'],
  ] as const) {
    site.peers.set(down, null).set(other, knows(0));
    await site.run(1.5);
    site.peers.set(down, knows(1)).set(other, knows(1));
    await site.run(1);
  }
  expect(site.world.received).toEqual([]);
  site.peers.set('p1', null).set('p2', knows(0));
  expect(await site.run(20)).toEqual(['firing FtlPeerDown p1']);
  expect(await site.shown()).toContain('FtlGossipPeersLost p2');
});

test.for([
  ['the same fault', { kind: 'chaincode_unavailable', transactions: NO_HARM }, []],
  ['another kind that began with it', { kind: 'chaincode_slow', transactions: NO_HARM }, []],
  [
    'a blind spot',
    { kind: 'blind_spot', transactions: NO_HARM },
    ['firing FtlChaincodeTimeouts p1', 'resolved FtlChaincodeTimeouts p1'],
  ],
] as const)('holds a symptom before, during and after an incident of %s', async ([, incident, expected]) => {
  const site = new Site({ p1: timeouts(0) });
  await site.run(3);
  site.peers.set('p1', timeouts(3));
  const sent = await site.run(1);
  site.world.set('a', incident);
  sent.push(...(await site.run(1)));
  site.world.end('a');
  sent.push(...(await site.run(20)));
  expect(sent.filter((one) => !one.endsWith(' a'))).toEqual(expected);
});

test('sends a symptom that outlasts its incident, or that begins long after a harmless one', async () => {
  const site = new Site({ p1: '', p2: timeouts(0) });
  site.peers.set('p1', null);
  site.world.set('a', { kind: 'node_down', nodes: ['Org1MSP/p1'], transactions: NO_HARM });
  expect(await site.run(20)).toEqual(['firing a']);
  site.peers.set('p2', timeouts(1));
  expect(await site.run(20)).toEqual(['firing FtlChaincodeTimeouts p2', 'resolved FtlChaincodeTimeouts p2']);
  site.world.end('a');
  expect(await site.run(5)).toEqual(['resolved a', 'firing FtlPeerDown p1']);
});

test.for([
  ['orderer', 'ordering', ['firing a']],
  ['peer', 'other', ['firing a', 'firing FtlPeerDown n1']],
] as const)(
  'lets a warning hold back the critical alert of a failed node only if it is an orderer (%s)',
  async ([kind, party, sent]) => {
    const site = new Site({ n1: '' }, kind);
    const place = { stage: null, party, organization: null, nodes: [], chaincode: null };
    const { id } = targetAt(new URL('http://h:1'), 'n1', kind);
    site.peers.set('n1', null);
    site.world.set('a', { kind: 'node_down', area: kind === 'peer' ? 'peers' : 'ordering', nodes: [id], place });
    expect(await site.run(20)).toEqual(sent);
    expect(site.world.received[0]?.labels['severity']).toBe('warning');
  },
);

test('sends a fault of its own beside an incident', async () => {
  const site = new Site({ p1: FULL });
  site.world.set('a', { kind: 'conflict_storm' });
  expect(await site.run(5)).toEqual(['firing a', 'firing FtlDiskFull p1']);
});

test('neither repeats nor resolves an alert while FTL restarts or its node is unreachable', async () => {
  const site = new Site({ p1: FULL });
  await site.run(5);
  await site.restart();
  expect(await site.run(5)).toEqual([]);
  site.peers.set('p1', null);
  expect(await site.run(70)).toEqual(['firing FtlPeerDown p1']);
  site.peers.delete('p1');
  expect(await site.run(3)).toEqual(['withdrawn FtlDiskFull p1', 'withdrawn FtlPeerDown p1']);
});

test('withdraws an alert whose baseline a restart has lost', async () => {
  const site = new Site({ p1: knows(2) });
  await site.run(1);
  site.peers.set('p1', knows(1));
  expect(await site.run(8)).toEqual(['firing FtlGossipPeersLost p1']);
  await site.restart();
  expect(await site.run(20)).toEqual(['withdrawn FtlGossipPeersLost p1']);
});

test('alerts on FTL’s own metrics, which a server without the collector does not resolve', async () => {
  const site = new Site({});
  const errors = new Counter({
    name: 'ftl_collector_source_errors_total',
    help: 'Errors.',
    registers: [site.registry],
  });
  for (let minute = 0; minute < 14; minute++) {
    errors.inc();
    await site.run(1);
  }
  site.registry = new Registry();
  await site.restart();
  await site.run(30);
  expect(site.world.received).toMatchObject([{ labels: { alertname: 'FtlSourceFails' }, endsAt: null }]);
});

test('uses no metric of a node that has too many, because a part of them could mislead', async () => {
  const many = Array.from({ length: 4000 }, (_, at) => `ledger_blockchain_height{channel="c${at}"} 1`);
  expect(await new Site({ p1: [FULL, ...many].join('\n') }).run(3)).toEqual([]);
});

test('leaves the alerts on metrics to Prometheus if the receiver is an Alertmanager', () => {
  const accepted = (['alertmanager', 'webhook'] as const).map((format) =>
    openReceiver({ format, url: 'http://127.0.0.1:1' }, '', Date.now).accepts({ builtin: 'true' }),
  );
  expect(accepted).toEqual([false, true]);
});
