import type { Threshold } from '#trace/rules/rule.ts';
import type { Burst, RuleMatch } from '#trace/rules/ruleFindings.ts';
import { contributionsOf } from './contributions.ts';
import { add, compareDecimals, type Decimal, isNegative, parseDecimal, subtract } from './decimal.ts';
import type { Transaction } from './transactionFields.ts';

/** A rule keeps its matches in memory, and clients choose how many fields end with the same name. */
const MAX_SCOPES = 8;

/** Null unless the threshold is a number of at least 0. A large number must be text, because JSON and YAML may have rounded it. */
export function sumLimit(moreThan: Threshold['moreThan']): Decimal | null {
  const limit =
    typeof moreThan === 'number' && moreThan > Number.MAX_SAFE_INTEGER ? null : parseDecimal(String(moreThan));
  return limit === null || isNegative(limit) ? null : limit;
}

/** What a transaction adds to a rule's sum. Negative amounts are left out, so that a later transaction cannot undo a finding. */
export function amountsOf(transaction: Transaction, sum: string): NonNullable<RuleMatch['summed']> {
  const { items, omitted } = contributionsOf(transaction, { groupBy: [], sum });
  const amounts = items
    .flatMap(({ scope, amount }) =>
      amount === null || isNegative(amount) ? [] : { scope: JSON.stringify(scope), amount },
    )
    .slice(0, MAX_SCOPES);
  return { amounts, isComplete: omitted.size === 0 && items.length > 0 && amounts.length === items.length };
}

/** Yields each window that begins with a match and whose sum is too large. Each scope has its own windows, which do not overlap. */
export function* sumBursts(
  matches: readonly RuleMatch[],
  limit: Threshold['moreThan'],
  window: number,
): Generator<Burst> {
  const moreThan = sumLimit(limit) ?? '0';
  const all = matches.flatMap(
    (match) => match.summed?.amounts.map(({ scope, amount }) => ({ scope, amount, match })) ?? [],
  );
  for (const [scope, own] of Map.groupBy(all, (one) => one.scope)) {
    for (let [first, end, sum] = [0, 0, '0']; first < own.length; ) {
      const until = own[first]!.match.time + window;
      let raised: number | undefined;
      for (let next = own[end]; next !== undefined && next.match.time < until; next = own[++end]) {
        sum = add(sum, next.amount);
        raised ??= compareDecimals(sum, moreThan) > 0 ? next.match.time : undefined;
      }
      if (raised === undefined) {
        sum = subtract(sum, own[first++]!.amount);
      } else {
        yield { scope, raised, sum, matches: own.slice(first, end).map(({ match }) => match) };
        [first, sum] = [end, '0'];
      }
    }
  }
}
