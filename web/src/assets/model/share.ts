import type { Decimal } from '#ledger/tables/decimal.ts';

/** An amount's size from 0 to 1, compared with the largest of some amounts. It is rounded, so use it only for drawing. */
export function shareOfLargest(amount: Decimal, amounts: readonly Decimal[]): number {
  const largest = Math.max(0, ...amounts.map(Number));
  return largest === 0 ? 0 : Math.max(0, Number(amount)) / largest;
}
