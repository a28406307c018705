import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Contract, GatewayError } from '@hyperledger/fabric-gateway';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Preflight } from '#server/preflight/schemas.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { deploy, joinOrderer, joinPeers } from './channel.ts';
import { group, makeUpdate } from './configUpdate.ts';
import { connectGateway } from './connectGateway.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { QUICK_GOSSIP } from './quickGossip.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const ASSETS = fileURLToPath(new URL('../../localnet/sample', import.meta.url));
const PEERS = ['peer0.org1.example.com', 'peer0.org2.example.com', 'peer0.org3.example.com'] as const;
const [OWN, MEMBER, OUTSIDER] = PEERS;
const MEMBERS = "OR('Org1MSP.member','Org2MSP.member')";
const TOO_FEW = 'required to disseminate to at least 1 peers, but know of only 0 eligible peers';

describe.each(await GoTools.all())('a collection with two member peers and requiredPeerCount 1 ($release)', (tools) => {
  const stack = new AsyncDisposableStack();
  let network: InteropNetwork;
  let contract: Contract;

  /** Go's answer to a private write through Org1's gateway. */
  const write = () =>
    contract.submit('SetDetails', { arguments: ['car'], transientData: { details: 'secret' } }).then(
      () => 'valid',
      (error: GatewayError) => error.details?.[0]?.message ?? error.message,
    );

  async function ftl(...args: string[]): Promise<string> {
    const { folder } = network;
    const { msp } = folder.organization(network.organization('Org1')).user('User1');
    const source = ['--profile', `${folder.connectionProfile('Org1')}.json`, '--wallet', msp];
    return (await runFtl([...args, ...source], { cwd: folder.path })).stdout;
  }

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        organizations: { Org1: 1, Org2: 1, Org3: 1 },
        nodes: Object.fromEntries([...PEERS, ...ordererHosts(1)].map((host) => [host, 'go'])),
        peers: () => ({ ...QUICK_GOSSIP, CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED: 'false' }),
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, ...PEERS);
    const file = network.file('collections.json');
    writeFileSync(
      file,
      JSON.stringify([{ name: 'assetDetails', policy: MEMBERS, requiredPeerCount: 1, maxPeerCount: 1 }]),
    );
    const definition = ['--sequence', '1', '--signature-policy', MEMBERS, '--collections-config', file];
    const chaincode = await serveChaincode(network, stack, { name: 'assets', folder: ASSETS });
    await deploy(network, { ...chaincode, hosts: PEERS, definition });
    contract = connectGateway(network, OWN, stack).getNetwork(CHANNEL).getContract('assets');
    await contract.submitTransaction('CreateAsset', 'car', 'ann', '10');
    await until('Org1 sees the other member', async () => (await write()) === 'valid');
  });
  afterAll(() => stack.disposeAsync());

  it('passes the probe without a spare organisation while both members run', async () => {
    expect(await ftl('doctor', '--probe', 'own')).toContain('✔ assets, 1 spare, 0 for private data');
  });

  it('fails the probe while Go refuses writes because the other member is down', async () => {
    await network.stopNode(MEMBER);
    try {
      await expect.poll(write).toContain(TOO_FEW);
      const output = await ftl('doctor', '--probe', 'own');
      expect(output).toContain('✖ assets, private data');
      expect(output).toMatch(/collection assetDetails of mychannel\/assets: writes fail.*requiredPeerCount/);
    } finally {
      await network.startNode(MEMBER);
    }
    await expect.poll(write).toBe('valid');
  });

  it('makes preflight foresee that Go refuses writes once the other member is removed', async () => {
    const file = await makeUpdate(network, network.peerOf(OWN), ({ channel_group: root }) => {
      delete group(root, 'Application').groups['Org2MSP'];
    });
    const { findings } = JSON.parse(await ftl('preflight', file, '--json')) as Preflight;
    expect(findings).toContainEqual(expect.objectContaining({ severity: 'harm', code: 'collection_lacks_peers' }));

    await network.peerOf(OUTSIDER).run('channel', 'signconfigtx', '-f', file);
    await network.peerOf(OWN).run('channel', 'update', '-c', CHANNEL, '-f', file, ...network.ordererFlags);
    await expect.poll(write).toContain(TOO_FEW);
    await contract.submitTransaction('UpdateAsset', 'car', '11');
  });
});
