import { countUntil } from '#base/countUntil.ts';

/**
 * Finds the most times that never run backwards, and returns their positions. Several such chains can be equally long. `latest` has the
 * latest times of them all, and `earliest` the earliest, so both agree wherever there is no choice.
 */
export function longestChains(times: readonly number[]): { readonly latest: number[]; readonly earliest: number[] } {
  const upTo = chainLengths(times);
  const from = chainLengths(times.map((time) => -time).toReversed()).toReversed();
  const length = upTo.reduce((most, one) => Math.max(most, one), 0);
  const [latest, earliest] = [Array.from({ length }, () => -1), Array.from({ length }, () => -1)];
  for (const [at, step] of upTo.entries()) {
    // The candidates for one step of the chain come in descending order of time.
    if (step + from[at]! - 1 === length) {
      latest[step - 1] = latest[step - 1] === -1 ? at : latest[step - 1]!;
      earliest[step - 1] = at;
    }
  }
  return { latest, earliest };
}

/** For each time, the length of the longest chain that ends with it. */
function chainLengths(times: readonly number[]): number[] {
  /** For each length, the earliest time with which such a chain ends. */
  const ends: number[] = [];
  return times.map((time) => {
    const at = (ends.at(-1) ?? time) <= time ? ends.length : countUntil(ends, (end) => end <= time);
    ends[at] = time;
    return at + 1;
  });
}
