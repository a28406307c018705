import { fileURLToPath } from 'node:url';
import { type Contract, type Gateway, GatewayError } from '@hyperledger/fabric-gateway';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { connectGateway } from './connectGateway.ts';
import { deploy, joinOrderer, joinPeers } from './channel.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, type Maker } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const FAULTY = fileURLToPath(new URL('../chaincode/faulty', import.meta.url));
const NAME = 'faulty';
const [PEER1, PEER2] = ['peer0.org1.example.com', 'peer0.org2.example.com'] as const;

const SIGNATURE = Buffer.from('signature');

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

/** Returns what an application sees: the result, or the error with its details. */
async function outcomeOf(call: Promise<unknown>): Promise<unknown> {
  try {
    const result = await call;
    return result instanceof Uint8Array ? text(result) : result;
  } catch (error) {
    if (!(error instanceof GatewayError)) {
      throw error;
    }
    const { name, code, message, details } = error;
    return { name, code, message, details: details.map(({ mspId, message: reason }) => ({ mspId, reason })) };
  }
}

/** The calls that an application makes. The two gateways have different addresses and organisations, hence `own` and `other`. */
const CALLS: Readonly<
  Record<string, (contract: Contract, gateway: Gateway, own: string, other: string) => Promise<unknown>>
> = {
  submit: (contract) => contract.submitTransaction('put', 'a', '1'),
  evaluate: (contract) => contract.evaluateTransaction('get', 'a'),
  'evaluate elsewhere': async (contract, _, _own, other) => {
    const evaluate = () => contract.evaluate('get', { arguments: ['a'], endorsingOrganizations: [other] });
    // `submit` has waited only for the commit on the gateway's own peer.
    await expect.poll(async () => outcomeOf(evaluate())).not.toBe('');
    return evaluate();
  },
  'failing query': (contract) => contract.evaluateTransaction('fail', 'no such asset'),
  'failing transaction': (contract) => contract.submitTransaction('fail', 'no such asset'),
  'unknown function': (contract) => contract.evaluateTransaction('nothing'),
  'unknown organisation': (contract) =>
    contract.submit('put', { arguments: ['b', '1'], endorsingOrganizations: ['Org9MSP'] }),
  'unknown target': (contract) => contract.evaluate('get', { arguments: ['b'], endorsingOrganizations: ['Org9MSP'] }),
  'unknown chaincode': (_, gateway) =>
    gateway.getNetwork(CHANNEL).getContract('nothing').evaluateTransaction('get', 'a'),
  'transaction of an unknown chaincode': (_, gateway) =>
    gateway.getNetwork(CHANNEL).getContract('nothing').submitTransaction('get', 'a'),
  'unknown channel': (_, gateway) => gateway.getNetwork('nowhere').getContract(NAME).evaluateTransaction('get', 'a'),
  'transaction in an unknown channel': (_, gateway) =>
    gateway.getNetwork('nowhere').getContract(NAME).submitTransaction('get', 'a'),
  'proposal with a wrong signature': async (contract, gateway) =>
    gateway.newSignedProposal(contract.newProposal('get').getBytes(), SIGNATURE).evaluate(),
  'transaction with a wrong signature': async (contract, gateway) => {
    const transaction = await contract.newProposal('put', { arguments: ['b', '1'] }).endorse();
    return gateway.newSignedTransaction(transaction.getBytes(), SIGNATURE).submit();
  },
  'commit status with a wrong signature': async (contract, gateway) => {
    const commit = await contract.submitAsync('put', { arguments: ['b', '1'] });
    return gateway.newSignedCommit(commit.getBytes(), SIGNATURE).getStatus();
  },
  'events of an unknown channel': async (_, gateway) => {
    for await (const event of await gateway.getNetwork('nowhere').getChaincodeEvents(NAME)) {
      return event;
    }
    return null;
  },
  'too few endorsements': async (contract, _, own) => {
    const commit = await contract.submitAsync('put', { arguments: ['b', '1'], endorsingOrganizations: [own] });
    const { code, successful } = await commit.getStatus();
    return { code, successful };
  },
};

describe.each(await GoTools.all())('the gateways of FTL and Go ($release)', (tools) => {
  let network: InteropNetwork;
  const stack = new AsyncDisposableStack();
  const nodes: Readonly<Record<string, Maker>> = { [PEER1]: 'ours', [PEER2]: 'go' };

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, { material: 'ours', organizations: { Org1: 1, Org2: 1 }, nodes }),
    );
    await joinOrderer(network);
    await joinPeers(network, PEER1, PEER2);
    const served = await serveChaincode(network, stack, { name: NAME, folder: FAULTY });
    await deploy(network, { ...served, hosts: [PEER1, PEER2] });
  });
  afterAll(() => stack.disposeAsync());

  it('both gateways give applications the same results', async () => {
    const outcomes = await Promise.all(
      ([PEER1, PEER2] as const).map(async (host) => {
        const gateway = connectGateway(network, host, stack);
        const contract = gateway.getNetwork(CHANNEL).getContract(NAME);
        const [own, other] = host === PEER1 ? ['Org1MSP', 'Org2MSP'] : ['Org2MSP', 'Org1MSP'];
        await until(`${host} knows the other peer`, async () => {
          return typeof (await outcomeOf(contract.submitTransaction('put', `ready${host}`, '1'))) === 'string';
        });
        const found: [string, unknown][] = [];
        for (const [name, call] of Object.entries(CALLS)) {
          const outcome = await outcomeOf(call(contract, gateway, own, other));
          const neutral = JSON.stringify(outcome).replaceAll(own, 'own').replaceAll(other, 'other');
          found.push([name, JSON.parse(neutral)]);
        }
        return Object.fromEntries(found);
      }),
    );
    expect(outcomes[0]).toEqual(outcomes[1]);
  });
});
