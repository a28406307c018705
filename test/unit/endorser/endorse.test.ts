import { createHash } from 'node:crypto';
import { peer } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { verifySignatureSync } from '#fabric/crypto/verifySync.ts';
import { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { responseOf, type TestChaincode } from '../../kit/peer/inProcessChaincodes.ts';
import { endorsedTransaction } from '../../kit/blocks/signedProposal.ts';
import { basic, CHANNEL, codesOf, EndorserNetwork, MAJORITY, org1, proposal } from './endorserNetwork.ts';

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

const sure = (name: string, channel: string): string =>
  `make sure the chaincode ${name} has been successfully defined on channel ${channel} and try again: `;

/** A chaincode that responds with the status in its arguments. */
const refuse: TestChaincode = async ({ args, simulator, namespace, event }) => {
  await simulator.setState(namespace, 'key', new Uint8Array([1]));
  event('never', 'seen');
  return responseOf(Number(args[0]), 'why', 'refused');
};

const writing =
  (...keys: readonly string[]): TestChaincode =>
  async ({ simulator, namespace }) => {
    for (const key of keys) {
      await simulator.setState(namespace, key, new Uint8Array([1]));
    }
    return 'done';
  };

function payloadOf(response: peer.ProposalResponse): {
  readonly hash: Uint8Array;
  readonly action: peer.ChaincodeAction;
} {
  const payload = peer.ProposalResponsePayload.deserializeBinary(response.getPayload_asU8());
  const action = peer.ChaincodeAction.deserializeBinary(payload.getExtension_asU8());
  return { hash: payload.getProposalHash_asU8(), action };
}

describe('an endorsement', () => {
  let network: EndorserNetwork;
  beforeAll(async () => {
    network = await EndorserNetwork.start();
    network.install('basic', basic);
  });
  afterAll(() => network[Symbol.asyncDispose]());

  it("the peer signs the payload and its own identity, and the payload contains the proposal's hash", async () => {
    const sent = proposal({ args: ['put', 'a', '1'] });
    const response = await network.peer.propose(sent.bytes);

    expect(response.getVersion()).toBe(1);
    expect(response.getResponse()?.getStatus()).toBe(200);
    expect(textOf(response.getResponse()?.getPayload_asU8() ?? new Uint8Array())).toBe('put a');
    const endorsement = response.getEndorsement() as peer.Endorsement;
    const signed = Buffer.concat([response.getPayload_asU8(), org1.node.identity]);
    expect(Buffer.from(endorsement.getEndorser_asU8())).toEqual(Buffer.from(org1.node.identity));
    const { publicKey } = org1.node.certificate;
    expect(verifySignatureSync(publicKey, signed, endorsement.getSignature_asU8())).toBe(true);

    const { hash, action } = payloadOf(response);
    const expected = createHash('sha256').update(sent.channelHeader).update(sent.signatureHeader).update(sent.payload);
    expect(Buffer.from(hash)).toEqual(expected.digest());
    expect(action.getChaincodeId()?.getName()).toBe('basic');
    expect(action.getChaincodeId()?.getVersion()).toBe('1.0');
    const event = peer.ChaincodeEvent.deserializeBinary(action.getEvents_asU8());
    expect([event.getChaincodeId(), event.getTxId(), event.getEventName()]).toEqual(['basic', sent.txId, 'put']);
    const results = ReadWriteSetView.fromBytes(action.getResults_asU8());
    expect(results.namespace('basic')?.writes.map(({ key }) => key)).toEqual(['a']);
    // The transaction's read set includes the definition that it ran with.
    expect(results.namespace('_lifecycle')?.reads.map(({ key }) => key)).toContain('namespaces/fields/basic/Sequence');
  });

  it('endorsements of two peers give a transaction that is committed', async () => {
    const sent = proposal({ args: ['put', 'both', 'yes'], transient: { secret: 'not in the ledger' } });
    const responses = await Promise.all(network.peers.map((one) => one.propose(sent.bytes)));
    expect(Buffer.from(responses[0]?.getPayload_asU8() ?? [])).toEqual(
      Buffer.from(responses[1]?.getPayload_asU8() ?? []),
    );

    const envelope = endorsedTransaction(sent, responses);
    expect(textOf(envelope)).not.toContain('not in the ledger');
    expect(codesOf(await network.block([envelope]))).toEqual(['VALID']);
    const read = await network.peer.propose(proposal({ args: ['get', 'both'] }).bytes);
    expect(textOf(read.getResponse()?.getPayload_asU8() ?? new Uint8Array())).toBe('yes');
  });

  it("one peer's endorsement is not enough if the policy requires a majority", async () => {
    const sent = proposal({ args: ['put', 'alone', 'no'] });
    const envelope = endorsedTransaction(sent, [await network.peer.propose(sent.bytes)]);
    expect(codesOf(await network.block([envelope]))).toEqual(['ENDORSEMENT_POLICY_FAILURE']);
  });

  it('returns the chaincode interest, so that a client can plan further endorsements', async () => {
    const response = await network.peer.propose(proposal({ args: ['put', 'a', '1'] }).bytes);
    expect(response.getInterest()?.toObject().chaincodesList).toMatchObject([
      { name: 'basic', collectionNamesList: [], disregardNamespacePolicy: false },
    ]);
  });

  it('gives no endorsement if the chaincode refuses the proposal', async () => {
    const refusals = await EndorserNetwork.start();
    await using _ = refusals;
    refusals.install('basic', refuse);

    const below = await refusals.peer.propose(proposal({ args: ['399'] }).bytes);
    expect([below.getResponse()?.getStatus(), below.hasEndorsement()]).toEqual([399, true]);

    const client = await refusals.peer.propose(proposal({ args: ['404'] }).bytes);
    expect(client.getResponse()?.toObject()).toMatchObject({ status: 404, message: 'refused' });
    expect([client.hasEndorsement(), client.getPayload_asU8().length]).toEqual([false, 0]);

    // A failure includes the simulation's results, but no signature.
    const failure = await refusals.peer.propose(proposal({ args: ['500'] }).bytes);
    expect([failure.getResponse()?.getStatus(), failure.hasEndorsement()]).toEqual([500, false]);
    expect(payloadOf(failure).action.getEvents_asU8()).toHaveLength(0);
    expect(payloadOf(failure).action.getResponse()?.getMessage()).toBe('refused');
  });

  it('peers whose chaincode responds differently give endorsements that cannot share a transaction', async () => {
    await using different = await EndorserNetwork.start();
    different.install(
      'basic',
      async ({ simulator, namespace }) => {
        await simulator.setState(namespace, 'price', new Uint8Array([1]));
        return 'one';
      },
      async ({ simulator, namespace }) => {
        await simulator.setState(namespace, 'price', new Uint8Array([2]));
        return 'two';
      },
    );
    const sent = proposal();
    const responses = await Promise.all(different.peers.map((one) => one.propose(sent.bytes)));
    expect(Buffer.from(responses[0]?.getPayload_asU8() ?? [])).not.toEqual(
      Buffer.from(responses[1]?.getPayload_asU8() ?? []),
    );
    // A client that does not compare the responses finds out only at validation.
    expect(codesOf(await different.block([endorsedTransaction(sent, responses)]))).toEqual([
      'ENDORSEMENT_POLICY_FAILURE',
    ]);
  });

  it('gives the same bytes whatever the order of writes', async () => {
    await using other = await EndorserNetwork.start();
    other.install('basic', writing('a', 'b', 'c'), writing('c', 'a', 'b'));
    const sent = proposal();
    const responses = await Promise.all(other.peers.map((one) => one.propose(sent.bytes)));
    expect(codesOf(await other.block([endorsedTransaction(sent, responses)]))).toEqual(['VALID']);
  });
});

describe('a chaincode that cannot run', () => {
  it("names the chaincode in a response with status 500, worded like a Go peer's", async () => {
    await using network = await EndorserNetwork.start([
      { name: 'basic', policy: MAJORITY },
      { name: 'missing', policy: MAJORITY },
    ]);
    network.install('basic', async () => {
      throw new Error('boom');
    });
    const messageFor = async (parts: Parameters<typeof proposal>[0]): Promise<string | undefined> => {
      const response = await network.peer.propose(proposal(parts).bytes);
      expect([response.getResponse()?.getStatus(), response.hasEndorsement()]).toEqual([500, false]);
      return response.getResponse()?.getMessage();
    };
    expect(await messageFor({ chaincode: 'nowhere' })).toBe(`${sure('nowhere', CHANNEL)}chaincode nowhere not found`);
    expect(await messageFor({ chaincode: 'missing' })).toBe(
      `${sure('missing', CHANNEL)}chaincode definition for 'missing' exists, but chaincode is not installed`,
    );
    expect(await messageFor({ channelId: '' })).toBe(`${sure('basic', '')}could not get channel config for channel ''`);
    expect(await messageFor({ channelId: 'elsewhere' })).toBe("channel 'elsewhere' not found");
    expect(await messageFor({})).toMatch(/^error in simulation: failed to execute transaction [0-9a-f]{64}: boom$/);
    expect(await messageFor({ isInit: true })).toContain(
      "invalid invocation: chaincode 'basic' does not require initialization but called as init",
    );
    // Fabric 3 has removed the lifecycle of 1.x, so its peers do not run `lscc`.
    expect(await messageFor({ chaincode: 'lscc', args: ['getchaincodes'] })).toContain(
      'could not launch chaincode lscc.syscc',
    );
  });
});
