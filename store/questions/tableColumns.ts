import type { ColumnType, TableColumn } from '#ledger/questions/answers.ts';
import { CODE, originOf, POSITION, TRANSACTION_COLUMNS, VERSION_COLUMNS } from '#ledger/questions/cells.ts';
import type { TableName } from '#ledger/questions/question.ts';
import { givenName, type TableDefinition } from '#ledger/questions/savedTable.ts';
import { typeOfValue } from '#ledger/questions/values.ts';
import { columnsBefore, type ColumnSamples, type SeenColumn } from './columnSamples.ts';
import { MAX_COLUMNS } from './limits.ts';

/** In a table with more fields, their names are probably data, so those that only one row has come last. */
const MANY_FIELDS = 100;

/** The type of most sampled values, so that a stray `n/a` does not make a column of amounts a text. */
function typeOf({ values, lists }: SeenColumn): ColumnType {
  const [[type] = ['text' as const]] = [...Map.groupBy(values, typeOfValue)].toSorted(
    ([, a], [, b]) => b.length - a.length,
  );
  return lists.length > 0 ? 'list' : type;
}

/** Too many fields were probably made up at once, so the real ones came before them or after them. */
function listed(all: readonly (readonly [string, SeenColumn])[]) {
  const repeated = all.filter(([name, { isRepeated }]) => isRepeated || name === 'key');
  return repeated.length > MAX_COLUMNS
    ? repeated.toSpliced(MAX_COLUMNS / 2, repeated.length - MAX_COLUMNS)
    : all.slice(0, MAX_COLUMNS);
}

/** The columns of a table, as its rows before some place show them. */
export class TableColumns {
  readonly samples: ReadonlyMap<string, SeenColumn>;
  /** The fields that hold a list. */
  readonly lists: readonly string[];
  /** Those that readers are offered, by name. */
  readonly offered: ReadonlyMap<string, TableColumn>;
  readonly #all: ReadonlyMap<string, TableColumn>;

  constructor(parts: readonly ColumnSamples[], end: number, { of, list }: TableName, definition?: TableDefinition) {
    const seen = [...columnsBefore(parts, end)];
    const isRare = ([name, { isRepeated }]: (typeof seen)[number]) => Number(!isRepeated && name !== 'key');
    const own = new Map(seen.length > MANY_FIELDS ? seen.toSorted((a, b) => isRare(a) - isRare(b)) : seen);
    const elements = columnsBefore((list !== undefined && own.get(list)?.lists) || [], end);
    this.lists = [...own].flatMap(([name, { lists }]) => (lists.length > 0 ? name : []));

    function typed(name: string, type: ColumnType): TableColumn {
      const label = givenName(definition, name);
      return { name, ...(label !== name && !own.has(label) && { label }), type, origin: originOf(name) };
    }
    const fixed = (types: Readonly<Record<string, ColumnType>>) =>
      Object.entries(types).map(([name, type]) => typed(name, type));
    function columnsOf(samples: ReadonlyMap<string, SeenColumn>): Map<string, TableColumn> {
      const sampled = Array.from(samples, ([name, one]) => typed(name, typeOf(one)));
      const fields = sampled.filter(({ origin }) => origin === 'field');
      const ofVersions = () => [
        ...fixed(VERSION_COLUMNS),
        ...fields.map((one) => typed(`before.${one.name}`, one.type)),
        ...fields.filter(({ type }) => type === 'number').map((one) => typed(`difference.${one.name}`, 'number')),
      ];
      const all = [
        ...sampled,
        ...(list === undefined ? [] : [typed(POSITION, 'number')]),
        ...(of === 'invalidCalls' ? [typed(CODE, 'text')] : []),
        ...fixed(TRANSACTION_COLUMNS),
        ...(of === 'versions' ? ofVersions() : []),
      ];
      return new Map(all.map((one) => [one.name, one]));
    }

    const isWhole = Math.max(own.size, elements.size) <= MAX_COLUMNS;
    this.samples = new Map([own, elements].flatMap((some) => listed([...some])));
    this.offered = columnsOf(this.samples);
    this.#all = isWhole ? this.offered : columnsOf(new Map([...own, ...elements]));
  }

  get(name: string): TableColumn | undefined {
    return this.#all.get(name);
  }
}
