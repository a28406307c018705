import type { PlacedTable, TableColumn } from '#ledger/questions/answers.ts';
import { CODE, ELEMENT, originOf, POSITION, type TRANSACTION_COLUMNS } from '#ledger/questions/cells.ts';
import { definitionOf, namedColumn, type TableDefinition } from '#ledger/questions/savedTable.ts';
import { addOmissions, type Omission } from '#ledger/tables/omission.ts';
import { type Selector, selectorId } from '#ledger/tables/selector.ts';
import { POSITIONS } from '../core/keyUses.ts';
import { startOf } from '../ledgerIndex/indexDatabase.ts';
import type { SeenColumn } from './columnSamples.ts';
import { type FactDatabase, IN_PIECE, nameLiteral } from './factDatabase.ts';
import { leftOutRows } from './leftOutRows.ts';
import { type Selection, selectionOf } from './selection.ts';
import { offeredTables, selectorNamed, type SourceView } from './sourceTables.ts';
import { TableColumns } from './tableColumns.ts';
import { unknownName } from './unknownName.ts';

/**
 * One table as users see it. Its SQL calls a fact `fact`, its transaction `tx`, an element `item`, and the neighbouring versions of its key
 * `earlier` and `later`. Nothing about it depends on the rows after the block of its view, except that it knows the names of their columns.
 */
export class FactTable {
  readonly name: PlacedTable & { readonly select: Selector };
  /** What users have saved about it. */
  readonly definition: TableDefinition | undefined;
  readonly #db: FactDatabase;
  readonly #view: SourceView;
  readonly #selection: Selection;
  readonly #columns: TableColumns;
  #laterColumns: TableColumns | undefined;
  #laterSql: string | undefined;

  /** @throws QuestionRefusal if the source has no such table */
  constructor(db: FactDatabase, view: SourceView, asked: PlacedTable) {
    [this.#db, this.#view] = [db, view];
    const { of } = asked;
    const refuse = () => {
      const known = offeredTables(db, view, of).map(({ name }) => name);
      return unknownName(asked.select === undefined ? 'table' : 'selector', asked.name, known, view.omissions);
    };
    const select = asked.select ?? selectorNamed(view, asked) ?? refuse();
    this.definition = definitionOf(view.saved, { ...asked, select });
    this.#selection = selectionOf(db, view.source, of, select);
    // The table of invalid calls exists without rows too, so that a question about failed attempts can find none.
    if (this.#selection.parts.length === 0 && this.definition === undefined && of !== 'invalidCalls') {
      refuse();
    }
    this.name = { ...asked, name: this.definition?.name ?? asked.name, select };
    this.#columns = this.#columnsBefore(this.#end);
    if (asked.list !== undefined && !this.lists.includes(asked.list)) {
      const { lists } = this.#columnsBefore(Infinity);
      const list = [namedColumn(this.definition, asked.list), asked.list].find((one) => lists.includes(one));
      this.name = { ...this.name, list: list ?? unknownName('list', asked.list, lists, view.omissions) };
      this.#columns = this.#columnsBefore(this.#end);
    }
  }

  #columnsBefore(end: number): TableColumns {
    const parts = this.#selection.parts.map(({ columns }) => columns);
    return new TableColumns(parts, end, this.name, this.definition);
  }

  get columns(): ReadonlyMap<string, TableColumn> {
    return this.#columns.offered;
  }

  get samples(): ReadonlyMap<string, SeenColumn> {
    return this.#columns.samples;
  }

  /** The fields that hold a list. */
  get lists(): readonly string[] {
    return this.#columns.lists;
  }

