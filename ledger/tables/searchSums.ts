import { compareText } from '#base/compareText.ts';
import { contributionsOf, type Grouping } from './contributions.ts';
import { fieldValue, type Names } from './fieldValue.ts';
import { GroupedSums } from './groupedSums.ts';
import type { OmissionKind } from './omission.ts';
import type { Sums, SumScope } from './sumAnswers.ts';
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

  constructor(grouping: Grouping, isValidOnly: boolean) {
    this.#grouping = grouping;
    this.#isValidOnly = isValidOnly;
  }

  add(transaction: Transaction): void {
    const { code, block } = transaction.trace;
    const { items, omitted } = contributionsOf(transaction, this.#grouping);
    const isLeftOut = this.#isValidOnly && code !== 'VALID';
    if (items.length === 0 && omitted.size === 0) {
      this.#counts.withoutField += Number(!isLeftOut);
    } else if (isLeftOut && code === null && block !== null) {
      this.#omit('unvalidated');
    } else if (isLeftOut) {
      this.#counts.notValid += Number(code !== null && items.length > 0);
    } else {
      omitted.forEach((kind) => this.#omit(kind));
      const kept = items.filter(({ scope, values, amount }) =>
        this.#sums.add([JSON.stringify(scope), ...values], amount),
      );
      this.#counts.counted += Number(kept.length > 0);
      this.#counts.notValid += Number(kept.length > 0 && code !== 'VALID');
    }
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
      tables: listed.map(({ scope, groups }) =>
        Object.assign(JSON.parse(scope) as SumScope, {
          groups: groups.slice(0, limit).map((group) => ({
            values: group.key.slice(1).map((text) => (text === null ? null : fieldValue(text, names))),
            count: group.count,
            sum: group.sum,
          })),
          moreGroups: Math.max(0, groups.length - limit),
        }),
      ),
      isValidOnly: this.#isValidOnly,
      ...this.#counts,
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
