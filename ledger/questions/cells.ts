import { getOrMake } from '#base/getOrMake.ts';
import type { ContentField } from '#trace/contents/flatten.ts';
import { isCutKey, keyParts, unescapedKey } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { mayHideFields } from '../tables/binaryValues.ts';
import { columnOf, isKeyColumn, StateRow, type Unknown } from '../tables/stateRow.ts';
import type { TableColumn } from './answers.ts';

// Divides a record, an event or a call into the cells of a row.

export const TRANSACTION_COLUMNS = {
  'tx.time': 'date',
  'tx.function': 'text',
  'tx.signer': 'text',
  'tx.organization': 'text',
  'tx.block': 'number',
  'tx.id': 'text',
} as const;
/** Only invalid calls have this column. */
export const CODE = 'tx.code';
export const VERSION_COLUMNS = { 'version.change': 'text', 'version.until': 'date' } as const;
/** The element itself. The fields of an element follow after a dot. */
export const ELEMENT = 'element';
export const POSITION = 'list.position';

export function originOf(column: string): TableColumn['origin'] {
  const [, prefix] = /^(before|difference|element)\./.exec(column) ?? [];
  if (prefix !== undefined || column === ELEMENT || column === POSITION) {
    return (prefix ?? 'element') as TableColumn['origin'];
  }
  const isOfVersion = Object.hasOwn(VERSION_COLUMNS, column);
  const isOfTransaction = Object.hasOwn(TRANSACTION_COLUMNS, column) || column === CODE;
  return isKeyColumn(column) ? 'key' : isOfTransaction ? 'transaction' : isOfVersion ? 'version' : 'field';
}

/** A value cannot imitate its key or its signer, because a field with the name of another column gets a prefix. */
function columnOfPath(prefix: string, path: string): string {
  const name = [prefix, path].filter((part) => part !== '').join('.') || 'value';
  return originOf(name) === 'field' ? name : `value.${name}`;
}

/** A scalar, or the fields of an object by their paths. A list inside an element is its JSON. */
export type Element = string | Record<string, string>;
export type Cell = string | Element[];

/** What a row is made of. A call has a part for each argument, whose name is the prefix of its columns. */
export interface RowParts {
  readonly key: string | null;
  readonly values: readonly (readonly [prefix: string, value: ContentValue])[];
}

/** A composite key inside a value is spelt like a key, so that the two can be joined. */
export function spelt(text: string): string {
  return text.includes('\0') ? text.replaceAll('\\', '\\\\').replaceAll('\0', String.raw`\u0000`) : text;
}

/** Chaincodes write an absent value in all these ways. */
const ABSENT = /^(?:null|\[\s*\]|\{\s*\})$/;

const textOf = (text: string): string => (ABSENT.test(text) ? '' : spelt(text));

export const keyCell = (key: string): string => spelt(unescapedKey(key));

const FIRST_POSITION = /\[(\d+)\]/;

/** The list to which a field belongs, and its position there. */
function listOf({ path, place }: ContentField): { readonly path: string; readonly position: number } | null {
  const found = path === place ? null : FIRST_POSITION.exec(place);
  return found && { path: place.slice(0, found.index), position: Number(found[1]) };
}

const pathInList = (path: string, list: string): string => path.slice(list === '' ? 0 : list.length + 1);

/** The column of a field. In a list, it is the list's column and the path inside an element. */
function columnOfField(prefix: string, field: ContentField): string {
  const list = listOf(field)?.path;
  return list === undefined
    ? columnOfPath(prefix, field.path)
    : `${columnOfPath(prefix, list)}.${pathInList(field.path, list)}`;
}

/** The positions among a value's scalars from which a cell is made: one for a field, and some for each field of each element of a list. */
export type CellPlan = number | (readonly (readonly [name: string, positions: readonly number[]])[])[];

/** By column. It depends only on the places of the scalars, so values with the same layout share it. */
export function planOf(prefix: string, scalars: readonly ContentField[]): Map<string, CellPlan> {
  const plans = new Map<string, CellPlan>();
  const lists = new Map<string, (number[] | undefined)[]>();
  scalars.forEach((field, n) => {
    const list = listOf(field);
    if (list === null) {
      plans.set(columnOfPath(prefix, field.path), n);
    } else {
      (getOrMake(lists, list.path, () => [])[list.position] ??= []).push(n);
    }
  });
  for (const [path, elements] of lists) {
    plans.set(
      columnOfPath(prefix, path),
      Array.from(elements, (positions = []) => [...Map.groupBy(positions, (n) => pathInList(scalars[n]!.path, path))]),
    );
  }
  return plans;
}

