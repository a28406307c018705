import { fileURLToPath } from 'node:url';
import { status } from '@grpc/grpc-js';
import { checkpointers, type Contract, type Gateway, GatewayError } from '@hyperledger/fabric-gateway';
import { common, gateway as protos } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { encodeSignatureHeader } from '#fabric/client/envelope.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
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

/** Submits an endorsed transaction after a change. */
async function submitChanged(
  contract: Contract,
  gateway: Gateway,
  change: (envelope: common.Envelope, payload: common.Payload) => Promise<Uint8Array>,
): Promise<unknown> {
  const endorsed = await contract.newProposal('put', { arguments: ['b', '1'] }).endorse();
  const prepared = protos.PreparedTransaction.deserializeBinary(endorsed.getBytes());
  const envelope = prepared.getEnvelope() as common.Envelope;
  const signature = await change(envelope, common.Payload.deserializeBinary(envelope.getPayload_asU8()));
  await gateway.newSignedTransaction(prepared.serializeBinary(), signature).submit();
  return 'accepted';
}

/** The calls whose results Fabric 3.1.6 has changed. The orderers' administrator may write to the channel, but is not an application. */
const CHANGED_CALLS: Readonly<
  Record<string, (contract: Contract, gateway: Gateway, outsider: Signer) => Promise<unknown>>
> = {
  'transaction with a wrong signature': (contract, gateway) => submitChanged(contract, gateway, async () => SIGNATURE),
  'transaction of an outsider': (contract, gateway, outsider) =>
    submitChanged(contract, gateway, (envelope, payload) => {
      payload.getHeader()?.setSignatureHeader(encodeSignatureHeader(outsider.identity));
      envelope.setPayload(payload.serializeBinary());
      return outsider.sign(envelope.getPayload_asU8());
    }),
  'submission to an unknown channel': (contract, gateway) =>
    submitChanged(contract, gateway, async (envelope, payload) => {
      const header = common.ChannelHeader.deserializeBinary(payload.getHeader()!.getChannelHeader_asU8());
      header.setChannelId('nowhere');
      payload.getHeader()?.setChannelHeader(header.serializeBinary());
      envelope.setPayload(payload.serializeBinary());
      return SIGNATURE;
    }),
  'events after a transaction without one': async (contract, gateway) => {
    const { blockNumber, transactionId } = await (
      await contract.submitAsync('put', { arguments: ['c', '1'] })
    ).getStatus();
    await contract.submitTransaction('announce', 'c', 'later');
    const checkpoint = checkpointers.inMemory();
    await checkpoint.checkpointTransaction(blockNumber, transactionId);
    const events = await gateway.getNetwork(CHANNEL).getChaincodeEvents(NAME, { checkpoint });
    for await (const { payload } of events) {
      events.close();
      return payload;
    }
    return null;
  },
};

const denied = (reason: string) => ({ code: status.PERMISSION_DENIED, message: expect.stringContaining(reason) });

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

  it("checks who submits, and resumes events after any transaction, as Go's gateway does from 3.1.6 on", async () => {
    const outsider = readSigner(
      network.folder.organization(network.ordering).user('Admin').msp,
      network.ordering.mspId,
    );
    const outcomesAt = async (host: string): Promise<unknown> => {
      const gateway = connectGateway(network, host, stack);
      const found: Record<string, unknown> = {};
      for (const [name, call] of Object.entries(CHANGED_CALLS)) {
        found[name] = await outcomeOf(call(gateway.getNetwork(CHANNEL).getContract(NAME), gateway, outsider));
      }
      return found;
    };
    const ours = await outcomesAt(PEER1);
    expect(ours).toMatchObject({
      'transaction with a wrong signature': denied('/Channel/Application/Writers'),
      'transaction of an outsider': denied('/Channel/Application/Writers'),
      'submission to an unknown channel': denied('nowhere'),
      'events after a transaction without one': 'later',
    });
    expect(tools.isAtLeast('3.1.6') ? await outcomesAt(PEER2) : ours).toEqual(ours);
  });
});
