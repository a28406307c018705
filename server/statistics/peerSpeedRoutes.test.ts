import { expect, test } from 'vitest';
import type { TraceStore } from '#store/traceStore.ts';
import type { Input } from '../http/operation.ts';
import { listPeerSpeeds } from './peerSpeedRoutes.ts';

const timeOf = (number: number) => new Date(Date.UTC(2026, 0, 1, 0, 0, number)).toISOString();

/** Channels of 50 blocks each, with one block per second. Records which blocks and which time range are requested. */
function storeOf(channels: number) {
  const asked: string[] = [];
  const from: (string | undefined)[] = [];
  const store = {
    channels: async () => Array.from({ length: channels }, (_, n) => ({ channel: `c${n}`, height: 50 })),
    block: async (channel: string, number: number) => {
      asked.push(`${channel} ${number}`);
      return { channel, number, firstSeenAt: timeOf(number), commits: [], deliveries: [] };
    },
    statistics: async (query: { readonly from?: string }) => {
      from.push(query.from);
      return { breakdown: { node: [] } };
    },
  } as unknown as TraceStore;
  return { store, asked, from };
}

async function speeds(channels: number) {
  const { store, ...seen } = storeOf(channels);
  if (listPeerSpeeds.kind !== 'json') {
    throw new Error('it answers with JSON');
  }
  const input = { query: {} } as unknown as Input<unknown, unknown>;
  const { body } = await listPeerSpeeds.handle(input, { store });
  return { ...seen, body };
}

test('compares peers by the latest blocks, and by the endorsements in the time range of those blocks', async () => {
  const one = await speeds(1);
  expect(one.asked).toHaveLength(50);
  expect(one.from).toEqual([timeOf(0)]);
  expect(one.body).toMatchObject({ from: timeOf(0), blocks: 50 });
});

test('reads at least ten blocks per channel when there are many channels', async () => {
  const many = await speeds(10);
  expect(many.asked).toHaveLength(100);
  expect(many.asked[0]).toBe('c0 40');
  expect(many.from).toEqual([timeOf(40)]);
});
