import { expect, test } from 'vitest';
import type { Comparison } from '#ledger/questions/question.ts';
import { allOf, anyOf, conditionsOf, constant, equalsAny, neverHolds, not, only } from './logic.ts';

const ZOE: Comparison = { column: 'owner', is: 'equals', value: 'Zoe' };
const DEAR: Comparison = { column: 'price', is: 'above', value: '100' };
const SOLD: Comparison = { column: 'buyer', is: 'filled' };

test('turns alternatives of several conditions into conditions with alternatives', () => {
  expect(conditionsOf(anyOf([allOf([only(ZOE), only(DEAR)]), only(SOLD)])!)).toEqual([
    { any: [ZOE, SOLD] },
    { any: [DEAR, SOLD] },
  ]);
});

test('keeps the rows without a value when it negates an order', () => {
  expect(conditionsOf(not(anyOf([only(ZOE), only(DEAR)]))!)).toEqual([
    { ...ZOE, is: 'differs' },
    {
      any: [
        { ...DEAR, is: 'atMost' },
        { column: 'price', is: 'empty' },
      ],
    },
  ]);
});

test('folds constants, and gives up on what a question cannot express', () => {
  expect(anyOf([constant(false), only(ZOE)])).toEqual(only(ZOE));
  expect(anyOf([constant(true), only(ZOE)])).toEqual(constant(true));
  expect([neverHolds(not(constant(true))), not(constant(false))]).toEqual([true, constant(true)]);
  expect(anyOf([only(ZOE), null])).toBeNull();
  expect(not(only({ column: 'key', is: 'startsWith', value: 'lot' }))).toBeNull();
  expect(
    equalsAny(
      'key',
      Array.from({ length: 21 }, (_, n) => `lot${n}`),
    ),
  ).toBeNull();
});