  /**
   * A column that only later rows have is empty, so that one question can be asked about every block.
   * @throws QuestionRefusal
   */
  column(name: string): TableColumn {
    const known = this.#columns.get(name);
    if (known !== undefined) {
      return known;
    }
    const origin = originOf(name);
    const isDifference = origin === 'difference';
    // Later rows can also change whether a field counts as a number.
    const sought = isDifference ? name.replace('difference', 'before') : name;
    return (this.#laterColumns ??= this.#columnsBefore(Infinity)).get(sought) === undefined
      ? unknownName(
          'column',
          name,
          [...this.columns.values()].map((one) => one.label ?? one.name),
          this.#view.omissions,
        )
      : { name, type: isDifference ? 'number' : 'text', origin };
  }

  /** Why rows may be missing or outdated. @param matchedOn the columns of a join that keeps rows without a match */
  omissions(withHistory = false, matchedOn?: readonly string[]): Omission[] {
    const { source, omissions } = this.#view;
    const { list } = this.name;
    const rowsWhere = (condition = this.#selection.sql(this.#db)) =>
      `FROM ${source.facts} AS fact WHERE ${this.#where(condition, withHistory)}`;
    // Keys that were cut look like one key, and an unknown list has an unknown number of rows.
    const ofRows = this.#db.apart(() => {
      for (const column of (list === undefined ? ['key'] : ['key', list]).filter((one) => source.mayBeUnknown(one))) {
        const unknown = `SELECT 1 ${rowsWhere()} AND fact.damaged NOT NULL AND NOT ${this.#isKnown('fact', column, false)}`;
        this.#db.scratchInPieces(`${unknown} AND ${IN_PIECE}`, source.facts);
      }
      // An object in the place of the list has no elements, although it may stand for one.
      if (list !== undefined && this.samples.keys().some((name) => name.startsWith(`${list}.`))) {
        const isObject = `${this.#objectCell('fact', list)} <> ''`;
        const unknown = `SELECT ${this.#unknownShape('fact')} ${rowsWhere()} AND ${isObject}`;
        this.#db.scratchInPieces(`${unknown} AND ${IN_PIECE}`, source.facts);
      }
      return this.#db.omissions;
    });
    const columns = matchedOn?.map((name) => (originOf(name) === 'element' ? list! : name));
    const leftOut = leftOutRows(this.#db, this.#view, this.name, columns).map(([kind, condition]) => ({
      kind,
      count: this.#db.number(`SELECT count(*) ${rowsWhere(condition)}`),
    }));
    return addOmissions(
      omissions,
      ofRows,
      leftOut.filter((one) => one.count > 0),
    );
  }

  /** The SQL for the rows, with the given columns as `c0`, `c1` and so on. @param withHistory records are given in all their versions */
  select(columns: readonly string[], withHistory = false): string {
    const { facts, transactions, members } = this.#view.source;
    const cells = columns.map((name, n) => `, ${this.#cell(name)} AS c${n}`).join('');
    const period = withHistory
      ? ', tx.block_time AS since, later.place AS until_place, later_tx.block_time AS until'
      : '';
    const { list } = this.name;
    // SQLite leaves out an outer join on a unique key if no column of it is used.
    return `SELECT fact.place AS place${period}${cells} FROM ${facts} AS fact
      ${list === undefined ? '' : `CROSS JOIN json_each(fact.cells, ${members.pathOf(list)}) AS item ON item.key NOT NULL OR item.value <> ''`}
      LEFT JOIN ${transactions} AS tx ON tx.place = fact.place
      LEFT JOIN ${facts} AS earlier ON earlier.rowid = fact.earlier
      LEFT JOIN ${facts} AS later ON later.rowid = ${this.#later}
      LEFT JOIN ${transactions} AS later_tx ON later_tx.place = later.place
      WHERE ${this.#where(this.#selection.sql(this.#db), withHistory)}`;
  }

  /** While it stays the same from block to block, a row counts in the same way at each. */
  get layout(): string {
    const { source, block, saved } = this.#view;
    const columns = [...this.columns.values()];
    return JSON.stringify([selectorId(this.name.select), source.suggestions.changesUpTo(block), saved, columns]);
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

  #where(condition: string, withHistory: boolean): string {
    const ofRecords =
      this.name.of === 'records' ? ['NOT fact.is_deletion', ...(withHistory ? [] : [`${this.#later} IS NULL`])] : [];
    const { rows } = this.#view;
    return [
      ...(rows === undefined ? [] : [`fact.rowid IN (${rows.join()})`]),
      condition,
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
        : `coalesce(${row}.cells ->> ${source.members.pathOf(column)}, ${this.#objectCell(row, column)})`;
    // A row that has a list where others have an object has no single value for a field of that object.
    const isInList = this.lists
      .filter((name) => column.startsWith(`${name}.`))
      .map((name) => `json_type(${row}.cells, ${source.members.pathOf(name)}) IS 'array'`)
      .join(' OR ');
    return this.#ifKnown(row, column, isInList === '' ? cell : `iif(${isInList}, ${this.#unknownShape(row)}, ${cell})`);
  }

  /** The JSON of the object that a row has in a column, or the empty text. */
  #objectCell(row: string, column: string): string {
    const { number, members } = this.#view.source;
    return originOf(column) === 'field' && members.mayHoldObject(column)
      ? `object_cell(${number}, json(${row}.cells), ${nameLiteral(column)})`
      : `''`;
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
