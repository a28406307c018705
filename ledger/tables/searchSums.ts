import { compareText } from '#base/compareText.ts';
import { type Contribution, contributionsOf, type Grouping, type RecordWrite } from './contributions.ts';
import { fieldValue, type Names } from './fieldValue.ts';
import { type Group, GroupedSums, type Tally } from './groupedSums.ts';
import type { OmissionKind } from './omission.ts';
import type { Sums, SumScope, SumTable } from './sumAnswers.ts';
import type { Transaction } from './transactionFields.ts';

/** Clients choose the names of events and fields, and so the number of tables. */
const MAX_TABLES = 100;

/** Groups the transactions of a search, and keeps count of all that it leaves out. */
export class SearchSums {
  readonly #grouping: Grouping;
  readonly #isValidOnly: boolean;
  readonly #sums = new GroupedSums();
  readonly #omitted = new Map<OmissionKind, number>();
  readonly #counts = { counted: 0, notValid: 0, withoutField: 0 };
  #unselected = 0;

  constructor(grouping: Grouping, isValidOnly: boolean) {
    this.#grouping = grouping;
    this.#isValidOnly = isValidOnly;
  }

  /** Returns the records that the transaction wrote into the sums. Only a valid transaction writes any. */
  add(transaction: Transaction): readonly RecordWrite[] {
    const { code, block } = transaction.trace;
    const { items, records, omitted, unselected } = contributionsOf(transaction, this.#grouping);
    const isLeftOut = this.#isValidOnly && code !== 'VALID';
    this.#unselected += isLeftOut ? 0 : unselected;
    if (items.length === 0 && omitted.size === 0) {
      this.#counts.withoutField += Number(!isLeftOut && unselected === 0);
    } else if (isLeftOut && code === null && block !== null) {
      this.#omit('unvalidated');
    } else if (isLeftOut) {
      this.#counts.notValid += Number(code !== null && items.length > 0);
    } else {
      omitted.forEach((kind) => this.#omit(kind));
      const kept = items.filter((item) => this.#sums.add(groupKeyOf(item), item.amount));
      this.#counts.counted += Number(kept.length > 0);
      this.#counts.notValid += Number(kept.length > 0 && code !== 'VALID');
    }
    return code === 'VALID' ? records : [];
  }

  tallyOf(item: Contribution): Tally | undefined {
    return this.#sums.tallyOf(groupKeyOf(item));
  }

  /** The table with the most transactions comes first. @param limit the number of listed groups in each table */
  result(names: Names, limit = Infinity): Sums {
    const { groupBy, sum } = this.#grouping;
    const all = this.#sums.groups();
    const tables = Array.from(
      Map.groupBy(all, ({ key }) => key[0] as string),
      ([scope, groups]) => ({ scope, groups, size: groups.reduce((total, { count }) => total + count, 0) }),
    ).toSorted((a, b) => b.size - a.size || compareText(a.scope, b.scope));
    const listed = limit === Infinity ? tables : tables.slice(0, MAX_TABLES);
    const reached = this.#sums.isFull ? all.length : listed.length < tables.length ? MAX_TABLES : null;
    return {
      groupBy: [...groupBy],
      sum,
      tables: listed.map(({ scope, groups }) => tableOf(JSON.parse(scope) as SumScope, groups, names, limit)),
      isValidOnly: this.#isValidOnly,
      ...this.#counts,
      ...(this.#unselected > 0 && { unselected: this.#unselected }),
      omissions: [
        ...Array.from(this.#omitted, ([kind, count]) => ({ kind, count })),
        ...(reached === null ? [] : [{ kind: 'limit', count: reached } as const]),
      ],
    };
  }

  #omit(kind: OmissionKind): void {
    this.#omitted.set(kind, (this.#omitted.get(kind) ?? 0) + 1);
  }
}

const groupKeyOf = ({ scope, values }: Contribution): Group['key'] => [JSON.stringify(scope), ...values];

function tableOf(scope: SumScope, groups: readonly Group[], names: Names, limit: number): SumTable {
  const hasRepeats = groups.some(({ sumOnce }) => sumOnce !== undefined);
  return {
    ...scope,
    groups: groups.slice(0, limit).map(({ key, count, sum, sumOnce = sum ?? '0' }) => {
      const values = key.slice(1).map((text) => (text === null ? null : fieldValue(text, names)));
      return hasRepeats ? { values, count, sum, sumOnce } : { values, count, sum };
    }),
    moreGroups: Math.max(0, groups.length - limit),
  };
}
