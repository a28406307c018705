import { expect, test } from 'vitest';
import { StoreError } from '#store/errors.ts';
import { OUTAGE, PushWorld } from '#test/kit/monitoring/pushWorld.ts';
import { alertOf } from '../alerts/alerts.ts';
import type { RuleAlerts } from '../alerts/ruleAlerts.ts';
import { DELIVERED, type Receiver } from './receivers/receiver.ts';

const FULL = new StoreError('disk_full', 'full');
const ALERTMANAGER = { format: 'alertmanager', mustRepeat: true, repeatMs: 60_000 } as const;
const BEHIND = { summarising: { transactions: 900, seconds: 40 }, reading: null };
const LOSSES = { lost: 2, rejected: 0, invalid: 0, delayed: 0 };

async function running(receiver: Partial<Receiver> = {}) {
  const world = new PushWorld(receiver);
  const server = world.start();
  await world.run(4);
  return { world, server };
}

const ruleWith = (count: number, latest: number): RuleAlerts => ({
  alerts: [{ ...alertOf({ alertname: 'Rule', rule: 'r' }, {}, 0), findings: { count, latest } }],
  isKnown: () => true,
});

test('continues the alert of an incident that reopens, or is missing for a moment', async () => {
  const { world } = await running();
  world.set('a');
  await world.run(2);
  world.end('a');
  await world.run(50);
  world.set('a', { to: null });
  await world.run(20);
  world.report = { incidents: [] };
  await world.run(50);
  world.report = {};
  await world.run(70);
  expect(world.received).toMatchObject([{ endsAt: null }]);
});

test('neither fires nor resolves an alert that is based on missing records while FTL is lagging', async () => {
  const { world } = await running();
  world.set('a');
  const received = [];
  for (const lag of [BEHIND, null, BEHIND]) {
    world.report = { lag };
    received.push(await world.run(70));
  }
  expect(received).toEqual([[], ['firing a'], []]);
});

test.each([
  ['webhook', ['resolved a', 'resolved a']],
  ['slack', ['resolved a']],
] as const)('resolves the alerts sent to a %s receiver only when the escalated incident ends', async (format, ends) => {
  const { world } = await running({ format });
  world.set('a', { severity: 'warning' });
  await world.run(2);
  world.set('a', { severity: 'error' });
  expect(await world.run(100)).toEqual(['firing a']);
  world.end('a');
  expect(await world.run(70)).toEqual(ends);
});

test('resolves neither of two merged incidents until their successor ends', async () => {
  const { world } = await running();
  world.set('a');
  world.set('b');
  await world.run(2);
  world.report = { retired: new Map([['a', { incident: world.incidents.get('a')!, affected: [], successor: 'b' }]]) };
  world.incidents.delete('a');
  expect(await world.run(100)).toEqual([]);
  world.end('b');
  expect(await world.run(70)).toEqual(['resolved a', 'resolved b']);
});

test('gives Alertmanager a minute to notify about an incident that ended while Alertmanager was down', async () => {
  const { world } = await running(ALERTMANAGER);
  world.respond = () => ({ ...OUTAGE, retryAfterMs: 100_000 });
  world.set('a');
  await world.run(2);
  world.end('a');
  world.respond = () => DELIVERED;
  expect([await world.run(98), await world.run(60), await world.run(2)]).toEqual([[], ['firing a'], ['resolved a']]);
});

test.each([true, false])(
  'delivers the other alerts while one alert always fails (retryable: %s)',
  async (isRetryable) => {
    const { world } = await running({ batchSize: 5 });
    world.respond = (alerts) =>
      alerts.some(({ labels }) => labels['incident'] === 'b') ? { ...OUTAGE, isRetryable } : DELIVERED;
    ['a', 'b', 'c'].forEach((id) => world.set(id));
    expect((await world.run(30)).toSorted()).toEqual(['firing a', 'firing c']);
    world.respond = () => DELIVERED;
    expect(await world.run(60)).toEqual(['firing b']);
  },
);

test('sends in batches, with the pause that the receiver needs', async () => {
  const { world } = await running({ batchSize: 2, minPauseMs: 3000 });
  ['a', 'b', 'c'].forEach((id) => world.set(id));
  expect([await world.run(4), await world.run(2)]).toEqual([['firing a', 'firing b'], ['firing c']]);
});

