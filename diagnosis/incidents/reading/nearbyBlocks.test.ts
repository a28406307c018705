import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { NearbyBlocks } from './nearbyBlocks.ts';
import { runsOf } from '../../signals/time.ts';

/** A channel with a steady rate of blocks. `read` returns the ranges of blocks that were asked for. */
async function channelOf(height: number, perMinute = 10) {
  const asked: number[] = [];
  const blocks = new NearbyBlocks(
    stub({
      channels: () => ['c', ''].map((channel) => ({ channel, height })),
      blockSince: (_: string, time: string) => (Date.parse(time) / 60_000) * perMinute,
      blockRecords: (_: string, numbers: number[]) => {
        asked.push(...numbers);
        return new Map();
      },
    }),
  );
  await blocks.load();
  const read = async (...query: Parameters<NearbyBlocks['read']>) => {
    await blocks.read(...query);
    return runsOf(asked.splice(0), (a, b) => b !== a + 1).map((run) => `${run[0]}-${run.at(-1)}`);
  };
  return { blocks, read };
}

test('reads a short channel whole, and then only what has changed', async () => {
  const { blocks, read } = await channelOf(1999);
  expect(await read([], [], [])).toEqual(['0-1998']);
  blocks.update([1999, 5].map((number) => ({ channel: 'c', number })));
  expect(await read([], [], [])).toEqual(['5-5', '1999-1999']);
  await blocks.load();
  expect(await read([], [], [])).toEqual(['0-1998']);
});

test('reads a long channel around problems, heights, needed blocks and its end', async () => {
  const { read } = await channelOf(2001);
  const channels = [
    { channel: 'c', height: 500, number: 700 },
    { channel: 'd', height: 600, number: 800 },
  ];
  expect(await read([stub({ channels })], [600_000], channels)).toEqual(['87-123', '497-501', '700-700', '1801-2000']);
});

test('limits the blocks of a problem, and prefers the latest problems', async () => {
  const { read } = await channelOf(1e6, 10_000);
  const ranges = await read(
    [],
    times(8, (n) => (n + 1) * 60_000),
    [],
  );
  expect([ranges[0], ranges.length]).toEqual(['19997-23603', 7]);
});
