import { expect, it } from 'vitest';
import { leadingUpTo } from './undos.ts';

it('finds the updates before a page, up to the first pause of an hour', () => {
  const all = [200, 190, 140, 90, 30, 20].map((minute) => ({ millis: minute * 60_000 }));
  expect(leadingUpTo(all[1], all)).toEqual([all[2], all[3]]);
  expect(leadingUpTo(all[3], all)).toEqual([]);
  expect(leadingUpTo(all[4], all)).toEqual([all[5]]);
  expect(leadingUpTo(undefined, all)).toEqual([]);
});
