import { common, gateway, orderer } from '@hyperledger/fabric-protos';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { channelConfig, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { withOrderers } from '#test/kit/orderer/deliveringOrderer.ts';
import type { GatewayModules } from './gatewayModules.ts';
import { NodeConnections } from './nodeConnections.ts';
import { GatewayOrderers } from './orderers.ts';
import { submit } from './submit.ts';

type Condition = 'healthy' | 'dead' | 'frozen' | 'leaderless';

const ADDRESSES = ['orderer0:7050', 'orderer1:7050', 'orderer2:7050'];
const config = channelConfig([makeOrganization('Org1MSP', 'peer')], makeOrganization('OrdererMSP', 'orderer'));
const bundle = ChannelBundle.fromConfig('mychannel', withOrderers(config, ADDRESSES));
/** Fabric's defaults. */
const OPTIONS = { mspId: 'Org1MSP', endorsementTimeoutMs: 30_000, broadcastTimeoutMs: 30_000 };

async function* answers(condition: Condition, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  if (condition === 'frozen') {
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
  }
  if (condition === 'frozen' || condition === 'dead') {
    throw new RpcError('UNAVAILABLE', 'no connection');
  }
  const response = new orderer.BroadcastResponse();
  response.setStatus(condition === 'healthy' ? common.Status.SUCCESS : common.Status.SERVICE_UNAVAILABLE);
  yield response.serializeBinary();
}

/** Creates a gateway with three orderers. The orderer that it tries first is in the given condition. */
function gatewayWith(condition: Condition) {
  const state = { condition, calls: 0, accepted: 0 };
  const connect = ({ address }: { readonly address: string }): GrpcClient =>
    ({
      stream: () => {
        const cancelled = new AbortController();
        const isFirst = address === ADDRESSES[0];
        state.calls += Number(isFirst);
        const call = answers(isFirst ? state.condition : 'healthy', cancelled.signal);
        return Object.assign(call, { send: async () => {}, end: () => {}, cancel: () => cancelled.abort() });
      },
    }) as unknown as GrpcClient;
  const modules = {
    channels: { channel: () => ({ bundle }) },
    orderers: new GatewayOrderers({ overrides: new Map() }, { connections: new NodeConnections(connect, () => true) }),
    access: { check: async () => {} },
    tracer: NO_TRACER,
    log: { warn() {} },
  } as unknown as GatewayModules;
  const envelope = new common.Envelope();
  envelope.setPayload(new WireWriter().message(1, (header) => header.string(1, 'header')).finish());
  envelope.setSignature('signature');
  const request = new gateway.SubmitRequest();
  request.setPreparedTransaction(envelope);
  const submitEachSecond = async (count: number): Promise<void> => {
    for (let number = 0; number < count; number++) {
      const { signal } = new AbortController();
      const context = { address: '127.0.0.1:50000', certificate: null, traceparent: null, signal };
      void submit(request, context, OPTIONS, modules).then(() => state.accepted++);
      await vi.advanceTimersByTimeAsync(1000);
    }
  };
  return { state, submitEachSecond };
}

describe('a gateway with three Raft orderers', () => {
  beforeEach(() => {
    vi.useFakeTimers();
    vi.spyOn(Math, 'random').mockReturnValue(0);
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
  });

  it.each(['dead', 'leaderless'] as const)(
    'submits to the next orderer at once if the first is %s',
    async (condition) => {
      const { state, submitEachSecond } = gatewayWith(condition);
      await submitEachSecond(1);
      expect(state).toMatchObject({ calls: 1, accepted: 1 });
    },
  );

  it('lets only one transaction in 30 seconds wait for a frozen orderer, and uses the orderer again when it responds', async () => {
    const { state, submitEachSecond } = gatewayWith('frozen');
    await submitEachSecond(20);
    expect(state).toMatchObject({ calls: 1, accepted: 19 });
    await submitEachSecond(20);
    expect(state).toMatchObject({ calls: 2, accepted: 39 });
    state.condition = 'healthy';
    await submitEachSecond(30);
    expect(state).toMatchObject({ calls: 12, accepted: 70 });
  });
});
