import { Client, credentials, status } from '@grpc/grpc-js';
import {
  checkpointers,
  connect,
  type Contract,
  EndorseError,
  type Gateway,
  type GatewayError,
  hash,
  type Network,
} from '@hyperledger/fabric-gateway';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { PeerLayout } from '#localnet/layout.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { CHAINCODE, CHANNEL, LiveNetwork } from '#test/kit/processes/liveNetwork.ts';

let live: LiveNetwork;
let client: Client;
let gateway: Gateway;
let network: Network;
let contract: Contract;

beforeAll(async () => {
  live = await LiveNetwork.start();
  const { host } = live.org1.peers[0] as PeerLayout;
  const { port, tlsRoots } = live.addressOf(host);
  client = new Client(`127.0.0.1:${port}`, credentials.createSsl(tlsRoots), { 'grpc.ssl_target_name_override': host });
  gateway = connect({ client, ...signing(live.client), hash: hash.none });
  network = gateway.getNetwork(CHANNEL);
  contract = network.getContract(CHAINCODE);
});
afterAll(async () => {
  gateway?.close();
  client?.close();
  await live?.[Symbol.asyncDispose]();
});

function signing(signer: Signer) {
  const { idBytes } = IdentityView.fromBytes(signer.identity);
  return {
    identity: { mspId: signer.mspId, credentials: idBytes },
    signer: (message: Uint8Array) => signer.sign(message),
  };
}

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const failure = (call: Promise<unknown>): Promise<GatewayError> =>
  call.then(
    () => Promise.reject(new Error('was answered')),
    (error: GatewayError) => error,
  );
const addresses = (): readonly string[] => [live.org1, live.org2].map(({ peers: [peer] }) => `127.0.0.1:${peer?.port}`);

describe('an application with the unmodified SDK', () => {
  it('evaluates and submits', async () => {
    await contract.submitTransaction('put', 'a', '1');
    expect(text(await contract.evaluateTransaction('get', 'a'))).toBe('1');
  });

  it('endorses, submits and gets the commit status with offline signing', async () => {
    // Sign offline, as a client without the key does: it hands out bytes and gets signatures back.
    const offline = connect({ client, identity: signing(live.client).identity, hash: hash.none });
    const sign = (message: Uint8Array): Promise<Uint8Array> => live.client.sign(message);
    const unsigned = offline
      .getNetwork(CHANNEL)
      .getContract(CHAINCODE)
      .newProposal('put', { arguments: ['b', '2'] });
    const proposal = offline.newSignedProposal(unsigned.getBytes(), await sign(unsigned.getDigest()));
    const endorsed = await proposal.endorse();
    const transaction = offline.newSignedTransaction(endorsed.getBytes(), await sign(endorsed.getDigest()));
    const submitted = await transaction.submit();
    const commit = offline.newSignedCommit(submitted.getBytes(), await sign(submitted.getDigest()));
    expect(await commit.getStatus()).toMatchObject({ successful: true, transactionId: proposal.getTransactionId() });
    expect(text(await contract.evaluateTransaction('get', 'b'))).toBe('2');
  });

  it('commits a transaction that writes private data from transient data', async () => {
    const commit = await contract.submitAsync('putPrivate', { arguments: ['p'], transientData: { value: 'secret' } });
    expect(await commit.getStatus()).toMatchObject({ successful: true });
  });

  it('listens to chaincode events, and resumes after a checkpoint', async () => {
    const checkpoint = checkpointers.inMemory();
    const events = await network.getChaincodeEvents(CHAINCODE);
    const arrival = events[Symbol.asyncIterator]().next();
    const commits = [];
    for (const value of ['one', 'two', 'three']) {
      const commit = await contract.submitAsync('announce', { arguments: ['c', value] });
      commits.push(await commit.getStatus());
    }
    const [first] = commits;
    const { value: event } = await arrival;
    expect(event).toMatchObject({ eventName: 'announced', transactionId: first?.transactionId });
    await checkpoint.checkpointChaincodeEvent(event);
    events.close();

    const resumed = await network.getChaincodeEvents(CHAINCODE, { checkpoint });
    const values: string[] = [];
    for await (const { payload } of resumed) {
      if (values.push(text(payload)) === 2) {
        break;
      }
    }
    resumed.close();
    expect(values).toEqual(['two', 'three']);
  });

  it('listens to blocks', async () => {
    const blocks = await network.getBlockEvents({ startBlock: 0n });
    const filtered = await network.getFilteredBlockEvents({ startBlock: 1n });
    const { value: block } = await blocks[Symbol.asyncIterator]().next();
    const { value: summary } = await filtered[Symbol.asyncIterator]().next();
    expect([block.getHeader()?.getNumber(), summary.getNumber()]).toEqual([0, 1]);
    blocks.close();
    filtered.close();
  });
});

describe('gateway errors', () => {
  it('reports a chaincode error with the address and MSP of the local peer', async () => {
    const error = await failure(contract.submitTransaction('fail', 'no such asset'));
    expect(error).toBeInstanceOf(EndorseError);
    const [address] = addresses();
    const message = 'chaincode response 500, no such asset';
    expect(error).toMatchObject({ code: status.ABORTED, details: [{ address, mspId: 'Org1MSP', message }] });
    expect(await failure(contract.evaluateTransaction('fail', 'no such asset'))).toMatchObject({
      code: status.UNKNOWN,
      details: [{ address, mspId: 'Org1MSP', message }],
    });
  });

  it('reports a refused or differing endorsement from another organisation', async () => {
    const [, address] = addresses();
    const refused = await failure(contract.submitTransaction('refuseAt', 'Org2MSP', 'd'));
    expect(refused.details).toEqual([{ address, mspId: 'Org2MSP', message: 'chaincode response 500, not at Org2MSP' }]);
    const differing = await failure(contract.submitTransaction('differ', 'd'));
    expect(differing.details).toEqual([
      { address, mspId: 'Org2MSP', message: 'ProposalResponsePayloads do not match' },
    ]);
  });

  it('reports the validation code of an invalid transaction', async () => {
    const append = () => contract.newProposal('append', { arguments: ['e', 'x'] }).endorse();
    const codes: number[] = [];
    for (const transaction of await Promise.all([append(), append()])) {
      const commit = await transaction.submit();
      codes.push((await commit.getStatus()).code);
    }
    // The second transaction fails with MVCC_READ_CONFLICT.
    expect(codes).toEqual([0, 11]);
    const alone = await contract.submitAsync('put', { arguments: ['f', '1'], endorsingOrganizations: ['Org1MSP'] });
    // The code 10 is ENDORSEMENT_POLICY_FAILURE.
    expect(await alone.getStatus()).toMatchObject({ successful: false, code: 10 });
  });

  it('names the orderer or peer that is unavailable', async () => {
    const endorsed = await contract.newProposal('put', { arguments: ['g', '1'] }).endorse();
    await live.kill(live.ordererHost);
    const submitted = await failure(endorsed.submit());
    expect(submitted).toMatchObject({ name: 'SubmitError', code: status.UNAVAILABLE });
    expect(submitted.details).toMatchObject([{ mspId: 'OrdererMSP', message: expect.stringContaining('Unavailable') }]);

    await live.kill((live.org2.peers[0] as PeerLayout).host);
    const [, address] = addresses();
    expect(await failure(contract.submitTransaction('put', 'h', '1'))).toMatchObject({
      code: status.ABORTED,
      details: [{ address, mspId: 'Org2MSP', message: expect.stringContaining('Unavailable') }],
    });
    expect(text(await contract.evaluateTransaction('get', 'a'))).toBe('1');
  });
});
