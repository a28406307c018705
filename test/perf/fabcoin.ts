/**
 * The experiments of the Fabric paper with Fabcoin (Androulaki et al., EuroSys 2018, section 5.2): the rate by block size, and the latency
 * table. One orderer, two organisations with a peer each, the chaincode and the load all run on this machine, with TLS and tracing.
 *
 *     node test/perf/fabcoin.ts [--sizes 0.5,1,2,4] [--count 6000] [--warm-up 1500] [--table 2] [--json]
 *
 * Each block size in MB has its own channel. It gets `count` mints, then as many spends with one input and one output. Twice as many
 * transactions are in flight as a block holds, so that blocks are cut by size. The latency table is that of `ftl traces --latency` for the
 * size in `--table`.
 */
import { execFileSync } from 'node:child_process';
import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { networkLoad } from '#localnet/load/networkLoad.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { runningProcess } from '#localnet/processes.ts';
import { upNetwork } from '#localnet/upNetwork.ts';
import { deliverBlocks } from '#node/deliver/deliverClient.ts';
import { connect } from '#node/grpc/grpcClient.ts';
import type { LatencyTable } from '#server/statistics/schemas.ts';
import { textTable } from '../../cli/textTable.ts';
import { processUse, totalOf } from './processUse.ts';

const { values } = parseArgs({
  options: {
    sizes: { type: 'string', default: '0.5,1,2,4' },
    count: { type: 'string', default: '6000' },
    'warm-up': { type: 'string', default: '1500' },
    table: { type: 'string', default: '2' },
    json: { type: 'boolean', default: false },
  },
});
const SIZES = values.sizes.split(',').map(Number);
if (!SIZES.every((mb) => mb > 0 && mb <= 64) || !SIZES.includes(Number(values.table)) || !(Number(values.count) >= 1)) {
  throw new Error('--sizes takes numbers up to 64, --table one of them, and --count a positive number');
}

const BIN = fileURLToPath(new URL('../../bin/ftl.js', import.meta.url));
const MB = 2 ** 20;
/** Of a spend, roughly. */
const TX_BYTES = 3200;
const SETTLE_MS = 1000;
const KINDS = ['mint', 'spend'] as const;
const WARM_UP = 'warmup';
const NEVER = new AbortController().signal;

/** The paper's table 1 in ms: mean and 99 % of mint, then of spend. */
const PAPER: Readonly<Record<string, readonly number[] | undefined>> = {
  endorse: [5.6, 15, 7.5, 21],
  order: [248, 484, 365, 624],
  validation: [31, 72.7, 35.3, 57],
  readWriteCheck: [34.8, 47, 61.5, 88.5],
  ledger: [50.6, 70.1, 72.2, 97.5],
  total: [371, 612, 542, 805],
};

const channelOf = (mb: number): string => `kb${Math.round(mb * 1024)}`;
const PEER = { port: 0, chaincodePort: 0, operationsPort: 0 };
const LAYOUT = JSON.stringify({
  organizations: [
    { name: 'Orderer', orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] },
    { name: 'Org1', peers: [PEER] },
    { name: 'Org2', peers: [PEER] },
  ],
  channels: [
    { name: WARM_UP },
    ...SIZES.map((mb) => ({
      name: channelOf(mb),
      batch: {
        timeout: '2s',
        maxMessageCount: 100_000,
        preferredMaxBytes: Math.round(mb * MB),
        absoluteMaxBytes: 99 * MB,
      },
    })),
  ],
  chaincodes: [{ name: 'fabcoin', sample: 'fabcoin', port: 0 }],
});

/** Mints, then spends. `others` counts what was not a valid transaction of the phase's kind. */
async function runPhases(connections: NetworkConnections, channelId: string, count: number, inFlight: number) {
  const limits = { rate: 0, inFlight, count, durationMs: null, timeoutMs: 120_000, settleMs: SETTLE_MS };
  const load = await networkLoad({ channelId, chaincode: 'fabcoin', mix: {}, ...limits }, connections, NEVER);
  const pid = (await runningProcess(folder.node(firstPeer(connections).host).pid)) as number;
  const phases = [];
  for (const kind of KINDS) {
    const [before, cpuBefore] = [load.report(), totalOf(processUse(pid))];
    const after = await load.run(NEVER, { [kind]: 1 });
    const valid = (after.outcomes['VALID'] ?? 0) - (before.outcomes['VALID'] ?? 0);
    const ofKind = (after.operations[kind] ?? 0) - (before.operations[kind] ?? 0);
    phases.push({
      kind,
      perSecond: (valid * 1000) / (after.elapsedMs - before.elapsedMs),
      peerCpuMs: (totalOf(processUse(pid)) - cpuBefore) / count,
      others: count - Math.min(valid, ofKind),
    });
    await delay(SETTLE_MS);
  }
  return phases;
}

