import { expect, test } from 'vitest';
import type { LedgerComparison, NetworkNode, NodeHealth } from '../../shared/api/types.ts';
import { heightMeasure, heightNotes } from './heights.ts';

const LAST_RECORD = '2026-11-21T00:20:43.123456Z';
const BEFORE = '2026-11-21T00:20:43.000Z';
const AFTER = '2026-11-21T00:20:44.000Z';

function recorded(id: string, heights: Readonly<Record<string, number>>): NetworkNode {
  const channels = Object.entries(heights).map(([channel, height]) => ({ channel, height }));
  const none = { msp: null, pkiId: null, firstSeenAt: null, starts: [], addresses: [], streamBreaks: [], events: [] };
  return { id, kind: 'peer', observed: true, lastSeenAt: LAST_RECORD, channels, ...none };
}
function read(heights: Readonly<Record<string, number>>, at: string): NodeHealth {
  const told = Object.entries(heights).map(([channel, height]) => ({ channel, height, at }));
  const none = {
    failedChecks: [],
    problem: null,
    version: null,
    checkedAt: '',
    heightsProblem: null,
    logSpecChange: null,
  };
  return { id: 'A/p', node: 'p', msp: 'A', kind: 'peer', health: 'ok', heights: told, ...none };
}
const nothing = heightMeasure({ ledgers: [], channels: [] });

test('takes the newer height of records and metrics, separately for each channel', () => {
  const node = recorded('A/p', { a: 5, b: 5, c: 5 });
  const heights = nothing(node, read({ d: 0, b: 7, a: 4 }, BEFORE));
  expect(heights.map(({ channel, height, readAt }) => [channel, height, readAt])).toEqual([
    ['a', 5, null],
    ['b', 7, BEFORE],
    ['c', 5, null],
    ['d', 0, BEFORE],
  ]);
});

test('uses the height that was read after the last record if a ledger was rolled back', () => {
  expect(nothing(recorded('A/p', { a: 5 }), read({ a: 0 }, AFTER))).toMatchObject([{ height: 0, readAt: AFTER }]);
});

test('leaves out an unknown height instead of showing 0', () => {
  expect(nothing(undefined, undefined)).toEqual([]);
  expect(nothing(undefined, null)).toEqual([]);
  expect(nothing(recorded('A/p', {}), read({}, AFTER))).toEqual([]);
  expect(nothing(undefined, read({ a: 0 }, AFTER))).toEqual([{ channel: 'a', height: 0, behind: 0, readAt: AFTER }]);
});

test("measures a node's lag from the current height, but only if the node is below the channel’s height of a minute ago", () => {
  const measure = heightMeasure({
    ledgers: [],
    channels: [{ channel: 'a', heightMinuteAgo: 8 }],
    health: [read({ a: 12 }, AFTER)],
  });
  const behind = (node: NetworkNode | undefined, health: NodeHealth | null) =>
    measure(node, health).map((height) => height.behind);
  expect(behind(undefined, read({ a: 8 }, AFTER))).toEqual([0]);
  expect(behind(undefined, read({ a: 0 }, AFTER))).toEqual([12]);
  expect(behind(recorded('A/p', { a: 7 }), null)).toEqual([5]);
  expect(behind(recorded('A/p', { a: 9 }), null)).toEqual([0]);
});

test("takes a peer's lag from the comparison of ledgers, unless metrics are newer", () => {
  const peers = [
    { id: 'A/p', lastBlock: 6, progress: 'behind', blocksBehind: 2 },
    { id: 'A/silent', lastBlock: 6, progress: 'unknown', blocksBehind: 0 },
  ];
  const measure = heightMeasure({
    ledgers: [{ channel: 'a', height: 9, peers } as unknown as LedgerComparison],
    channels: undefined,
  });
  expect(measure(recorded('A/p', { a: 7 }), null)).toMatchObject([{ behind: 2 }]);
  expect(measure(recorded('A/p', { a: 7 }), read({ a: 7 }, AFTER))).toMatchObject([{ behind: 2 }]);
  expect(measure(recorded('A/p', { a: 7 }), read({ a: 9 }, AFTER))).toMatchObject([{ behind: 0 }]);
  expect(measure(recorded('A/silent', { a: 7 }), null)).toMatchObject([{ behind: 0 }]);
});

test('adds notes when a height is behind or outdated', () => {
  const now = Date.parse('2026-11-21T00:30:00Z');
  const height = { channel: 'a', height: 5, behind: 0, readAt: null };
  expect(heightNotes(height, now)).toBe('');
  expect(heightNotes({ ...height, behind: 3 }, now)).toBe(' 3 behind');
  expect(heightNotes({ ...height, readAt: '2026-11-21T00:29:30Z' }, now)).toBe('');
  expect(heightNotes({ ...height, behind: 1, readAt: '2026-11-21T00:20:44Z' }, now)).toMatch(
    /^ 1 behind, as of \d\d:\d\d$/,
  );
});
