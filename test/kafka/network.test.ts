import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, inject, it } from 'vitest';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import type { NodeStatus } from '#localnet/networkStatus.ts';
import { freePorts } from '#localnet/ports.ts';
import { uniqueTopic } from '../kit/kafka/kafkaClient.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const folder = temporaryFolder();
const channel = uniqueTopic();
const brokers = [inject('kafkaBroker')];

/** @returns the exit code and all output */
async function network(name: string, ...args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await runFtl(['network', ...args, '--dir', join(folder.path, name)]);
  return `${status}: ${stdout}${stderr}`;
}

function up(name: string, keys: object, chaincodes: readonly object[] = []): Promise<string> {
  const file = join(folder.path, `${name}.yaml`);
  const organizations = [
    { name: 'Orderer', domain: 'example.com', orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] },
    { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
  ];
  const channels = [{ name: channel, consensus: 'kafka', batch: { timeout: '50ms' }, ...keys }];
  writeFileSync(file, JSON.stringify({ gossip: false, organizations, channels, chaincodes }));
  return network(name, 'up', '--layout', file);
}

/** Stops the first network, empties the disks of these orderers, and starts it again. */
async function upWithoutDataOf(...orderers: readonly string[]): Promise<string> {
  await network('first', 'down');
  for (const name of orderers) {
    rmSync(new NetworkFolder(join(folder.path, 'first')).node(`${name}.example.com`).data, { recursive: true });
  }
  return network('first', 'up');
}

afterAll(async () => {
  await network('first', 'down');
  folder.remove();
});

it('a local network on Kafka deploys a chaincode, has no leader to kill, rejoins an orderer that lost its disk, and replaces it', async () => {
  expect(await up('first', { brokers }, [{ name: 'assets', port: 0 }])).toMatch(/^0: /);
  expect(await network('first', 'chaos', 'kill', 'leader', channel)).toMatch(/^[1-9].*on Kafka has no leader/s);
  expect(await network('first', 'add-orderer')).toMatch(/^0: /);
  // orderer0 must rejoin from a later configuration block, because the genesis block does not name the other orderer.
  expect(await upWithoutDataOf('orderer0')).toMatch(/^0: /);
  expect(await network('first', 'remove-orderer', 'orderer0')).toMatch(/^0: /);
  await expect
    .poll(async () => {
      const { nodes } = JSON.parse((await network('first', 'status', '--json')).slice(3)) as { nodes: NodeStatus[] };
      const [orderer, peer] = nodes.map(({ channels }) => channels[0]);
      return { kafka: orderer?.kafka, isLevel: orderer?.height === peer?.height, chaincodes: peer?.chaincodes };
    })
    .toEqual({ kafka: true, isLevel: true, chaincodes: ['assets:1.0'] });
});

it('`network migrate` moves the channel to Raft, also when it is repeated', async () => {
  expect(await network('first', 'migrate', 'other')).toMatch(/^[1-9].*has no channel other/s);
  expect(await network('first', 'migrate', channel)).toMatch(/^0: .*is ordered with Raft/s);
  expect(await network('first', 'migrate', channel, '--json')).toContain(`"migrated": "${channel}"`);
  expect(await network('first', 'status')).toMatch(/^0: (?!.*Kafka)/s);
});

it('`network up` refuses to start a second chain when all orderers have lost blocks that a peer has', async () => {
  expect(await upWithoutDataOf('orderer1')).toMatch(/^[1-9].*no orderer has channel .* would begin a second chain/s);
});

it('`network up` says that the topic belongs to another network with the same channel name', async () => {
  expect(await up('second', { brokers })).toMatch(/^[1-9].*belongs to a channel with another genesis block/s);
});

it('`network up` names the brokers if none of them runs', async () => {
  const [port] = await freePorts(1);
  expect(await up('third', { brokers: [`127.0.0.1:${port}`] })).toMatch(
    new RegExp(`^[1-9].*no Kafka broker of channel ${channel} accepts connections at 127.0.0.1:${port}`, 's'),
  );
});
