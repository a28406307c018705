import { expect, test } from 'vitest';
import { failedShare, figureOf, formatShare, searchOf, unassignedUs } from './figures.ts';

test.each([
  ['total', 125, 'org:A'],
  ['decided', 103, 'state:valid,failed org:A'],
  ['failed', 13, 'state:failed org:A'],
  ['open', 2, 'state:in_progress,unknown org:A'],
  ['lost', 3, 'state:lost org:A'],
] as const)('counts and searches the %s transactions', (name, count, search) => {
  const states = { valid: 90, rejected: 10, lost: 3, query: 20, unknown: 2 };
  expect(figureOf(name, states, { org: 'A', channel: null })).toEqual({ count, search });
});

test('quotes the names in a scope, and negates excluded filters', () => {
  expect(searchOf('total', { endorsedby: 'My Org', '-org': ['A', 'B'] })).toBe('endorsedby:"My Org" -org:A,B');
});

test('shows a share as 0 % only if it is zero, and as 100 % only if it is complete', () => {
  const shares = [0, 0.000_001, 0.004, 0.05, 0.213, 0.999, 1].map((share) => formatShare(share));
  expect(shares).toEqual(['0 %', '<0.1 %', '0.4 %', '5.0 %', '21 %', '>99 %', '100 %']);
});

test('leaves queries out of the share of failures, and gives no share without a known outcome', () => {
  expect([failedShare({ valid: 3, lost: 1, query: 9 }), failedShare({ unknown: 4 })]).toEqual(['25 %', '–']);
});

test('does not count unknown outcomes as successes in the share of failures', () => {
  expect(failedShare({ valid: 1, rejected: 1, unknown: 85, in_progress: 13 })).toBe('50 %');
});

test('does not show 0 % of failures while many outcomes are unknown', () => {
  const shares = [{ valid: 9, unknown: 6 }, { valid: 900, unknown: 6 }, { in_progress: 3 }].map(failedShare);
  expect(shares).toEqual(['–', '0 %', '–']);
});

test('counts the time of unknown stages as unassigned', () => {
  const stages = { endorse: 900, order: null, deliver: null, commit: 88 };
  expect([1888, 500, null].map((total) => unassignedUs(total, (stage) => stages[stage]))).toEqual([900, 0, null]);
});
