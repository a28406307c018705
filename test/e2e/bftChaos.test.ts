import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, expect, it } from 'vitest';
import { SeededRandom } from '../kit/gossip/seededRandom.ts';
import { OrderersUnderLoad } from '../kit/processes/orderersUnderLoad.ts';
import { recordedIncidents } from '../kit/processes/recordedIncidents.ts';
import { IS_LONG } from '../kit/setup/testRuns.ts';
import { simulationSeeds } from '../kit/simulation/seeds.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const BFT = {
  requestBatchMaxInterval: '400ms',
  leaderHeartbeatTimeout: '4s',
  viewChangeResendInterval: '1s',
  viewChangeTimeout: '10s',
};
/** The faults repeat in this order. The seed chooses the follower. */
const FAULTS = [
  { fault: 'kill', ofLeader: true },
  { fault: 'freeze', ofLeader: false },
  { fault: 'freeze', ofLeader: true },
  { fault: 'kill', ofLeader: false },
] as const;
/** The duration of each fault. A shorter freeze would not be an incident by itself. */
const FAULT_MS = 10_000;
const seeds = simulationSeeds(3);

const folder = temporaryFolder();
let started: OrderersUnderLoad | undefined;
afterAll(async () => {
  await started?.close();
  folder.remove();
});

/** Each seed is one fault. */
it('four BFT orderers lose nothing and keep equal ledgers under kills and freezes, and each fault is one incident', {
  timeout: 500_000 + 100_000 * seeds.length,
}, async () => {
  const orderers = await OrderersUnderLoad.create(join(folder.path, 'network'), 4, { consensus: 'bft', bft: BFT });
  started = orderers;
  await orderers.start();
  const network = orderers.network.folder;
  const faulty: string[] = [];
  await orderers.underLoad({ inFlight: 1, pauseMs: 400 }, async () => {
    await orderers.inBlocksOf(await orderers.leader());
    for (const [index, seed] of seeds.entries()) {
      const { fault, ofLeader } = FAULTS[index % FAULTS.length] as (typeof FAULTS)[number];
      const leader = await orderers.leader();
      const followers = orderers.hosts.filter((one) => one !== leader);
      const host = ofLeader ? leader : (followers[Math.floor(new SeededRandom(seed).number() * 3)] as string);
      const other = orderers.hosts.find((one) => one !== host) as string;
      faulty.push(host);
      await orderers.disturb(host, fault, () => Promise.all([delay(FAULT_MS), orderers.inBlocksOf(other)]));
      // Wait until this orderer votes again, because a second fault before that would cost the quorum.
      await orderers.inBlocksOf(host);
      await orderers.inBlocksOf(host);
    }
  });
  const audit = await orderers.audit();
  const incidents = await recordedIncidents(network, orderers.hosts[0] as string);
  if (IS_LONG) {
    const kinds = Object.entries(Object.groupBy(incidents, ({ kind }) => kind)).map(([kind, all]) => [
      kind,
      all.length,
    ]);
    process.stdout.write(
      `${JSON.stringify({ faults: faulty.length, ...audit, incidents: Object.fromEntries(kinds) })}\n`,
    );
  }
  expect(audit).toMatchObject({ lost: [], equal: true });
  expect(incidents.map(({ kind, nodes, to }) => ({ kind, nodes, hasEnded: to !== null }))).toEqual(
    faulty.map((host, index) => ({
      kind: FAULTS[index % FAULTS.length]?.fault === 'kill' ? 'node_down' : 'node_frozen',
      nodes: [expect.stringContaining(host)],
      hasEnded: true,
    })),
  );
});
