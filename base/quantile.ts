import { quickselect } from './quickselect.ts';

/**
 * A quantile is always one of the values. These rules choose its position among `count` sorted values when it falls between two of them.
 * `lower` and `higher` are NumPy's methods of the same names.
 */
const RANKS = {
  /** The lowest value that at least this share of the values does not exceed. */
  nearestRank: (count: number, share: number) => Math.max(0, Math.ceil(count * share) - 1),
  lower: (count: number, share: number) => Math.floor((count - 1) * share),
  higher: (count: number, share: number) => Math.ceil((count - 1) * share),
};

export type QuantileMethod = keyof typeof RANKS;

/**
 * Returns one quantile for each share, or an empty list if there are no values. Reorders the values.
 * @param shares from 0 to 1, in ascending order
 */
export function quantilesInPlace(
  values: Float64Array,
  shares: readonly number[],
  method: QuantileMethod = 'nearestRank',
): number[] {
  let previous = 0;
  return (values.length === 0 ? [] : shares).map((share) => {
    const rank = RANKS[method](values.length, share);
    // The previous selection has moved all lower values to the front.
    quickselect(values, rank, previous);
    previous = rank;
    return values[rank]!;
  });
}

/** Returns null if there are no values. */
export const quantile = (values: readonly number[], share: number, method?: QuantileMethod): number | null =>
  quantilesInPlace(new Float64Array(values), [share], method)[0] ?? null;

/** Of two middle values, returns the lower unless the method is `higher`. Returns null if there are no values. */
export const median = (values: readonly number[], method?: QuantileMethod): number | null =>
  quantile(values, 0.5, method);

/** Like `median`, for values that each occur `count` times. */
export function weightedMedian(values: readonly { readonly value: number; readonly count: number }[]): number | null {
  const half = values.reduce((total, { count }) => total + count, 0) / 2;
  let passed = 0;
  return values.toSorted((a, b) => a.value - b.value).find(({ count }) => (passed += count) >= half)?.value ?? null;
}
