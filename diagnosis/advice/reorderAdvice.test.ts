import { expect, test } from 'vitest';
import { times } from '#test/kit/trace/exampleHarm.ts';
import { ordered } from '#test/kit/trace/orderedTransactions.ts';
import { MVCC } from './orderedTransaction.ts';
import { staleReadsOf } from './staleReads.ts';
import { reorderAdvice } from './reorderAdvice.ts';

/** One block with a write, the functions that read the older value, and conflicts without a known cause. */
const blockOf = (readers: string[], others = 0, first = 0) =>
  [
    { writes: ['k'] },
    ...readers.map((name) => ({ function: name, code: MVCC, reads: { k: '0:0' } })),
    ...times(others, () => ({ code: MVCC })),
  ].map((sketch, n) => ordered({ ...sketch, block: 1, index: first + n }));
const THREE = ['a', 'a', 'a'];

test.for<[string, ReturnType<typeof blockOf>, object[]]>([
  ['ignores two avoidable conflicts', blockOf(['a', 'a']), []],
  ['advises on three in 60', blockOf(THREE, 57), [{ saved: 3, example: { txId: blockOf(THREE)[3]!.summary.txId } }]],
  ['ignores three in 61', blockOf(THREE, 58), []],
  ['ignores a block with an unknown transaction', blockOf(THREE, 0, 1), []],
  [
    'names the first of the most frequent functions',
    blockOf(['a', 'b', 'b', 'c', 'c']),
    [{ first: { function: 'b' } }],
  ],
])('%s', ([, all, advice]) => {
  expect(reorderAdvice(all, staleReadsOf(all))).toMatchObject(advice);
});
