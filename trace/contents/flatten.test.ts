import { assert, jsonValue, property } from 'fast-check';
import { expect, test } from 'vitest';
import { flatten, scalarsOf } from './flatten.ts';

const fields = (text: string, masked: string[] = []) => flatten({ form: 'json', text, size: text.length, masked });

test('flattens JSON into fields, each with a path that omits array indexes and a place that includes them', () => {
  expect(fields('{"a": {"b":"x\\"y"}, "items":[{"price":"2.5"},{"price":3}], "none":[ ]}')).toEqual([
    { path: 'a.b', place: 'a.b', text: 'x"y' },
    { path: 'items.price', place: 'items[0].price', text: '2.5', number: 2.5 },
    { path: 'items.price', place: 'items[1].price', text: '3', number: 3 },
    { path: 'none', place: 'none', text: '[ ]' },
  ]);
});

test('keeps all digits of a large number, and both members of a repeated name', () => {
  expect(fields('{"n":12345678901234567891,"n":1}').map(({ text }) => text)).toEqual(['12345678901234567891', '1']);
});

test('distinguishes a masked field from a field whose real value is the same stars', () => {
  expect(fields('{"a":"***","b":"***"}', ['a']).map(({ masked }) => masked)).toEqual([true, undefined]);
});

test('gives no numeric value for truncated text', () => {
  expect(flatten({ form: 'text', text: '12', size: 5, cut: true })).toEqual([{ path: '', place: '', text: '12' }]);
});

test('scans JSON that is nested 50,000 levels deep', () => {
  expect(fields(`${'['.repeat(50_000)}1${']'.repeat(50_000)}`)).toHaveLength(1);
});

const leavesOf = (value: unknown): unknown[] =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0
    ? Object.values(value).flatMap(leavesOf)
    : [value];

test('finds the same scalars in any JSON as JSON.parse', () => {
  assert(
    property(jsonValue({ maxDepth: 5 }), (value) => {
      const json = JSON.stringify(value, null, 1);
      const found = scalarsOf(json).map(({ start, end }) => JSON.parse(json.slice(start, end)) as unknown);
      expect(found).toEqual(leavesOf(JSON.parse(json)));
    }),
  );
});
