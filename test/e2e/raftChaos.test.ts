import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { OrderersUnderLoad } from '../kit/processes/orderersUnderLoad.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const folder = temporaryFolder();
let started: OrderersUnderLoad | undefined;
afterAll(async () => {
  await started?.close();
  folder.remove();
});

/** The long form is test/perf/raftChaos.ts. */
it('three orderers lose no accepted transaction and keep equal ledgers when they are killed, frozen and restarted under load', async () => {
  // With this small interval, an orderer that was down needs a snapshot to catch up.
  const raft = { snapshotIntervalBytes: 200_000 };
  const orderers = await OrderersUnderLoad.create(join(folder.path, 'network'), 3, { raft });
  started = orderers;
  await orderers.start();
  const ordersOn = async (): Promise<void> => {
    await orderers.leader();
    await expect.poll(() => orderers.accepted).toBeGreaterThan(orderers.accepted + 100);
  };
  await orderers.underLoad({ inFlight: 4, pauseMs: 40 }, async () => {
    await ordersOn();
    for (const fault of ['kill', 'freeze', 'restart'] as const) {
      await orderers.disturb(await orderers.leader(), fault, ordersOn);
    }
    const leader = await orderers.leader();
    await orderers.disturb(orderers.hosts.find((host) => host !== leader) as string, 'kill', ordersOn);
    await ordersOn();
  });
  expect(await orderers.audit()).toMatchObject({ lost: [], equal: true });
});
