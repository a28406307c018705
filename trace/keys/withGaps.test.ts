import { expect, it } from 'vitest';
import { withGaps } from './withGaps.ts';

const entry = (block: number, outcome: string) => ({ block, index: 0, outcome });

it('places missing blocks between the failed attempts around them, and other gaps below the later version', () => {
  const items = [entry(12, 'applied'), entry(9, 'unknown'), entry(7, 'failed')] as const;
  const between = { after: { block: 1, index: 0 }, before: items[0] };
  const gaps = [
    { kind: 'attempts', after: null, before: null },
    { kind: 'blocks', firstBlock: 8, lastBlock: 8, ...between },
    { kind: 'blocks', firstBlock: 2, lastBlock: 3, ...between },
    { kind: 'unvalidated', ...between },
  ] as const;
  expect(withGaps({ items, gaps })).toEqual([gaps[0], items[0], gaps[3], items[1], gaps[1], items[2], gaps[2]]);
});
