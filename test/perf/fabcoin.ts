/**
 * The experiments of the Fabric paper with Fabcoin (Androulaki et al., EuroSys 2018, section 5.2): the rate by block size, and the latency
 * table. One orderer, two organisations with a peer each, the chaincode and the load all run on this machine, with TLS and tracing.
 *
 *     node test/perf/fabcoin.ts [--sizes 0.5,1,2,4] [--count 3400] [--warm-up 2000] [--latency]
 *
 * Each block size in MB has its own channel. It gets `count` mints, then as many spends with one input and one output, but at least five
 * blocks of each. Twice as many transactions are in flight as a block holds, so that blocks are cut by size. With `--latency`, another
 * channel of the first size then gets twice as many at 80 % of the lower rate, and the result is that of `ftl traces --latency`. It prints
 * JSON, which papers.ts turns into tables.
 */
import { execFileSync } from 'node:child_process';
import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import type { LoadReport } from '#localnet/load/loadStatistics.ts';
import { networkLoad } from '#localnet/load/networkLoad.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { runningProcess } from '#localnet/processes.ts';
import { upNetwork } from '#localnet/upNetwork.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import type { LatencyTable } from '#server/statistics/schemas.ts';
import { processUse, totalOf } from './processUse.ts';

const { values } = parseArgs({
  options: {
    sizes: { type: 'string', default: '0.5,1,2,4' },
    count: { type: 'string', default: '3400' },
    'warm-up': { type: 'string', default: '2000' },
    latency: { type: 'boolean', default: false },
  },
});
const SIZES = values.sizes.split(',').map(Number);
if (!SIZES.every((mb) => mb > 0 && mb <= 64) || !(Number(values.count) >= 1)) {
  throw new Error('--sizes takes numbers up to 64, and --count a positive number');
}

const BIN = fileURLToPath(new URL('../../bin/ftl.js', import.meta.url));
const MB = 2 ** 20;
/** The approximate size of a spend transaction. */
const TX_BYTES = 3140;
/** Just above a whole number of blocks, for mints too, so that little work goes into the last block, which is not counted. */
const MIN_BLOCKS = 5.05;
const SETTLE_MS = 1000;
const KINDS = ['mint', 'spend'] as const;
const WARM_UP = 'warmup';
const PACED = 'paced';
/** The fraction of the saturated rate. The paper also measures just below saturation. */
const PACE = 0.8;
const SAMPLE_MS = 20;
const NEVER = new AbortController().signal;

type Kind = (typeof KINDS)[number];

export interface RateRow {
  readonly mb: number;
  readonly kind: Kind;
  readonly perSecond: number;
  /** The mean latency from the proposal to the commit. */
  readonly latencyMs: number;
  /** One peer's CPU time per transaction. */
  readonly peerCpuMs: number;
  readonly txBytes: number;
  /** The median number of transactions per block. */
  readonly txPerBlock: number;
}

export interface LatencyRow {
  readonly kind: Kind;
  readonly perSecond: number;
  readonly count: number;
  readonly latency: LatencyTable['functions'][number]['latency'];
}

const txPerBlockOf = (mb: number): number => Math.ceil((mb * MB) / TX_BYTES);
const countOf = (mb: number): number => Math.max(Number(values.count), Math.ceil(MIN_BLOCKS * txPerBlockOf(mb)));
const batchOf = (mb: number) => ({
  timeout: `${Math.round(1000 + 1500 * mb)}ms`,
  maxMessageCount: 100_000,
  preferredMaxBytes: Math.round(mb * MB),
  absoluteMaxBytes: 99 * MB,
});
const channelOf = (mb: number): string => `kb${Math.round(mb * 1024)}`;
const PEER = { port: 0, chaincodePort: 0, operationsPort: 0 };
const LAYOUT = JSON.stringify({
  organizations: [
    { name: 'Orderer', orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] },
    { name: 'Org1', peers: [PEER] },
    { name: 'Org2', peers: [PEER] },
  ],
  channels: [
    { name: WARM_UP, batch: batchOf(0.25) },
    ...SIZES.map((mb) => ({ name: channelOf(mb), batch: batchOf(mb) })),
    ...(values.latency ? [{ name: PACED, batch: batchOf(SIZES[0]!) }] : []),
  ],
  chaincodes: [{ name: 'fabcoin', sample: 'fabcoin', port: 0 }],
});

const totalMs = ({ latencies: { commit } }: LoadReport): number => commit.mean * commit.count;

/** Measures from the start of a phase until `count` transactions are committed. @param samples the first sample is from before the start */
function upTo(count: number, samples: readonly LoadReport[]) {
  const first = samples[0]!;
  const last = samples.find(({ done }) => done >= first.done + count)!;
  const done = last.done - first.done;
  return {
    perSecond: (done * 1000) / (last.elapsedMs - first.elapsedMs),
    latencyMs: (totalMs(last) - totalMs(first)) / done,
  };
}

