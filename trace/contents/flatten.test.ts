import { assert, dictionary, jsonValue, nat, property, stringMatching } from 'fast-check';
import { expect, test } from 'vitest';
import { flatten, isCutField, scalarsOf } from './flatten.ts';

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
  expect(flatten({ form: 'text', text: '12', size: 5, cut: true })).toEqual([
    { path: '', place: '', text: '12', cut: 'text' },
  ]);
});

const cutValue = (text: string) => ({ form: 'text', text, size: text.length + 1, cut: true }) as const;
const leading = (text: string) =>
  flatten(cutValue(text)).map((one) => (one.cut === 'text' ? 'text' : `${one.place}=${one.text}${one.cut ? '…' : ''}`));

test.each([
  ['{"a":1,"b":"xy', ['a=1']],
  ['{"a":1,"b":"xy"', ['a=1', 'b=xy']],
  ['{"a":1,"b":"xy\\"', ['a=1']],
  ['{"a":1,"b":12', ['a=1']],
  ['{"a":1,"b"', ['a=1']],
  [' {"a":{"b":[1,2],"c":true,"d":{"e":', ['a.b[0]=1', 'a.b[1]=2', 'a.c=true']],
  ['{"a":1,"b":[{"n":1},{"n":2,"m":', ['a=1', 'b[0].n=1…']],
  ['{"a":1,"b":[', ['a=1']],
  ['[1,2,3', ['[0]=1…', '[1]=2…']],
  ['{"a":"x', ['text']],
  ['[INFO] started, [1', ['text']],
  ['{a:1,b:2,', ['text']],
  ['{"a":1}\n{"a":2,', ['text']],
])('reads only the complete leading fields of the cut value %s', (text, expected) => {
  expect(leading(text)).toEqual(expected);
});

test('gives a path as whole only if the cut value has all its fields, wherever the cut is', () => {
  assert(
    property(dictionary(stringMatching(/^[a-z]{1,3}$/), jsonValue({ maxDepth: 4 })), nat(), (value, position) => {
      const json = JSON.stringify(value);
      const cut = cutValue(json.slice(0, position % json.length));
      const [all, kept] = [fields(json), flatten(cut).filter((one) => one.cut !== 'text')];
      expect(all.slice(0, kept.length)).toEqual(kept.map((one) => Object.assign({}, one, { cut: undefined })));
      for (const [path, own] of Map.groupBy(kept, (one) => one.path)) {
        expect(isCutField(cut, own) || own.length === all.filter((one) => one.path === path).length).toBe(true);
      }
    }),
  );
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
