/**
 * The rate of three orderers as real processes by the size of a message, with and without ordering by ID (O-I) and the pipeline of
 * Broadcast (O-II). One stream to each orderer sends envelopes that were signed before. The time ends when all ledgers have all of them.
 * Each run gets as many messages as the last one would order in `seconds`. The first runs only warm up. No peer runs. With Kafka, the
 * broker's CPU is not counted.
 *
 *     node test/perf/ordererRate.ts [--consensus etcdraft|kafka] [--size 0 --size 1024 …] [--mode none|O-I|O-II|both …] [--seconds 1.5] [--rounds 3] [--json]
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { parseDocument } from 'yaml';
import { NetworkConnections } from '#localnet/connections.ts';
import { allOrderers } from '#localnet/orderers.ts';
import { HOST } from '#localnet/ports.ts';
import { runningProcess } from '#localnet/processes.ts';
import { createProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { KafkaBroker } from '../kit/kafka/kafkaBroker.ts';
import { OrderersUnderLoad } from '../kit/processes/orderersUnderLoad.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { treeCpuMs } from './processUse.ts';

const MODES = {
  none: { orderById: false, pipeline: 1 },
  'O-I': { orderById: true, pipeline: 1 },
  'O-II': { orderById: false, pipeline: 32 },
  both: { orderById: true, pipeline: 32 },
} as const;
const { values } = parseArgs({
  options: {
    consensus: { type: 'string', default: 'etcdraft' },
    size: { type: 'string', multiple: true, default: ['0', '2048', '4096', '16384'] },
    mode: { type: 'string', multiple: true, default: Object.keys(MODES) },
    seconds: { type: 'string', default: '1.5' },
    rounds: { type: 'string', default: '3' },
    json: { type: 'boolean', default: false },
  },
});
const CHANNEL_BATCH = { timeout: '50ms', maxMessageCount: 100 };
const IN_FLIGHT = 100;
/** The rate that is assumed for the first run, in messages per second. */
const FIRST_RATE = 500;
const WARM_UPS = 3;

