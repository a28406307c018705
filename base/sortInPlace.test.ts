import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sortInPlace } from './sortInPlace.ts';

const byKey = (a: { key: number }, b: { key: number }) => a.key - b.key;

test('sorts short and long lists as the built-in stable sort does', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(5), { maxLength: 40, size: 'max' }), (keys) => {
      const list = keys.map((key, place) => ({ key, place }));
      expect(sortInPlace([...list], byKey)).toEqual(list.toSorted(byKey));
    }),
  );
});
