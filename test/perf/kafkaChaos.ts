/**
 * Three orderers as real processes on a real Kafka, and a Broadcast client, first with whole transactions and then by ID. Each round under
 * load kills an orderer, kills and restarts the partition's leader, updates the configuration and freezes an orderer. A killed orderer
 * stays down until the others have all that it accepted in their blocks, so in ID mode they must order without the payloads' holder. At the
 * end it reads all ledgers. With three brokers, ordering must continue while the leader is down. It keeps the network's folder if something
 * is lost or differs.
 *
 *     node test/perf/kafkaChaos.ts [--rounds 5] [--full-load 10] [--brokers 1] [--seed 1] [--mode whole|by-id]
 */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { SeededRandom } from '../kit/gossip/seededRandom.ts';
import { KafkaBroker } from '../kit/kafka/kafkaBroker.ts';
import { administer } from '../kit/kafka/kafkaClient.ts';
import { OrderersUnderLoad } from '../kit/processes/orderersUnderLoad.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '5' },
    'full-load': { type: 'string', default: '10' },
    brokers: { type: 'string', default: '1' },
    seed: { type: 'string', default: '1' },
    mode: { type: 'string', multiple: true, default: ['whole', 'by-id'] },
  },
});
const FULL_LOAD = { inFlight: 200, pauseMs: 0 };
/** At most 100 transactions a second for each orderer. */
const STEADY_LOAD = { inFlight: 5, pauseMs: 50 };
const MAX_FAULT_MS = 3000;
const MAX_CALM_MS = 1000;

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const random = new SeededRandom(Number(values.seed));
const calm = (): Promise<void> => delay(random.number() * MAX_CALM_MS);
const brokers = await KafkaBroker.startCluster(Number(values.brokers));

async function leaderOf(topic: string): Promise<KafkaBroker> {
  const { topics } = await administer((brokers[0] as KafkaBroker).address, (admin) =>
    admin.metadata({ topics: [topic] }),
  );
  return brokers[(topics.get(topic)?.partitions[0]?.leader ?? 0) - 1] as KafkaBroker;
}

async function round(orderers: OrderersUnderLoad, channel: string, number: number): Promise<void> {
  const [killed, frozen] = [0, 1].map((step) => orderers.hosts[(number + step) % 3]) as [string, string];
  await calm();
  await orderers.disturb(killed, 'kill', () => orderers.inBlocksOf(frozen));
  await calm();
  const broker = await leaderOf(channel);
  await broker.kill();
  if (brokers.length >= 3) {
    await orderers.inBlocksOf(killed);
  }
  await broker.restart();
  await orderers.inBlocksOf(killed);
  await orderers.setMaxMessageCount(50 + number);
  await calm();
  await orderers.disturb(frozen, 'freeze', () => delay(random.number() * MAX_FAULT_MS));
  await orderers.inBlocksOf(frozen);
}

/** @returns whether nothing is lost and the chains are equal */
async function run(mode: string): Promise<boolean> {
  const folder = temporaryFolder();
  const orderers = await OrderersUnderLoad.create(join(folder.path, 'network'), 3, {
    name: mode,
    consensus: 'kafka',
    brokers: brokers.map(({ address }) => address),
    orderById: mode === 'by-id',
  });
  const [seconds, rounds] = [Number(values['full-load']), Number(values.rounds)];
  let isSound = false;
  try {
    await orderers.start();
    await orderers.underLoad(FULL_LOAD, () => delay(seconds * 1000));
    const undisturbed = orderers.accepted;
    print(`${mode}: full load for ${seconds} s: ${(undisturbed / seconds).toFixed(0)} accepted a second`);
    await orderers.underLoad(STEADY_LOAD, async () => {
      for (let number = 0; number < rounds; number++) {
        await round(orderers, mode, number);
      }
    });
    const { accepted, lost, duplicates, blocks, equal } = await orderers.audit();
    print(`${mode}: ${rounds} each of killed orderers, killed brokers, configuration updates and frozen orderers`);
    print(`${mode}: accepted: ${accepted}, of which ${accepted - undisturbed} during the faults`);
    print(`${mode}: lost: ${[lost.length, ...lost.slice(0, 5)].join(' ')}, duplicates: ${duplicates}`);
    print(`${mode}: headers and data of ${blocks} blocks: ${equal ? 'equal everywhere' : 'DIFFERENT'}`);
    isSound = lost.length === 0 && equal;
  } finally {
    await orderers.close();
    if (isSound) {
      folder.remove();
    } else {
      print(`logs and ledgers are in ${folder.path}`);
    }
  }
  return isSound;
}

try {
  for (const mode of values.mode) {
    if (!(await run(mode))) {
      process.exitCode = 1;
    }
  }
} finally {
  await Promise.all(brokers.map((broker) => broker.stop()));
}
