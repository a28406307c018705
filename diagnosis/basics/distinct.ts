/** Returns the IDs, sorted and without duplicates. */
export const uniqueIds = (ids: Iterable<string | null>): string[] =>
  [...new Set(ids)].filter((id) => id !== null).toSorted();

/** Returns the common value, or null if the values differ. */
export const theOnly = <T>(values: readonly T[]): T | null => (new Set(values).size === 1 ? values[0]! : null);
