import { quantile as quantileOrNull } from '#base/quantile.ts';

/** The thresholds of the checks assume the method `lower`. Returns zero if there are no values. */
export const quantile = (values: readonly number[], share: number): number =>
  quantileOrNull(values, share, 'lower') ?? 0;

export const median = (values: readonly number[]): number => quantile(values, 0.5);

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Returns zero if there are no items. */
export const shareOf = <T>(items: readonly T[], holds: (item: T) => boolean): number =>
  items.filter(holds).length / Math.max(1, items.length);

export function tally<Value>(values: readonly (Value | null | undefined)[]): Map<Value, number> {
  const counts = new Map<Value, number>();
  for (const value of values) {
    if (value !== null && value !== undefined) {
      counts.set(value, (counts.get(value) ?? 0) + 1);
    }
  }
  return counts;
}

/** A fault in one place also delays a few unrelated calls, so the threshold is below 100%. */
export const NEARLY_ALL = 0.8;

/** The values that at least this share of the items have, the most frequent first. */
export function commonValues<T, Value>(
  items: readonly T[],
  valuesOf: (item: T) => readonly (Value | null | undefined)[],
  share = NEARLY_ALL,
): Value[] {
  // Use a plain loop, because with 100,000 items `flatMap` with a set for each item would take several times as long.
  const all: (Value | null | undefined)[] = [];
  for (const item of items) {
    const values = valuesOf(item);
    (values.length > 1 ? [...new Set(values)] : values).forEach((value) => all.push(value));
  }
  return [...tally(all)]
    .filter(([, count]) => count >= share * items.length)
    .toSorted((a, b) => b[1] - a[1])
    .map(([value]) => value);
}