const firstPeer = (connections: NetworkConnections) => connections.organization('Org1').peers[0] as PeerLayout;

/** The sizes of the transactions of each block, by the function of its first one. */
async function blocksOf(connections: NetworkConnections, channelId: string): Promise<Map<string | null, number[][]>> {
  const organization = connections.organization('Org1');
  const client = connections.peer(organization, firstPeer(connections));
  const signer = connections.signer(organization, 'Admin');
  const found = new Map<string | null, number[][]>();
  for await (const { number, envelopes } of deliverBlocks({
    client,
    service: 'peer',
    channelId,
    from: 'oldest',
    to: 'newest',
    signer,
  })) {
    const name = number === 0 ? null : (envelopes[0]?.transaction.action.functionName ?? null);
    found.set(name, [...(found.get(name) ?? []), envelopes.map(({ bytes }) => bytes.length)]);
  }
  return found;
}

async function measure(connections: NetworkConnections) {
  await runPhases(connections, WARM_UP, Number(values['warm-up']), 200);
  const rates = [];
  for (const mb of SIZES) {
    const inFlight = 2 * Math.ceil((mb * MB) / TX_BYTES);
    const phases = await runPhases(connections, channelOf(mb), Number(values.count), inFlight);
    const blocks = await blocksOf(connections, channelOf(mb));
    for (const phase of phases) {
      const own = blocks.get(phase.kind) ?? [];
      const sizes = own.flat();
      const txBytes = sizes.reduce((sum, bytes) => sum + bytes, 0) / sizes.length;
      rates.push({ mb, inFlight, ...phase, txBytes, txPerBlock: sizes.length / own.length });
    }
  }
  return rates;
}

const ftl = (...args: string[]): string =>
  execFileSync(process.execPath, [BIN, ...args, '--store', `sqlite:${join(base, 'ftl.db')}`], { encoding: 'utf8' });

function latencyTable(): LatencyTable {
  ftl('import', '--nodes', folder.nodes, ...globSync(folder.records));
  const search = [`channel:${channelOf(Number(values.table))}`, 'chaincode:fabcoin'];
  return JSON.parse(ftl('traces', '--latency', '--json', ...search)) as LatencyTable;
}

function print(rates: Awaited<ReturnType<typeof measure>>, { functions }: LatencyTable): void {
  const byRate = rates.map((one) => [
    String(one.mb),
    one.kind,
    one.perSecond.toFixed(0),
    one.txPerBlock.toFixed(0),
    (one.txBytes / 1000).toFixed(2),
    one.peerCpuMs.toFixed(2),
    String(one.others),
  ]);
  const heading = ['block MB', 'function', 'valid/s', 'a block', 'kB', "a peer's CPU ms", 'others'];
  const columns = KINDS.map(
    (kind) => new Map(Object.entries(functions.find((one) => one.function === kind)?.latency ?? {})),
  );
  const byStage = [...(columns[0]?.keys() ?? [])].map((stage) => {
    const own = columns.flatMap((column) => [column.get(stage)?.mean ?? null, column.get(stage)?.p99 ?? null]);
    return [stage].concat(
      own.map((us, n) => `${us === null ? '-' : (us / 1000).toFixed(1)} (${PAPER[stage]?.[n] ?? '-'})`),
    );
  });
  process.stdout.write(`${textTable([heading, ...byRate])}
Latency in ms with blocks of ${values.table} MB. In brackets the paper's, with 2 MB and 32 vCPU for each peer.
${textTable([['stage', 'mint mean', 'mint 99 %', 'spend mean', 'spend 99 %'], ...byStage])}`);
}

async function onNetwork(connections: NetworkConnections): ReturnType<typeof measure> {
  const commands = { program: process.execPath, args: [BIN] };
  try {
    await upNetwork({ folder, commands, exitsWithParent: true }, { connect, onProgress() {} }, NEVER);
    return await measure(connections);
  } finally {
    await connections.close();
    await downNetwork(folder);
  }
}

const base = mkdtempSync(join(tmpdir(), 'ftl-fabcoin-'));
const folder = new NetworkFolder(join(base, 'network'));
try {
  const layout = await createNetwork(folder.path, LAYOUT);
  const rates = await onNetwork(new NetworkConnections({ folder, layout }, { connect }));
  const latency = latencyTable();
  if (values.json) {
    process.stdout.write(`${JSON.stringify({ rates, latency }, null, 2)}\n`);
  } else {
    print(rates, latency);
  }
} finally {
  rmSync(base, { recursive: true, force: true });
}
