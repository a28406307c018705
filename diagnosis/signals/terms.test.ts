import { expect, test } from 'vitest';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from './time.ts';
import { gapAround } from './terms.ts';

const terms = [0, 20, 40, 60].map((at) => ({ kind: 'consensus', from: isoOf(at), to: isoOf(at + 10) }));
const leaders = () => [...terms, { kind: 'gossip', from: isoOf(1), to: isoOf(2) }];

test.for([
  [35, 30, 40],
  [40, 30, 40],
  [0, 0, null],
  [75, 75, null],
] as const)('finds the gap between terms around %i', ([at, from, to]) => {
  expect(gapAround(stubTimeline({ network: { leaders } }), 'c', { from: at, to: null })).toEqual({ from, to });
});
