import { expect, test } from 'vitest';
import { callOf, summaryOf, times } from '#test/kit/trace/exampleHarm.ts';
import { failedCall } from '#test/kit/trace/stubTimeline.ts';
import { innermostError } from '../signals/innermostError.ts';
import { errorGroupsOf, splitByReason } from './errorGroups.ts';

const failed = (count: number, message: (n: number) => string, called: string | null = null) =>
  times(count, (n) => ({
    ...failedCall(n, message(n), { block: null }, called),
    submittedAfter: null,
    isSampled: true,
  }));
const conflicts = (count: number, keyOf: (n: number) => string) =>
  times(count, (n) =>
    callOf(n, summaryOf(1, { state: 'invalid', code: 'MVCC_READ_CONFLICT' }), {
      conflictKeys: [{ namespace: 'basic', key: keyOf(n) }],
    }),
  );
const LOCKED = (n: number) => `chaincode response 500, cannot ship: batch b${n} is locked by order ${7 * n}`;
const SEALED = () => 'chaincode response 500, cannot ship: the warehouse is sealed';
const TIMED_OUT = () => 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';

test.for([
  ['GET_STATE failed: transaction ID: 98bf11e8: the database is closed', 'the database is closed'],
  ['failed to send: cannot read the stream: EOF', 'cannot read the stream: EOF'],
  ['no such channel here (called from 10.0.0.1:5000)', 'no such channel here'],
  ['rpc error: code = Aborted desc = too few peers agreed', 'too few peers agreed'],
  ['desc = "transport: dial tcp 10.0.0.1:7050: connect: connection refused"', 'connect: connection refused'],
  ['EOF', 'EOF'],
])('finds the innermost part of “%s”', ([message, expected]) => {
  expect(innermostError(message!)).toBe(expected);
});

test('counts calls by their error without its IDs and numbers, and by their node', () => {
  const calls = [...failed(2, LOCKED), ...failed(3, LOCKED, 'B/q'), ...failed(1, SEALED)];
  expect(errorGroupsOf(calls).map(({ count, node, error }) => [count, node, error])).toEqual([
    [3, 'B/q', 'batch b0 is locked by order 0'],
    [2, 'A/p', 'batch b0 is locked by order 0'],
    [1, 'A/p', 'the warehouse is sealed'],
  ]);
});

test('does not count a call whose own records were not read', () => {
  expect(errorGroupsOf([{ ...failed(1, SEALED)[0]!, isSampled: false }])).toEqual([]);
});

test.for([
  ['two reasons', [...failed(5, LOCKED), ...failed(4, SEALED)], [5, 4]],
  ['a reason beside timeouts', [...failed(4, SEALED), ...failed(2, TIMED_OUT)], [4, 2]],
  ['reasons that too few calls have', [...failed(3, SEALED), ...failed(2, LOCKED)], [5]],
  ['a few errors of the chaincode beside timeouts', [...failed(3, SEALED), ...failed(2, TIMED_OUT)], [3, 2]],
  ['a hot key beside other conflicts', [...conflicts(4, () => 'hot'), ...conflicts(5, String)], [4, 5]],
] as const)('splits calls with %s', ([, calls, sizes]) => {
  expect(splitByReason(calls).map(({ length }) => length)).toEqual(sizes);
});
