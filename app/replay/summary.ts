import { getOrMake } from '#base/getOrMake.ts';
import { type Difference, OTHERWISE } from './differences.ts';
import type { ReplayResult } from './result.ts';
import { allDifferences, example, headline, placeText, skipText, VARIES } from './resultText.ts';
import { AFTER_DIFFERENCE } from './skipReasons.ts';

type Counts = Record<ReplayResult['result'], number>;

interface Group {
  calls: number;
  /** The first difference of the group, with the change that all its differences share. */
  difference: Difference;
  readonly txId: string;
}

interface OfFunction {
  readonly counts: Counts;
  readonly groups: Map<string, Group>;
  readonly skips: Map<string, number>;
}

/** These limits bound the memory, because clients choose the names of functions, and JSON may have a field for each asset. */
const MAX_FUNCTIONS = 1000;
const MAX_GROUPS = 200;
const MAX_SHOWN_GROUPS = 10;

const noCounts = (): Counts => ({ same: 0, differs: 0, skipped: 0 });
const sum = ({ same, differs, skipped }: Counts): number => same + differs + skipped;

/** Groups results by function and field. */
export class Summary {
  readonly counts = noCounts();
  readonly #functions = new Map<string, OfFunction>();
  #unexplained = 0;

  get total(): number {
    return sum(this.counts);
  }

  add(result: ReplayResult): void {
    const given = result.function || '(no function name)';
    const name = this.#functions.has(given) || this.#functions.size < MAX_FUNCTIONS ? given : '(further functions)';
    const { counts, groups, skips } = getOrMake(this.#functions, name, () => ({
      counts: noCounts(),
      groups: new Map<string, Group>(),
      skips: new Map<string, number>(),
    }));
    counts[result.result]++;
    this.counts[result.result]++;
    this.#unexplained += Number(AFTER_DIFFERENCE.has(result.reason));
    if (result.result === 'skipped') {
      skips.set(skipText(result), (skips.get(skipText(result)) ?? 0) + 1);
    }
    for (const [id, found] of Map.groupBy(allDifferences(result), groupOf)) {
      const difference = found[0]!;
      const group = groups.get(id) ?? { calls: 0, difference, txId: result.txId };
      group.calls++;
      if (found.some(({ change }) => change !== group.difference.change)) {
        group.difference = { ...group.difference, change: OTHERWISE };
      }
      if (groups.size < MAX_GROUPS) {
        groups.set(id, group);
      }
    }
  }

  /** Functions with differences come last, where the reader looks. The caller escapes the lines. */
  lines(): string[] {
    const functions = [...this.#functions].toSorted(
      ([a, one], [b, other]) =>
        Math.sign(one.counts.differs) - Math.sign(other.counts.differs) || a.localeCompare(b, 'en'),
    );
    const { same, differs, skipped } = this.counts;
    return [
      ...functions.flatMap(([name, one]) => functionLines(name, one)),
      '',
      `${this.total} ${this.total === 1 ? 'transaction' : 'transactions'}: ${same} same, ${differs} ${verb(differs)}, ${skipped} skipped.`,
      ...(this.#unexplained > 0
        ? [
            `${this.#unexplained} of the skipped transactions gave a different result. The cause may be missing input or a change in the chaincode.`,
          ]
        : []),
      ...(differs > 0 ? ['Add --tx ID to see the steps of a transaction.'] : []),
    ];
  }
}

const row = (calls: number, text: string): string => `${String(calls).padStart(7)}  ${text}`;
const verb = (count: number): string => (count === 1 ? 'differs' : 'differ');

/** Returns the key of a difference's group. Added and missing values get groups of their own, but fields of JSON do not. */
function groupOf(one: Difference): string {
  const isKind = one.change === VARIES || (one.field === undefined && ['is new', 'is missing'].includes(one.change));
  return `${one.part} ${headline({ ...one, change: isKind ? one.change : '' })}`;
}

function functionLines(name: string, { counts, groups, skips }: OfFunction): string[] {
  const sorted = [...groups.values()].toSorted(
    (a, b) => Number(b.difference.change === VARIES) - Number(a.difference.change === VARIES) || b.calls - a.calls,
  );
  const [first] = sorted;
  const of = `of ${sum(counts)}`;
  const verdict =
    first !== undefined
      ? `${counts.differs} ${of} ${verb(counts.differs)}, ${headline(first.difference)}`
      : counts.same > 0
        ? `${counts.same} ${of} same`
        : `${counts.skipped} ${of} skipped`;
  return [
    `${name}: ${verdict}`,
    ...sorted
      .slice(0, MAX_SHOWN_GROUPS)
      .map(({ calls, difference: one, txId }) =>
        row(calls, `${headline(one)}${placeText(one)}, as in ${txId.slice(0, 8)}  ${example(one, 80)}`.trimEnd()),
      ),
    ...(sorted.length > MAX_SHOWN_GROUPS ? [`${' '.repeat(9)}and further fields, which --json lists`] : []),
    ...Array.from(skips, ([text, calls]) => row(calls, `skipped: ${text}`)),
  ];
}
