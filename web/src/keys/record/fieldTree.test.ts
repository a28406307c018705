import { expect, it } from 'vitest';
import type { ContentValue } from '#trace/record/contents.ts';
import { type Branch, type FieldNode, fieldTree, isBranch, tableColumns } from './fieldTree.ts';

const treeOf = (text: string, more: Partial<ContentValue> = {}) =>
  fieldTree({ form: 'json', text, size: text.length, ...more })!;

const drawn = (node: FieldNode): string =>
  isBranch(node)
    ? `(${node.members.map((one) => `${one.name}=${drawn(one.node)}`).join(' ')}${node.isCut ? ' …' : ''})`
    : node.isMasked
      ? 'masked'
      : node.text;

it.each([
  [
    '{"a":{"b":[1,[2,{"c":3}]]},"n":12345678901234567890123}',
    '(a=(b=(0=1 1=(0=2 1=(c=3)))) n=12345678901234567890123)',
  ],
  ['{"a.b":1,"a":{"b":2},"[0]":[3],"x":4,"x":5}', '(a.b=1 a=(b=2) [0]=(0=3) x=4 x=5)'],
  ['[{"a":[]},{"a":{}}]', '(0=(a=[]) 1=(a={}))'],
])('nests the fields of %s', (json, shown) => {
  expect(drawn(treeOf(json))).toBe(shown);
});

it('marks a masked field and a list that was cut', () => {
  expect(drawn(treeOf('{"a":"***","b":"***"}', { masked: ['a'] }))).toBe('(a=masked b=***)');
  expect(drawn(treeOf('{"a":[1],"b":[2,3,4', { form: 'text', cut: true }))).toBe('(a=(0=1) b=(0=2 1=3 …))');
});

it('has no tree for a value without fields', () => {
  expect([treeOf('{}'), treeOf('17', { form: 'text' })]).toEqual([null, null]);
});

it('makes a table only of objects with the same plain fields', () => {
  const lists: Branch[] = ['[{"a":1,"b":2},{"a":3,"b":4}]', '[{"a":1},{"b":2}]', '[{"a":[1]}]'].map((one) =>
    treeOf(one),
  );
  expect(lists.map(tableColumns)).toEqual([['a', 'b'], null, null]);
});
