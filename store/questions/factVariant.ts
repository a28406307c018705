import type { Cell } from '#ledger/questions/cells.ts';
import type { TableName } from '#ledger/questions/question.ts';
import { canonical } from '#ledger/questions/values.ts';
import { OTHER } from '#ledger/tables/recordClusters.ts';
import { topLevelOf } from '#ledger/tables/recordTraits.ts';
import type { TableVariant } from '#ledger/tables/recordVariant.ts';
import type { Match } from '#ledger/tables/selector.ts';
import {
  type KeyTests,
  type Selectable,
  testsOfKey,
  testsOfPrefix,
  testsOfType,
  type Verdict,
} from '#ledger/tables/selectorVerdict.ts';
import { isKeyColumn, type Unknown } from '#ledger/tables/stateRow.ts';
import { MASK } from '#trace/contents/flatten.ts';
import type { ColumnSamples } from './columnSamples.ts';

/** Alike rows. A selector usually takes all of them or none, so that it need not look at each. */
export interface FactVariant {
  readonly number: number;
  readonly of: Exclude<TableName['of'], 'versions'>;
  /** Of the event or function. Absent for rare names among very many, which each row keeps in place of a key. */
  readonly name?: string | undefined;
  /** For the variant of rare names: the names that had a variant from their first row on. */
  readonly otherNames?: ReadonlySet<string> | undefined;
  readonly ofRecords?: TableVariant;
  readonly form?: Match['value'];
  /** Why its values may have more fields than FTL has read. */
  readonly hides: Unknown | null;
  readonly columns: ColumnSamples;
  /** Without the deletions. */
  rows: number;
  isDamaged: boolean;
}

const NO_KEY: KeyTests = {
  hasObjectType: () => false,
  hasPrefix: () => false,
  hasWord: () => false,
  hasKey: () => false,
};

const isNamed = (own: string, name: string, { of }: FactVariant): Verdict =>
  own === name || (of === 'events' && own === MASK && 'masked');

const isIn = (column: string, field: string): boolean => !isKeyColumn(column) && topLevelOf(column) === field;

const isSame = (cell: Cell | undefined, value: string): boolean =>
  typeof cell !== 'object' && canonical(cell ?? '') === canonical(value);

function keyTestsOf({ objectType, prefix, keyForm }: TableVariant): KeyTests {
  return objectType === null
    ? testsOfPrefix(prefix, keyForm?.word)
    : testsOfType(objectType === OTHER ? undefined : objectType);
}

/** All rows of a variant, as a selector sees them. */
export function wholeVariant(variant: FactVariant): Selectable {
  const { name: own, ofRecords, form, hides, columns, rows, isDamaged } = variant;
  return {
    ...(ofRecords === undefined ? NO_KEY : keyTestsOf(ofRecords)),
    hasName: (name) =>
      ofRecords === undefined &&
      (own === undefined ? !variant.otherNames!.has(name) && 'varies' : isNamed(own, name, variant)),
    hasValue: (asked) => asked === form,
    hasField(field) {
      const samples = [...columns.byColumn].filter(([column]) => isIn(column, field));
      if (samples.length === 0 && columns.isComplete) {
        return hides ?? false;
      }
      return samples.some(([, sample]) => sample.rows === rows) || 'varies';
    },
    equals(field, value) {
      const sample = columns.byColumn.get(field);
      if (sample === undefined) {
        return columns.isComplete && !isDamaged ? value === '' : 'varies';
      }
      const isConstant = hides === null && sample.filled === rows && sample.onlyValue !== undefined;
      return isConstant ? isSame(sample.onlyValue, value) : 'varies';
    },
  };
}

export interface FactRow {
  /** For a call or an event, its name if its variant has none. */
  readonly key: string;
  cells(): ReadonlyMap<string, Cell>;
  unknown(column: string): Unknown | null;
}

/** One row, as a selector sees it. */
export function oneRow(variant: FactVariant, row: FactRow): Selectable {
  const { name: own = row.key, ofRecords, form, hides } = variant;
  return {
    ...(ofRecords === undefined ? NO_KEY : testsOfKey(row.key)),
    hasName: (name) => ofRecords === undefined && isNamed(own, name, variant),
    hasValue: (asked) => asked === form,
    hasField: (field) => [...row.cells().keys()].some((column) => isIn(column, field)) || (hides ?? false),
    equals: (field, value) => row.unknown(field) ?? isSame(field === 'key' ? row.key : row.cells().get(field), value),
  };
}
