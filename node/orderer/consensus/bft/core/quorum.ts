/** How many of this many consenters may be faulty. */
export function faultsOf(count: number): number {
  return Math.floor((count - 1) / 3);
}

/** The smallest size at which any two sets of consenters share an honest one. */
export function quorumOf(count: number): number {
  return Math.ceil((count + faultsOf(count) + 1) / 2);
}

/** The highest number that at least `count` of the values reach, or 0. */
export function reachedBy(count: number, values: Iterable<number>): number {
  return [...values].toSorted((a, b) => b - a)[count - 1] ?? 0;
}
