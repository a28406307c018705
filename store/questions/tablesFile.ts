import type { SQLInputValue } from 'node:sqlite';
import { DatabaseSync } from '#base/sqlite.ts';
import type { PlacedTable, TableColumn } from '#ledger/questions/answers.ts';
import { typeOfValue } from '#ledger/questions/values.ts';
import { parseDecimal } from '#ledger/tables/decimal.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { render } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { FactDatabase } from './factDatabase.ts';
import type { FactTable } from './factTable.ts';
import type { SourceExtent } from './sourceExtent.ts';

const NOTES = defineTexts('tablesFile', {
  tables: [
    'ftl_tables and ftl_columns give the original names. ftl_chaincodes gives the last block that the tables cover.',
    'ftl_tables 和 ftl_columns 给出原始名称。ftl_chaincodes 给出这些表涵盖的最后一个区块。',
  ],
  omissions: [
    'ftl_omissions says why rows or values may be missing or outdated. If a table or its chaincode is listed there, a missing row proves nothing.',
    'ftl_omissions 说明行或值可能缺失或过时的原因。如果某个表或其链码列在其中，缺少某行并不能证明任何事。',
  ],
  versions: [
    'A table of records has those that exist after the last block. A table of versions has a row for each write or deletion, so its sums count a record several times.',
    '记录表包含最后一个区块之后仍存在的记录。版本表中每次写入或删除各占一行，因此求和时同一记录会被计入多次。',
  ],
  lists: [
    'A list is JSON in the row of its record. Its elements also have their own table, which joins on tx_id and, for records, on key.',
    '列表在其记录所在行中以 JSON 表示。其元素另有一个表，可按 tx_id 关联，记录还需按 key 关联。',
  ],
  unknown: [
    'NULL is a value that FTL does not know. An empty text is absent, empty or null in the ledger.',
    'NULL 表示 FTL 不知道的值。空文本表示该值在账本中不存在、为空或为 null。',
  ],
  numbers: [
    'A number is an INTEGER or a REAL if that keeps its value, even if the ledger has it in quotes. A longer number stays a text with all its digits, and CAST(amount AS REAL) rounds it. Sums of REAL values are rounded too.',
    '只要数值不变，数字就存为 INTEGER 或 REAL，即使它在账本中带有引号。更长的数字保留为包含全部位数的文本，CAST(amount AS REAL) 会对其舍入。REAL 值的总和也会被舍入。',
  ],
  comparisons: [
    "SQLite ranks every text above every number, even the empty text. So write typeof(amount) <> 'text' AND amount > 100, and check the texts separately.",
    "SQLite 认为任何文本（包括空文本）都大于任何数字。因此请写 typeof(amount) <> 'text' AND amount > 100，并另行检查文本值。",
  ],
});

const CATALOGUE = {
  ftl_notes: ['en', 'zh'],
  ftl_chaincodes: ['channel', 'chaincode', 'block'],
  ftl_tables: ['table_name', 'channel', 'chaincode', 'rows_are', 'name', 'list', 'row_count', 'selector'],
  ftl_columns: ['table_name', 'column_name', 'name', 'type', 'origin'],
  ftl_omissions: ['table_name', 'channel', 'chaincode', 'kind', 'count', 'en', 'zh'],
} as const;

/** SQLite allows 2,000 columns, and `FactTable.select` needs one for itself. */
const MAX_FILE_COLUMNS = 1999;
const MAX_NAME_LENGTH = 60;

/** Columns of a lower rank choose their names first, so that a field cannot imitate the signer, and are the last to be left out. */
const RANKS: Readonly<Record<TableColumn['origin'], number>> = {
  transaction: 0,
  version: 0,
  key: 1,
  element: 2,
  field: 2,
  before: 3,
  difference: 3,
};

/** Makes names of letters, digits and underscores, which differ in more than their case. */
class SqlNames {
  readonly #taken: Set<string>;

  constructor(reserved: readonly string[] = []) {
    this.#taken = new Set(reserved);
  }

