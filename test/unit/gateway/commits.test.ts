import { status } from '@grpc/grpc-js';
import {
  type ChaincodeEvent,
  type ChaincodeEventsOptions,
  checkpointers,
  type CloseableAsyncIterable,
  type GatewayError,
} from '@hyperledger/fabric-gateway';
import { gateway, orderer } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { basic, CHANNEL, org1, stranger } from '../endorser/endorserNetwork.ts';
import { GatewayBed } from './gatewayBed.ts';

let bed: GatewayBed;
beforeAll(async () => {
  bed = await GatewayBed.start();
  bed.network.install('basic', basic);
});
afterAll(() => bed[Symbol.asyncDispose]());

const failure = (call: Promise<unknown>): Promise<GatewayError> =>
  call.then(
    () => Promise.reject(new Error('was answered')),
    (error: GatewayError) => error,
  );

const listen = (options?: ChaincodeEventsOptions, chaincode = 'basic') =>
  bed.gateway().getNetwork(CHANNEL).getChaincodeEvents(chaincode, options);
const keysOf = async (events: CloseableAsyncIterable<ChaincodeEvent>, count: number): Promise<readonly string[]> => {
  const keys: string[] = [];
  for await (const { payload } of events) {
    if (keys.push(Buffer.from(payload).toString()) === count) {
      break;
    }
  }
  events.close();
  return keys;
};

describe('the commit status', () => {
  it('returns the status when the block is committed, and at once to later requests', async () => {
    const letThrough = bed.holdBlocks();
    const commit = await bed.contract().submitAsync('put', { arguments: ['a', '1'] });
    const [first, second] = [commit.getStatus(), commit.getStatus()];
    const early = await failure(commit.getStatus({ deadline: Date.now() + 50 }));
    expect(early).toMatchObject({ name: 'CommitStatusError', code: status.DEADLINE_EXCEEDED });
    letThrough();
    const committed = { code: 0, successful: true, transactionId: commit.getTransactionId() };
    expect(await first).toMatchObject(committed);
    expect(await second).toEqual(await first);
    expect(await commit.getStatus()).toEqual(await first);
  });

  it('reports a read conflict', async () => {
    const letThrough = bed.holdBlocks();
    const commits = await Promise.all(
      ['1', '2'].map((value) => bed.contract().submitAsync('put', { arguments: ['b', value] })),
    );
    letThrough();
    const codes = await Promise.all(commits.map(async (one) => (await one.getStatus()).code));
    // The code 11 is MVCC_READ_CONFLICT.
    expect(new Set(codes)).toEqual(new Set([0, 11]));
  });

  it('refuses non-members of the channel and incomplete requests', async () => {
    const ask = async (change: (request: gateway.CommitStatusRequest) => void, signer = org1.client) => {
      const request = new gateway.CommitStatusRequest();
      request.setChannelId(CHANNEL);
      request.setTransactionId('x');
      request.setIdentity(signer.identity);
      change(request);
      const signed = new gateway.SignedCommitStatusRequest();
      signed.setRequest(request.serializeBinary());
      signed.setSignature(await signer.sign(request.serializeBinary()));
      return bed.raw('CommitStatus', signed.serializeBinary());
    };
    await expect(ask(() => {}, stranger.client)).rejects.toMatchObject({ status: 'PERMISSION_DENIED' });
    await expect(ask((one) => one.setChannelId('nowhere'))).rejects.toMatchObject({
      status: 'PERMISSION_DENIED',
      message: 'Failed to get policy manager for channel [nowhere]',
    });
    await expect(ask((one) => one.setTransactionId(''))).rejects.toMatchObject({ status: 'INVALID_ARGUMENT' });
    await expect(ask((one) => one.setChannelId(''))).rejects.toMatchObject({ message: 'no channel ID provided' });
    await expect(ask((one) => one.setIdentity(''))).rejects.toMatchObject({ message: 'no identity provided' });
    await expect(bed.raw('CommitStatus', new Uint8Array(0))).rejects.toMatchObject({
      message: 'a commit status request is required',
    });
  });
});

describe('chaincode events', () => {
  it('delivers events from a block on, after a transaction, or after a checkpoint', async () => {
    const submitted = [];
    for (const key of ['c', 'd', 'e']) {
      const commit = await bed.contract().submitAsync('put', { arguments: [key] });
      submitted.push(await commit.getStatus());
    }
    const [first, second] = submitted;
    const startBlock = first!.blockNumber;
    expect(await keysOf(await listen({ startBlock }), 3)).toEqual(['c', 'd', 'e']);

    const checkpoint = checkpointers.inMemory();
    await checkpoint.checkpointTransaction(second!.blockNumber, second!.transactionId);
    expect(await keysOf(await listen({ checkpoint }), 1)).toEqual(['e']);
    await checkpoint.checkpointBlock(first!.blockNumber);
    expect(await keysOf(await listen({ checkpoint }), 2)).toEqual(['d', 'e']);

    const next = await listen();
    const ofAnother = await listen({ startBlock: 0n }, 'another');
    const silent = failure(keysOf(ofAnother, 1));
    const event = next[Symbol.asyncIterator]().next();
    const { transactionId, blockNumber } = await (
      await bed.contract().submitAsync('put', { arguments: ['f'] })
    ).getStatus();
    expect((await event).value).toMatchObject({ chaincodeName: 'basic', eventName: 'put', transactionId, blockNumber });
    next.close();
    ofAnother.close();
    expect((await silent).code).toBe(status.CANCELLED);
  });

  it('resumes after a transaction that set no event, and after an invalid one', async () => {
    const letThrough = bed.holdBlocks();
    const commits = [];
    for (const [name, key] of [
      ['get', 'g'],
      ['put', 'h'],
      ['put', 'h'],
      ['put', 'i'],
    ] as const) {
      commits.push(await bed.contract().submitAsync(name, { arguments: [key] }));
    }
    letThrough();
    const [silent, , invalid] = await Promise.all(commits.map((one) => one.getStatus()));
    expect(invalid!.successful).toBe(false);
    const checkpoint = checkpointers.inMemory();
    await checkpoint.checkpointTransaction(silent!.blockNumber, silent!.transactionId);
    expect(await keysOf(await listen({ checkpoint }), 2)).toEqual(['h', 'i']);
    await checkpoint.checkpointTransaction(invalid!.blockNumber, invalid!.transactionId);
    expect(await keysOf(await listen({ checkpoint }), 1)).toEqual(['i']);
  });

  it('refuses non-members of the channel and invalid start positions', async () => {
    const foreign = await bed.gateway(stranger.client).getNetwork(CHANNEL).getChaincodeEvents('basic');
    expect((await failure(keysOf(foreign, 1))).code).toBe(status.PERMISSION_DENIED);

    const request = new gateway.ChaincodeEventsRequest();
    request.setChannelId(CHANNEL);
    request.setIdentity(org1.client.identity);
    const position = new orderer.SeekPosition();
    position.setOldest(new orderer.SeekOldest());
    request.setStartPosition(position);
    const signed = new gateway.SignedChaincodeEventsRequest();
    signed.setRequest(request.serializeBinary());
    signed.setSignature(await org1.client.sign(request.serializeBinary()));
    await expect(bed.raw('ChaincodeEvents', signed.serializeBinary())).rejects.toMatchObject({
      status: 'INVALID_ARGUMENT',
      message: expect.stringContaining('invalid start position type'),
    });
  });
});
