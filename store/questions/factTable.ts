import { getOrMake } from '#base/getOrMake.ts';
import type { ColumnType, PlacedTable, TableColumn } from '#ledger/questions/answers.ts';
import { CODE, ELEMENT, originOf, POSITION, TRANSACTION_COLUMNS, VERSION_COLUMNS } from '#ledger/questions/cells.ts';
import { typeOfValue } from '#ledger/questions/values.ts';
import { addOmissions, type Omission } from '#ledger/tables/omission.ts';
import { POSITIONS } from '../core/keyUses.ts';
import { startOf } from '../ledgerIndex/indexDatabase.ts';
import { type FactDatabase, IN_PIECE, literal, nameLiteral } from './factDatabase.ts';
import type { ColumnSample, FactSource, Variant } from './factSource.ts';
import { unknownName } from './unknownName.ts';

/** The part of a source that a request is about. */
export interface SourceView {
  readonly source: FactSource;
  readonly block: number;
  /** Why the source may lack rows up to that block. */
  readonly omissions: readonly Omission[];
  /** Limits the view to these rows of the facts. */
  readonly rows?: readonly number[];
}

type Samples = ReadonlyMap<string, readonly ColumnSample[]>;

function joinSamples(all: readonly ReadonlyMap<string, ColumnSample>[]): Samples {
  const joined = new Map<string, ColumnSample[]>();
  all.forEach((samples) => samples.forEach((sample, name) => getOrMake(joined, name, () => []).push(sample)));
  return joined;
}

/** The type of most sampled values, so that a stray `n/a` does not make a column of amounts a text. */
function typeOf(samples: readonly ColumnSample[]): ColumnType {
  const byType = Map.groupBy(
    samples.flatMap(({ values }) => [...values]),
    typeOfValue,
  );
  const [[type] = ['text' as const]] = [...byType].toSorted(([, a], [, b]) => b.length - a.length);
  return samples.some(({ elements }) => elements !== null) ? 'list' : type;
}

const typed = (name: string, type: ColumnType): TableColumn => ({ name, type, origin: originOf(name) });

const numbersOf = (variants: readonly Variant[]): string => variants.map(({ number }) => number).join();

/**
 * One table as users see it. Its SQL calls a fact `fact`, its transaction `tx`, an element `item`, and the neighbouring versions of its key
 * `earlier` and `later`.
 */
export class FactTable {
  readonly name: PlacedTable;
  readonly columns: ReadonlyMap<string, TableColumn>;
  readonly samples: Samples;
  readonly #db: FactDatabase;
  readonly #view: SourceView;
  readonly #variants: readonly Variant[];
  #laterSql: string | undefined;

