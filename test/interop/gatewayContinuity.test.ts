import { fileURLToPath } from 'node:url';
import type { Contract } from '@hyperledger/fabric-gateway';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { OrdererLayout } from '#localnet/layout.ts';
import { type Deployment, definitionFlags, deploy, joinOrderer, joinPeers } from './channel.ts';
import { connectGateway } from './connectGateway.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const CONTRACT = fileURLToPath(new URL('../chaincode/contract', import.meta.url));
const PEERS = ['peer0.org1.example.com', 'peer0.org2.example.com'] as const;
const ORDERERS = ordererHosts(3);

describe.each(await GoTools.all())("FTL's peers with three Go Raft orderers ($release)", (tools) => {
  let network: InteropNetwork;
  let deployment: Deployment;
  let contract: Contract;
  let keys = 0;
  const stack = new AsyncDisposableStack();
  const put = (): Promise<Uint8Array> => contract.submitTransaction('put', `key${keys++}`, '1');

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        nodes: Object.fromEntries(ORDERERS.map((host) => [host, 'go'])),
        organizations: { Org1: 1, Org2: 1 },
        orderers: ORDERERS.length,
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, ...PEERS);
    await until(
      'the orderers have a leader',
      () => subscribedTo() !== undefined && /leader changed: 0 -> /.test(network.log(network.orderer.host)),
    );
    deployment = { ...(await serveChaincode(network, stack, { name: 'every', folder: CONTRACT })), hosts: PEERS };
    await deploy(network, deployment);
    contract = connectGateway(network, PEERS[0], stack).getNetwork(CHANNEL).getContract('every');
    await until('the peers know each other', () => put().then(() => true));
  }, 240_000);
  afterAll(() => stack.disposeAsync());

  it('finds endorsers for every proposal during a chaincode upgrade', async () => {
    const flags = [...definitionFlags({ ...deployment, definition: ['--sequence', '2'] }), ...network.ordererFlags];
    for (const host of PEERS) {
      const id = ['--package-id', deployment.packageId];
      await network.peerOf(host).run('lifecycle', 'chaincode', 'approveformyorg', ...flags, ...id);
    }
    const errors: string[] = [];
    const endorse = (): Promise<unknown> =>
      contract
        .newProposal('put', { arguments: ['upgrade', '1'] })
        .endorse()
        .catch((error: Error) => errors.push(error.message));
    const committed = new AbortController();
    const commit = network
      .peerOf(PEERS[0])
      .run('lifecycle', 'chaincode', 'commit', ...flags, ...network.peerFlags(...PEERS))
      .finally(() => committed.abort());
    const load = async (): Promise<void> => {
      while (!committed.signal.aborted) {
        await endorse();
      }
    };
    await Promise.all([commit, load()]);
    await put();
    // A proposal that one peer simulates before the commit and the other one after it has two results, as with Go's peers.
    expect(errors.filter((message) => !message.includes('ABORTED'))).toEqual([]);
  });

  it("commits transactions while the orderer that delivered the peers' blocks is down", async () => {
    const ended = subscribedTo() as OrdererLayout;
    await network.stopNode(ended.host);
    // Retry, because if the stopped orderer was the leader, the other two refuse or lose transactions until they have elected a new one.
    await until('a transaction is committed', async () => {
      const commit = await contract.submitAsync('put', { arguments: [`key${keys++}`, '1'] });
      return (await commit.getStatus({ deadline: Date.now() + 5000 })).successful;
    });
    await Promise.all(Array.from({ length: 10 }, put));
    expect(subscribedTo()).not.toBe(ended);
  }, 120_000);

  function subscribedTo(): OrdererLayout | undefined {
    const told = [...network.log(PEERS[0]).matchAll(/kind=subscribed address=127[.]0[.]0[.]1:(\d+)/g)];
    return network.ordering.orderers.find(({ port }) => port === Number(told.at(-1)?.[1]));
  }
});
