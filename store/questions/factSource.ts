import type { StatementSync } from 'node:sqlite';
import { getOrMake } from '#base/getOrMake.ts';
import type { Call } from '#ledger/assets/fields.ts';
import {
  type Cell,
  cellOf,
  type CellPlan,
  keyCell,
  keyPartCells,
  planOf,
  RowCells,
  type RowParts,
  stateRowOf,
} from '#ledger/questions/cells.ts';
import { ALL_FUNCTIONS } from '#ledger/questions/question.ts';
import { isWholeJson } from '#ledger/questions/valueLayout.ts';
import { type FactPage, type FactWrite, REPLACED } from '#ledger/tables/ledgerFacts.ts';
import {
  hiddenFields,
  INITIALISED_KEY,
  isKindField,
  objectTypeOf,
  prefixOf,
  shapeOf,
} from '#ledger/tables/recordTraits.ts';
import { columnOf, isKeyColumn, type StateRow } from '#ledger/tables/stateRow.ts';
import { SuggestionHistory } from '#ledger/tables/suggestionHistory.ts';
import { MASK } from '#trace/contents/flatten.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { blockOf } from '../ledgerIndex/indexDatabase.ts';
import { RowBuffer } from '../sqlite/database/rowBuffer.ts';
import { CellMembers } from './cellMembers.ts';
import { type ColumnSample, ColumnSamples, spareColumns } from './columnSamples.ts';
import { type Damage, DamagedRows } from './damagedRows.ts';
import type { FactDatabase } from './factDatabase.ts';
import type { FactVariant } from './factVariant.ts';
import { KnownLayouts } from './knownLayouts.ts';
import { KnownNames } from './knownNames.ts';
import { VersionChain } from './versionChain.ts';

const MAX_MARKS = 64;

/** Stands for the value that a deletion removed, if FTL does not have it. */
const UNSEEN: ContentValue = { form: 'text', text: '', size: 0, cut: true };

/** Where the cells of a column go: their member of a row's JSON, and the sample of the row's variant. */
interface Target {
  readonly member: string;
  readonly sample: ColumnSample | null;
}

/** The records with one layout, and one object type or prefix, by what `markOf` gives. */
interface MarkedLayouts {
  /** The position of the scalar that names the kind, or -1. */
  readonly kindAt: number;
  readonly byMark: Map<string, RecordLayout>;
}

/** What such records have in common. */
interface RecordLayout {
  readonly variant: FactVariant;
  readonly cells: readonly { readonly target: Target; readonly plan: CellPlan }[];
  /** By field, the position of its first scalar. */
  readonly positions: ReadonlyMap<string, number>;
  /** The positions of the scalars that lie at a masked path. */
  readonly masked: readonly number[];
  readonly damaged: number | null;
}

interface DividedWrite {
  readonly variant: FactVariant;
  /** What `addCell` returned for its cells. */
  readonly members: string;
  readonly damaged: Damage | null;
}

