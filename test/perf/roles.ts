/**
 * An endorser's CPU for a block beside a committer's and a full peer's: `node test/perf/roles.ts [--blocks 60] [--warm-up 40] [--value 512] [--json]`.
 *
 * The peers are real processes with TLS and tracing, by default with LevelDB and history. They commit the same blocks of 100 transactions, each with two
 * endorsements, one read and one write. The transactions are signed here, so no peer endorses meanwhile.
 */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { PeerLayout } from '#localnet/layout.ts';
import { runningProcess } from '#localnet/processes.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';
import { readWriteSet, signedTransaction } from '../kit/blocks/signedBlocks.ts';
import { CHANNEL, RolesUnderLoad } from '../kit/processes/rolesUnderLoad.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { processUse, totalOf } from './processUse.ts';

const { values } = parseArgs({
  options: {
    blocks: { type: 'string', default: '60' },
    'warm-up': { type: 'string', default: '40' },
    value: { type: 'string', default: '512' },
    json: { type: 'boolean', default: false },
  },
});
const BLOCK = 100;
const IDLE_MS = 4000;
const LEAN = { state: { stateDatabase: 'memory' }, history: { enableHistoryDatabase: false } };
const NAMES = ['committer', 'endorser', 'endorser, state in memory and no history', 'full peer'];

/** The CPU time per block, with and without the peer's idle CPU use. */
export interface RoleRow {
  readonly peer: string;
  readonly cpuMs: number;
  readonly netCpuMs: number;
}

using folder = temporaryFolder();
const network = await RolesUnderLoad.create(join(folder.path, 'network'), {
  endorsers: 2,
  fullPeer: true,
  batchTimeout: '1s',
});
const { connections } = network;
const organizations = [connections.organization('Org1'), connections.organization('Org2')] as const;
const peers = organizations.flatMap((one) => one.peers);
const creator = connections.signer(organizations[0], 'User1');
const endorsers = organizations.map((one) =>
  readSigner(network.folder.organization(one).node((one.peers.at(-1) as PeerLayout).host).msp, one.mspId),
);
let made = 0;

function transaction(): Uint8Array {
  const [key, value] = [`asset${made++}`, 'x'.repeat(Number(values.value))];
  const results = readWriteSet([{ namespace: 'assets', reads: [{ key, version: null }], writes: [{ key, value }] }]);
  const args = ['CreateAsset', key, value];
  return signedTransaction({ channelId: CHANNEL, creator, endorsers, chaincode: 'assets', args, results });
}

/** Orders the blocks, and waits until all peers have them. */
async function commit(blocks: readonly (readonly Uint8Array[])[]): Promise<void> {
  const height = await network.level();
  for (const block of blocks) {
    await Promise.all(block.map((envelope) => connections.broadcaster.send(envelope)));
  }
  await network.level(height + blocks.length);
}

const blocksOf = (count: string) =>
  Array.from({ length: Number(count) }, () => Array.from({ length: BLOCK }, transaction));

/** Formats a value with its percentage of the last value, which is the full peer's. */
const cell = (list: readonly number[], index: number): string =>
  `${list[index]?.toFixed(1)} (${Math.round((100 * list[index]!) / list.at(-1)!)} %)`;

/** The wall-clock time of some work, and the CPU of each peer in it, in milliseconds. */
async function measured(pids: readonly number[], work: () => Promise<unknown>) {
  const [start, before] = [performance.now(), pids.map((pid) => totalOf(processUse(pid)))];
  await work();
  return { ms: performance.now() - start, cpu: pids.map((pid, index) => totalOf(processUse(pid)) - before[index]!) };
}

try {
  appendFileSync(join(network.folder.node(network.hosts[2]!).folder, 'core.yaml'), `ledger: ${JSON.stringify(LEAN)}\n`);
  await network.start();
  const pids = await Promise.all(peers.map(async ({ host }) => (await runningProcess(network.folder.node(host).pid))!));
  await commit(blocksOf(values['warm-up']));
  const blocks = blocksOf(values.blocks);
  const busy = await measured(pids, () => commit(blocks));
  // Let the JIT compilers and the databases finish their work first.
  await delay(IDLE_MS);
  const idle = await measured(pids, () => delay(IDLE_MS));
  const all = busy.cpu.map((ms) => ms / blocks.length);
  const net = busy.cpu.map((ms, index) => (ms - (idle.cpu[index]! * busy.ms) / idle.ms) / blocks.length);
  await network.close();
  const valid = await validCount();
  if (valid !== made) {
    throw new Error(`only ${valid} of ${made} transactions are valid`);
  }
  if (values.json) {
    const rows = NAMES.map((peer, index): RoleRow => ({ peer, cpuMs: all[index]!, netCpuMs: net[index]! }));
    console.log(JSON.stringify(rows));
  } else {
    console.log(
      `${blocks.length} blocks of ${BLOCK} transactions of ${blocks[0]?.[0]?.length} bytes in ${Math.round(busy.ms)} ms\n`,
    );
    console.log('| peer | CPU ms a block | without what it uses when idle |\n| --- | --: | --: |');
    for (const [index, name] of NAMES.entries()) {
      console.log(`| ${name} | ${cell(all, index)} | ${cell(net, index)} |`);
    }
  }
} finally {
  await network.close();
}

/** Counts the valid transactions, to check the measurement: invalid transactions would cost an endorser less. */
async function validCount(): Promise<number> {
  const { data } = network.folder.node(network.hosts[1] as string);
  await using ledger = await PeerLedger.open({ folder: new LedgerFolders(data).ledgers, channelId: CHANNEL });
  const keys = Array.from({ length: made }, (_, index) => ({ namespace: 'assets', key: `asset${index}` }));
  return (await ledger.state.getVersions(keys)).filter((version) => version !== null).length;
}
