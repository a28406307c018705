const MIN_PREFIX_LENGTH = 3;

/**
 * Returns the known value that is most similar to the given text. Ignores case and punctuation, and allows one or two different letters. A
 * prefix is enough if it matches only one value.
 */
export function nearest(given: string, known: readonly string[]): string | undefined {
  const asked = plain(given.slice(0, 64));
  if (asked === '') {
    return undefined;
  }
  const distances = known.map((one) => [one, distance(asked, plain(one.slice(0, 128)))] as const);
  const [best] = distances.toSorted(([, a], [, b]) => a - b);
  if (best !== undefined && best[1] <= Math.min(2, Math.floor(asked.length / 3))) {
    return best[0];
  }
  const longer = known.filter((one) => plain(one).startsWith(asked));
  return asked.length >= MIN_PREFIX_LENGTH && longer.length === 1 ? longer[0] : undefined;
}

const plain = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\d]/gu, '');

/** Levenshtein distance, in which two swapped neighbours count as one mistake. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, at) => at);
  let before = row;
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const exchanged = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? (before[j - 2] as number) + 1 : Infinity;
      next.push(Math.min(exchanged, swapped, (row[j] as number) + 1, (next[j - 1] as number) + 1));
    }
    [before, row] = [row, next];
  }
  return row[b.length] as number;
}
