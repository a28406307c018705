import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { ordered } from '#test/kit/trace/orderedTransactions.ts';
import { deltasAdvice, isUpdate, kindOfValue } from './deltasAdvice.ts';
import { MVCC } from './orderedTransaction.ts';
import { staleReadsOf } from './staleReads.ts';

const updates = (lost: number, valid = 1, key = 'k') =>
  times(valid + lost, (index) =>
    ordered({
      block: 1,
      index,
      function: `f${index}`,
      code: index < valid ? 'VALID' : MVCC,
      reads: { [key]: '0:0' },
      writes: [key],
    }),
  );

test.for<[string, ReturnType<typeof updates>, object[] | string]>([
  ['needs blocks', [], 'no_blocks'],
  ['ignores nine conflicts', updates(9), []],
  [
    'advises on ten conflicts in 100 updates, and names five functions',
    updates(10, 90),
    [{ functions: times(5, (n) => ({ function: `f${n}` })), example: { txId: updates(10, 90)[99]!.summary.txId } }],
  ],
  ['ignores a smaller share', updates(10, 91), []],
  [
    'lists the three worst keys',
    [11, 10, 13, 12].flatMap((n) => updates(n, 1, `k${n}`)),
    [{ saved: 13 }, { saved: 12 }, { saved: 11 }],
  ],
])('%s', ([, all, advice]) => {
  expect({ advice: deltasAdvice(all, staleReadsOf(all)) }).toMatchObject({ advice });
});

test('does not count the creation of a key as an update', () => {
  expect(isUpdate(ordered({ block: 1, index: 0, reads: { k: null }, writes: ['k'] }), 'basic/k')).toBe(false);
});

test.for<[string, string[], object?]>([
  ['two values', ['1', '2']],
  ['equal values', ['1', '1', '1']],
  ['a truncated value', ['1', '2', '3'], { cut: true }],
  ['a binary value', ['1', '2', 'ff'], { form: 'bytes' }],
])('does not infer a counter from %s', ([, texts, third]) => {
  expect(kindOfValue(texts.map((text, n) => stub({ form: 'text', text, ...(n === 2 && third) })))).toBe('unknown');
});
