import { expect, test } from 'vitest';
import type { PageRange } from '../shared/range/pageRange.ts';
import { barsOf, transactionsIn } from './rangeFindings.ts';

const range: PageRange = { from: 0, to: 3000, bucketMs: 1000, kind: 'own', span: null };
const figureAt = (millis: number, count: number) => ({
  code: 'endorsement_failed' as const,
  severity: 'warning' as const,
  count,
  times: [{ at: new Date(millis).toISOString(), count }],
  organizations: [],
  identities: [],
});
const figures = [figureAt(0, 2), figureAt(0, 1), figureAt(1000, 1), figureAt(2000, 2)];

test('counts the transactions across all finding figures', () => {
  expect([transactionsIn([]), transactionsIn(figures)]).toEqual([0, 6]);
});

test('draws bars for the whole range, and none outside it', () => {
  expect(barsOf(figures, { ...range, from: 1000 })).toEqual([1, 2]);
  expect(barsOf([], range)).toEqual([0, 0, 0]);
});

test('the bars of a range that begins within a bucket include that bucket', () => {
  expect(barsOf(figures, { ...range, from: 500 })).toEqual([3, 1, 2]);
});
