/**
 * An endorser's CPU for a block beside a committer's and a full peer's: `node test/perf/roles.ts [--blocks 60] [--warm-up 40] [--value 512]`.
 *
 * The three peers are real processes with TLS, tracing, LevelDB and history. They commit the same blocks of 100 transactions, each with two
 * endorsements, one read and one write. The transactions are signed here, so no peer endorses meanwhile.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { PeerLayout } from '#localnet/layout.ts';
import { runningProcess } from '#localnet/processes.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { readSigner } from '#node/msp/mspFolder.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';
import { readWriteSet, signedTransaction } from '../kit/blocks/signedBlocks.ts';
import { CHANNEL, RolesUnderLoad } from '../kit/processes/rolesUnderLoad.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { processUse, THREADS, totalOf } from './processUse.ts';

const { values } = parseArgs({
  options: {
    blocks: { type: 'string', default: '60' },
    'warm-up': { type: 'string', default: '40' },
    value: { type: 'string', default: '512' },
  },
});
const BLOCK = 100;

using folder = temporaryFolder();
const network = await RolesUnderLoad.create(join(folder.path, 'network'), {
  endorsers: 1,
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

try {
  await network.start();
  const pids = await Promise.all(peers.map(async ({ host }) => (await runningProcess(network.folder.node(host).pid))!));
  await commit(blocksOf(values['warm-up']));
  const blocks = blocksOf(values.blocks);
  const before = pids.map((pid) => processUse(pid));
  await commit(blocks);
  const used = pids.map((pid, index) => {
    const now = processUse(pid);
    const perBlock = (kind: (typeof THREADS)[number]) => (now[kind] - before[index]![kind]) / blocks.length;
    return { total: (totalOf(now) - totalOf(before[index]!)) / blocks.length, threads: THREADS.map(perBlock) };
  });
  console.log(`${blocks.length} blocks of ${BLOCK} transactions of ${blocks[0]?.[0]?.length} bytes\n`);
  console.log(`| peer | CPU ms a block | of a full peer's | ${THREADS.join(' | ')} |`);
  console.log(`| --- | --: | --: |${' --: |'.repeat(THREADS.length)}`);
  for (const [index, { total, threads }] of used.entries()) {
    const share = Math.round((100 * total) / used.at(-1)!.total);
    const parts = threads.map((ms) => ms.toFixed(1)).join(' | ');
    console.log(`| ${peers[index]?.role ?? 'full'} | ${total.toFixed(1)} | ${share} % | ${parts} |`);
  }
  const state = await network.audit();
  console.log(
    `\n${new Set(state).size === 1 ? 'equal' : 'DIFFERENT'} ledgers; ${await validCount()} of ${made} transactions valid`,
  );
} finally {
  await network.close();
}

/** Invalid transactions would cost an endorser less. */
async function validCount(): Promise<number> {
  const { data } = network.folder.node(network.hosts[1] as string);
  await using ledger = await PeerLedger.open({ folder: new LedgerFolders(data).ledgers, channelId: CHANNEL });
  const keys = Array.from({ length: made }, (_, index) => ({ namespace: 'assets', key: `asset${index}` }));
  return (await ledger.state.getVersions(keys)).filter((version) => version !== null).length;
}