/** A text without these characters is its own JSON. */
const ESCAPED = /["\\\p{Cc}\p{Cs}]/u;

/** Samples a cell, and returns its part of the row's JSON, with a comma before it. A selector tells an empty cell from none. */
function addCell(target: Target, cell: Cell, place: number): string {
  target.sample?.add(cell, place);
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
  readonly number: number;
  /** By their numbers. */
  readonly variants: FactVariant[] = [];
  readonly suggestions = new SuggestionHistory();
  readonly members = new CellMembers();
  readonly damaged = new DamagedRows();
  rows = 0;
  #hasDamage = false;
  #hasCutKeys = false;
  /** Of the row that is being added. */
  #place = 0;
  #client = '';
  readonly #db: FactDatabase;
  readonly #variantsById = new Map<string, FactVariant>();
  readonly #names = { calls: new KnownNames(), events: new KnownNames() };
  readonly #spare = spareColumns();
  readonly #layouts = new KnownLayouts<MarkedLayouts>();
  readonly #chain = new VersionChain();
  readonly #transactionRows: RowBuffer;
  readonly #factRows: RowBuffer;

  constructor(db: FactDatabase, number: number) {
    [this.#db, this.number] = [db, number];
    [this.facts, this.transactions] = [`fact${number}`, `tx${number}`];
    // earlier: the row of the version that a write replaced, 0 if there was none, and NULL if FTL may lack it.
    // removed: the row with the last value of a deleted key, or 0.
    db.sqlite.exec(`
      CREATE TABLE ${this.transactions} (place INTEGER PRIMARY KEY, id TEXT, time TEXT, signer TEXT, called TEXT, block_time INTEGER, code TEXT);
      CREATE TABLE ${this.facts} (variant INTEGER, place INTEGER, is_deletion INTEGER, earlier INTEGER, removed INTEGER, key TEXT, cells BLOB, damaged)`);
    db.sources.set(number, { chain: this.#chain, damaged: this.damaged, members: this.members });
    const prepared = new Map<string, StatementSync>();
    const statements = { prepare: (sql: string) => getOrMake(prepared, sql, () => db.sqlite.prepare(sql)) };
    this.#transactionRows = new RowBuffer(
      statements,
      `INSERT OR FAIL INTO ${this.transactions} (place, id, time, signer, called, block_time, code)`,
    );
    this.#factRows = new RowBuffer(
      statements,
      `INSERT OR FAIL INTO ${this.facts} (variant, place, is_deletion, earlier, removed, key, cells, damaged)`,
      '',
      '?, ?, ?, ?, ?, ?, jsonb(?), ?',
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
        this.#client = signer ?? '';
        this.#addCall(place, JSON.parse(call) as Call, code === null);
      }
    }
    const signers = new Map(transactions.map(([place, , , signer]) => [place, signer]));
    for (const write of writes.filter(([, key]) => key !== INITIALISED_KEY)) {
      this.#client = signers.get(write[0]) ?? '';
      this.#addWrite(write);
    }
    this.#db.sqlite.exec('BEGIN');
    this.#transactionRows.flush();
    this.#factRows.flush();
    this.#db.sqlite.exec('COMMIT');
  }

  #addCall(place: number, { function: name, arguments: given = [], event }: Call, isValid: boolean): void {
    this.#place = place;
    const add = (of: Exclude<FactVariant['of'], 'records'>, own: string, values: RowParts['values']) => {
      const parts = { key: null, values };
      const row = new RowCells(parts);
      const hides = of === 'events' ? hiddenFields(values[0]![1]) : null;
      const names = of === 'invalidCalls' ? undefined : this.#names[of];
      const kept = names?.admits(own, this.#client) === false ? undefined : own;
      const variant = this.#variant(JSON.stringify([of, kept, hides]), {
        of,
        name: kept,
        otherNames: names?.complete,
        hides,
      });
      const [cells, damaged] = [cellsJson(this.#addCells(variant, row.cells)), this.#damage(row, parts)];
      this.#count(variant, false, damaged);
      this.#factRows.add(variant.number, place, 0, 0, 0, kept === undefined ? own : null, cells, damaged);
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

  #count(variant: FactVariant, isDeletion: boolean, damaged: Damage | null): void {
    this.rows++;
    variant.rows += Number(!isDeletion);
    variant.isDamaged ||= damaged !== null;
  }

  #addWrite([place, key, json, replaced, keyId]: FactWrite): void {
    this.#place = place;
    this.suggestions.reach(blockOf(place));
    const value = json === null ? null : (JSON.parse(json) as ContentValue);
    const last = this.#chain.lastOf(keyId);
    const group = value !== null && isWholeJson(value) && !isCutKey(key) ? groupOf(key, value) : null;
    const found = group === null ? null : this.#layouts.find(group, value!.text);
    const layout = found?.known.byMark.get(this.suggestions.kinds.markOf(key, found.texts[found.known.kindAt]));
    const { variant, members, damaged } =
      layout === undefined
        ? this.#divide(key, keyId, value, group, found?.known)
        : this.#repeat(key, last === 0, layout, found!.texts);
    const cell = keyCell(key);
    variant.columns.of('key', place)!.add(cell, place);
    const isDeletion = value === null;
    const removed = isDeletion ? this.#chain.valueRowOf(keyId) : 0;
    this.#chain.add(keyId, variant.number, isDeletion);
    this.#count(variant, isDeletion, damaged);
    const earlier = replaced === REPLACED.unknown ? null : replaced === REPLACED.previous ? last : 0;
    this.#factRows.add(variant.number, place, Number(isDeletion), earlier, removed, cell, cellsJson(members), damaged);
  }

  /** Finds the variant and the cells of any write. @param group set if later values with the same layout may repeat the result */
  #divide(
    key: string,
    keyId: number,
    value: ContentValue | null,
    group: string | null,
    known?: MarkedLayouts,
  ): DividedWrite {
    const parts: RowParts = { key, values: value === null ? [] : [['', value]] };
    const row = new RowCells(parts);
    const record = row.parts[0]?.[1] ?? stateRowOf(key, UNSEEN);
    const [isFirst, damaged] = [this.#chain.lastOf(keyId) === 0, this.#damage(row, parts)];
    // A deletion is in the variant of the record that it removed.
    const { variant, isFinal } =
      value === null && !isFirst
        ? { variant: this.variants[this.#chain.variantOf(keyId)]!, isFinal: false }
        : this.#variantOfRecord(record, isFirst);
    // The key is the first column of its table.
    variant.columns.of('key', this.#place);
    const members = this.#addCells(variant, row.cells);
    const { scalars } = record;
    // Whether a value is too complex also depends on its length.
    if (
      group !== null &&
      isFinal &&
      !scalars.some(({ isUnread }) => isUnread) &&
      (damaged === null || this.damaged.hasRoom)
    ) {
      const learn = (layouts?: MarkedLayouts): MarkedLayouts => {
        const positions = new Map(scalars.map(({ path }, n) => [columnOf(path), n] as const).toReversed());
        const kindAt = positions.get(shapeOf(record)?.find(isKindField) ?? '') ?? -1;
        const own = layouts ?? { kindAt, byMark: new Map<string, RecordLayout>() };
        own.byMark.set(structuredClone(this.suggestions.kinds.markOf(key, scalars[kindAt]?.text)), {
          variant,
          cells: Array.from(planOf('', scalars), ([column, plan]) => ({ target: this.#target(variant, column), plan })),
          positions,
          masked: scalars.flatMap(({ path }, n) => (value!.masked?.includes(path) ? n : [])),
          damaged: damaged === null ? null : this.damaged.share(damaged),
        });
        return own;
      };
      if (known === undefined) {
        this.#layouts.learn(group, value!.text, scalars.length, learn);
      } else if (known.byMark.size < MAX_MARKS) {
        learn(known);
      }
    }
    return { variant, members, damaged };
  }

  #variantOfRecord(record: StateRow, isFirst: boolean): { readonly variant: FactVariant; readonly isFinal: boolean } {
    const { variant: ofRecords, isFinal } = this.suggestions.kinds.addVersion(record, isFirst, this.#client);
    const [shape, hides] = [shapeOf(record), hiddenFields(record.entry.value)];
    const form = shape === null ? 'unknown' : shape.length === 0 ? 'plain' : undefined;
    const variant = this.#variant(`${ofRecords.number} ${form} ${hides}`, { of: 'records', ofRecords, form, hides });
    return { variant, isFinal };
  }

  /** Gives what `#divide` would, for a value with a known layout. */
  #repeat(key: string, isFirst: boolean, layout: RecordLayout, texts: string[]): DividedWrite {
    const { variant, cells, positions, masked, damaged } = layout;
    this.suggestions.kinds.addAlike(variant.ofRecords!, isFirst, (field) => texts[positions.get(field) ?? -1]);
    masked.forEach((n) => (texts[n] = texts[n] === MASK ? '' : texts[n]!));
    let members = this.#addCells(variant, keyPartCells(key));
    for (const { target, plan } of cells) {
      members += addCell(target, cellOf(plan, texts), this.#place);
    }
    return { variant, members, damaged };
  }

  #damage({ isDamaged }: RowCells, parts: RowParts): string | null {
    this.#hasDamage ||= isDamaged;
    this.#hasCutKeys ||= isCutKey(parts.key ?? '');
    return isDamaged ? JSON.stringify(parts) : null;
  }

  #variant(
    id: string,
    traits: Pick<FactVariant, 'of' | 'name' | 'otherNames' | 'ofRecords' | 'form' | 'hides'>,
  ): FactVariant {
    return getOrMake(this.#variantsById, id, () => {
      const columns = new ColumnSamples(this.#place, this.#spare);
      this.variants.push({ ...traits, number: this.variants.length, columns, rows: 0, isDamaged: false });
      return this.variants.at(-1)!;
    });
  }

  #target(variant: FactVariant, column: string): Target {
    return { member: this.members.add(column), sample: variant.columns.of(column, this.#place) };
  }

  #addCells(variant: FactVariant, cells: Iterable<readonly [column: string, cell: Cell]>): string {
    let members = '';
    for (const [column, cell] of cells) {
      members += addCell(this.#target(variant, column), cell, this.#place);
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
    let [low, high] = [0, this.rows];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      const isBefore = this.#db.number(`SELECT place FROM ${this.facts} WHERE rowid = ${middle}`) < end;
      [low, high] = isBefore ? [middle, high] : [low, middle - 1];
    }
    return low;
  }
}