test('notifies again after a pause when a rule has new findings, but not after a restart or when findings disappear', async () => {
  const { world, server } = await running();
  world.rules = ruleWith(1, 10);
  expect(await world.run(2)).toEqual(['firing Rule']);
  world.rules = ruleWith(2, 20);
  expect([await world.run(8), await world.run(2)]).toEqual([[], ['firing Rule']]);
  world.kill(server);
  world.start();
  world.rules = { alerts: [], isKnown: () => false };
  expect(await world.run(100)).toEqual([]);
  world.rules = ruleWith(1, 20);
  expect(await world.run(10)).toEqual([]);
  world.rules = ruleWith(2, 20);
  await world.run(2);
  expect(world.received.map(({ labels }) => labels['notification'])).toEqual([undefined, '2', '3']);
});

test('sends the queued alerts and FtlStoreFails on a full disk, and does not repeat them after a kill', async () => {
  const { world, server } = await running();
  world.respond = () => OUTAGE;
  world.set('a');
  await world.run(2);
  world.writeError = FULL;
  world.respond = () => DELIVERED;
  expect(await world.run(10)).toEqual(['firing a', 'firing FtlStoreFails']);
  expect(world.received[1]?.annotations['summary']).toContain('the disk of the store is full');
  world.kill(server);
  world.writeError = null;
  world.start();
  expect(await world.run(100)).toEqual(['resolved FtlStoreFails']);
});

test('reports a store that is unreadable for 30 s, and resolves no incident meanwhile', async () => {
  const { world } = await running();
  world.set('a');
  await world.run(2);
  world.isReadable = false;
  expect([await world.run(30), await world.run(100)]).toEqual([[], ['firing FtlStoreFails']]);
});

test('sends alerts from a store that is read-only from the start, and raises no alert about the store', async () => {
  const world = new PushWorld();
  world.set('a');
  await world.run(2);
  world.writeError = new StoreError('read_only', 'read-only');
  // A collector that may write keeps the report current.
  world.report = { at: world.time(-60_000) };
  world.start();
  expect(await world.run(60)).toEqual(['firing a']);
});

test('sends the incidents that it missed while stopped, except old ones and harmless restarts', async () => {
  const { world, server } = await running();
  await world.run(600);
  world.set('imported', { from: world.time(400_000), to: world.time(300_000), transactions: LOSSES });
  expect(await world.run(2)).toEqual([]);
  await world.stop(server);
  world.now += 3 * 86_400_000;
  world.set('old', { from: world.time(2.1 * 86_400_000), to: world.time(2 * 86_400_000), transactions: LOSSES });
  world.set('restart', { kind: 'node_down', from: world.time(900_000), to: world.time(880_000) });
  world.set('missed', { kind: 'node_down', from: world.time(900_000), to: world.time(600_000) });
  world.start();
  expect(await world.run(400)).toEqual(['firing missed', 'resolved missed']);
});

test('lets one of two servers send, and the other take over after a kill', async () => {
  const { world, server } = await running();
  world.start();
  world.set('a');
  expect(await world.run(60)).toEqual(['firing a']);
  world.kill(server);
  world.end('a');
  expect(await world.run(90)).toEqual(['resolved a']);
});

test('lets the other server send within 20 seconds if the sender cannot reach the receiver, and keeps it as the sender', async () => {
  const { world, server } = await running();
  world.start();
  let failures = 0;
  world.respond = (_alerts, sender) => (sender === server ? (failures++, OUTAGE) : DELIVERED);
  world.set('a');
  expect(await world.run(20)).toEqual(['firing a']);
  failures = 0;
  await world.run(600);
  world.set('b');
  expect(await world.run(2)).toEqual(['firing b']);
  expect(failures).toBe(0);
});

test('lets two servers take turns about once a minute while neither reaches the receiver, and both report the failure', async () => {
  const { world, server } = await running();
  const other = world.start();
  const senders: unknown[] = [];
  world.respond = (_alerts, sender) => (senders.push(sender), OUTAGE);
  world.set('a');
  await world.run(20);
  for (let second = 0; second < 600; second += 2) {
    await world.run(2);
    expect([server, other].map(({ push }) => push.states()[0]?.problem)).toEqual(['down', 'down']);
  }
  const turns = senders.filter((sender, index) => index > 0 && sender !== senders[index - 1]).length;
  expect(turns).toBeGreaterThanOrEqual(8);
  expect(turns).toBeLessThanOrEqual(11);

  world.respond = () => DELIVERED;
  expect(await world.run(70)).toEqual(['firing a']);
  expect(other.push.states()).toEqual(server.push.states());
  expect(other.push.states()).toMatchObject([{ problem: null, lastSentAt: expect.any(String) }]);
});

