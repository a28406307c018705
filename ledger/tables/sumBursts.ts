import { hash } from 'node:crypto';
import { getOrMake } from '#base/getOrMake.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import { isSameKey, type KeyRead } from '#trace/keys/keySet.ts';
import type { Threshold } from '#trace/rules/rule.ts';
import type { Burst, RuleAmount, RuleMatch, SummedRecord } from '#trace/rules/ruleFindings.ts';
import { contributionsOf, type RecordWrite } from './contributions.ts';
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
 * @param onRecord gets the write behind each record, because a match keeps only a hash of its key
 */
export function amountsOf(
  transaction: Transaction,
  sum: string,
  reads: readonly KeyRead[] = [],
  select?: ValueSelection,
  onRecord?: (write: RecordWrite, record: SummedRecord) => void,
): NonNullable<RuleMatch['summed']> {
  const { items, records, omitted, unselected } = contributionsOf(transaction, { groupBy: [], sum, select });
  const added = items.filter(({ amount }) => amount !== null && !isNegative(amount)).slice(0, MAX_SCOPES);
  const amounts = added.flatMap((item): RuleAmount[] => {
    const scope = JSON.stringify(item.scope);
    const own = records.filter((write) => JSON.stringify(write.items[0]!.scope) === scope);
    // Amounts that offset each other within one transaction stay together.
    const apart = own.some((write) => isNegative(write.items[0]!.amount!)) ? [] : own.slice(0, MAX_RECORDS);
    // Different keys can look the same once they are cut.
    const parts = apart
      .filter(({ key }) => !isCutKey(key))
      .map((write) => {
        const record = recordOf(write, reads);
        onRecord?.(write, record);
        return { scope, amount: write.items[0]!.amount!, record };
      });
    const rest = parts.reduce((left, { amount }) => subtract(left, amount), item.amount!);
    return parts.length > 0 && rest === '0' ? parts : [...parts, { scope, amount: rest }];
  });
  return { amounts, isComplete: omitted.size === 0 && items.length + unselected > 0 && added.length === items.length };
}

function recordOf({ id, formerId, chaincode, key }: RecordWrite, reads: readonly KeyRead[]): SummedRecord {
  const own = hash('sha256', id, 'base64');
  if (formerId !== undefined) {
    return { id: own, formerId: hash('sha256', formerId, 'base64'), isNew: false };
  }
  return {
    id: own,
    isNew: reads.some((read) => read.version === null && isSameKey(read, { namespace: chaincode, key })),
  };
}

/**
 * Prepares the matches of all clients for `sumBursts`. Each record gets an ID for its whole life, and an amount that only repeats the
 * record's last one is left out. So a later change of a status does not count the price again, neither for another client nor on another day.
 * @returns also the number of records whose earlier amount is unknown
 */
export function withRecords(
  matches: readonly RuleMatch[],
  everyWrite: boolean,
): { readonly matches: RuleMatch[]; readonly unknown: number } {
  const latest = new Map<string, { readonly life: string; readonly amount: Decimal }>();
  const amounts = new Map<RuleMatch, RuleAmount[]>();
  let [lives, unknown] = [0, 0];
  for (const match of matches.toSorted(inLedgerOrder)) {
    const own = (match.summed?.amounts ?? []).flatMap((part): RuleAmount[] => {
      const { record, amount } = part;
      if (record === undefined) {
        return [part];
      }
      const known = record.isNew ? undefined : latest.get(record.formerId ?? record.id);
      const [life, before] = known === undefined ? [String(lives++), record.before] : [known.life, known.amount];
      latest.delete(record.formerId ?? record.id);
      latest.set(record.id, { life, amount });
      unknown += Number(before === null);
      const isRepeat = typeof before === 'string' && compareDecimals(before, amount) === 0;
      return isRepeat && !everyWrite ? [] : [{ ...part, record: { ...record, id: life } }];
    });
    amounts.set(match, own);
  }
  const counted = (match: RuleMatch) =>
    match.summed === undefined ? match : { ...match, summed: { ...match.summed, amounts: amounts.get(match)! } };
  return { matches: matches.map(counted), unknown };
}

const inLedgerOrder = ({ block: a }: RuleMatch, { block: b }: RuleMatch) =>
  (a?.number ?? 0) - (b?.number ?? 0) || (a?.index ?? 0) - (b?.index ?? 0);

/**
 * Yields each window that begins with a match and whose sum is too large. Each scope has its own windows, which do not overlap.
 * @param matches from `withRecords`
 */
export function* sumBursts(
  matches: readonly RuleMatch[],
  limit: Threshold['moreThan'],
  window: number,
  everyWrite = false,
): Generator<Burst> {
  const moreThan = sumLimit(limit) ?? '0';
  const all = matches.flatMap((match) =>
    Array.from(
      Map.groupBy(match.summed?.amounts ?? [], ({ scope }) => scope),
      ([scope, parts]) => ({ scope, parts, match }),
    ),
  );
  for (const [scope, own] of Map.groupBy(all, (one) => one.scope)) {
    for (let [first, end, sums] = [0, 0, new WindowSums()]; first < own.length; ) {
      const until = own[first]!.match.time + window;
      let raised: number | undefined;
      for (let next = own[end]; next !== undefined && next.match.time < until; next = own[++end]) {
        next.parts.forEach((part) => sums.enter(part));
        raised ??= compareDecimals(everyWrite ? sums.all : sums.once, moreThan) > 0 ? next.match.time : undefined;
      }
      if (raised === undefined) {
        own[first++]!.parts.forEach((part) => sums.leave(part));
      } else {
        const { all: sum, once: sumOnce } = sums;
        const burst = own.slice(first, end).map(({ match }) => match);
        yield { scope, raised, sum, ...(sumOnce !== sum && { sumOnce }), matches: burst };
        [first, sums] = [end, new WindowSums()];
      }
    }
  }
}

/** The sums of a sliding window. Amounts leave it in the order in which they entered. */
class WindowSums {
  all: Decimal = '0';
  /** Counts each record with its highest amount, so that a later write cannot undo a finding. */
  once: Decimal = '0';
  /** For each record, the amounts that no later amount exceeds. The highest is the first. */
  readonly #peaks = new Map<string, RuleAmount[]>();

  enter(part: RuleAmount): void {
    this.all = add(this.all, part.amount);
    this.#change(part, part.amount, (peaks) => {
      while (peaks.length > 0 && compareDecimals(peaks.at(-1)!.amount, part.amount) <= 0) {
        peaks.pop();
      }
      peaks.push(part);
    });
  }

  leave(part: RuleAmount): void {
    this.all = subtract(this.all, part.amount);
    this.#change(part, subtract('0', part.amount), (peaks) => void (peaks[0] === part && peaks.shift()));
  }

  /** @param plain the change of the sum if the amount belongs to no record */
  #change({ record }: RuleAmount, plain: Decimal, update: (peaks: RuleAmount[]) => void): void {
    if (record === undefined) {
      this.once = add(this.once, plain);
      return;
    }
    const peaks = getOrMake(this.#peaks, record.id, () => []);
    const before = peaks[0]?.amount ?? '0';
    update(peaks);
    this.once = add(this.once, subtract(peaks[0]?.amount ?? '0', before));
  }
}
