import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { explainText, transactionsOf } from './explanation.ts';

const [A, B] = ['0123456789abcdef'.repeat(4), 'fedcba9876543210'.repeat(4)];
const log = (...errors: string[]) => errors.map((error) => `level=error ${error}`).join('\n');

test('quotes the first line of an unknown last error, up to 400 characters', () => {
  expect(explainText(log('a', 'odd\n more')).unexplained).toBe('level=error odd');
  expect(explainText(log('a', 'x'.repeat(388))).unexplained).toHaveLength(400);
  expect(explainText(log('a', 'x'.repeat(500))).unexplained!.length).toBeLessThan(410);
});

test('names releases only for a cause that has them', () => {
  expect(explainText('no Raft leader').causes).toMatchObject([{ releases: null, line: null }]);
  expect(explainText('wal: max entry size limit exceeded').causes).toMatchObject([
    { releases: '2.5.0 to 2.5.3; fixed in 2.5.4' },
  ]);
});

test.for<[string, string[], string[], string[]]>([
  ['prefers the whole ID', [A], ['01234567', A], [A]],
  ['falls back to the shortened ID', [A], ['01234567', B], ['01234567']],
  ['completes a shortened ID', ['01234567'], [A], [A]],
  ['looks past other IDs with the same start', [A], [...times(49, (n) => `01234567f${n}`), A], [A]],
])('%s', async ([, ids, stored, expected]) => {
  const traces = (query: { txId: string[]; limit: number }) => ({
    items: stored
      .filter((id) => query.txId.includes(id.slice(0, 8)))
      .slice(0, query.limit)
      .map((txId) => ({ txId })),
  });
  expect((await transactionsOf(stub({ traces }), ids)).map(({ txId }) => txId)).toEqual(expected);
});

test('does not search without IDs', async () => {
  expect(await transactionsOf(stub({}), [])).toEqual([]);
});
