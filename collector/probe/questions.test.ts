import { peer as protos } from '@hyperledger/fabric-protos';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { encodeConfig } from '#fabric/channel/configGroup.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { DeliverService } from '#node/deliver/deliverService.ts';
import { peerDeliver } from '#node/deliver/peerDeliver.ts';
import { AccessControl } from '#node/peer/accessControl.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { BlockMaker, readWriteSet, signedTransaction } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { MemoryChain } from '#test/kit/orderer/memoryChain.ts';
import { authority, setup } from '#test/kit/organization/authority.ts';
import { AFTER_REFUSAL_MS } from './nodeProber.ts';
import { type Call, ChannelQuestions, sendCanary } from './questions.ts';

const CHANNEL = 'trade';
const [orderers, org1] = [makeOrganization('OrdererMSP', 'orderer'), makeOrganization('Org1MSP', 'peer')];
const CONFIG = channelConfig([org1], orderers);
const maker = new BlockMaker(orderers.node);
const transaction = signedTransaction({
  channelId: CHANNEL,
  creator: org1.client,
  endorsers: [org1.node],
  chaincode: 'basic',
  results: readWriteSet([]),
});
const BLOCKS = [maker.next([genesisEnvelope(CHANNEL, CONFIG)]), maker.next([transaction])];

/** A peer whose ledger begins at `firstBlock`, and that answers each proposal with the configuration unless it refuses. */
async function askPeer(firstBlock: number, isRefusing = false) {
  const bundle = ChannelBundle.fromConfig(CHANNEL, CONFIG);
  const chain = new MemoryChain(CHANNEL, BLOCKS.slice(firstBlock), { firstBlock, bundle });
  const [response, answer] = [new protos.Response(), new protos.ProposalResponse()];
  response.setStatus(isRefusing ? 500 : 200);
  response.setMessage(isRefusing ? 'access denied' : '');
  response.setPayload(encodeConfig(CONFIG));
  answer.setResponse(response);
  const propose = vi.fn<() => Promise<Uint8Array>>(() => Promise.resolve(answer.serializeBinary()));
  const deliver = new DeliverService({}, { chains: { chain: () => chain }, tracer: NO_TRACER });
  const access = new AccessControl({ localMsp: setup([authority('ca')], { mspId: 'Org1MSP' }) });
  const server = await GrpcServer.listen({ address: '127.0.0.1:0', tls: null }, [
    peerDeliver(deliver, { access, ledger: () => null }),
    { name: 'protos.Endorser', methods: { ProcessProposal: { kind: 'unary', handle: propose } } },
  ]);
  const client = connect({ address: `127.0.0.1:${server.port}`, tlsRoots: null });
  onTestFinished(async () => {
    client.close();
    await server.stop(0);
  });
  const call: Call = { client, signer: org1.client, signal: new AbortController().signal };
  const questions = new ChannelQuestions(CHANNEL, 'peer');
  expect(await questions.newest(call)).toMatchObject([{ outcome: 'ok' }]);
  await questions.configuration(call);
  return { questions, call, propose };
}

it.each([
  ['its block, without a proposal', 0, 0],
  ['the state of a peer that joined from a later snapshot', 1, 1],
])('reads the configuration once from %s', async (_, firstBlock, proposals) => {
  const { questions, call, propose } = await askPeer(firstBlock);
  await questions.newest(call);
  expect(questions.config?.organizations.map(({ mspId }) => mspId)).toEqual(['Org1MSP', 'OrdererMSP']);
  expect(questions.unreadConfig).toBeUndefined();
  expect(propose).toHaveBeenCalledTimes(proposals);
});

it('reads the configuration again after the peer was unreachable', async () => {
  const { questions, call } = await askPeer(0);
  questions.tips = [];
  await questions.newest(call);
  expect(questions.unreadConfig).toBe(0);
});

it('keeps the reason if the peer refuses its configuration, and asks again after ten minutes', async () => {
  const { questions } = await askPeer(1, true);
  expect(questions.configError).toContain('access denied');
  expect(questions.unreadConfig).toBeUndefined();
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + AFTER_REFUSAL_MS });
  onTestFinished(() => void vi.useRealTimers());
  expect(questions.unreadConfig).toBe(0);
});

it.each([
  ['DEADLINE_EXCEEDED', 0, 'failed'],
  ['DEADLINE_EXCEEDED', 5000, 'unknown'],
  ['INTERNAL', 5000, 'failed'],
] as const)(
  'judges a canary that ends with %s after FTL could not run for %i ms as %s',
  async (status, stallMs, outcome) => {
    const { call } = await askPeer(0);
    vi.useFakeTimers({ toFake: ['Date'] });
    onTestFinished(() => void vi.useRealTimers());
    vi.spyOn(call.client, 'unary').mockImplementation(() => {
      vi.setSystemTime(Date.now() + stallMs);
      return Promise.reject(new RpcError(status, 'timeout'));
    });
    const canary = { question: 'query', channel: CHANNEL, chaincode: 'basic', args: ['Read'] } as const;
    expect(await sendCanary(call, canary, () => {})).toMatchObject([{ question: 'query', outcome }]);
  },
);