  add(...parts: readonly string[]): string {
    const words = parts.map((part) => (part.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join('_'));
    const short = words
      .filter((word) => word !== '')
      .map((word) => Array.from(word).slice(0, MAX_NAME_LENGTH).join(''));
    const base = (short.join('_') || 'unnamed').replace(/^(?=\d|sqlite(?:_|$))/i, '_');
    let name = base;
    for (let n = 2; this.#taken.has(name.toLowerCase()); n++) {
      name = `${base}_${n}`;
    }
    this.#taken.add(name.toLowerCase());
    return name;
  }
}

/** The same cell gets the same type in every column, so that joins find it. */
function storedValue(cell: string | null): SQLInputValue {
  const number = cell === null ? null : parseDecimal(cell);
  if (number === null || typeOfValue(cell!) !== 'number') {
    return cell;
  }
  if (!number.includes('.')) {
    const whole = BigInt(number);
    return BigInt.asIntN(64, whole) === whole ? whole : cell;
  }
  return parseDecimal(String(Number(number))) === number ? Number(number) : cell;
}

/** The row of an element leaves out the fields of its record, which would repeat the whole list for each element. */
function wantedColumns({ name, columns }: FactTable): TableColumn[] {
  return [...columns.values()].filter(
    ({ origin }) => name.list === undefined || origin === 'element' || RANKS[origin] < RANKS.field,
  );
}

/** A SQLite file with tables as users see them. Its columns have no declared types, because SQLite would then round long numbers. */
export class TablesFile {
  readonly #file: DatabaseSync;
  readonly #names = new SqlNames(Object.keys(CATALOGUE));
  readonly #hasSeveralChannels: boolean;

  /** With its journal in memory, SQLite needs no second file, and can go on writing after the name of this one is removed. */
  constructor(path: string, extents: readonly SourceExtent[]) {
    this.#hasSeveralChannels = new Set(extents.map(({ channel }) => channel)).size > 1;
    this.#file = new DatabaseSync(path);
    this.#file.exec('PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; BEGIN');
    Object.entries(CATALOGUE).forEach(([name, columns]) => this.#create(name, columns));
    for (const { en, zh } of Object.values(NOTES).map((note) => render(note()))) {
      this.#list('ftl_notes', en, zh);
    }
    // A chaincode may lack whole tables, so its omissions are also listed without a table.
    for (const extent of extents.filter(({ type }) => type === 'writes')) {
      this.#list('ftl_chaincodes', extent.channel, extent.chaincode, BigInt(extent.block));
      this.#listOmissions('', extent, extent.omissions);
    }
  }

  add(db: FactDatabase, table: FactTable): void {
    const { channel, chaincode, of, name, list = '', select } = table.name;
    const tableName = this.#names.add(this.#hasSeveralChannels ? channel : '', chaincode, name, of, list);
    const wanted = wantedColumns(table);
    const kept = wanted.toSorted((a, b) => RANKS[a.origin] - RANKS[b.origin]).slice(0, MAX_FILE_COLUMNS);
    const names = new SqlNames();
    const nameOf = new Map(kept.map((column) => [column, names.add(column.label ?? column.name)]));
    const columns = wanted.filter((column) => nameOf.has(column));
    this.#create(
      tableName,
      columns.map((column) => nameOf.get(column)!),
    );

    const insert = this.#inserter(tableName, columns.length);
    const statement = db.sqlite.prepare(table.select(columns.map((column) => column.name)));
    statement.setReturnArrays(true);
    let count = 0n;
    for (const [, ...cells] of statement.iterate() as unknown as Iterable<(string | null)[]>) {
      insert.run(...cells.map(storedValue));
      count++;
    }

    this.#list('ftl_tables', tableName, channel, chaincode, of, name, list, count, JSON.stringify(select));
    columns.forEach((one) => this.#list('ftl_columns', tableName, nameOf.get(one)!, one.name, one.type, one.origin));
    const ofWidth = kept.length < wanted.length ? [{ kind: 'limit', count: MAX_FILE_COLUMNS } as const] : [];
    // The elements of a list are unknown for the same reasons as its cells, so the counts of the two must not be added.
    const own = table.omissions();
    const ofCells = db.omissions.filter(({ kind }) => !own.some((one) => one.kind === kind));
    this.#listOmissions(tableName, table.name, [...own, ...ofCells, ...ofWidth]);
  }

  close(): void {
    try {
      this.#file.exec('COMMIT');
    } finally {
      this.#file.close();
    }
  }

  #create(table: string, columns: readonly string[]): void {
    this.#file.exec(`CREATE TABLE "${table}" (${columns.map((column) => `"${column}"`).join(', ')})`);
  }

  #inserter(table: string, width: number) {
    return this.#file.prepare(`INSERT INTO "${table}" VALUES (${'?,'.repeat(width - 1)}?)`);
  }

  #list(table: keyof typeof CATALOGUE, ...row: SQLInputValue[]): void {
    this.#inserter(table, row.length).run(...row);
  }

  #listOmissions(
    tableName: string,
    { channel, chaincode }: Pick<PlacedTable, 'channel' | 'chaincode'>,
    omissions: readonly Omission[],
  ): void {
    for (const omission of omissions) {
      const { en, zh } = omissionText(omission);
      const count = omission.count === undefined ? null : BigInt(omission.count);
      this.#list('ftl_omissions', tableName, channel, chaincode, omission.kind, count, en, zh);
    }
  }
}
