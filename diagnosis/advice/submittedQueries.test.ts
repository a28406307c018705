import { expect, test } from 'vitest';
import { times } from '#test/kit/trace/exampleHarm.ts';
import { ordered } from '#test/kit/trace/orderedTransactions.ts';
import { MVCC } from './orderedTransaction.ts';
import { submittedQueries } from './submittedQueries.ts';

const calls = (count: number, summary: object = {}) =>
  times(count, (index) => {
    const one = ordered({ block: count, index, waitMs: 0 });
    return { ...one, summary: { ...one.summary, ...summary } };
  });

test.for<[string, ReturnType<typeof calls>, object[] | string]>([
  ['needs blocks', [ordered({ block: 1, index: 0, truncated: true })], 'no_blocks'],
  ['ignores four calls', calls(4), []],
  ['ignores calls of an unknown function', calls(5, { function: null }), []],
  [
    'counts the conflicts of five calls',
    [...calls(4), ...calls(1, { code: MVCC, txId: 'last' })],
    [{ conflicts: 1, example: { txId: 'last' } }],
  ],
  [
    'gives no times without commits',
    calls(5, { stages: { endorse: 1, commit: null } }),
    [{ latencyUs: null, endorseUs: null }],
  ],
  [
    'lists the five most frequent functions',
    times(6, (n) => calls(5 + n, { function: `f${n}` })).flat(),
    times(5, (n) => ({ transactions: 10 - n })),
  ],
])('%s', ([, all, advice]) => {
  expect({ advice: submittedQueries(all) }).toMatchObject({ advice });
});
