import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Contract, GatewayError } from '@hyperledger/fabric-gateway';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { nodeMetrics } from '#localnet/nodeMetric.ts';
import { HOST } from '#localnet/ports.ts';
import {
  announcedStreams,
  expectLimit,
  LIMIT_CASES,
  limitedOrderer,
  SMALL_LIMITS,
} from '#test/kit/orderer/limitCases.ts';
import { chainInfo, deploy, joinOrderer, joinPeers, reaches } from './channel.ts';
import { connectGateway } from './connectGateway.ts';
import type { Environment } from './goTools.ts';
import { CHANNEL } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { QUICK_GOSSIP } from './quickGossip.ts';
import { releasesFrom } from './releasesFrom.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const SCRIPTED = fileURLToPath(new URL('../chaincode/scripted', import.meta.url));
const ORDERER = 'orderer.example.com';
const [OURS, GO] = ['peer0.org1.example.com', 'peer0.org2.example.com'] as const;
const MAX_SET_BYTES = 100_000;
/** Just below the default of `peer.limits.concurrency.gatewayService`. */
const BURST = 450;

const { cases, options } = await releasesFrom('3.1.6');
const makers = cases.flatMap(([release, tools]) =>
  (['go', 'ours'] as const).map((one) => [one, release, tools] as const),
);

describe.each(makers)('an orderer (%s) with small limits (%s)', options, (maker, _, tools) => {
  let network: InteropNetwork;
  beforeAll(async () => {
    network = await InteropNetwork.start(tools, {
      material: 'ours',
      organizations: { Org1: 1 },
      nodes: { [ORDERER]: maker },
      unused: [ORDERER, OURS],
      ordererSettings: () => SMALL_LIMITS,
    });
    // Go's orderer reads a variable only if its file has the section.
    const file = join(network.folder.node(ORDERER).folder, 'orderer.yaml');
    const config = parseDocument(readFileSync(file, 'utf8'));
    config.setIn(['General', 'Limits', 'Concurrency', 'DeliverService'], 0);
    writeFileSync(file, config.toString());
    await network.startNode(ORDERER);
    await joinOrderer(network);
  });
  afterAll(() => network[Symbol.asyncDispose]());

  it.each(LIMIT_CASES)('%s', async (title) => {
    expect.hasAssertions();
    await expectLimit(title, limitedOrderer(network));
  });
});

