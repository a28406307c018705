/**
 * Two Go peers beside two of FTL's, on the same two CouchDBs: each server has one peer of each. Both networks have a Go orderer, blocks
 * of 100 and the sample chaincode as a service. Tape sends `CreateAsset` to each in turn. Needs FABRIC_BIN with `tape`.
 *
 *     node test/perf/couchDbRate.ts [--transactions 2000] [--rounds 2]
 */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import type { ChaincodeLayout, ChannelLayout } from '#localnet/layout.ts';
import { tapeConfig, tapePolicy } from '#localnet/tapeConfig.ts';
import { deploy, joinOrderer, joinPeers } from '../interop/channel.ts';
import { GoTools } from '../interop/goTools.ts';
import { CHANNEL, type Maker } from '../interop/interopLayout.ts';
import { InteropNetwork } from '../interop/interopNetwork.ts';
import { serveChaincode } from '../interop/serviceChaincode.ts';
import { CouchDbServer } from '../kit/couchdb/couchDbServer.ts';
import { treeCpuMs } from './processUse.ts';

const { values } = parseArgs({
  options: { transactions: { type: 'string', default: '2000' }, rounds: { type: 'string', default: '2' } },
});
const count = Number(values.transactions);
const HOSTS = ['peer0.org1.example.com', 'peer0.org2.example.com'] as const;
const SAMPLE = fileURLToPath(new URL('../../localnet/sample', import.meta.url));

const [tools] = await GoTools.all();
if (tools === undefined) {
  throw new Error('FABRIC_BIN is not set');
}
await using stack = new AsyncDisposableStack();
const servers = [stack.use(await CouchDbServer.start()), stack.use(await CouchDbServer.start())] as const;

async function start(go: GoTools, maker: Maker) {
  const network = stack.use(
    await InteropNetwork.start(go, {
      material: 'ours',
      organizations: { Org1: 1, Org2: 1 },
      nodes: { 'orderer.example.com': 'go', [HOSTS[0]]: maker, [HOSTS[1]]: maker },
      batch: { timeout: '500ms', maxMessageCount: 100 },
      peers: (host) => servers[host === HOSTS[0] ? 0 : 1].environment(maker === 'ours' ? 'ftl' : null),
    }),
  );
  await joinOrderer(network);
  await joinPeers(network, ...HOSTS);
  await deploy(network, {
    ...(await serveChaincode(network, stack, { name: 'assets', folder: SAMPLE })),
    hosts: HOSTS,
  });
  const { folder, layout } = network;
  const channel = layout.channels[0] as ChannelLayout;
  writeFileSync(
    network.file('tape.yaml'),
    tapeConfig(folder, layout, channel, { name: 'assets', path: null } as ChaincodeLayout),
  );
  writeFileSync(folder.tape(CHANNEL).policy, tapePolicy(channel));
  const cpu = () =>
    [HOSTS.map((host) => network.pidOf(host)), servers.map(({ pid }) => pid)].map((pids) =>
      pids.reduce((sum: number, pid) => sum + treeCpuMs(pid as number), 0),
    );
  const run = async (transactions: number) => {
    const before = cpu();
    const { stdout, stderr } = await promisify(execFile)(
      join(go.folder, 'tape'),
      ['-c', 'tape.yaml', '-n', `${transactions}`],
      { cwd: folder.path, env: { TAPE_LOGLEVEL: 'warn' }, maxBuffer: 64 << 20 },
    );
    const [peers, couchDb] = cpu().map((ms, index) => ((ms - (before[index] as number)) / transactions).toFixed(2));
    return { rate: Number(/tps: ([\d.]+)/.exec(stdout + stderr)?.[1]), peers, couchDb };
  };
  await run(1000);
  return { name: maker === 'go' ? `Go ${go.release}` : 'FTL', run, rates: [] as number[] };
}

const sides = [await start(tools, 'go'), await start(tools, 'ours')];
for (let round = 0; round < Number(values.rounds); round++) {
  for (const { name, run, rates } of round % 2 === 0 ? sides : sides.toReversed()) {
    const { rate, peers, couchDb } = await run(count);
    rates.push(rate);
    console.log(`${name}: ${rate.toFixed(0)} transactions/s, CPU-ms each: peers ${peers}, CouchDB ${couchDb}`);
  }
}
const [goRate = 0, ownRate = 0] = sides.map(({ rates }) => rates.reduce((sum, rate) => sum + rate) / rates.length);
console.log(`means: Go ${goRate.toFixed(0)}, FTL ${ownRate.toFixed(0)}, ratio ${(ownRate / goRate).toFixed(2)}`);
