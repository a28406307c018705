import { mentionsKind, wordsIn } from '#ledger/related/namedAfter.ts';
import type { FactTable } from './factTable.ts';

// Finds the columns on which a join may be suggested, from their sampled values.

export interface SampledColumn {
  readonly table: FactTable;
  readonly column: string;
  readonly values: ReadonlySet<string>;
}

/** A column by which other records can name a record. */
export interface Identifier extends SampledColumn {
  /** Its own name, and those of the fields that repeat it. */
  readonly names: readonly string[];
}

const repeats = (a: SampledColumn, b: SampledColumn): boolean => a.values.symmetricDifference(b.values).size === 0;

/** Whether a field has what follows the prefix of a key, as `"id": 7` has for `ORDER_7`. */
const endsKeys = (field: SampledColumn, key: SampledColumn): boolean =>
  field.values.size === key.values.size &&
  field.values.values().every((value) => key.values.values().some((whole) => whole.endsWith(value)));

/** A field that only repeats the key of its own record is left out, because it would double each suggestion. */
export function joinColumns(table: FactTable): { readonly identifiers: Identifier[]; readonly all: SampledColumn[] } {
  const sampled = Array.from(table.samples, ([column, { values }]) => ({
    table,
    column,
    values: new Set(values),
  })).filter(({ column, values }) => values.size > 0 && ['text', 'number'].includes(table.column(column).type));
  const { keys = [], fields = [] } = Object.groupBy(sampled, ({ column }) =>
    table.column(column).origin === 'key' ? 'keys' : 'fields',
  );
  const others = fields.filter((field) => !keys.some((key) => repeats(field, key)));
  const ids = others.filter((field) => keys.some((key) => key.column === 'key' && endsKeys(field, key)));
  const identifiers = Array.from([...keys, ...ids], (one) => ({
    ...one,
    names: fields.filter((field) => repeats(field, one)).map(({ column }) => column),
  }));
  return { identifiers, all: [...keys, ...others] };
}

/**
 * Whether equal values are evidence that a column names these records. Small numbers are equal by chance, so a column of numbers must also
 * be named after the kind, as `farm_id` is after `Farmer`, or after its identifier. Every kind may have an `id`, so that name is not enough.
 */
export function mayName({ table, column }: SampledColumn, target: Identifier): boolean {
  return (
    table.column(column).type === 'text' ||
    (wordsIn(column).length > 1 && target.names.includes(column)) ||
    mentionsKind(column, target.table.name.name)
  );
}