/** @param texts those of the value's scalars */
export function cellOf(plan: CellPlan, texts: readonly string[]): Cell {
  if (typeof plan === 'number') {
    return textOf(texts[plan]!);
  }
  return plan.map((fields): Element => {
    const byName = fields.map(([name, positions]) => {
      const own = positions.map((n) => textOf(texts[n]!));
      return [name, own.length === 1 ? own[0]! : JSON.stringify(own)] as const;
    });
    return byName.length === 1 && byName[0]![0] === '' ? byName[0]![1] : Object.fromEntries(byName);
  });
}

const COMPOSER_TYPE = /^(?:Asset|Participant|Transaction):(.+)$/s;

/** The cells of the parts of a composite key. Hyperledger Composer refers to a record by another spelling of its key, which gets a cell too. */
export function keyPartCells(key: string): (readonly [column: string, cell: string])[] {
  const parts = keyParts(key);
  const cells = parts?.attributes.map((text, n): readonly [string, string] => [`key.${n + 1}`, keyCell(text)]) ?? [];
  const type = cells.length === 1 ? COMPOSER_TYPE.exec(parts!.objectType)?.[1] : undefined;
  const id = () => encodeURI(cells[0]![1].toWellFormed()).replaceAll('#', '%23');
  return type === undefined ? cells : [...cells, ['key.reference', `resource:${type}#${id()}`]];
}

const NO_WRITER = { txId: '', block: 0, time: '', creator: null };

export const stateRowOf = (key: string, value: ContentValue): StateRow => new StateRow({ key, value, ...NO_WRITER });

/** The cells of a row, and what is unknown about them. */
export class RowCells {
  /** Without the column `key`. */
  readonly cells = new Map<string, Cell>();
  readonly parts: readonly (readonly [prefix: string, row: StateRow])[];
  readonly #key: string;

  constructor({ key, values }: RowParts) {
    this.#key = key ?? '';
    this.parts = values.map(([prefix, value]) => [prefix, stateRowOf(this.#key, value)]);
    keyPartCells(this.#key).forEach(([column, cell]) => this.cells.set(column, cell));
    this.parts.forEach(([prefix, row]) => this.#add(prefix, row));
  }

  #add(prefix: string, row: StateRow): void {
    if (row.scalars.length === 0) {
      this.cells.set(columnOfPath(prefix, ''), row.unknown('value') === null ? spelt(row.cell('value')[0] ?? '') : '');
    }
    // A mask is no value. As a text, it would count as an element of the list that it replaced.
    const texts = row.scalars.map(({ text, masked }) => (masked ? '' : text));
    planOf(prefix, row.scalars).forEach((plan, column) => this.cells.set(column, cellOf(plan, texts)));
  }

  /** Whether `unknown` can return a reason for any column. */
  get isDamaged(): boolean {
    return (
      isCutKey(this.#key) ||
      this.parts.some(
        ([, row]) =>
          row.unknown() !== null ||
          mayHideFields(row.entry.value, 'any') ||
          row.scalars.some(({ isUnread }) => isUnread),
      )
    );
  }

  /**
   * Why the ledger may have something else in a column.
   * @param isWhole false if the column is a list of which only the number of elements matters
   */
  unknown(column: string, isWhole = true): Unknown | null {
    if (isKeyColumn(column)) {
      return isCutKey(this.#key) ? 'cut' : null;
    }
    const [prefix, row] = this.parts.find(([name]) => name === '' || `${column}.`.startsWith(`${name}.`)) ?? [];
    if (row === undefined) {
      return null;
    }
    const path = prefix === '' ? column : column.slice(prefix!.length + 1) || 'value';
    // The reasons of a row's fields go by its own names, which have the prefix `value.` in other cases.
    const names = [columnOf(path), ...(path.startsWith('value.') ? [path.slice('value.'.length)] : [])];
    const found = row.scalars.filter((field) => `${columnOfField(prefix!, field)}.`.startsWith(`${column}.`));
    const isPresent = (name: string) => row.fields.has(name);
    const asked = [
      ...(names.some(isPresent) ? names.filter(isPresent) : names),
      ...new Set((isWhole ? found : []).map((one) => columnOf(one.path))),
    ];
    const reason = asked.map((name) => row.unknown(name)).find((one) => one !== null);
    // The row takes a field with another spelling for this one, which may still follow after the cut.
    if (reason === undefined && found.length === 0 && row.entry.value.cut) {
      return 'cut';
    }
    // Protobuf leaves out a zero, so without its schema, an absent field is unknown.
    return reason ?? (!this.cells.has(column) && row.isGuessed(path) ? 'numbered' : null);
  }
}