/** Mints, then spends. @throws Error unless all are valid transactions of the phase's kind */
async function runPhases(
  connections: NetworkConnections,
  channelId: string,
  limits: { readonly count: number; readonly inFlight: number; readonly rate: number },
) {
  const { count } = limits;
  const options = { ...limits, durationMs: null, timeoutMs: 120_000, settleMs: SETTLE_MS };
  const load = await networkLoad({ channelId, chaincode: 'fabcoin', mix: {}, ...options }, connections, NEVER);
  const pid = (await runningProcess(folder.node(firstPeer(connections).host).pid)) as number;
  const phases = [];
  for (const [index, kind] of KINDS.entries()) {
    await delay(index * SETTLE_MS);
    const [samples, startedAt, cpuBefore] = [[load.report()], Date.now(), totalOf(processUse(pid))];
    const sampling = setInterval(() => samples.push(load.report()), SAMPLE_MS);
    const after = await load.run(NEVER, { [kind]: 1 }).finally(() => clearInterval(sampling));
    if (after.outcomes['VALID'] !== after.sent || after.operations[kind] !== count) {
      throw new Error(`not every ${kind} on ${channelId} is valid: ${JSON.stringify(after)}`);
    }
    console.error(`${channelId}: ${count} of ${kind} in ${((Date.now() - startedAt) / 1000).toFixed(1)} s`);
    const peerCpuMs = (totalOf(processUse(pid)) - cpuBefore) / count;
    phases.push({ kind, startedAt, samples: [...samples, after], peerCpuMs });
  }
  return phases;
}

const firstPeer = (connections: NetworkConnections) => connections.organization('Org1').peers[0] as PeerLayout;

/** Returns the transaction sizes of each block, grouped by the function of the block's first transaction. */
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

async function measureRates(connections: NetworkConnections): Promise<RateRow[]> {
  await runPhases(connections, WARM_UP, { count: Number(values['warm-up']), inFlight: 200, rate: 0 });
  const rates: RateRow[] = [];
  for (const mb of SIZES) {
    const limits = { count: countOf(mb), inFlight: 2 * txPerBlockOf(mb), rate: 0 };
    const phases = await runPhases(connections, channelOf(mb), limits);
    const blocks = await blocksOf(connections, channelOf(mb));
    for (const { kind, samples, peerCpuMs } of phases) {
      const own = blocks.get(kind) ?? [];
      const sizes = own.flat();
      const txBytes = sizes.reduce((sum, bytes) => sum + bytes, 0) / sizes.length;
      const txPerBlock =
        median(
          own.map(({ length }) => length),
          'higher',
        ) ?? 0;
      // Like the paper, this leaves out the tail: the last block waits for the batch timeout.
      rates.push({ mb, kind, ...upTo(own.slice(0, -1).flat().length, samples), peerCpuMs, txBytes, txPerBlock });
    }
  }
  return rates;
}

/** `until` is the start of the last transaction that is certainly in a full block. */
async function runPaced(connections: NetworkConnections) {
  const rate = Math.round(PACE * Math.min(...(await measureRates(connections)).map(({ perSecond }) => perSecond)));
  const [count, block] = [2 * countOf(SIZES[0]!), txPerBlockOf(SIZES[0]!)];
  const phases = await runPhases(connections, PACED, { count, inFlight: 4 * block, rate });
  const steadyMs = ((count - 1.5 * block) / rate) * 1000;
  return phases.map(({ kind, samples, startedAt }) => {
    const first = samples[0]!;
    const allSent = samples.find(({ sent }) => sent === first.sent + count)!;
    const perSecond = (count * 1000) / (allSent.elapsedMs - first.elapsedMs);
    return { kind, perSecond, until: new Date(startedAt + steadyMs) };
  });
}

const ftl = (...args: string[]): string =>
  execFileSync(process.execPath, [BIN, ...args, '--store', `sqlite:${join(base, 'ftl.db')}`], {
    encoding: 'utf8',
    stdio: 'pipe',
  });

function latencyRows(phases: Awaited<ReturnType<typeof runPaced>>): LatencyRow[] {
  console.error('importing the records');
  ftl('import', '--nodes', folder.nodes, ...globSync(folder.records));
  return phases.map(({ kind, perSecond, until }) => {
    const search = [`channel:${PACED}`, `function:${kind}`, `until:${until.toISOString()}`];
    const [column] = (JSON.parse(ftl('traces', '--latency', '--json', ...search)) as LatencyTable).functions;
    if (column === undefined) {
      throw new Error(`no transaction matches ${search.join(' ')}`);
    }
    return { kind, perSecond, count: column.count, latency: column.latency };
  });
}

async function onNetwork<T>(
  connections: NetworkConnections,
  measure: (connections: NetworkConnections) => Promise<T>,
): Promise<T> {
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
  const connections = new NetworkConnections({ folder, layout }, { connect });
  const rows = values.latency
    ? latencyRows(await onNetwork(connections, runPaced))
    : await onNetwork(connections, measureRates);
  console.log(JSON.stringify(rows, null, 2));
} finally {
  rmSync(base, { recursive: true, force: true });
}
