/** Writes `test/vectors/stores/go-orderers.tar.gz` with the first release in FABRIC_BIN. `test/kit/orderer/goOrdererVector.ts` describes it. */
import { execFileSync } from 'node:child_process';
import { cpSync, globSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { BftOrderers, QUICK_BFT } from './bftOrderers.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import type { InteropNetwork } from './interopNetwork.ts';
import { RaftOrderers } from './raftOrderers.ts';
import { QUICK_RAFT, startGoOrderers } from './replaceOrderer.ts';
import { until } from './until.ts';

const tools = (await GoTools.all())[0] as GoTools;
using output = temporaryFolder();

/** Kills an orderer and copies its data and keys. */
async function record(network: InteropNetwork, host: string, name: string): Promise<void> {
  await network.stopNode(host, 'SIGKILL');
  const target = join(output.path, name);
  const { msp, tls } = network.folder.organization(network.ordering).node(host);
  cpSync(network.folder.node(host).data, target, { recursive: true });
  cpSync(globSync(join(msp, 'keystore', '*'))[0] as string, join(target, 'key.pem'));
  cpSync(globSync(join(msp, 'signcerts', '*'))[0] as string, join(target, 'certificate.pem'));
  cpSync(tls.certificate, join(target, 'tls.pem'));
  // Trim the trailing zeros, because etcd preallocates 64 MB for each file.
  for (const path of globSync(join(target, 'etcdraft/wal/*/{*-*.wal,*.tmp}'))) {
    truncateSync(path, readFileSync(path).findLastIndex((byte) => byte !== 0) + 4096);
  }
}

const hasInLog = (network: InteropNetwork, host: string, txId: string) => (): Promise<boolean> => {
  const files = globSync(join(network.folder.node(host).data, 'etcdraft/wal', CHANNEL, '*.wal'));
  return Promise.resolve(files.some((path) => readFileSync(path).includes(txId)));
};
const genesisOf = (network: InteropNetwork): Buffer => readFileSync(network.folder.genesisBlock(CHANNEL));

{
  const hosts = ordererHosts(5);
  const [follower, onboarding] = hosts.slice(3) as [string, string];
  const raft = { consenters: 3, options: { ...QUICK_RAFT, ElectionTick: 50, SnapshotIntervalSize: '8 KB' } };
  await using network = await startGoOrderers(tools, 5, { raft });
  await using orderers = new RaftOrderers(network, hosts.slice(0, 3));
  await orderers.withoutLoad(async () => {
    await Promise.all(hosts.slice(0, 4).map((host) => orderers.join(host, genesisOf(network))));
    const leader = await orderers.leader();
    for (let block = 1; block <= 8; block++) {
      const txId = await orderers.submit([leader]);
      await until('it is ordered', async () => (await orderers.ordered(leader)).includes(txId));
    }
    await orderers.update(leader, orderers.endpoints([leader]));
    await until('the follower has blocks', async () => (await orderers.channel(follower)).height > 1);
    const config = await orderers.configBlock(leader);
    await record(network, follower, 'follower');
    const others = orderers.members.filter((host) => host !== leader);
    await Promise.all(others.map((host) => network.stopNode(host, 'SIGKILL')));
    await until('the leader has saved the block', hasInLog(network, leader, await orderers.submit([leader])));
    await record(network, leader, 'raft-leader');
    await orderers.join(onboarding, config.bytes);
    await record(network, onboarding, 'onboarding');
  });
}
{
  const [host] = ordererHosts(1) as [string];
  await using network = await startGoOrderers(tools, 1, { raft: { consenters: 1, options: QUICK_RAFT } });
  await using orderers = new RaftOrderers(network, [host]);
  await orderers.join(host, genesisOf(network));
  await orderers.grows(host, 2);
  await orderers.stopLoad();
  await record(network, host, 'raft-single');
}
{
  const hosts = ordererHosts(4) as [string, string, string, string];
  await using network = await startGoOrderers(tools, 4, { bft: QUICK_BFT });
  await using orderers = new BftOrderers(network, hosts);
  await orderers.withoutLoad(async () => {
    await Promise.all(hosts.map((host) => orderers.join(host, genesisOf(network))));
    await orderers.stepUntil('two blocks', async () => (await orderers.channel(hosts[0])).height > 2);
    await network.stopNode(hosts[0], 'SIGKILL');
    for (const host of hosts.slice(1)) {
      await until('view 1', () => Promise.resolve(/Starting view with number 1,/u.test(network.log(host))));
    }
    await record(network, hosts[3], 'bft-new-view');
    await until('it is proposed', hasInLog(network, hosts[2], await orderers.submit(hosts.slice(1, 3))));
    await record(network, hosts[2], 'bft-proposed');
  });
}
const archive = vectorPath('stores/go-orderers.tar.gz');
execFileSync('tar', ['--owner=0', '--group=0', '-czf', archive, '-C', output.path, '.']);
