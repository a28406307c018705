import { expect, it } from 'vitest';
import { BoundedMap } from './boundedMap.ts';

it('evicts the least recently set entry, and can be rebuilt from its entries', () => {
  const map = new BoundedMap<string, number>(2, [
    ['z', 0],
    ['a', 1],
    ['b', 2],
  ]);
  expect([map.size, map.has('z'), map.get('a'), map.get('b')]).toEqual([2, false, 1, 2]);
  map.set('a', 3);
  map.set('c', 4);
  expect(map.entries()).toEqual([
    ['a', 3],
    ['c', 4],
  ]);
  expect([map.delete('a'), map.delete('a'), map.size]).toEqual([true, false, 1]);
  map.clear();
  expect(map.entries()).toEqual([]);
});

it('evicts in order over many insertions, also after it was cleared', () => {
  const map = new BoundedMap<number, number>(3);
  for (let n = 0; n < 100; n++) {
    map.set(n, n);
    if (n === 50) {
      map.clear();
    }
  }
  expect(map.entries().map(([key]) => key)).toEqual([97, 98, 99]);
});