test('sends only resolutions during a silence, and afterwards sends the alerts that are still firing', async () => {
  const { world } = await running();
  world.set('told');
  await world.run(2);
  const until = world.now + 100_000;
  world.isSilenced = (_labels, at) => at < until;
  world.end('told');
  world.set('brief');
  world.set('lasting');
  expect(await world.run(90)).toEqual(['resolved told']);
  world.end('brief');
  expect(await world.run(100)).toEqual(['firing lasting']);
});

test('keeps a silenced alert from expiring in Alertmanager', async () => {
  const { world } = await running(ALERTMANAGER);
  world.set('a');
  await world.run(2);
  world.isSilenced = () => true;
  expect(await world.run(60)).toEqual(['firing a']);
});

test('sends no heartbeat after a crash until the server can deliver alerts again', async () => {
  const { world, server } = await running();
  world.kill(server);
  world.heartbeats = 0;
  world.start();
  await world.run(10);
  expect(world.heartbeats).toBe(0);
});

test.for<[string, Partial<PushWorld>]>([
  ['the disk is full', { writeError: FULL }],
  ['the store cannot be read', { isReadable: false }],
  ['no collector runs', { report: { isLive: false } }],
  ['FTL is behind', { report: { lag: BEHIND } }],
  ['a check throws', { report: { failedChecks: new Map([['check', 'error']]) } }],
  ['the receiver is down', { respond: () => OUTAGE }],
  ['the receiver refuses an alert', { respond: () => ({ ...OUTAGE, isRetryable: false }) }],
])('stops the heartbeat of both servers while %s', async ([, fault]) => {
  const { world } = await running();
  world.start();
  await world.run(70);
  expect(world.heartbeats).toBe(4);
  Object.assign(world, fault);
  world.set('a');
  await world.run(130);
  expect(world.heartbeats).toBe(4);
  Object.assign(world, { writeError: null, isReadable: true, report: {}, respond: () => DELIVERED });
  await world.run(70);
  expect(world.heartbeats).toBeGreaterThan(5);
});

test.each([
  ['a silence', 'pagerduty', { isSilenced: () => true }, ['5']],
  ['an outage', 'slack', { respond: () => OUTAGE }, ['5']],
  // A request without a response may have opened the first alert at the receiver, so it must be resolved there.
  ['an outage', 'pagerduty', { respond: () => OUTAGE }, [undefined, '5']],
] as const)(
  'skips the outdated notifications of a rule after %s (receiver: %s)',
  async (_name, format, obstacle, numbers) => {
    const { world } = await running({ format });
    Object.assign(world, obstacle);
    for (let count = 1; count <= 5; count++) {
      world.rules = ruleWith(count, count);
      await world.run(90);
    }
    Object.assign(world, { isSilenced: () => false, respond: () => DELIVERED });
    await world.run(70);
    expect(world.received.map(({ labels }) => labels['notification'])).toEqual(numbers);
  },
);

test('keeps the same server as sender after a store outage, even if the other server reaches the store first', async () => {
  const { world } = await running();
  const other = world.start();
  world.respond = () => OUTAGE;
  world.set('a');
  await world.run(2);
  await other.push.look();
  Object.assign(world, { isReadable: false, writeError: new StoreError('io', 'gone'), respond: () => DELIVERED });
  expect(await world.run(60)).toEqual(['firing a', 'firing FtlStoreFails']);
  world.loseReserve();
  Object.assign(world, { isReadable: true, writeError: null });
  await other.push.look();
  expect(await world.run(100)).toEqual(['resolved FtlStoreFails']);
});

test('takes over from a dead sender even if store reads often fail', async () => {
  const { world, server } = await running();
  world.start();
  world.kill(server);
  world.set('a');
  for (let step = 0; step < 12; step++) {
    world.isReadable = step % 2 === 0;
    await world.run(6);
  }
  expect(world.received).toMatchObject([{ labels: { incident: 'a' } }]);
});
