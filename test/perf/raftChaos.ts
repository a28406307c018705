/**
 * Orderers as real processes with a tick of 100 ms, and a Broadcast client: full load alone, a rolling restart, then kills and freezes of
 * a random orderer under load. At the end it reads all ledgers. It keeps the network's folder if something is lost or differs,
 * or more than 0.1 % are duplicates.
 *
 *     node test/perf/raftChaos.ts [--faults 100] [--orderers 3] [--full-load 30] [--seed 1] [--by-id]
 */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { SeededRandom } from '../kit/gossip/seededRandom.ts';
import { OrderersUnderLoad } from '../kit/processes/orderersUnderLoad.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const { values } = parseArgs({
  options: {
    faults: { type: 'string', default: '100' },
    orderers: { type: 'string', default: '3' },
    'full-load': { type: 'string', default: '30' },
    'by-id': { type: 'boolean', default: false },
    seed: { type: 'string', default: '1' },
  },
});
const FULL_LOAD = { inFlight: 200, pauseMs: 0 };
/** At most 100 transactions a second for each orderer. */
const STEADY_LOAD = { inFlight: 5, pauseMs: 50 };
/** An election starts after 1 to 2 seconds, so some faults end before it, some during it and some after it. */
const MAX_FAULT_MS = 3000;
const MAX_CALM_MS = 1000;

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const random = new SeededRandom(Number(values.seed));
const folder = temporaryFolder();
const orderers = await OrderersUnderLoad.create(join(folder.path, 'network'), Number(values.orderers), {
  orderById: values['by-id'],
});

async function fullLoad(seconds: number): Promise<void> {
  await delay(1000);
  const before = await orderers.leaderChanges();
  await orderers.underLoad(FULL_LOAD, () => delay(seconds * 1000));
  const elections = Math.max(...(await orderers.leaderChanges()).map((now, index) => now - (before[index] as number)));
  print(
    `full load for ${seconds} s: ${(orderers.accepted / seconds).toFixed(0)} accepted a second, ${elections} elections`,
  );
}

/** Restarts each orderer while it is the leader, unless it never becomes the leader. */
async function rollingRestart(): Promise<void> {
  const waiting = new Set(orderers.hosts);
  let leaders = 0;
  await orderers.caughtUp();
  const gap = await orderers.longestGap(async () => {
    while (waiting.size > 0) {
      const leader = await orderers.leader();
      const host = waiting.has(leader) ? leader : ([...waiting][0] as string);
      leaders += Number(host === leader);
      waiting.delete(host);
      await orderers.disturb(host, 'restart', async () => {});
      await orderers.caughtUp();
      await delay(1000);
    }
  });
  print(
    `rolling restart, ${leaders} times of the leader: at most ${gap.toFixed(0)} ms without blocks (batch timeout 100 ms)`,
  );
}

async function faults(count: number): Promise<void> {
  const done = { kill: 0, freeze: 0, leader: 0 };
  for (let number = 1; number <= count; number++) {
    const host = orderers.hosts[Math.floor(random.number() * orderers.hosts.length)] as string;
    const fault = random.number() < 0.5 ? 'kill' : 'freeze';
    done[fault]++;
    done.leader += Number(host === (await orderers.leader()));
    await orderers.disturb(host, fault, () => delay(random.number() * MAX_FAULT_MS));
    await delay(random.number() * MAX_CALM_MS);
    if (number % 10 === 0 || number === count) {
      print(`${done.kill} kills and ${done.freeze} freezes, ${done.leader} of them of the leader`);
    }
  }
}

let isSound = false;
try {
  await orderers.start();
  await fullLoad(Number(values['full-load']));
  const calm = orderers.accepted;
  await orderers.underLoad(STEADY_LOAD, async () => {
    await rollingRestart();
    await faults(Number(values.faults));
  });
  const { accepted, lost, duplicates, blocks, equal } = await orderers.audit();
  const disturbed = accepted - calm;
  print(`accepted: ${accepted}, of which ${disturbed} during restarts and faults`);
  print(`lost: ${[lost.length, ...lost.slice(0, 5)].join(' ')}`);
  print(
    `duplicates: ${duplicates} (${((100 * duplicates) / disturbed).toFixed(3)} % of those during restarts and faults)`,
  );
  print(`headers and data of ${blocks} blocks: ${equal ? 'equal everywhere' : 'DIFFERENT'}`);
  isSound = lost.length === 0 && equal && duplicates <= disturbed / 1000;
} finally {
  await orderers.close();
  if (isSound) {
    folder.remove();
  } else {
    print(`logs and ledgers are in ${folder.path}`);
  }
}
