import { expect, test, vi } from 'vitest';
import { StoreError } from '#store/errors.ts';
import { OUTAGE, PushWorld } from '#test/kit/monitoring/pushWorld.ts';
import { openReceiver } from './receivers/openReceivers.ts';
import { DELIVERED } from './receivers/receiver.ts';

/** Stops a server whose receiver has got the alert `sent`, and has not got the alert `waiting`. */
async function stopWithWaitingAlert(world: PushWorld, writeError: StoreError | null = null): Promise<void> {
  const server = world.start();
  world.set('sent');
  expect(await world.run(10)).toEqual(['firing sent']);
  world.respond = () => OUTAGE;
  world.set('waiting');
  await world.run(2);
  world.writeError = writeError;
  world.end('waiting');
  await world.run(70);
  await world.stop(server);
  [world.respond, world.writeError] = [() => DELIVERED, null];
}

async function runAs(world: PushWorld, ...keys: string[]): Promise<string[]> {
  world.receiverKeys = keys;
  const server = world.start();
  const received = await world.run(80);
  await world.stop(server);
  return received;
}

test('sends the waiting messages of a renamed receiver once, and repeats no earlier one', async () => {
  const world = new PushWorld({ destination: 'same' });
  const warn = vi.spyOn(world.logger, 'warn');
  await stopWithWaitingAlert(world);
  warn.mockClear();
  expect(await runAs(world, 'renamed')).toEqual(['firing waiting', 'resolved waiting']);
  world.end('sent');
  expect(await runAs(world, 'receiver')).toEqual(['resolved sent']);
  expect(await runAs(world, 'renamed')).toEqual([]);
  expect(warn).not.toHaveBeenCalled();
});

test('takes the queue of a renamed receiver from its reserve if the disk was full', async () => {
  const world = new PushWorld({ destination: 'same' });
  await stopWithWaitingAlert(world, new StoreError('disk_full', 'full'));
  expect(await runAs(world, 'renamed')).toContain('firing FtlStoreFails');
});

test('leaves its queue to a receiver that still exists', async () => {
  const world = new PushWorld({ destination: 'same' });
  await stopWithWaitingAlert(world);
  await runAs(world, 'added', 'receiver');
  const ofWaiting = world.received.filter(({ labels }) => labels['incident'] === 'waiting');
  expect(ofWaiting.map((alert) => world.acceptedBy.get(alert))).toEqual(['receiver', 'receiver']);
});

test('says once how many messages wait for a removed receiver, and keeps them', async () => {
  const world = new PushWorld();
  await stopWithWaitingAlert(world);
  const warn = vi.spyOn(world.logger, 'warn');
  expect(await runAs(world, 'other', 'third')).toEqual(['firing sent', 'firing sent']);
  expect(warn.mock.calls).toEqual([
    [{ receiver: 'http://127.0.0.1', waiting: 2 }, expect.stringContaining('no longer configured')],
  ]);
  expect(await runAs(world, 'receiver')).toEqual(['firing waiting', 'resolved waiting']);
});

test.for<[string, object, object, boolean]>([
  ['a name', {}, { name: 'b' }, true],
  ['a signing secret', { format: 'feishu', secret: 'a' }, { secret: 'b' }, true],
  ['an address', {}, { url: 'http://127.0.0.1:2' }, false],
  ['an integration key', { format: 'pagerduty', secret: 'a' }, { secret: 'b' }, false],
  ['a recipient', { format: 'email', to: ['a@example.com'] }, { to: ['b@example.com'] }, false],
])('compares the destinations of receivers that differ in %s', ([, settings, change, isSame]) => {
  const [before, after] = [settings, { ...settings, ...change }].map(
    (one) => openReceiver({ name: 'a', format: 'slack', url: 'http://127.0.0.1:1', ...one }, '', Date.now).destination,
  );
  expect(before === after).toBe(isSame);
});
