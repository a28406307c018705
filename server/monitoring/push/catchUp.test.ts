import { expect, test } from 'vitest';
import { PushWorld } from '#test/kit/monitoring/pushWorld.ts';

const READING = { summarising: null, reading: { bytes: 1, seconds: 20 } };
const SUMMARISING = { summarising: { transactions: 9, seconds: 20 }, reading: null };

/** A server stops while the outage of a peer is too young for an alert. Returns the time of its last report. */
async function pauseWithPendingIncident(world: PushWorld, pauseMs: number): Promise<string> {
  const server = world.start();
  await world.run(20);
  const evidence = [{ at: world.time(), node: 'Org1MSP/down', text: { id: '', values: {} }, records: ['r'] }];
  world.set('down', { kind: 'node_down', evidence } as object);
  expect(await world.run(20)).toEqual([]);
  await world.stop(server);
  const stoppedAt = world.time();
  world.now += pauseMs;
  return stoppedAt;
}

type Report = (stoppedAt: string) => PushWorld['report'];

test.for<[string, number, Report]>([
  ['the heartbeat is that of the previous process', 20, (at) => ({ at })],
  ['no collector has run yet', 60, (at) => ({ at, isLive: false })],
  ['a health check of another node makes old records look current', 3600, () => ({ isLive: false })],
  ['some logs are still unread', 3600, () => ({ isLive: false, lag: READING })],
  ['the transactions of the pause are not yet summarised', 3600, () => ({ lag: SUMMARISING })],
])('sends nothing about a restart that ended during the pause while %s', async ([, seconds, reportOf]) => {
  const world = new PushWorld();
  const stoppedAt = await pauseWithPendingIncident(world, seconds * 1000);
  world.report = reportOf(stoppedAt);
  world.start();
  expect(await world.run(100)).toEqual([]);
  world.report = {};
  world.set('down', { to: stoppedAt });
  expect(await world.run(100)).toEqual([]);
});

test('sends a fault that outlasted the pause once, when FTL has caught up', async () => {
  const world = new PushWorld();
  await pauseWithPendingIncident(world, 3_600_000);
  world.report = { lag: SUMMARISING };
  world.start();
  expect(await world.run(100)).toEqual([]);
  world.report = {};
  expect([await world.run(2), await world.run(200)]).toEqual([['firing down'], []]);
});

test('sends a fault that outlasted the pause without a collector, once a health check confirms it', async () => {
  const world = new PushWorld();
  const stoppedAt = await pauseWithPendingIncident(world, 3_600_000);
  world.report = { isLive: false, failedCheckAt: new Map([['Org1MSP/down', Date.parse(stoppedAt)]]) };
  world.start();
  expect(await world.run(16)).toEqual([]);
  world.report = { isLive: false, failedCheckAt: new Map([['Org1MSP/down', world.now]]) };
  expect([await world.run(2), await world.run(200)]).toEqual([['firing down'], []]);
});

test('sends a fault that outlasted the pause without a collector, once it harms more transactions', async () => {
  const world = new PushWorld();
  await pauseWithPendingIncident(world, 3_600_000);
  world.report = { isLive: false };
  world.start();
  expect(await world.run(16)).toEqual([]);
  world.set('down', { transactions: { lost: 0, rejected: 1, invalid: 0, delayed: 0 } });
  expect([await world.run(2), await world.run(200)]).toEqual([['firing down'], []]);
});

test('sends a new fault at once while FTL catches up', async () => {
  const world = new PushWorld();
  world.report = { lag: SUMMARISING };
  world.start();
  await world.run(4);
  world.set('full', { transactions: { lost: 0, rejected: 1, invalid: 0, delayed: 0 } });
  expect(await world.run(2)).toEqual(['firing full']);
});

test('treats a process that was suspended like a new one', async () => {
  const world = new PushWorld();
  world.start();
  await world.run(20);
  world.set('down', { kind: 'node_down' });
  await world.run(20);
  world.report = { isLive: false, at: world.time() };
  world.now += 70_000;
  expect(await world.run(20)).toEqual([]);
});
