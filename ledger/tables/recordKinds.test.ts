import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { kindLabel, MAX_KINDS, MAX_KINDS_OF_SHAPE, RecordKinds } from './recordKinds.ts';
import { StateRow } from './stateRow.ts';

type Records = readonly (readonly [key: string, value: object | string])[];

/** The count of each kind, after checking that each record gets the kind in which it was counted. */
function kindsOf(records: Records): Record<string, number> {
  const rows = records.map(([key, given]) => {
    const value =
      typeof given === 'string'
        ? ({ form: 'text', text: given } as const)
        : ({ form: 'json', text: JSON.stringify(given) } as const);
    return new StateRow({ key, value: { ...value, size: 9 }, txId: 'aa', block: 1, time: '', creator: null });
  });
  const kinds = new RecordKinds();
  rows.forEach((row) => kinds.add(row));
  const counts = Object.fromEntries(kinds.list().map(({ name, count }) => [name, count]));
  const assigned = Map.groupBy(rows, (row) => kinds.of(row));
  expect(Object.fromEntries(assigned.entries().map(([name, own]) => [name, own.length]))).toEqual(counts);
  return counts;
}

const hash = (text: string) => createHash('sha256').update(text).digest('hex');
const some = (count: number, make: (n: number) => Records[number]): Records =>
  Array.from({ length: count }, (_, n) => make(n));
const hashed = (count: number, value: (n: number) => object) =>
  some(count, (n) => [hash(JSON.stringify([n, value(n)])), value(n)]);

it('joins numbered object types, and divides no object type by its shapes', () => {
  const shards = some(40, (n) => [compositeKey(`entry_${n}`, ['a']), n % 2 === 0 ? { from: 1 } : { to: 1 }]);
  expect(kindsOf([...shards, [compositeKey('all', ['a']), {}]])).toEqual({ entry: 40, 'all-2': 1 });
});

it('keeps one kind despite optional fields, and a status that goes together with them', () => {
  const steps = [{ step: 'new' }, { step: 'paid', payer: 'ann' }, { step: 'refused', reason: 'late' }];
  const order = (n: number) => ({ id: n, buyer: `b${n}`, price: n, ...steps[n % 3] });
  expect(kindsOf(hashed(30, order))).toEqual({ 'id+buyer+price': 30 });
  expect(kindsOf(some(30, (n) => [`ORDER${n}`, order(n)]))).toEqual({ ORDER: 30 });
});

it('tells alike shapes apart by the field that names the other kinds', () => {
  const records = [
    ...hashed(4, (n) => ({ t: 'car', id: n, owner: 'ann', colour: 'red', seats: n })),
    ...hashed(3, (n) => ({ t: 'van', id: n, owner: 'ann', colour: 'red', load: n })),
    ...hashed(2, (n) => ({ t: 'fine', id: n, amount: n, place: `p${n}` })),
    ...hashed(2, (n) => ({ t: 'driver', id: n, born: n, licence: n })),
  ];
  expect(kindsOf(records)).toEqual({ car: 4, van: 3, fine: 2, driver: 2 });
});

it('trusts the prefixes more than a field that is constant by chance', () => {
  const records = [
    ...some(4, (n) => [`order:${n}`, { unit: 'EUR', buyer: n, price: n }]),
    ...some(3, (n) => [`fee:${n}`, { unit: 'EUR', rate: n, since: n }]),
    ...some(2, (n) => [`loan:${n}`, { unit: 'USD', bank: n, term: n }]),
  ];
  expect(kindsOf(records)).toEqual({ order: 4, fee: 3, loan: 2 });
});

it('does not connect two kinds through a small shape that both contain', () => {
  const records = [
    ...hashed(3, (id) => ({ id, a: 1, b: 1 })),
    ...hashed(2, (id) => ({ id, c: 1, d: 1 })),
    ...hashed(1, (id) => ({ id })),
  ];
  expect(kindsOf(records)).toEqual({ 'id+a+b': 4, 'id+c+d': 2 });
});

it('divides plain values by the prefixes that are labels', () => {
  const records = ['balance_ann', 'balance_bob', 'nonce_ann', 'nonce_bob', 'name', 'supply'].map(
    (key) => [key, '5'] as const,
  );
  expect(kindsOf(records)).toEqual({ balance: 2, nonce: 2, values: 2 });
});

it('takes many prefixes of one shape for data', () => {
  expect(kindsOf(some(60, (n) => [`${String.fromCodePoint(103 + (n % 20))}-${n}`, { size: n }]))).toEqual({ size: 60 });
});

it('limits the kinds if data is used as the names of fields or as object types', () => {
  const records = [
    ...hashed(3000, (n) => ({ [`f${n}`]: 1 })),
    ...some(900, (n) => [compositeKey(`t${n % 300}x`, [`${n}`]), 'v']),
  ];
  expect(Object.keys(kindsOf(records)).length).toBeLessThanOrEqual(MAX_KINDS + MAX_KINDS_OF_SHAPE + 1);
});

it('labels a single key without its value', () => {
  const keys = [compositeKey('tx_12', ['a']), 'order:a7', 'CAR12', 'alice', `abcd1234-${hash('a')}`];
  expect(keys.map(kindLabel)).toEqual(['tx', 'order', 'CAR', null, null]);
});