  /** @throws QuestionRefusal if the source has no such table */
  constructor(db: FactDatabase, view: SourceView, name: PlacedTable) {
    [this.#db, this.#view, this.name] = [db, view, name];
    const tables = view.source.tables(name.of);
    this.#variants = tables.get(name.name) ?? unknownName('table', name.name, [...tables.keys()], view.omissions);
    const own = joinSamples(this.#variants.map(({ columns }) => columns));
    this.samples = name.list === undefined ? own : new Map([...own, ...this.#elementSamples(own, name.list)]);
    const fixed = (types: Readonly<Record<string, ColumnType>>) =>
      Object.entries(types).map(([text, type]) => typed(text, type));
    const sampled = Array.from(this.samples, ([text, samples]) => typed(text, typeOf(samples)));
    const fields = sampled.filter(({ origin }) => origin === 'field');
    const ofVersions = [
      ...fixed(VERSION_COLUMNS),
      ...fields.map((one) => typed(`before.${one.name}`, one.type)),
      ...fields.filter(({ type }) => type === 'number').map((one) => typed(`difference.${one.name}`, 'number')),
    ];
    const all = [
      ...sampled,
      ...(name.list === undefined ? [] : [typed(POSITION, 'number')]),
      ...(name.of === 'invalidCalls' ? [typed(CODE, 'text')] : []),
      ...fixed(TRANSACTION_COLUMNS),
      ...(name.of === 'versions' ? ofVersions : []),
    ];
    this.columns = new Map(all.map((one) => [one.name, one]));
  }

  #elementSamples(own: Samples, list: string): Samples {
    const listsIn = (name: string) => own.get(name)?.flatMap(({ elements }) => elements ?? []) ?? [];
    if (listsIn(list).length === 0) {
      unknownName(
        'list',
        list,
        [...own.keys()].filter((name) => listsIn(name).length > 0),
        this.#view.omissions,
      );
    }
    return joinSamples(listsIn(list));
  }

  /** @throws QuestionRefusal */
  column(name: string): TableColumn {
    return this.columns.get(name) ?? unknownName('column', name, [...this.columns.keys()], this.#view.omissions);
  }

  /** Why rows may be missing or outdated. @param matchedOn the columns of a join that keeps rows without a match */
  omissions(withHistory = false, matchedOn?: readonly string[]): Omission[] {
    const { source, omissions } = this.#view;
    const { list } = this.name;
    const rowsOf = (variants: readonly Variant[]) =>
      `FROM ${source.facts} AS fact WHERE ${this.#selection(variants, withHistory)}`;
    const unsorted = source.mayBelongTo(this.name);
    // Keys that were cut look like one key, and an unknown list has an unknown number of rows.
    const ofRows = this.#db.apart(() => {
      for (const column of (list === undefined ? ['key'] : ['key', list]).filter((one) => source.mayBeUnknown(one))) {
        const unknown = `SELECT 1 ${rowsOf(this.#variants)} AND fact.damaged NOT NULL AND NOT ${this.#isKnown('fact', column, false)}`;
        this.#db.scratchInPieces(`${unknown} AND ${IN_PIECE}`, source.facts);
      }
      // An object in the place of the list has no elements, although it may stand for one.
      if (list !== undefined && this.samples.keys().some((name) => name.startsWith(`${list}.`))) {
        const isObject = `${this.#objectCell('fact', list)} <> ''`;
        const unknown = `SELECT ${this.#unknownShape('fact')} ${rowsOf(this.#variants)} AND ${isObject}`;
        this.#db.scratchInPieces(`${unknown} AND ${IN_PIECE}`, source.facts);
      }
      return this.#db.omissions;
    });
    // The kinds are a guess, so a match may be among the siblings that have the same columns.
    const couldMatch = ({ columns }: Variant) =>
      matchedOn?.every((name) => columns.has(originOf(name) === 'element' ? list! : name));
    const similar = source.siblingsOf(this.name).filter((one) => !unsorted.includes(one) && couldMatch(one));
    const ofKinds = [...unsorted, ...similar].map((one) => ({
      kind: similar.includes(one) ? ('other_kind' as const) : (one.unknownKind ?? ('binary' as const)),
      count: this.#db.number(`SELECT count(*) ${rowsOf([one])}`),
    }));
    return addOmissions(
      omissions,
      ofRows,
      ofKinds.filter((one) => one.count > 0),
    );
  }

  /** The SQL for the rows, with the given columns as `c0`, `c1` and so on. @param withHistory records are given in all their versions */
  select(columns: readonly string[], withHistory = false): string {
    const { facts, transactions } = this.#view.source;
    const cells = columns.map((name, n) => `, ${this.#cell(name)} AS c${n}`).join('');
    const period = withHistory
      ? ', tx.block_time AS since, later.place AS until_place, later_tx.block_time AS until'
      : '';
    const { list } = this.name;
    // SQLite leaves out an outer join on a unique key if no column of it is used.
    return `SELECT fact.place AS place${period}${cells} FROM ${facts} AS fact
      ${list === undefined ? '' : `CROSS JOIN json_each(fact.cells, ${this.#view.source.pathOf(list)}) AS item`}
      LEFT JOIN ${transactions} AS tx ON tx.place = fact.place
      LEFT JOIN ${facts} AS earlier ON earlier.rowid = fact.earlier
      LEFT JOIN ${facts} AS later ON later.rowid = ${this.#later}
      LEFT JOIN ${transactions} AS later_tx ON later_tx.place = later.place
      WHERE ${this.#selection(this.#variants, withHistory)}`;
  }

  /** Which facts belong to the table, or may do so, and its columns. Later facts can change this for earlier blocks too. */
  get layout(): string {
    const unsorted = this.#view.source.mayBelongTo(this.name).map(({ number, unknownKind }) => [number, unknownKind]);
    return JSON.stringify([numbersOf(this.#variants), unsorted, [...this.columns.values()]]);
  }

  /** The name of the table with its facts. */
  get facts(): string {
    return this.#view.source.facts;
  }

  /** The SQL for a column of the transaction at a place. */
  transactionAt(place: string, column: 'id' | 'block_time'): string {
    return `(SELECT ${column} FROM ${this.#view.source.transactions} WHERE place = ${place})`;
  }

  get #end(): number {
    return startOf(this.#view.block + 1);
  }

  get #later(): string {
    return (this.#laterSql ??= this.#view.source.laterSql('fact.rowid', this.#end));
  }

  #selection(variants: readonly Variant[], withHistory: boolean): string {
    const ofRecords =
      this.name.of === 'records' ? ['NOT fact.is_deletion', ...(withHistory ? [] : [`${this.#later} IS NULL`])] : [];
    const { rows } = this.#view;
    return [
      ...(rows === undefined ? [] : [`fact.rowid IN (${rows.join()})`]),
      `fact.variant IN (${numbersOf(variants)})`,
      `fact.place < ${this.#end}`,
      ...ofRecords,
    ].join(' AND ');
  }

  #isKnown(row: string, column: string, isWhole = true): string {
    const id = `${this.#view.source.number}, ${row}.rowid`;
    return `(${row}.damaged IS NULL OR is_known(${id}, ${row}.damaged, ${nameLiteral(column)}, ${Number(isWhole)}))`;
  }

  #ifKnown(row: string, column: string, cell: string): string {
    return this.#view.source.mayBeUnknown(column) ? `CASE WHEN ${this.#isKnown(row, column)} THEN ${cell} END` : cell;
  }

  #field(row: string, column: string): string {
    const { source } = this.#view;
    const cell =
      column === 'key'
        ? `${row}.key`
        : `coalesce(${row}.cells ->> ${source.pathOf(column)}, ${this.#objectCell(row, column)})`;
    // A row that has a list where others have an object has no single value for a field of that object.
    const isInList = [...this.columns.values()]
      .filter(({ name, type, origin }) => origin === 'field' && type === 'list' && column.startsWith(`${name}.`))
      .map(({ name }) => `json_type(${row}.cells, ${source.pathOf(name)}) IS 'array'`)
      .join(' OR ');
    return this.#ifKnown(row, column, isInList === '' ? cell : `iif(${isInList}, ${this.#unknownShape(row)}, ${cell})`);
  }

  /** The JSON of the object that a row has in a column, or the empty text. */
  #objectCell(row: string, column: string): string {
    const inner = originOf(column) === 'field' ? this.#view.source.membersIn(column) : [];
    return inner.length === 0 ? `''` : `object_cell(json(${row}.cells), ${literal(JSON.stringify(inner))})`;
  }

  #unknownShape(row: string): string {
    return `unknown_shape(${this.#view.source.number}, ${row}.rowid)`;
  }

  #cell(column: string): string {
    const { origin } = this.column(column);
    const field = column.slice(column.indexOf('.') + 1);
    const ifEarlierKnown = (sql: string) =>
      `CASE WHEN fact.earlier IS NULL THEN unknown_earlier(${this.#view.source.number}, fact.rowid) ELSE ${sql} END`;
    switch (origin) {
      case 'key':
      case 'field':
        return this.#field('fact', column);
      case 'element':
        return this.#elementCell(column, field);
      case 'before':
        return ifEarlierKnown(this.#field('earlier', field));
      case 'difference':
        // An amount that appears or disappears changes by its whole value, so the differences of a record add up to its amount.
        return ifEarlierKnown(`difference(${this.#field('fact', field)}, ${this.#field('earlier', field)})`);
      case 'version':
        return column === 'version.until'
          ? `iif(later.place IS NULL, '', later_tx.time)`
          : `iif(fact.is_deletion, 'deleted', ${ifEarlierKnown(`iif(earlier.is_deletion IS 0, 'changed', 'created')`)})`;
      default:
        return TRANSACTION_CELLS[column as keyof typeof TRANSACTION_CELLS];
    }
  }

  #elementCell(column: string, field: string): string {
    const list = this.name.list!;
    if (column === POSITION) {
      // A value that is not a list counts as a list of one element.
      return `CAST(coalesce(item.key, 0) + 1 AS TEXT)`;
    }
    const isObject = `item.type = 'object'`;
    const [path, cell] =
      column === ELEMENT
        ? [list, 'item.value']
        : [`${list}.${field}`, `iif(${isObject}, member(item.value, ${nameLiteral(field)}), '')`];
    return this.#ifKnown('fact', path, cell);
  }
}

const TRANSACTION_CELLS: Readonly<Record<keyof typeof TRANSACTION_COLUMNS | typeof CODE, string>> = {
  [CODE]: 'tx.code',
  'tx.time': 'tx.time',
  'tx.function': 'tx.called',
  'tx.signer': 'tx.signer',
  'tx.organization': `nullif(substr(tx.signer, 1, instr(tx.signer, '/') - 1), '')`,
  'tx.block': `CAST(fact.place / ${POSITIONS} AS TEXT)`,
  'tx.id': 'tx.id',
};
