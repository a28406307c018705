import { common, gateway } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { bftQuorum } from '#base/quorums.ts';
import type { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import type { GatewayModules } from './gatewayModules.ts';
import type { BroadcastAnswer, GatewayOrderer } from './orderers.ts';
import { submit } from './submit.ts';

const accept: BroadcastAnswer = { isAccepted: true };
const refuse: BroadcastAnswer = { isAccepted: false, status: 503, message: 'no leader' };
const ordered: BroadcastAnswer = { isAccepted: true, alreadyOrdered: 'request already processed' };
const log = { debug() {}, info() {}, warn() {}, error() {} };

/** Submits a transaction to a BFT channel whose orderers give these answers. */
function submitBft(answers: readonly Promise<BroadcastAnswer>[], signal = new AbortController().signal) {
  const orderers = answers.map(
    (answer, index): GatewayOrderer => ({
      address: `orderer${index}:7050`,
      shownAddress: `orderer${index}:7050`,
      mspId: 'OrdererMSP',
      broadcast: () => answer,
    }),
  );
  const envelope = new common.Envelope();
  envelope.setPayload(new WireWriter().message(1, (header) => header.string(1, 'header')).finish());
  envelope.setSignature('signature');
  const request = new gateway.SubmitRequest();
  request.setPreparedTransaction(envelope);
  const context: CallContext = { address: '127.0.0.1:50000', certificate: null, traceparent: null, signal };
  const options = { mspId: 'Org1MSP', endorsementTimeoutMs: 60_000, broadcastTimeoutMs: 60_000 };
  const modules = {
    channels: { channel: () => ({ bundle: { orderer: { consensusType: 'BFT' } } }) },
    orderers: { of: () => orderers },
    access: { check: async () => {} },
    tracer: NO_TRACER,
    log,
  } as unknown as GatewayModules;
  return submit(request, context, options, modules);
}

const answers = (...all: readonly BroadcastAnswer[]) => all.map((one) => Promise.resolve(one));
const never = new Promise<BroadcastAnswer>(() => {});

describe('submitting to BFT orderers', () => {
  it('sizes a quorum so that any two quorums share an honest orderer', () => {
    expect([1, 4, 5, 6, 7, 10].map(bftQuorum)).toEqual([1, 3, 4, 4, 5, 7]);
  });

  it('succeeds as soon as a quorum has accepted the transaction', async () => {
    await expect(submitBft([...answers(accept, refuse, accept, accept)])).resolves.toBeDefined();
    await expect(submitBft([never, ...answers(accept, accept, accept)])).resolves.toBeDefined();
  });

  it('fails as soon as no quorum is possible', async () => {
    await expect(submitBft([never, ...answers(accept, refuse, refuse)])).rejects.toMatchObject({
      status: 'UNAVAILABLE',
      message: expect.stringMatching(/^insufficient number of orderers/),
      statusDetails: expect.any(Uint8Array),
    });
  });

  it('succeeds if the transaction is already in a block when it reaches all but one orderer', async () => {
    await expect(submitBft(answers(ordered, ordered, ordered, accept))).resolves.toBeDefined();
  });

  it("fails like Go's gateway for a transaction that was ordered before, and gives that reason first", async () => {
    const error = await submitBft(answers(refuse, ordered, ordered, ordered)).catch((one: unknown) => one);
    expect(error).toMatchObject({ status: 'UNAVAILABLE', message: expect.stringMatching(/^insufficient number/) });
    expect(Buffer.from((error as RpcError).statusDetails!).toString()).toMatch(/already processed.*no leader/s);
  });

  it('stops waiting when the call is cancelled', async () => {
    const call = new AbortController();
    const submitted = submitBft([never, never], call.signal);
    call.abort(new Error('too late'));
    await expect(submitted).rejects.toMatchObject({ status: 'DEADLINE_EXCEEDED' });
  });
});
