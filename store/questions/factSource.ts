import type { StatementSync } from 'node:sqlite';
import { getOrMake } from '#base/getOrMake.ts';
import type { Call } from '#ledger/assets/fields.ts';
import {
  type Cell,
  cellOf,
  type CellPlan,
  ELEMENT,
  keyCell,
  keyPartCells,
  planOf,
  RowCells,
  type RowParts,
  stateRowOf,
} from '#ledger/questions/cells.ts';
import { ALL_FUNCTIONS, type TableName } from '#ledger/questions/question.ts';
import { isWholeJson } from '#ledger/questions/valueLayout.ts';
import { mayHideFields } from '#ledger/tables/binaryValues.ts';
import { type FactPage, type FactWrite, REPLACED } from '#ledger/tables/ledgerFacts.ts';
import { OTHER } from '#ledger/tables/recordClusters.ts';
import { RecordKinds } from '#ledger/tables/recordKinds.ts';
import { objectTypeOf, prefixOf, shapeOf } from '#ledger/tables/recordTraits.ts';
import { columnOf, isKeyColumn } from '#ledger/tables/stateRow.ts';
import { MASK } from '#trace/contents/flatten.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { RowBuffer } from '../sqlite/database/rowBuffer.ts';
import { type Damage, DamagedRows } from './damagedRows.ts';
import type { FactDatabase } from './factDatabase.ts';
import { KnownLayouts } from './knownLayouts.ts';
import { MAX_COLUMNS, MAX_NAMES } from './limits.ts';
import { VersionChain } from './versionChain.ts';

/** Types and suggested joins are judged from this many values of a column, if they are at most this long. */
const SAMPLED_VALUES = 40;
const MAX_SAMPLED_LENGTH = 300;

/** What the rows of a variant show about a column. */
export class ColumnSample {
  readonly values = new Set<string>();
  /** By the columns of its elements. Null unless the column holds a list in some row. */
  elements: Map<string, ColumnSample> | null = null;

  add(cell: Cell): void {
    if (typeof cell === 'string') {
      if (cell !== '' && this.values.size < SAMPLED_VALUES && !this.values.has(cell.slice(0, MAX_SAMPLED_LENGTH))) {
        // The copy does not keep the whole value in memory, as a part of its text would.
        this.values.add(structuredClone(cell.slice(0, MAX_SAMPLED_LENGTH)));
      }
      return;
    }
    const elements = (this.elements ??= new Map());
    for (const element of cell) {
      for (const [name, text] of typeof element === 'string' ? [['', element]] : Object.entries(element)) {
        addSample(elements, name === '' ? ELEMENT : `${ELEMENT}.${name}`, text!);
      }
    }
  }
}

const sampleOf = (samples: Map<string, ColumnSample>, column: string): ColumnSample =>
  getOrMake(samples, column, () => new ColumnSample());

function addSample(samples: Map<string, ColumnSample>, column: string, cell: Cell): void {
  if (samples.size < MAX_COLUMNS || samples.has(column)) {
    sampleOf(samples, column).add(cell);
  }
}

/** Rows that surely belong to the same table. Which variants make up a kind of record is known only after the last one. */
export interface Variant {
  readonly number: number;
  readonly of: Exclude<TableName['of'], 'versions'>;
  /** The name of the event or function, or the ID that `RecordKinds` gave. */
  readonly id: string;
  readonly columns: Map<string, ColumnSample>;
  /** Set if neither the fields nor the key of these records say what kind they are, or if the name of these events is masked. */
  unknownKind?: 'masked' | 'cut' | undefined;
  /** Set if some of these records are binary. They then form a kind of their own, whatever their hidden fields are. */
  hasBinary?: boolean;
}

/** Stands for the value that a deletion removed, if FTL does not have it. */
const UNSEEN: ContentValue = { form: 'text', text: '', size: 0, cut: true };

/** Where the cells of a column go: their member of a row's JSON, and the sample of the row's variant. */
interface Target {
  readonly member: string;
  readonly sample: ColumnSample;
}

/** What the records with one layout, and one object type or prefix, have in common. */
interface RecordLayout {
  readonly variant: Variant;
  readonly cells: readonly { readonly target: Target | null; readonly plan: CellPlan }[];
  /** By field, the position of its first scalar. */
  readonly positions: ReadonlyMap<string, number>;
  /** The positions of the scalars that lie at a masked path. */
  readonly masked: readonly number[];
  readonly damaged: number | null;
}

