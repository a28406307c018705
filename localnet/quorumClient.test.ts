import { common } from '@hyperledger/fabric-protos';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { channelHeader } from '#fabric/client/channelHeader.ts';
import { ClientError } from '#fabric/client/clientError.ts';
import { OrderingClient } from './orderingClient.ts';

const FAILURES = {
  dead: new ClientError('call', 'connection refused'),
  rejects: new ClientError('not_broadcast', 'FORBIDDEN', { status: 'FORBIDDEN' }),
  pooled: unavailable('request already exists'),
  ordered: unavailable('request already processed'),
  full: unavailable('timeout submitting to request pool'),
};
type Behaviour = 'accepts' | 'paused' | keyof typeof FAILURES;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function unavailable(info: string): ClientError {
  return new ClientError('not_broadcast', `failed to submit request: ${info}`, { status: 'SERVICE_UNAVAILABLE' });
}

function envelopeOf(channelId: string): Uint8Array {
  const header = new common.Header();
  header.setChannelHeader(channelHeader({ type: 3, version: 0, channelId, txId: 'a', now: new Date() }));
  const payload = new common.Payload();
  payload.setHeader(header);
  const envelope = new common.Envelope();
  envelope.setPayload(payload.serializeBinary());
  return envelope.serializeBinary();
}

function clientOf(behaviours: Behaviour[]) {
  const asked: number[] = [];
  const askedAlone: number[] = [];
  const resumed = Promise.withResolvers<void>();
  const orderers = behaviours.map((_, index) => ({
    address: `orderer${index}`,
    sendAlone(): Promise<void> {
      askedAlone.push(index);
      return this.send();
    },
    async send(): Promise<void> {
      asked.push(index);
      const behaviour = behaviours[index] as Behaviour;
      if (behaviour === 'paused') {
        await resumed.promise;
      } else if (behaviour !== 'accepts') {
        throw FAILURES[behaviour];
      }
    },
  }));
  const client = new OrderingClient(() => ({ orderers, isCluster: true, bftChannels: ['bft'] }));
  const send = async (waitMs = 0, channelId = 'bft'): Promise<string> => {
    const outcome = client.send(envelopeOf(channelId)).then(() => 'accepted', String);
    await vi.advanceTimersByTimeAsync(waitMs);
    return outcome;
  };
  return { asked, askedAlone, send, resume: resumed.resolve };
}

it('sends to all orderers of a BFT channel, and to a single orderer of any other channel', async () => {
  const { asked, send } = clientOf(['accepts', 'accepts', 'accepts', 'accepts']);
  await send();
  await send(0, 'raft');
  expect(asked).toEqual([0, 1, 2, 3, 0]);
});

it.each(['paused', 'dead', 'rejects', 'full'] as const)(
  'succeeds at once if one of four orderers is %s',
  async (one) => {
    expect(await clientOf([one, 'accepts', 'accepts', 'accepts']).send()).toBe('accepted');
  },
);

it('counts an orderer as accepting if it already has the transaction from another orderer', async () => {
  expect(await clientOf(['pooled', 'ordered', 'accepts', 'dead']).send()).toBe('accepted');
});

it('fails at once if so many orderers reject the transaction that no quorum remains', async () => {
  expect(await clientOf(['rejects', 'rejects', 'accepts', 'accepts']).send()).toMatch(/FORBIDDEN/);
});

it('resends the transaction only to orderers that have not accepted it, and on separate streams', async () => {
  const behaviours: Behaviour[] = ['accepts', 'accepts', 'full', 'dead'];
  const { asked, askedAlone, send } = clientOf(behaviours);
  const outcome = send(200);
  behaviours[2] = 'accepts';
  expect(await outcome).toBe('accepted');
  expect(asked).toEqual([0, 1, 2, 3, 2, 3]);
  expect(askedAlone).toEqual([2, 3]);
});

it('gives up with the count and the reasons if no quorum accepts', async () => {
  expect(await clientOf(['accepts', 'accepts', 'paused', 'dead']).send(40_000)).toMatch(
    /only 2 of 4 orderers accepted the transaction, and BFT needs 3: (?=.*orderer2: no response)(?=.*connection refused)/,
  );
});

it('queues nothing more for a silent orderer until it responds', async () => {
  const { asked, send, resume } = clientOf(['paused', 'accepts', 'accepts', 'accepts']);
  await send(5000);
  await send();
  resume();
  await vi.advanceTimersByTimeAsync(0);
  await send();
  expect(asked).toEqual([0, 1, 2, 3, 1, 2, 3, 0, 1, 2, 3]);
});
