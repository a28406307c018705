import type { ChildProcess } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { networkStatus } from '#localnet/networkStatus.ts';
import { finished, runFtl, spawnFtl } from '../kit/processes/ftlProcess.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const LAYOUT = `gossip: false
organizations:
  - { name: Orderer, domain: example.com, orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
channels: [{ name: mychannel, batch: { timeout: 100ms }, raft: { tickInterval: 100ms } }]
chaincodes: [{ name: assets, port: 0 }]
`;
const ORDERERS = ['orderer0.example.com', 'orderer1.example.com', 'orderer2.example.com'] as const;
const SLOWLY = { interval: 250 };
const parent = temporaryFolder();
const folder = new NetworkFolder(join(parent.path, 'network'));
const dir = ['--dir', folder.path];
let load: ChildProcess | undefined;

afterAll(async () => {
  load?.kill('SIGKILL');
  await runFtl(['network', 'down', ...dir]);
  parent.remove();
});

/** Runs a command that must succeed. */
async function network(...args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await runFtl(['network', ...args, ...dir]);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  return stdout;
}

/** Kills a command as soon as it reports this step. */
async function interrupted(step: string, ...args: readonly string[]): Promise<void> {
  const command = spawnFtl(['network', ...args, ...dir]);
  command.stdout?.on('data', (text) => String(text).includes(step) && command.kill('SIGKILL'));
  expect((await finished(command)).stdout).toContain(step);
}

async function channelsOf(kind: 'peer' | 'orderer') {
  const nodes = (await networkStatus(folder, { connect })).filter((node) => node.kind === kind);
  return nodes.flatMap(({ name, channels }) => channels.map((channel) => ({ ...channel, node: name })));
}

/** Waits until an orderer other than `former` leads, and further blocks reach the ledger of a node of this kind. */
async function leaderOtherThan(former = '', kind: 'peer' | 'orderer' = 'peer'): Promise<string> {
  const height = async (): Promise<number> => Math.max(0, ...(await channelsOf(kind)).map((one) => one.height ?? 0));
  let leaders: string[] = [];
  const leads = async (): Promise<boolean> => {
    leaders = (await channelsOf('orderer')).filter(({ leader }) => leader).map(({ node }) => node);
    return leaders.length === 1 && leaders[0] !== former;
  };
  await expect.poll(leads, SLOWLY).toBe(true);
  await expect.poll(height, SLOWLY).toBeGreaterThan(await height());
  return leaders[0] as string;
}

const profiled = (): unknown =>
  JSON.parse(readFileSync(`${folder.connectionProfile('Org1')}.json`, 'utf8')).channels.mychannel.orderers;

it('commits every transaction of a load while orderers are added, killed, paused, cut off and removed', async () => {
  const layout = join(parent.path, 'layout.yaml');
  writeFileSync(layout, LAYOUT);
  await network('up', '--layout', layout);
  const limits = ['--rate', '10', '--duration', '600', '--timeout', '120'];
  load = spawnFtl(['network', 'load', ...limits, '--mix', 'create', '--json', ...dir]);
  const loaded = finished(load);

  await interrupted('to the consenters', 'add-orderer');
  expect(await network('add-orderer')).toMatch(/ready\n {2}orderer1\.example\.com {2}127\.0\.0\.1:\d+\n$/);
  await network('add-orderer', 'Orderer');
  expect(profiled()).toEqual(ORDERERS);
  await leaderOtherThan();
  expect((await network('status')).match(/^orderer\d.* mychannel \d+ blocks leader$/gm)).toHaveLength(1);

  const { killed } = JSON.parse(await network('chaos', 'kill', 'leader', 'mychannel', '--json'));
  const second = await leaderOtherThan(killed);
  await network('chaos', 'restart', killed);
  await network('chaos', 'pause', second);
  // A peer that pulls from the paused orderer gets no block until its keepalive fails, after 80 s.
  const third = await leaderOtherThan(second, 'orderer');
  await network('chaos', 'resume', second);
  await leaderOtherThan();
  for (const other of ORDERERS.filter((name) => name !== third)) {
    await network('chaos', 'cut', third, other);
  }
  await leaderOtherThan(third);
  await network('chaos', 'heal');

  // Remove orderer0, the only orderer that the genesis block names and that the load started with.
  await interrupted('removing', 'remove-orderer', 'orderer0');
  expect(await network('remove-orderer', 'orderer0')).toMatch(/Removed orderer0\.example\.com\.\n$/);
  const last = await leaderOtherThan();
  await network('remove-orderer', last);
  expect(profiled()).toEqual([await leaderOtherThan(last)]);
  expect([last, ORDERERS[0]].filter((name) => existsSync(folder.node(name).pid))).toEqual([]);
  load.kill('SIGINT');
  const { outcomes, errors } = JSON.parse((await loaded).stdout);
  expect({ outcomes: Object.keys(outcomes), errors }).toEqual({ outcomes: ['VALID'], errors: [] });

  await network('chaos', 'add-peer', 'Org1');
  await expect.poll(async () => new Set((await channelsOf('peer')).map(({ hash }) => hash)).size, SLOWLY).toBe(1);
});
