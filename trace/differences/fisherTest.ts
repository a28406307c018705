/** How many members of a group have a property. */
export interface Proportion {
  readonly count: number;
  readonly of: number;
}

const LOG_FACTORIALS = [0];

function logFactorial(n: number): number {
  for (let next = LOG_FACTORIALS.length; next <= n; next++) {
    LOG_FACTORIALS.push(LOG_FACTORIALS[next - 1]! + Math.log(next));
  }
  return LOG_FACTORIALS[n]!;
}

const logChoose = (n: number, k: number): number => logFactorial(n) - logFactorial(k) - logFactorial(n - k);

/**
 * Fisher's exact test, one-sided: the probability that the first group has this many or more, if the property has nothing to do with the
 * groups. All numbers are whole.
 */
export function chanceOfAtLeast(first: Proportion, second: Proportion): number {
  const having = first.count + second.count;
  const logAll = logChoose(first.of + second.of, having);
  let chance = 0;
  for (let count = first.count; count <= Math.min(first.of, having); count++) {
    chance += Math.exp(logChoose(first.of, count) + logChoose(second.of, having - count) - logAll);
  }
  return Math.min(1, chance);
}
