import { expect, test } from 'vitest';
import { callOf, stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { disagreementsOf } from './disagreements.ts';
import type { Mismatch } from './troubledTransaction.ts';

const differs = (name: string, key: string, type = 'write value') =>
  stub<Mismatch>({ by: null, initial: { name: 'a' }, invoked: { name }, difference: { type, key } });

test.for<[string, Mismatch[], object, ...string[]]>([
  ['no difference', [], {}],
  ['an unknown chaincode', [differs('b', 'k')], { chaincode: null }],
  ['a different read', [differs('b', 'k'), differs('b', 'k', 'extraneous read')], {}],
  ['three results', [differs('b', 'k'), differs('c', 'l')], {}, 'a b c'],
  ['a truncated list', [differs('b', 'k'), differs('c', 'k'), differs('c', 'l')], {}, 'a b,c'],
  ['a valid transaction', [differs('b', 'k')], { endorsers: ['a', 'd'] }, 'a,d b'],
  ['a rejected transaction', [differs('b', 'k')], { endorsers: ['a', 'd'], state: 'rejected' }, 'a b'],
])('groups the endorsers for %s', ([, mismatches, fields, ...expected]) => {
  const found = disagreementsOf(stubTimeline(), [callOf(0, summaryOf(1, fields), { mismatches })]);
  expect(found.map(({ sides }) => sides.join(' '))).toEqual(expected);
});

test.for<[string, string[], string[], ...string[]]>([
  ['write value in cc', ['c'], [], 'c'],
  ['write value in cc', ['c', 'd'], ['d'], 'd'],
  ['write value in cc', ['c', 'd'], ['c', 'd']],
  ['write value in cc', ['c', 'd'], []],
  ['extraneous read in cc', ['c'], []],
  ['other', ['c'], []],
])('infers the channel of “%s” among %j if %j define the chaincode', ([words, channels, defined, ...expected]) => {
  const reports = [reportOf(0, 'p', 'endorsements_differ', { message: `${words} (a:1 and b:1)` })];
  const network = { definition: (channel: string) => (defined.includes(channel) ? {} : null) };
  const timeline = Object.assign(stubTimeline({ reports, network }), { channels });
  expect(disagreementsOf(timeline, []).map(({ channel }) => channel)).toEqual(expected);
});