export interface OrdererRow {
  readonly mode: keyof typeof MODES;
  /** The size of the payload. */
  readonly size: number;
  readonly envelopeBytes: number;
  readonly perSecond: number;
  /** The CPU time per transaction, summed over all three orderers. */
  readonly cpuMs: number;
  /** The bytes that pass through consensus per transaction. */
  readonly consensusBytes: number;
  readonly percentById: number;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

/** Reads from an orderer's metrics how much consensus has ordered. */
async function orderedBy(port: number): Promise<{ bytes: number; byId: number; count: number }> {
  const lines = (await (await fetch(`http://${HOST}:${port}/metrics`)).text()).split('\n');
  const total = (name: string, label = ''): number =>
    sum(lines.filter((one) => one.startsWith(name) && one.includes(label)).map((one) => Number(one.split(' ')[1])));
  const transactions = 'ftl_consensus_transactions_total';
  return { bytes: total('ftl_consensus_bytes_total'), byId: total(transactions, '"id"'), count: total(transactions) };
}

async function measure(
  orderers: OrderersUnderLoad,
  connections: NetworkConnections,
  size: number,
  count: number,
): Promise<Omit<OrdererRow, 'mode'>> {
  const { folder, layout } = orderers.network;
  const all = allOrderers(layout);
  const user = connections.signer(connections.organization('Org1'), 'User1');
  const result = { payload: new Uint8Array(size), endorsements: [] };
  const channelId = layout.channels[0]!.name;
  const envelopes = await Promise.all(
    Array.from({ length: count }, () =>
      assembleTransaction(createProposal({ channelId, chaincode: 'none', args: [] }, user), result, user),
    ),
  );
  const pids = await Promise.all(all.map(({ orderer }) => runningProcess(folder.node(orderer.host).pid)));
  const cpu = (): number => sum(pids.map((pid) => treeCpuMs(pid!)));
  const ordered = () => Promise.all(all.map(({ orderer }) => orderedBy(orderer.operationsPort)));
  const before = await ordered();
  const [started, cpuBefore, waiting] = [performance.now(), cpu(), envelopes.values()];
  await Promise.all(
    all.flatMap(({ organization, orderer }) =>
      Array.from({ length: IN_FLIGHT }, async () => {
        for (const envelope of waiting) {
          await connections.broadcasterOf(organization, orderer).send(envelope);
        }
      }),
    ),
  );
  let after = await ordered();
  while (after.some((one, index) => one.count < before[index]!.count + count)) {
    await delay(20);
    after = await ordered();
  }
  const grown = (key: 'bytes' | 'byId'): number => (after[0]![key] - before[0]![key]) / count;
  return {
    size,
    envelopeBytes: envelopes[0]!.length,
    perSecond: Math.round(count / ((performance.now() - started) / 1000)),
    cpuMs: Number(((cpu() - cpuBefore) / count).toFixed(2)),
    consensusBytes: Math.round(grown('bytes')),
    percentById: Number((100 * grown('byId')).toFixed(1)),
  };
}

async function run(mode: keyof typeof MODES, brokers: string[] | null, rounds: number): Promise<OrdererRow[]> {
  const { orderById, pipeline } = MODES[mode];
  const temporary = temporaryFolder();
  const orderers = await OrderersUnderLoad.create(join(temporary.path, 'network'), 3, {
    name: `rate-${mode.toLowerCase()}-${rounds}`,
    batch: CHANNEL_BATCH,
    raft: { tickInterval: '500ms' },
    orderById,
    ...(brokers !== null && { consensus: 'kafka', brokers }),
  });
  const connections = new NetworkConnections(orderers.network, { connect });
  try {
    for (const host of orderers.hosts) {
      const path = join(orderers.network.folder.node(host).folder, 'orderer.yaml');
      const settings = parseDocument(readFileSync(path, 'utf8'));
      settings.setIn(['ftl', 'broadcast', 'pipeline'], pipeline);
      writeFileSync(path, settings.toString());
    }
    await orderers.start();
    const sizes = values.size.map(Number);
    const rates = new Map<number, number>();
    let last = FIRST_RATE;
    const next = async (size: number) => {
      const count = Math.ceil((rates.get(size) ?? last) * Number(values.seconds));
      const row = await measure(orderers, connections, size, count);
      last = row.perSecond;
      rates.set(size, last);
      return { mode, ...row };
    };
    for (let warmUp = 0; warmUp < WARM_UPS; warmUp++) {
      await next(sizes[0]!);
    }
    const rows: OrdererRow[] = [];
    for (let round = 1; round <= rounds; round++) {
      for (const size of sizes) {
        rows.push(await next(size));
      }
      const figures = rows.slice(-sizes.length).map(({ perSecond }) => perSecond);
      console.error(`${mode}, round ${round}: ${figures.join(', ')} a second`);
    }
    return rows;
  } finally {
    await connections.close();
    await orderers.close();
    temporary.remove();
  }
}

const unknown = values.mode.find((mode) => !Object.hasOwn(MODES, mode));
if (unknown !== undefined || !['etcdraft', 'kafka'].includes(values.consensus)) {
  throw new Error(`unknown mode or consensus: ${unknown ?? values.consensus}`);
}
const broker = values.consensus === 'kafka' ? await KafkaBroker.start({ optimising: true }) : null;
try {
  const brokers = broker === null ? null : [broker.address];
  if (brokers !== null) {
    // Warm the broker up, or the first mode would pay for Java's JIT compilation.
    await run('O-II', brokers, 0);
  }
  const rows: OrdererRow[] = [];
  for (const mode of values.mode as (keyof typeof MODES)[]) {
    rows.push(...(await run(mode, brokers, Number(values.rounds))));
  }
  if (values.json) {
    console.log(JSON.stringify(rows));
  } else {
    console.table(rows);
  }
} finally {
  await broker?.stop();
}
