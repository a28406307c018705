import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Config } from '#fabric/channel/configGroup.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { findNode } from '../chaos/findNode.ts';
import { createNetwork } from '../createNetwork.ts';
import { type Layout, readLayout } from '../layout.ts';
import { NetworkFolder } from '../networkFolder.ts';
import { allOrderers, changingOrderer, consenterProfile, type NetworkOrderer, ordererOverrides } from '../orderers.ts';
import { withOrderer } from './changeOrderers.ts';
import { consenterChange, endpointChange } from './ordererConfig.ts';
import { withNewOrderer, withNewPeer } from './planNodes.ts';
import { removeOrderer } from './removeOrderer.ts';

const FREE = '{ port: 0, adminPort: 0, operationsPort: 0 }';
const ORGANIZATIONS = `organizations:
  - { name: Orderer, domain: example.com, orderers: [${FREE}, ${FREE}, ${FREE}] }
  - { name: Org1, peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
chaincodes: [{ name: assets, port: 0 }]
`;
const HOSTS = ['orderer0.example.com', 'orderer1.example.com', 'orderer2.example.com'] as const;
const parent = temporaryFolder();
const folder = new NetworkFolder(join(parent.path, 'network'));
let layout: Layout;
let genesis: ChannelBundle;
let addresses: string[];
beforeAll(async () => {
  layout = await createNetwork(folder.path, `${ORGANIZATIONS}channels: [{ name: c, raft: { tickInterval: 100ms } }]`);
  genesis = ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(folder.genesisBlock('c'))));
  addresses = allOrderers(layout).map(({ orderer }) => `127.0.0.1:${orderer.port}`);
});
afterAll(parent.remove);

function orderingOf(config: Config | null) {
  const { orderer } = ChannelBundle.fromConfig('c', config as Config);
  const consenters = orderer?.raftMetadata()?.getConsentersList() ?? [];
  return {
    consenters: consenters.map((one) => `${one.getHost()}:${one.getPort()}`),
    endpoints: orderer?.organizations[0]?.endpoints,
  };
}

it("lists all orderers of a channel as consenters and endpoints, and uses the layout's tick interval", () => {
  expect(orderingOf(genesis.config)).toEqual({ consenters: addresses, endpoints: addresses });
  expect(genesis.orderer?.raftMetadata()?.getOptions()?.toObject()).toMatchObject({
    tickInterval: '100ms',
    electionTick: 10,
  });
  expect(folder.read()).toEqual(layout);
});

it('connection profiles, monitoring targets and the file for Tape name all orderers', () => {
  expect(parse(readFileSync(`${folder.connectionProfile('Org1')}.yaml`, 'utf8')).channels.c.orderers).toEqual(HOSTS);
  for (const file of [folder.prometheusTargets, folder.nodes, folder.tape('c').config]) {
    expect(HOSTS.filter((host) => readFileSync(file, 'utf8').includes(host))).toEqual(HOSTS);
  }
});

it('refuses Raft options that orderers would refuse', async () => {
  const text = `${ORGANIZATIONS}channels: [{ name: c, raft: { tickInterval: fast } }]`;
  await expect(createNetwork(join(parent.path, 'bad'), text)).rejects.toThrow(/channels \(c\): raft: .*TickInterval/);
});

it('refuses a layout that sets both a number of orderers and organisations', () => {
  expect(() => readLayout(`${ORGANIZATIONS}orderers: 3`)).toThrow(/orderers: if the layout has organizations/);
});

it('removes and adds a consenter and an endpoint only once', () => {
  const last = consenterProfile(folder, allOrderers(layout)[2] as NetworkOrderer);
  for (const [part, change] of [
    ['consenters', (isListed: boolean) => consenterChange(last, isListed)],
    ['endpoints', (isListed: boolean) => endpointChange('OrdererMSP', addresses[2] as string, isListed)],
  ] as const) {
    const without = change(false)(genesis.config) as Config;
    expect(orderingOf(without)).toEqual({ ...orderingOf(genesis.config), [part]: addresses.slice(0, 2) });
    expect(change(true)(without)).toEqual(genesis.config);
    expect([change(true)(genesis.config), change(false)(without)]).toEqual([null, null]);
  }
});

it('a new orderer does not get the name of a removed orderer', async () => {
  const grown = await withNewOrderer(withOrderer(layout, HOSTS[2], 'removed'), null);
  expect(changingOrderer(grown)?.orderer).toMatchObject({ host: 'orderer3.example.com', change: 'joining' });
  await expect(withNewOrderer(layout, 'Org1')).rejects.toThrow(
    'Org1 is not an organisation with orderers. Use Orderer',
  );
});

it('redirects peers from the address of a removed orderer to a remaining orderer', () => {
  expect(ordererOverrides(folder, layout)).toEqual([]);
  expect(ordererOverrides(folder, withOrderer(layout, HOSTS[0], 'removed'))).toMatchObject([
    { from: addresses[0], to: addresses[1] },
  ]);
});

it('refuses further changes until an interrupted change of the orderers is completed', async () => {
  await expect(withNewPeer(await withNewOrderer(layout, null), 'Org1')).rejects.toThrow(/network add-orderer` first/);
  await expect(withNewOrderer(withOrderer(layout, HOSTS[1], 'leaving'), null)).rejects.toThrow(
    /network remove-orderer orderer1.example.com` first/,
  );
});

it('refuses to remove the last orderer, and succeeds for an orderer that is already removed', async () => {
  folder.save(withOrderer(withOrderer(layout, HOSTS[0], 'removed'), HOSTS[1], 'removed'));
  const remove = (name: string) =>
    removeOrderer(
      { folder, commands: { program: 'none', args: [] }, name },
      { connect, onProgress: () => {} },
      new AbortController().signal,
    );
  await expect(remove('orderer2')).rejects.toThrow(/is the only orderer of Orderer/);
  expect(await remove('orderer1')).toBe(HOSTS[1]);
  folder.save(layout);
});

it('finds the first orderer by its name, although the names of added orderers contain that name', () => {
  const nodes = [{ name: 'orderer1.example.com' }, { name: 'orderer.example.com' }];
  expect(findNode(nodes, 'orderer').name).toBe('orderer.example.com');
});