describe.each(cases)("FTL's and Go's peers with small limits (%s)", options, (_, tools) => {
  const stack = new AsyncDisposableStack();
  let gossip: Environment = {};
  let network: InteropNetwork;
  let contracts: readonly [Contract, Contract];

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        organizations: { Org1: 1, Org2: 1 },
        nodes: { [ORDERER]: 'go', [GO]: 'go' },
        batch: { timeout: '200ms', maxMessageCount: 500 },
        peers: () => ({
          CORE_LEDGER_STATE_MAXRWSETSIZE: String(MAX_SET_BYTES),
          CORE_PEER_MAXCONCURRENTSTREAMS: '1234',
          ...gossip,
        }),
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, OURS, GO);
    const served = await serveChaincode(network, stack, { name: 'scripted', folder: SCRIPTED });
    await deploy(network, { ...served, hosts: [OURS, GO] });
    const contractAt = (host: string) =>
      connectGateway(network, host, stack).getNetwork(CHANNEL).getContract('scripted');
    contracts = [contractAt(OURS), contractAt(GO)];
  });
  afterAll(() => stack.disposeAsync());

  const peers = () => ['Org1', 'Org2'].map((name) => network.organization(name));

  const refusals = async (steps: readonly unknown[]): Promise<readonly string[]> =>
    Promise.all(
      contracts.map((contract, index) =>
        contract
          .evaluate('run', { arguments: [JSON.stringify(steps)], endorsingOrganizations: [`Org${index + 1}MSP`] })
          .then(
            () => 'accepted',
            (error: GatewayError) => `${error.code} ${error.details[0]?.message}`,
          ),
      ),
    );

  const afterScan = (bytes: number) =>
    refusals([
      ['scan', 'k0'],
      ['put', 'last', bytes],
    ]);

  it('announce their limit of streams per connection', async () => {
    for (const organization of peers()) {
      const roots = readFileSync(network.folder.organization(organization).tlsCaCertificate);
      expect(await announcedStreams(`${HOST}:${organization.peers[0]?.port}`, roots)).toBe(1234);
    }
  });

  it('refuse the same simulations as too large, and name the same size', async () => {
    const stored = Array.from({ length: 130 }, (_key, index) => ['put', `k${index}`, 1]);
    const script = JSON.stringify([...stored, ['put', 'guarded', 1], ['guard', 'guarded', 1]]);
    await until('the keys are stored', () => contracts[0].submitTransaction('run', script).then(() => true));
    await reaches(network.peerOf(GO), (await chainInfo(network.peerOf(OURS))).height);

    const step = fc.tuple(
      fc.constantFrom(
        'get',
        'put',
        'remove',
        'guard',
        'getHash',
        'getPrivate',
        'putPrivate',
        'purge',
        'guardPrivate',
        'scan',
      ),
      fc.constantFrom('a', 'guarded', 'k5', 'k90', '键'),
      fc.nat(300),
    );
    for (const steps of fc.sample(fc.array(step, { maxLength: 12, size: 'max' }), 60)) {
      // The last write exceeds the limit, so the error shows what the peer has counted.
      const [ours, go] = await refusals([...steps, ['put', 'last', MAX_SET_BYTES]]);
      expect(go).toMatch(/read-write set size \d+ exceeds the maximum allowed size 100000$/);
      expect(ours, JSON.stringify(steps)).toBe(go);
    }

    // The hashes of a long range count only when the chaincode has ended.
    const counted = Number(/size (\d+) exceeds/.exec((await afterScan(MAX_SET_BYTES))[1] as string)?.[1]);
    const room = 2 * MAX_SET_BYTES - counted;
    expect(await afterScan(room)).toEqual(['accepted', 'accepted']);
    const [ours, go] = await afterScan(room + 1);
    expect([ours, go]).toEqual([go, expect.stringContaining('size 100001 exceeds')]);
  });

  it('both endorse a transaction that reads only the hash of private data', async () => {
    const script = JSON.stringify([['getHash', 'a']]);
    const commit = await contracts[0].submitAsync('run', {
      arguments: [script],
      endorsingOrganizations: ['Org1MSP', 'Org2MSP'],
    });
    expect((await commit.getStatus()).successful).toBe(true);
  });

  it("pass a burst of submissions through FTL's gateway, within the default limits of Go's orderer", async () => {
    const endorsing = Array.from({ length: BURST }, () =>
      contracts[0].newProposal('run', { arguments: ['[]'], endorsingOrganizations: ['Org1MSP'] }).endorse(),
    );
    const transactions = await Promise.all(endorsing);
    const submitted = await Promise.allSettled(transactions.map((one) => one.submit()));
    const reasons = submitted.flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : []));
    expect(new Set(reasons.map((one) => (one instanceof GatewayError ? one.details[0]?.message : one)))).toEqual(
      new Set(),
    );
  });

  it.each([
    ['CORE_PEER_GOSSIP_MAXRECVBYTESINFLIGHT', 'gossip_comm_receive_budget_drops'],
    ['CORE_PEER_GOSSIP_MAXRECVBYTESTOTAL', 'gossip_comm_receive_shared_evictions'],
  ])('close a gossip connection that exceeds %s, and count it in %s', async (variable, metric) => {
    for (const [index, host] of [OURS, GO].entries()) {
      // One peer at a time, so that the other one does not close the connection first.
      for (const restarted of [OURS, GO]) {
        gossip = { ...QUICK_GOSSIP, ...(restarted === host && { [variable]: '100' }) };
        await network.stopNode(restarted);
        await network.startNode(restarted);
      }
      const address = `${HOST}:${peers()[index]?.peers[0]?.operationsPort}`;
      const counted = () =>
        nodeMetrics(address, 5000).then((text) => new RegExp(`^${metric} (\\d+)`, 'm').exec(text)?.[1]);
      await expect.poll(async () => Number(await counted()), { timeout: 60_000 }).toBeGreaterThan(0);
    }
  });
});
