import { expect, test } from 'vitest';
import { type Draft, finished, freeName, withDateFormula, withoutColumnsOf, withRenamed } from './draft.ts';

const from = { chaincode: 'trade', of: 'records', name: 'order' } as const;
const IS_FREE = { column: 'price', is: 'equals', value: 0 } as const;

test('leaves out unfinished steps, and keeps a zero', () => {
  const draft: Draft = {
    from,
    joins: [{ as: 'other', table: from, on: [{ column: 'key', equals: '' }] }],
    computed: [{ as: 'result', formula: 'add', of: [{ column: 'price' }, { value: '' }] }],
    where: [{ any: [IS_FREE, { column: 'buyer', is: 'equals', other: '' }] }, { column: '', is: 'empty' }],
    groupBy: [{ column: '' }],
    totals: [{ as: 'sum', total: 'sum', column: '' }],
    having: [{ column: 'sum', is: 'filled' }],
    sort: { column: '' },
  };
  expect(finished(draft)).toEqual({ from, where: [IS_FREE] });
});

test('steps follow a renamed total, and become unfinished without their join', () => {
  const draft: Draft = {
    from,
    where: [{ column: 'price', is: 'above', other: ['invoice', 'amount'] }],
    show: ['key', ['invoice', 'amount']],
    sort: { column: 'sum' },
  };
  expect(withRenamed(draft, 'sum', 'average').sort).toEqual({ column: 'average' });
  expect(withoutColumnsOf(draft, 'invoice')).toMatchObject({ where: [{ other: '' }], show: ['key'] });
  expect(freeName('count', ['count', 'count 2'])).toBe('count 3');
});

const minus = (...of: { column: string }[]) =>
  withDateFormula({ as: 'result', formula: 'subtract', of }, (column) => column !== 'price');

test('takes one date minus another for the days from the second to the first', () => {
  const [paid, ordered, price] = [{ column: 'paid' }, { column: 'ordered' }, { column: 'price' }];
  expect(minus(paid, ordered)).toEqual({ as: 'result', formula: 'daysBetween', of: [ordered, paid] });
  expect(minus(paid, price)).toEqual({ as: 'result', formula: 'subtract', of: [paid, price] });
});
