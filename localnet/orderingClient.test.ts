import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ClientError } from '#fabric/client/clientError.ts';
import { OrderingClient } from './orderingClient.ts';

type Behaviour = 'accepts' | 'paused' | 'dead' | 'SERVICE_UNAVAILABLE' | 'FORBIDDEN';
const ENVELOPE = new Uint8Array(1);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function clientOf(behaviours: Behaviour[]) {
  const asked: number[] = [];
  const orderers = behaviours.map((_, index) => ({
    address: `orderer${index}`,
    sendAlone: () => Promise.reject(new Error('only for BFT')),
    async send(): Promise<void> {
      asked.push(index);
      const status = behaviours[index] as Behaviour;
      if (status === 'paused') {
        await Promise.withResolvers().promise;
      } else if (status !== 'accepts') {
        throw new ClientError(status === 'dead' ? 'call' : 'not_broadcast', status, { status });
      }
    },
  }));
  const client = new OrderingClient(() => ({ orderers, isCluster: orderers.length > 1 }));
  const send = async (waitMs = 0): Promise<string> => {
    const outcome = client.send(ENVELOPE).then(() => 'accepted', String);
    await vi.advanceTimersByTimeAsync(waitMs);
    return outcome;
  };
  return { asked, send, client };
}

it('sends transactions to all orderers in turn', async () => {
  const { asked, send } = clientOf(['accepts', 'accepts', 'accepts']);
  await Promise.all([send(), send(), send(), send()]);
  expect(asked).toEqual([0, 1, 2, 0]);
});

it.each(['paused', 'dead', 'SERVICE_UNAVAILABLE'] as const)(
  'tries the next orderer if the first is %s, and avoids the first for 10 seconds',
  async (behaviour) => {
    const behaviours: Behaviour[] = [behaviour, 'accepts'];
    const { asked, send } = clientOf(behaviours);
    expect([await send(5000), await send(), await send(10_000)]).toEqual(['accepted', 'accepted', 'accepted']);
    expect(asked.splice(0)).toEqual([0, 1, 1, 1]);
    behaviours[0] = 'accepts';
    await Promise.all([send(), send()]);
    expect(new Set(asked)).toEqual(new Set([0, 1]));
  },
);

it('keeps retrying a transaction during an election', async () => {
  const behaviours: Behaviour[] = ['dead', 'SERVICE_UNAVAILABLE', 'SERVICE_UNAVAILABLE'];
  setTimeout(() => behaviours.fill('accepts', 1), 10_000);
  expect(await clientOf(behaviours).send(11_000)).toBe('accepted');
});

it("exposes an orderer's refusal while it retries, and clears it after a success", async () => {
  const behaviours: Behaviour[] = ['SERVICE_UNAVAILABLE', 'dead'];
  const { send, client } = clientOf(behaviours);
  const sent = send(1000);
  await vi.advanceTimersByTimeAsync(0);
  expect(client.lastRefusal?.status).toBe('SERVICE_UNAVAILABLE');
  behaviours.fill('accepts');
  expect([await sent, client.lastRefusal]).toEqual(['accepted', null]);
});

it('fails with the last error if no orderer is available for 30 seconds', async () => {
  expect(await clientOf(['dead', 'dead']).send(31_000)).toBe('ClientError: dead');
});

it.each([[['FORBIDDEN', 'accepts']], [['dead']]] as Behaviour[][][])(
  'does not retry a rejected transaction, or a transaction in a network with a single orderer: %j',
  async (behaviours) => {
    const { asked, send } = clientOf(behaviours);
    expect([await send(), asked]).toEqual([`ClientError: ${behaviours[0]}`, [0]]);
  },
);
