import { expect, test } from 'vitest';
import { channelBlocks } from './channelBlocks.ts';
import type { NodeNames } from './nodeNames.ts';

const names = { of: ({ name }: { readonly name: string }) => name } as unknown as NodeNames;

/** The clock offsets found if a block is ordered every `interval` seconds, and peer `late` commits `delays` seconds after two others. */
function offsetsOf(delays: readonly number[], interval = 1): readonly (readonly [string, number])[] {
  const works = delays.map((delay, number) => ({
    number,
    steps: Object.entries({ a: 0, b: 0, late: delay }).map(([name, seconds]) => ({
      by: { name },
      at: (number * interval + seconds) * 1000,
      commitHash: undefined,
    })),
    signers: [],
    requestedAt: null,
    headers: [],
  }));
  return channelBlocks('trade', works, names).offsets.map(({ node, offset }) => [node, offset / 1000]);
}

const steady = (delay: number, blocks: number): number[] => Array.from({ length: blocks }, () => delay);

test('treats a constant commit delay as clock skew', () => {
  expect(offsetsOf([0, 0, ...steady(300, 10)])).toEqual([['late', 300]]);
});

test('does not blame the clock of a peer that keeps pace for a moment while it catches up', () => {
  expect(offsetsOf([320, 310, ...steady(300, 10), 290, 280])).toEqual([]);
  expect(offsetsOf([320, 310, ...steady(300, 10)])).toEqual([]);
});

test('does not blame the clock of a restarted node that catches up only slightly faster than blocks are ordered', () => {
  expect(offsetsOf([0, 0, ...Array.from({ length: 40 }, (_, block) => 20 - block / 2), 0])).toEqual([]);
});

test('finds the wrong clock of a peer that has caught up', () => {
  expect(offsetsOf([320, 310, ...steady(300, 70)])).toEqual([['late', 300]]);
});

test('does not blame the clock of the only node that is on time while the others fall behind it', () => {
  expect(offsetsOf([0, -2, -4, ...steady(-6, 10), -10, -20, ...steady(-30, 20)])).toEqual([]);
});

test('does not blame the clock of a node that fetched the blocks of five seconds at once', () => {
  const delays = Array.from({ length: 19 }, (_, block) => 12 - block * 0.26);
  expect(offsetsOf([0, 0, ...delays, 7.05, 7.05, 0], 0.26)).toEqual([]);
});