interface DividedWrite {
  readonly variant: Variant;
  /** What `addCell` returned for its cells. */
  readonly members: string;
  readonly damaged: Damage | null;
}

/** A text without these characters is its own JSON. */
const ESCAPED = /["\\\p{Cc}\p{Cs}]/u;

/** Samples a cell, and returns its part of the row's JSON, with a comma before it. */
function addCell(target: Target | null, cell: Cell): string {
  if (target === null || cell === '') {
    return '';
  }
  target.sample.add(cell);
  return typeof cell === 'string' && !ESCAPED.test(cell)
    ? `,"${target.member}":"${cell}"`
    : `,"${target.member}":${JSON.stringify(cell)}`;
}

const cellsJson = (members: string): string => `{${members.slice(1)}}`;

/** The keys of one group say the same about the kinds of their records, and their values have the same masks. */
function groupOf(key: string, { masked }: ContentValue): string {
  const type = objectTypeOf(key);
  const label = type === null ? prefixOf(key) : ` ${type}`;
  return masked === undefined ? label : JSON.stringify([label, masked]);
}

/**
 * The writes or the calls of one chaincode, in two tables of the database. A row keeps all its cells in one JSON object, so a question about
 * another column needs no second copy. A damaged row also keeps its parts, because what is unknown about it depends on the column.
 */
export class FactSource {
  readonly facts: string;
  readonly transactions: string;
  /** Whether some events or functions are in no table, because there are too many names. */
  lacksNames = false;
  readonly number: number;
  #hasDamage = false;
  #hasCutKeys = false;
  readonly #db: FactDatabase;
  readonly #kinds = new RecordKinds();
  readonly #variants = new Map<string, Variant>();
  readonly #members = new Map<string, string>();
  readonly #layouts = new KnownLayouts<RecordLayout>();
  readonly #damaged = new DamagedRows();
  readonly #chain = new VersionChain();
  readonly #transactionRows: RowBuffer;
  readonly #factRows: RowBuffer;

  constructor(db: FactDatabase, number: number) {
    [this.#db, this.number] = [db, number];
    [this.facts, this.transactions] = [`fact${number}`, `tx${number}`];
    // earlier: the row of the version that a write replaced, 0 if there was none, and NULL if FTL may lack it.
    db.sqlite.exec(`
      CREATE TABLE ${this.transactions} (place INTEGER PRIMARY KEY, id TEXT, time TEXT, signer TEXT, called TEXT, block_time INTEGER, code TEXT);
      CREATE TABLE ${this.facts} (variant INTEGER, place INTEGER, is_deletion INTEGER, earlier INTEGER, key TEXT, cells BLOB, damaged)`);
    db.sources.set(number, { chain: this.#chain, damaged: this.#damaged });
    const prepared = new Map<string, StatementSync>();
    const statements = { prepare: (sql: string) => getOrMake(prepared, sql, () => db.sqlite.prepare(sql)) };
    this.#transactionRows = new RowBuffer(
      statements,
      `INSERT OR FAIL INTO ${this.transactions} (place, id, time, signer, called, block_time, code)`,
    );
    this.#factRows = new RowBuffer(
      statements,
      `INSERT OR FAIL INTO ${this.facts} (variant, place, is_deletion, earlier, key, cells, damaged)`,
      '',
      '?, ?, ?, ?, ?, jsonb(?), ?',
    );
  }

  drop(): void {
    this.#db.sources.delete(this.number);
    this.#db.sqlite.exec(`DROP TABLE ${this.facts}; DROP TABLE ${this.transactions}`);
  }

  /** After an error, the source is incomplete and must be dropped. */
  add({ transactions, writes }: FactPage): void {
    for (const [place, txId, time, signer, called, blockTime, call, code = null] of transactions) {
      this.#transactionRows.add(place, txId, time, signer, called, blockTime, code);
      if (call !== null) {
        this.#addCall(place, JSON.parse(call) as Call, code === null);
      }
    }
    writes.forEach((write) => this.#addWrite(write));
    this.#db.sqlite.exec('BEGIN');
    this.#transactionRows.flush();
    this.#factRows.flush();
    this.#db.sqlite.exec('COMMIT');
  }

  #addCall(place: number, { function: name, arguments: given = [], event }: Call, isValid: boolean): void {
    const add = (of: Variant['of'], id: string, values: RowParts['values']) => {
      if (this.#variants.size >= MAX_NAMES && !this.#variants.has(`${of} ${id}`)) {
        this.lacksNames = true;
        return;
      }
      const parts = { key: null, values };
      const row = new RowCells(parts);
      const variant = this.#variant(of, id, of === 'events' && id === MASK ? 'masked' : undefined);
      this.#factRows.add(
        variant.number,
        place,
        0,
        0,
        null,
        cellsJson(this.#addCells(variant, row.cells)),
        this.#damage(row, parts),
      );
    };
    add(
      isValid ? 'calls' : 'invalidCalls',
      isValid ? (name ?? '') : ALL_FUNCTIONS,
      given.map((value, n) => [`arg${n + 1}`, value]),
    );
    if (event !== undefined) {
      add('events', event.name, [['', event.payload]]);
    }
  }

  #addWrite([place, key, json, replaced, keyId]: FactWrite): void {
    const value = json === null ? null : (JSON.parse(json) as ContentValue);
    const last = this.#chain.lastOf(keyId);
    const group = value !== null && isWholeJson(value) && !isCutKey(key) ? groupOf(key, value) : null;
    const found = group === null ? null : this.#layouts.find(group, value!.text);
    const { variant, members, damaged } =
      found === null ? this.#divide(key, keyId, value, group) : this.#repeat(key, last === 0, found.known, found.texts);
    const cell = keyCell(key);
    addSample(variant.columns, 'key', cell);
    this.#chain.add(keyId, variant.number);
    const earlier = replaced === REPLACED.unknown ? null : replaced === REPLACED.previous ? last : 0;
    this.#factRows.add(variant.number, place, Number(value === null), earlier, cell, cellsJson(members), damaged);
  }

  /** Finds the variant and the cells of any write. @param group set if later values with the same layout may repeat the result */
  #divide(key: string, keyId: number, value: ContentValue | null, group: string | null): DividedWrite {
    const parts: RowParts = { key, values: value === null ? [] : [['', value]] };
    const row = new RowCells(parts);
    const record = row.parts[0]?.[1] ?? stateRowOf(key, UNSEEN);
    const [isFirst, damaged] = [this.#chain.lastOf(keyId) === 0, this.#damage(row, parts)];
    let variant: Variant;
    if (value === null && !isFirst) {
      // A deletion belongs to the table of the record that it removed.
      variant = this.#variants.values().drop(this.#chain.variantOf(keyId)).next().value!;
    } else {
      const isUnknown = damaged !== null && objectTypeOf(key) === null && shapeOf(record) === null;
      const unknownKind = isUnknown ? (record.entry.value.form === 'masked' ? 'masked' : 'cut') : undefined;
      variant = this.#variant('records', this.#kinds.addVersion(record, isFirst), unknownKind);
      variant.hasBinary ||= mayHideFields(record.entry.value, 'any');
    }
    // The key is the first column of its table.
    sampleOf(variant.columns, 'key');
    const members = this.#addCells(variant, row.cells);
    const { scalars } = record;
    // Whether a value is too complex also depends on its length.
    if (group !== null && !scalars.some(({ isUnread }) => isUnread) && (damaged === null || this.#damaged.hasRoom)) {
      this.#layouts.learn(group, value!.text, scalars.length, () => ({
        variant,
        cells: Array.from(planOf('', scalars), ([column, plan]) => ({ target: this.#target(variant, column), plan })),
        positions: new Map(scalars.map(({ path }, n) => [columnOf(path), n] as const).toReversed()),
        masked: scalars.flatMap(({ path }, n) => (value!.masked?.includes(path) ? n : [])),
        damaged: damaged === null ? null : this.#damaged.share(damaged),
      }));
    }
    return { variant, members, damaged };
  }

  /** Gives what `#divide` would, for a value with a known layout. */
  #repeat(key: string, isFirst: boolean, layout: RecordLayout, texts: string[]): DividedWrite {
    const { variant, cells, positions, masked, damaged } = layout;
    this.#kinds.addAlike(variant.id, isFirst, (field) => texts[positions.get(field) ?? -1]);
    masked.forEach((n) => (texts[n] = texts[n] === MASK ? '' : texts[n]!));
    let members = this.#addCells(variant, keyPartCells(key));
    for (const { target, plan } of cells) {
      members += addCell(target, cellOf(plan, texts));
    }
    return { variant, members, damaged };
  }

  #damage({ isDamaged }: RowCells, parts: RowParts): string | null {
    this.#hasDamage ||= isDamaged;
    this.#hasCutKeys ||= isCutKey(parts.key ?? '');
    return isDamaged ? JSON.stringify(parts) : null;
  }

  #variant(of: Variant['of'], id: string, unknownKind?: Variant['unknownKind']): Variant {
    const number = this.#variants.size;
    const variant = getOrMake(this.#variants, `${of} ${id}`, (): Variant => ({ number, of, id, columns: new Map() }));
    variant.unknownKind ??= unknownKind;
    return variant;
  }

  /** Null if there are too many columns. */
  #target(variant: Variant, column: string): Target | null {
    if (this.#members.size < MAX_COLUMNS && !this.#members.has(column)) {
      this.#members.set(structuredClone(column), `c${this.#members.size.toString(36)}`);
    }
    const member = this.#members.get(column);
    return member === undefined ? null : { member, sample: sampleOf(variant.columns, column) };
  }

  #addCells(variant: Variant, cells: Iterable<readonly [column: string, cell: Cell]>): string {
    let members = '';
    for (const [column, cell] of cells) {
      members += addCell(this.#target(variant, column), cell);
    }
    return members;
  }

  /** False if a column is known in all rows, so that its cells need no check. */
  mayBeUnknown(column: string): boolean {
    return isKeyColumn(column) ? this.#hasCutKeys : this.#hasDamage;
  }

  /** The SQL for the row that replaced a version before a place. It is NULL if there is none. */
  laterSql(row: string, end: number): string {
    return `later_row(${this.number}, ${row}, ${this.#lastRowBefore(end)})`;
  }

  /** The rows that were added or replaced between two places. Null if more than `max` were added. */
  changedRows(start: number, end: number, max: number): number[] | null {
    const [after, last] = [this.#lastRowBefore(start), this.#lastRowBefore(end)];
    if (last - after > max) {
      return null;
    }
    const added = Array.from({ length: last - after }, (_, n) => after + n + 1);
    return added.length === 0 ? [] : [...this.#chain.replacedBetween(after, last), ...added];
  }

  /** Rows are in the order of their places, so a binary search needs no index. */
  #lastRowBefore(end: number): number {
    let [low, high] = [0, this.#db.number(`SELECT max(rowid) FROM ${this.facts}`)];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      const isBefore = this.#db.number(`SELECT place FROM ${this.facts} WHERE rowid = ${middle}`) < end;
      [low, high] = isBefore ? [middle, high] : [low, middle - 1];
    }
    return low;
  }

  /** The JSON path of a column in `cells`, as SQL. */
  pathOf(column: string): string {
    return `'$.${this.#members.get(column)!}'`;
  }

  /** The paths inside a column that holds an object in some rows, each with its member of `cells`. */
  membersIn(column: string): [path: string, member: string][] {
    const inner = [...this.#members].filter(([name]) => name.startsWith(`${column}.`));
    return inner.map(([name, member]) => [name.slice(column.length + 1), member]);
  }

  /** The variants of each table, by its name. Kinds of records with fields come first. */
  tables(of: TableName['of']): Map<string, Variant[]> {
    const own = [...this.#variants.values()].filter((one) => one.of === (of === 'versions' ? 'records' : of));
    if (of === 'invalidCalls') {
      // It exists without rows too, so that a question about failed attempts can find none.
      return new Map([[ALL_FUNCTIONS, own]]);
    }
    if (of === 'events' || of === 'calls') {
      return Map.groupBy(own, ({ id }) => id);
    }
    const byKind = Map.groupBy(own, ({ id }) => this.#kinds.ofVariant(id));
    return new Map(this.#kinds.list().map(({ name }) => [name, byKind.get(name) ?? []]));
  }

  /** The rows that may belong to a table, although they are listed as `other`, as a binary kind, or as events with a masked name. */
  mayBelongTo({ of, name }: TableName): Variant[] {
    const rest = of === 'events' ? MASK : OTHER;
    const isOpen = name !== rest && (of === 'events' || this.#kinds.hasSimpleKeys(name));
    const others = isOpen ? this.tables(of).get(rest) : undefined;
    const binary = this.siblingsOf({ of, name }).filter(({ hasBinary }) => hasBinary);
    return [...new Set([...(others?.filter(({ unknownKind }) => unknownKind !== undefined) ?? []), ...binary])];
  }

  /** The records of other kinds whose keys have the same prefix as those of a table. Only their values have told them apart. */
  siblingsOf({ of, name }: Pick<TableName, 'of' | 'name'>): Variant[] {
    const isOfRecords = (of === 'records' || of === 'versions') && name !== OTHER;
    const isSibling = (one: Variant) => one.of === 'records' && this.#kinds.sharesPrefix(one.id, name);
    return isOfRecords ? [...this.#variants.values()].filter(isSibling) : [];
  }
}
