import { status } from '@grpc/grpc-js';
import { common, gateway } from '@hyperledger/fabric-protos';
import { EndorseError, GatewayError } from '@hyperledger/fabric-gateway';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Signer } from '#fabric/crypto/sign.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { basic, org1, org2, stranger } from '../endorser/endorserNetwork.ts';
import { responseOf } from '#test/kit/peer/inProcessChaincodes.ts';
import { channelPeer, CLOSED, GatewayBed, planOf } from './gatewayBed.ts';

let bed: GatewayBed;
beforeAll(async () => {
  bed = await GatewayBed.start();
});
afterAll(() => bed[Symbol.asyncDispose]());
beforeEach(() => {
  bed.network.install('basic', basic);
  bed.peers = [bed.own, bed.other];
  bed.plan = planOf({ one: [bed.own], two: [bed.other] }, { one: 1, two: 1 });
  bed.orderers.clear();
  bed.orderers.set('orderer0:7050', () => ({ isAccepted: true }));
  bed.sent.length = 0;
  bed.logged.length = 0;
});

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

async function failure<T extends GatewayError>(call: Promise<unknown>): Promise<T> {
  const error: unknown = await call.then(
    () => new Error('was answered'),
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(GatewayError);
  return error as T;
}

/** The proxy of a peer that cannot be reached. */
const gone = (signer = org1.other, ledgerHeight = 1000) => channelPeer(signer, CLOSED, { ledgerHeight });

describe('a transaction', () => {
  it('gets a transaction endorsed by both organisations, submitted and committed', async () => {
    const contract = bed.contract();
    expect(text(await contract.submitTransaction('put', 'a', '1'))).toBe('put a');
    expect(text(await contract.evaluateTransaction('get', 'a'))).toBe('1');
  });

  it('uses another endorser or another combination when an endorser fails', async () => {
    const dead = gone();
    const deadTwo = gone(org2.other);
    bed.peers = [bed.own, dead, bed.other, deadTwo];
    bed.plan = planOf(
      { one: [dead, bed.own], two: [deadTwo, bed.other], three: [gone(org2.node)] },
      { one: 1, three: 1 },
      {
        one: 1,
        two: 1,
      },
    );
    expect(text(await bed.contract().submitTransaction('put', 'b', '2'))).toBe('put b');
    expect(bed.logged.some(({ message }) => message === 'endorsement failed')).toBe(true);
  });

  it('reports which endorsers failed, and why', async () => {
    const dead = gone(org2.other);
    bed.plan = planOf({ one: [bed.own], two: [dead] }, { one: 1, two: 1 });
    const error = await failure<EndorseError>(bed.contract().submitTransaction('put', 'c'));
    expect(error).toBeInstanceOf(EndorseError);
    expect(error.code).toBe(status.ABORTED);
    expect(error.message).toContain('failed to collect enough transaction endorsements, see attached details');
    expect(error.details).toEqual([
      { address: CLOSED, mspId: 'Org2MSP', message: expect.stringMatching(/^rpc error: code = Unavailable desc = /) },
    ]);
  });

  it("returns the chaincode's error", async () => {
    bed.network.install('basic', async () => responseOf(500, '', 'no such asset'));
    const details = [{ address: bed.address, mspId: 'Org1MSP', message: 'chaincode response 500, no such asset' }];
    const endorsed = await failure(bed.contract().submitTransaction('put', 'c'));
    expect(endorsed).toMatchObject({ code: status.ABORTED, details });
    expect(endorsed.message).toContain('failed to endorse transaction, see attached details for more info');
    const evaluated = await failure(bed.contract().evaluateTransaction('get', 'c'));
    expect(evaluated).toMatchObject({ code: status.UNKNOWN, details });
    expect(evaluated.message).toContain(
      'evaluate call to endorser returned error: chaincode response 500, no such asset',
    );
  });

  it("fails when the endorsers' results differ, and names the difference", async () => {
    bed.network.install('basic', basic, (stub) => basic({ ...stub, args: ['put', 'd', 'other'] }));
    const error = await failure(bed.contract().submitTransaction('put', 'd', 'one'));
    expect(error.details).toEqual([
      { address: bed.other.endpoint, mspId: 'Org2MSP', message: 'ProposalResponsePayloads do not match' },
    ]);
    expect(bed.logged.filter(({ message }) => message === 'proposal response mismatch')).toMatchObject([
      {
        fields: {
          type: 'write value mismatch',
          key: 'd',
          'initial-endorser': `${bed.address} (Org1MSP)`,
          'initial-endorser-value': 'one',
          'invoked-endorser-value': 'other',
        },
      },
    ]);
  });

  it('sends a proposal to the organisations that the client names', async () => {
    const proposal = { arguments: ['e'], endorsingOrganizations: ['Org2MSP'] };
    const transaction = await bed.contract().newProposal('put', proposal).endorse();
    expect(text(transaction.getResult())).toBe('put e');
    const unknown = bed.contract().submit('put', { endorsingOrganizations: ['Org2MSP', 'Org3MSP'] });
    expect(await failure(unknown)).toMatchObject({
      code: status.UNAVAILABLE,
      cause: { details: 'failed to find any endorsing peers for org(s): Org3MSP' },
    });
  });

  it("keeps transient data in the gateway's organisation unless the client names other organisations", async () => {
    bed.peers = [{ ...bed.own, chaincodes: [] }, bed.other];
    const options = { transientData: { secret: 'x' } };
    const evaluated = await failure(bed.contract().evaluate('get', options));
    expect(evaluated.message).toContain("no endorsers found in the gateway's organization; retry specifying target");
    const endorsed = await failure(bed.contract().submit('put', options));
    expect(endorsed.message).toContain("no endorsers found in the gateway's organization; retry specifying endorsing");
    const named = { ...options, endorsingOrganizations: ['Org2MSP'] };
    expect(text(await bed.contract().evaluate('get', named))).toBe('');
  });

  it('refuses a transaction when discovery finds no endorsers', async () => {
    bed.plan = new Error('no peers');
    const error = await failure(bed.contract().submitTransaction('put'));
    expect(error.code).toBe(status.FAILED_PRECONDITION);
    expect(error.message).toContain('no combination of peers can be derived which satisfy the endorsement policy');
  });

  it("returns the endorser's refusal if the client is not a member of the channel", async () => {
    const error = await failure(bed.contract(stranger.client).evaluateTransaction('get'));
    expect(error.code).toBe(status.FAILED_PRECONDITION);
    expect(error.details).toMatchObject([{ mspId: 'Org1MSP', message: expect.stringContaining('access denied') }]);
  });
});

describe('a query', () => {
  it("evaluates a query on the organisation's peer with the greatest ledger height, and falls back to other peers", async () => {
    const ran: string[] = [];
    const telling = (name: string) => async () => {
      ran.push(name);
      return name;
    };
    bed.network.install('basic', telling('own'), telling('other'));
    bed.peers = [bed.own, { ...bed.other, ledgerHeight: 1000 }, gone()];
    expect(text(await bed.contract().evaluateTransaction('get'))).toBe('own');
    bed.peers = [{ ...bed.own, chaincodes: [] }, gone(org2.other), bed.other, gone()];
    expect(text(await bed.contract().evaluateTransaction('get'))).toBe('other');
    const targeted = { endorsingOrganizations: ['Org2MSP'] };
    bed.peers = [bed.own, bed.other];
    expect(text(await bed.contract().evaluate('get', targeted))).toBe('other');
    expect(ran).toEqual(['own', 'other', 'other']);
  });

  it('fails if no peer can run the query', async () => {
    bed.peers = [{ ...bed.own, chaincodes: [] }];
    const none = await failure(bed.contract().evaluateTransaction('get'));
    expect(none.message).toContain('no peers available to evaluate chaincode basic in channel trade');
    bed.peers = [{ ...bed.own, chaincodes: [] }, gone()];
    expect(await failure(bed.contract().evaluateTransaction('get'))).toMatchObject({
      code: status.UNAVAILABLE,
      details: [{ address: CLOSED, mspId: 'Org1MSP' }],
    });
    const nowhere = bed.gateway().getNetwork('nowhere').getContract('basic').evaluateTransaction('get');
    expect((await failure(nowhere)).message).toContain('failed to get config for channel [nowhere]');
  });
});

const denied = (message: unknown) => ({ status: 'PERMISSION_DENIED', message });

describe('submitting', () => {
  it('tries another orderer when one fails, and reports all failures if none accepts', async () => {
    const failed = { isAccepted: false, status: null, message: 'down' } as const;
    bed.orderers.set('orderer1:7050', () => failed);
    bed.orderers.set('orderer2:7050', () => ({ ...failed, status: 503, message: 'no leader' }));
    await bed.contract().submitTransaction('put', 'f');
    bed.orderers.delete('orderer0:7050');
    const error = await failure(bed.contract().submitTransaction('put', 'g'));
    expect(error.name).toBe('SubmitError');
    expect(error.code).toBe(status.UNAVAILABLE);
    expect(error.message).toContain('no orderers could successfully process transaction');
    expect(error.details.map(({ address, message }) => `${address} ${message}`).toSorted()).toEqual([
      'orderer1:7050 down',
      'orderer2:7050 no leader',
    ]);
  });

  it('refuses a transaction that the client has not signed', async () => {
    const unsigned = new gateway.SubmitRequest();
    unsigned.setChannelId('trade');
    const call = (): Promise<Uint8Array> => bed.raw('Submit', unsigned.serializeBinary());
    await expect(call()).rejects.toMatchObject({
      status: 'INVALID_ARGUMENT',
      message: 'a prepared transaction is required',
    });
    unsigned.setPreparedTransaction(new common.Envelope());
    await expect(call()).rejects.toMatchObject({ message: 'prepared transaction must be signed' });
    await expect(bed.raw('Endorse', Buffer.from('garbage'))).rejects.toMatchObject({ status: 'INTERNAL' });
    await expect(bed.raw('Evaluate', new Uint8Array(0))).rejects.toMatchObject({
      message: 'failed to unpack transaction proposal: a signed proposal is required',
    });
  });

  it('refuses a creator outside the writers, a wrong signature and an unknown channel, before it calls an orderer', async () => {
    const endorsed = await bed
      .contract()
      .newProposal('put', { arguments: ['i'] })
      .endorse();
    const prepared = gateway.PreparedTransaction.deserializeBinary(endorsed.getBytes()).getEnvelope()!;
    const submit = async (payload: Uint8Array, signer: Signer, channel = 'trade'): Promise<unknown> => {
      const envelope = new common.Envelope();
      envelope.setPayload(payload);
      envelope.setSignature(await signer.sign(payload));
      const request = new gateway.SubmitRequest();
      request.setChannelId(channel);
      request.setPreparedTransaction(envelope);
      return bed.raw('Submit', request.serializeBinary());
    };
    const own = prepared.getPayload_asU8();
    const foreign = new WireWriter()
      .message(1, (header) => header.message(2, (signature) => signature.bytes(1, stranger.client.identity)))
      .finish();
    const byPolicy = denied(expect.stringContaining('with policy [/Channel/Application/Writers]'));
    await expect(submit(foreign, stranger.client)).rejects.toMatchObject(byPolicy);
    await expect(submit(own, stranger.client)).rejects.toMatchObject(byPolicy);
    await expect(submit(new Uint8Array(0), org1.client)).rejects.toMatchObject(denied('Missing Header'));
    await expect(submit(own, org1.client, 'nowhere')).rejects.toMatchObject(
      denied('Failed to get policy manager for channel [nowhere]'),
    );
    expect(bed.sent).toEqual([]);
    expect(bed.logged.filter(({ message }) => message.startsWith('submit refused: '))).toHaveLength(3);
    await submit(own, org1.client);
    expect(bed.sent).toHaveLength(1);
  });

  it('stops at the first orderer that rejects the transaction as invalid', async () => {
    const refusal = { isAccepted: false, status: 403, message: 'not you' } as const;
    bed.orderers.set('orderer0:7050', () => refusal);
    bed.orderers.set('orderer1:7050', () => refusal);
    const error = await failure(bed.contract().submitTransaction('put', 'h'));
    expect(error).toMatchObject({ code: status.ABORTED, details: [] });
    expect(bed.sent).toHaveLength(1);
  });
});
