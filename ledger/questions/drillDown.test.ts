import { expect, test } from 'vitest';
import { atAnswersBlock, drillDown } from './drillDown.ts';
import { comparisonsIn, type Question } from './question.ts';
import { COMPARISONS } from './values.ts';

const ROWS: Question = {
  from: { chaincode: 'trade', of: 'records', name: 'order' },
  block: 7,
  joins: [
    {
      as: 'invoice',
      table: { chaincode: 'trade', of: 'records', name: 'invoice' },
      on: [{ column: 'key', equals: 'order' }],
    },
  ],
  where: [{ column: 'price', is: 'above', value: 10 }],
};
const IS_PAID = { column: 'status', is: 'equals', value: 'PAID' } as const;
const QUESTION: Question = {
  ...ROWS,
  groupBy: [{ column: 'buyer' }, { column: 'tx.time', by: 'month' }],
  totals: [
    { as: 'orders', total: 'count' },
    { as: 'paid', total: 'sum', column: ['invoice', 'amount'], where: [IS_PAID] },
  ],
  having: [{ column: 'orders', is: 'above', value: 1 }],
  sort: { column: 'paid' },
  undecided: true,
};
const COLUMNS = [{ type: 'text' }, { type: 'date' }, { type: 'number' }, { type: 'number' }];

test('a count opens the rows of its group, at the same block and with the same joins', () => {
  expect(drillDown(QUESTION, COLUMNS, ['Mill', '2027-01', '2', '30'], 2)).toEqual({
    ...ROWS,
    where: [
      ...ROWS.where!,
      { column: 'buyer', is: 'equals', value: 'Mill' },
      { column: 'tx.time', is: 'within', value: '2027-01' },
    ],
  });
});

test('a conditional sum opens only the rows that add to it, also in a group without a value', () => {
  expect(drillDown(QUESTION, COLUMNS, ['', '', '2', '30'], 3)?.where?.slice(1)).toEqual([
    { column: 'buyer', is: 'empty' },
    { column: 'tx.time', is: 'empty' },
    IS_PAID,
    { column: ['invoice', 'amount'], is: 'filled' },
  ]);
});

test.each([
  [undefined, '2027-01-05', ['2027-01-05']],
  [undefined, '2027-01-05T10:00:00Z', ['2027-01-05T10:00:00Z']],
  ['day', '2027-01-05', ['2027-01-05', '2027-01-05T10:00:00Z']],
  ['month', '2027-01', ['2027-01', '2027-01-05', '2027-01-05T10:00:00Z']],
] as const)('a group of mixed dates by %s opens only the rows of %s', (by, group, expected) => {
  const question = { from: ROWS.from, groupBy: [{ column: 'due', by }] };
  const { is, value } = comparisonsIn(drillDown(question, [{ type: 'date' }], [group], 0)!.where)[0]!;
  const dates = ['', '2027-01', '2027-01-05', '2027-01-05T10:00:00Z', '2027-02-01'];
  expect(dates.filter((date) => COMPARISONS[is as keyof typeof COMPARISONS](date, String(value)))).toEqual(expected);
});

test('a count of the whole table opens the table', () => {
  const { from } = ROWS;
  expect(drillDown({ from, totals: [{ as: 'all', total: 'count' }] }, [], ['3'], 0)).toEqual({ from });
});

test('a group that no condition can select opens nothing', () => {
  expect(drillDown(QUESTION, COLUMNS, [null, '2027-01', '2', '30'], 2)).toBeNull();
  expect(drillDown(QUESTION, COLUMNS, ['x'.repeat(3000), '2027-01', '2', '30'], 2)).toBeNull();
  expect(drillDown(QUESTION, [{ type: 'list' }], ['["a"]', '2027-01', '2', '30'], 2)).toBeNull();
});

test('keeps a question at the block of its answer, unless it has a time or several channels', () => {
  const latest = { from: ROWS.from };
  const timed = { ...latest, time: '2026-11-01T00:00:00Z' };
  expect(atAnswersBlock(latest, [{ block: 5 }])).toEqual({ ...latest, block: 5 });
  expect(atAnswersBlock(ROWS, [{ block: 5 }])).toEqual(ROWS);
  expect(atAnswersBlock(timed, [{ block: 5 }])).toEqual(timed);
  expect(atAnswersBlock(latest, [{ block: 5 }, { block: 9 }])).toEqual(latest);
});
