import { beforeEach, describe, expect, test } from 'vitest';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { RecentBlocks } from './recentBlocks.ts';

const NOTHING = new Uint8Array(0);

describe('recent blocks', () => {
  let clock: VirtualClock;
  let blocks: RecentBlocks;
  let kept: Set<number>;
  let duplicates: Record<number, number>;
  beforeEach(() => {
    clock = new VirtualClock();
    kept = new Set();
    duplicates = {};
    blocks = new RecentBlocks(
      { count: 3, expirationMs: 1000 },
      {
        clock,
        onAdded: (number) => kept.add(number),
        onRemoved: (number, count) => {
          kept.delete(number);
          duplicates[number] = count;
        },
      },
    );
  });

  test('keeps only the configured number of blocks, and does not treat older blocks as new', () => {
    for (const number of [5, 7, 6, 8]) {
      expect(blocks.add(number, NOTHING)).toBe(true);
    }
    expect(kept).toEqual(new Set([7, 6, 8]));
    expect([4, 5, 6, 8].filter((number) => blocks.add(number, NOTHING))).toEqual([]);
    expect(blocks.isNew(9)).toBe(true);
  });

  test('reports how many duplicates of each block arrived', () => {
    blocks.add(1, NOTHING);
    blocks.add(1, NOTHING);
    blocks.isNew(1);
    blocks.add(10, NOTHING);
    expect(duplicates).toEqual({ 1: 2 });
  });

  test('drops blocks after some time, but does not treat them as new again', async () => {
    blocks.add(1, NOTHING);
    await clock.run(1001);
    blocks.expire();
    expect([...kept]).toEqual([]);
    expect(blocks.add(1, NOTHING)).toBe(false);
    blocks.add(10, NOTHING);
    expect(duplicates).toEqual({ 1: 0 });
  });

  test('accepts a block number again after the first block with that number was found invalid', () => {
    blocks.add(1, NOTHING);
    blocks.forget(1);
    blocks.forget(2);
    expect([...kept]).toEqual([]);
    expect(blocks.add(1, NOTHING)).toBe(true);
  });
});
