import { expect, it } from 'vitest';
import type { ContentValue } from '../record/contents.ts';
import { changeLine, fieldChanges, type Side } from './difference.ts';

const json = (text: string, more: Partial<ContentValue> = {}): ContentValue => ({
  form: 'json',
  text,
  size: text.length,
  ...more,
});
const text = (content: string, more: Partial<ContentValue> = {}) => json(content, { form: 'text', ...more });
const MASKED = json('{"Name":"***","Age":3}', { masked: ['Name'] });
const CUT = text('{"a":', { cut: true, size: 9000 });

it.each<[string, Side, Side, string]>([
  ['a changed field', json('{"Owner":"Max","Value":3}'), json('{"Value":3,"Owner":"Zoe"}'), 'Owner: Max → Zoe'],
  ['added and removed fields', json('{"a":[1]}'), json('{"b":{"c":""}}'), 'b.c: (none) → "", a[0]: 1 → (none)'],
  [
    'a list that was emptied',
    json('{"a":[{"b":1,"c":2},3]}'),
    json('{"a":[]}'),
    'a: (2 entries) → [], a[0].b: 1 → (none), a[0].c: 2 → (none), a[1]: 3 → (none)',
  ],
  ['the first entry of a list', json('{"a":[]}'), json('{"a":[1]}'), 'a[0]: (none) → 1, a: [] → (1 entry)'],
  ['null that became an object', json('{"a":null}'), json('{"a":{"b":1}}'), 'a.b: (none) → 1, a: null → (1 entry)'],
  ['a new empty list', json('{"ab":[1]}'), json('{"ab":[1],"a":[]}'), 'a: (none) → []'],
  ['a number that became a string', json('{"a":5}'), json('{"a":"5"}'), 'a: 5 → "5"'],
  [
    'numbers too large for a double',
    json('[9007199254740992]'),
    json('[9007199254740993]'),
    '[0]: 9007199254740992 → 9007199254740993',
  ],
  ['a repeated name', json('{"a":1,"a":2}'), json('{"a":1,"a":3}'), 'a (2): 2 → 3'],
  ['reordered fields', json('{"a":1,"b":2}'), json('{"b":2,"a":1}'), 'same fields, written differently'],
  [
    'the leading fields of cut JSON, without taking the others as removed',
    json('{"Owner":"Max","Size":12,"Colour":"red"}'),
    text('{"Owner":"Zoe","New":true,"Size":1', { cut: true }),
    'Owner: Max → Zoe, New: (none) → true (cut, more may have changed)',
  ],
  ['equal values', text('7'), text('7'), 'unchanged'],
  ['equal masks without calling them unchanged', MASKED, MASKED, 'no change outside the masked fields'],
  [
    'equal beginnings without calling them unchanged',
    CUT,
    CUT,
    '{"a":… (cut, 9000 bytes in all) → {"a":… (cut, 9000 bytes in all)',
  ],
  ['bytes', text(''), json('00ff', { form: 'bytes', size: 2 }), '(empty) → 0x00ff (2 bytes)'],
  ['a new key', null, text('7'), '7'],
  ['a deletion', text('7'), null, 'deleted'],
])('describes %s in one line', (_name, before, after, line) => {
  expect(changeLine(before, after)).toBe(line);
});

it('marks only the masked side of a field whose mask was added later', () => {
  expect(fieldChanges(json('{"Name":"Max","Age":3}'), MASKED)).toEqual([
    { place: 'Name', kind: 'masked', before: 'Max', after: '***', masked: ['after'] },
    { place: 'Age', kind: 'same', before: '3', after: '3' },
  ]);
});

it('does not report a field as added when the earlier value is unknown', () => {
  expect(fieldChanges(undefined, json('{"a":1}'))).toBeNull();
});
