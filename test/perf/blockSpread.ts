/**
 * Measures how long a block takes from the leading peer to all four peers of its organisation, on a real network with 60 transactions per
 * second and blocks of 100. It measures the same for peers that pull their blocks from the orderer themselves:
 *
 *     node test/perf/blockSpread.ts [--blocks 20]
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { upNetwork } from '#localnet/upNetwork.ts';

const { values } = parseArgs({ options: { blocks: { type: 'string', default: '20' } } });
const TRANSACTIONS = 100;
const RATE = 60;
const FTL = fileURLToPath(new URL('../../bin/ftl.js', import.meta.url));
const PEER = '{ port: 0, chaincodePort: 0, operationsPort: 0 }';
const LAYOUT = `
organizations:
  - { name: Orderer, domain: example.com, orderers: [{ name: orderer, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: [${Array(4).fill(PEER).join(', ')}] }
  - { name: Org2, peers: [${PEER}] }
channels: [{ name: mychannel, batch: { timeout: 2s, maxMessageCount: ${TRANSACTIONS} } }]
chaincodes: [{ name: assets, port: 0, collections: [] }]
`;
const RECEIVED = new Set(['deliver.block', 'gossip.receive']);

interface TraceRecord {
  readonly '@timestamp': string;
  readonly ftl: { readonly point: string; readonly block?: { readonly number: number }; readonly tx_count?: number };
}

/** Milliseconds with fractions. */
function timeOf({ '@timestamp': time }: TraceRecord): number {
  return Date.parse(`${time.slice(0, 23)}Z`) + Number(`0.${time.slice(23, -1)}`);
}

/** Milliseconds from the first to the last peer, for each full block. */
function spreads(files: readonly string[]): readonly number[] {
  const arrivals = new Map<number, number[]>();
  const full = new Set<number>();
  for (const file of files) {
    const seen = new Set<number>();
    for (const line of readFileSync(file, 'utf8').trimEnd().split('\n')) {
      const record = JSON.parse(line) as TraceRecord;
      const { point, block, tx_count: count } = record.ftl;
      if (block === undefined) {
        continue;
      }
      if (point === 'gossip.commit' && count === TRANSACTIONS) {
        full.add(block.number);
      }
      if (RECEIVED.has(point) && !seen.has(block.number)) {
        seen.add(block.number);
        arrivals.set(block.number, [...(arrivals.get(block.number) ?? []), timeOf(record)]);
      }
    }
  }
  return [...full].flatMap((number) => {
    const times = arrivals.get(number) ?? [];
    return times.length === files.length ? Math.max(...times) - Math.min(...times) : [];
  });
}

const root = mkdtempSync(join(tmpdir(), 'ftl-perf-spread-'));
try {
  for (const gossip of [true, false]) {
    const path = join(root, gossip ? 'gossip' : 'orderer');
    const folder = new NetworkFolder(path);
    const { organizations } = await createNetwork(path, LAYOUT, { gossip });
    const commands = { program: process.execPath, args: [FTL] };
    try {
      await upNetwork({ folder, commands }, { connect, onProgress: () => {} }, AbortSignal.timeout(120_000));
      const count = String(Number(values.blocks) * TRANSACTIONS);
      const load = ['network', 'load', '--dir', path, '--rate', String(RATE), '--in-flight', '400', '--count', count];
      await once(spawn(process.execPath, [FTL, ...load, '--mix', 'create=1'], { stdio: 'ignore' }), 'exit');
    } finally {
      await downNetwork(folder);
    }
    const peers = organizations.find(({ name }) => name === 'Org1')?.peers ?? [];
    const times = spreads(peers.map(({ host }) => folder.node(host).records));
    process.stdout.write(
      `${gossip ? 'by gossip' : 'each from the orderer'}: ${times.length} blocks of ${TRANSACTIONS} transactions, ` +
        `at all 4 peers after ${median(times)?.toFixed(0)} ms (median), ${Math.max(...times).toFixed(0)} ms (longest)\n`,
    );
  }
} finally {
  rmSync(root, { recursive: true, force: true });
}
