import { expect, it } from 'vitest';
import { unreadMarkKey } from '#trace/checkpoints/unreadMarks.ts';
import { UnreadMarker } from './unreadMarker.ts';

/** Returns the mark that is written at each second, given the collector's lag in seconds at that time. */
function written(lags: readonly number[], { oldBlocksUntil = 0, earlier = '', isRelief = false } = {}): unknown[] {
  let second = 0;
  let value: unknown;
  const marker = new UnreadMarker({
    id: 'a',
    heartbeats: new Map([[unreadMarkKey('a'), earlier]]),
    isRelief,
    clock: () => second * 1000,
    lags: () => [{ file: 'peer0.log', bytes: 70, seconds: lags[second - 1]! }],
    hasOldBlocks: () => second <= oldBlocksUntil,
    write: (source) => void (value = JSON.parse(source.checkpoint()![1] || '"cleared"')),
  });
  return lags.map(() => {
    second++;
    value = null;
    marker.tick();
    return value;
  });
}

it('writes nothing while the collector keeps up or is behind for less than ten seconds', () => {
  expect(written([0, 0.1, 9, 0])).toEqual([null, null, null, null]);
});

it('marks a lag of ten seconds, and clears the mark once when the collector has caught up', () => {
  expect(written([0, 10, 0, 0])).toEqual([null, { at: 2000, behindSince: -8000, bytes: 70 }, 'cleared', null]);
});

const mark = (at: number) => ({ at, behindSince: 0, bytes: 70 });

it('marks unread logs from the first second after the start, and unread blocks from the third', () => {
  expect(written([0.9, 0, 0, 0], { oldBlocksUntil: 3 })).toEqual([mark(1000), 'cleared', mark(3000), 'cleared']);
});

it('clears the mark that an earlier collector has left', () => {
  expect(written([0, 0], { earlier: '{}' })).toEqual(['cleared', null]);
});

it('keeps the mark of an earlier collector while blocks from before the start are unread', () => {
  expect(written([0, 0, 0], { earlier: '{}', oldBlocksUntil: 2 })).toEqual([mark(1000), mark(2000), 'cleared']);
});

it('continues the lag of the collector that it replaces, and reports no lag if that collector kept up', () => {
  const earlier = JSON.stringify({ at: -500, behindSince: -60_000, bytes: 90 });
  expect(written([0.9], { earlier, isRelief: true })).toEqual([{ at: 1000, behindSince: -60_000, bytes: 70 }]);
  expect(written([0.9], { isRelief: true })).toEqual([null]);
});
