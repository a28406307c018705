import { hash } from 'node:crypto';
import { isSameKey, type KeyRead } from '#trace/keys/keySet.ts';
import type { Threshold } from '#trace/rules/rule.ts';
import type { Burst, RuleAmount, RuleMatch } from '#trace/rules/ruleFindings.ts';
import { contributionsOf } from './contributions.ts';
import { add, compareDecimals, type Decimal, isNegative, parseDecimal, subtract } from './decimal.ts';
import type { ValueSelection } from './selectedValues.ts';
import type { Transaction } from './transactionFields.ts';

/** A rule keeps its matches in memory, and clients choose how many fields end with the same name. */
const MAX_SCOPES = 8;
/** For the same reason, the further writes of a transaction count as if they were all new records. */
const MAX_RECORDS = 16;

/** Null unless the threshold is a number of at least 0. A large number must be text, because JSON and YAML may have rounded it. */
export function sumLimit(moreThan: Threshold['moreThan']): Decimal | null {
  const limit =
    typeof moreThan === 'number' && moreThan > Number.MAX_SAFE_INTEGER ? null : parseDecimal(String(moreThan));
  return limit === null || isNegative(limit) ? null : limit;
}

/**
 * What a transaction adds to a rule's sum. Negative amounts are left out, so that a later transaction cannot undo a finding.
 * @param reads the keys that it read, which show whether it created a key
 */
export function amountsOf(
  transaction: Transaction,
  sum: string,
  reads: readonly KeyRead[] = [],
  select?: ValueSelection,
): NonNullable<RuleMatch['summed']> {
  const { items, records, omitted, unselected } = contributionsOf(transaction, { groupBy: [], sum, select });
  const added = items.filter(({ amount }) => amount !== null && !isNegative(amount)).slice(0, MAX_SCOPES);
  const amounts = added.flatMap((item): RuleAmount[] => {
    const scope = JSON.stringify(item.scope);
    const own = records.filter((write) => JSON.stringify(write.items[0]!.scope) === scope);
    // Amounts that offset each other within one transaction stay together.
    const apart = own.some((write) => isNegative(write.items[0]!.amount!)) ? [] : own.slice(0, MAX_RECORDS);
    const parts = apart.map(({ id, chaincode, key, items: [written] }) => {
      const isNew = reads.some((read) => read.version === null && isSameKey(read, { namespace: chaincode, key }));
      return { scope, amount: written!.amount!, record: { id: hash('sha256', id, 'base64'), isNew } };
    });
    const rest = parts.reduce((left, { amount }) => subtract(left, amount), item.amount!);
    return parts.length > 0 && rest === '0' ? parts : [...parts, { scope, amount: rest }];
  });
  return { amounts, isComplete: omitted.size === 0 && items.length + unselected > 0 && added.length === items.length };
}

/**
 * Yields each window that begins with a match and whose sum is too large. Each scope has its own windows, which do not overlap. Every write
 * counts, because otherwise a client could stay below the threshold by reusing a key.
 */
export function* sumBursts(
  matches: readonly RuleMatch[],
  limit: Threshold['moreThan'],
  window: number,
): Generator<Burst> {
  const moreThan = sumLimit(limit) ?? '0';
  const all = matches.flatMap((match) =>
    Array.from(
      Map.groupBy(match.summed?.amounts ?? [], ({ scope }) => scope),
      ([scope, parts]) => ({ scope, parts, amount: totalOf(parts), match }),
    ),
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
        const burst = own.slice(first, end);
        const sumOnce = totalOf(lastOfEachRecord(burst.toSorted(inLedgerOrder).flatMap(({ parts }) => parts)));
        yield { scope, raised, sum, ...(sumOnce !== sum && { sumOnce }), matches: burst.map(({ match }) => match) };
        [first, sum] = [end, '0'];
      }
    }
  }
}

const totalOf = (parts: readonly RuleAmount[]): Decimal => parts.reduce((all, { amount }) => add(all, amount), '0');

const inLedgerOrder = ({ match: { block: a } }: { match: RuleMatch }, { match: { block: b } }: { match: RuleMatch }) =>
  (a?.number ?? 0) - (b?.number ?? 0) || (a?.index ?? 0) - (b?.index ?? 0);

function lastOfEachRecord(parts: readonly RuleAmount[]): RuleAmount[] {
  const rewritten = new Set<string>();
  return parts.toReversed().filter(({ record }) => {
    if (record === undefined) {
      return true;
    }
    const isLast = !rewritten.has(record.id);
    if (record.isNew) {
      rewritten.delete(record.id);
    } else {
      rewritten.add(record.id);
    }
    return isLast;
  });
}
