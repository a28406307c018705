import { expect, it } from 'vitest';
import { compareLedger, type Ledger, spareOrganizations } from './comparisons.ts';

const ledger = (height: number, at = 0, hash = 'a', isTrusted = false): Ledger => ({
  isTrusted,
  tips: [{ at, height, hash }],
});
const behind = (own: Ledger, ...others: Ledger[]) => compareLedger(own.tips, [own, ...others])[0]!.behind;

it('calls a node behind only if others had the blocks well before it was asked', () => {
  expect(behind(ledger(5, 6999), ledger(8), ledger(8))).toBe(0);
  expect(behind(ledger(5, 7000), ledger(8), ledger(8))).toBe(3);
});

it('believes the height of a single node only if it is trusted', () => {
  expect(behind(ledger(5, 9000), ledger(1000), ledger(5))).toBe(0);
  expect(behind(ledger(5, 9000), ledger(6, 0, 'a', true))).toBe(1);
});

it.each([
  [['a'], ['unknown']],
  [
    ['a', 'b'],
    ['failed', 'failed'],
  ],
  [
    ['a', 'a', 'b'],
    ['ok', 'ok', 'failed'],
  ],
])('judges the hashes %j as %j', (hashes, outcomes) => {
  const all = hashes.map((hash) => ledger(5, 0, hash));
  expect(all.map(({ tips }) => compareLedger(tips, all)[1]!.outcome)).toEqual(outcomes);
});

it('counts the organisations that can fail in the worst case', () => {
  const msps = ['C', 'A', 'B', 'E', 'D'];
  expect(spareOrganizations(msps, (lost) => lost.length <= 2)).toBe(2);
  expect(spareOrganizations(msps, (lost) => !lost.includes('E'))).toBe(0);
  expect(spareOrganizations(msps, () => false)).toBe(-1);
});
