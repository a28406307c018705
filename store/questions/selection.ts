import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { memoised } from '#base/memoised.ts';
import type { Cell } from '#ledger/questions/cells.ts';
import type { TableName } from '#ledger/questions/question.ts';
import { type Selector, selectorId } from '#ledger/tables/selector.ts';
import { verdictOf } from '#ledger/tables/selectorVerdict.ts';
import type { Unknown } from '#ledger/tables/stateRow.ts';
import { ColumnSamples, spareColumns } from './columnSamples.ts';
import type { Damage } from './damagedRows.ts';
import { type FactDatabase, literal } from './factDatabase.ts';
import type { FactSource } from './factSource.ts';
import { type FactVariant, oneRow, wholeVariant } from './factVariant.ts';

/** A row's code is its position here. */
const VERDICTS = [false, true, 'masked', 'cut', 'binary', 'numbered', 'uncompared', 'too_complex'] as const;
const MAX_KEPT = 1000;

type Row = [
  row: number,
  variant: number,
  place: number,
  removed: number,
  key: string | null,
  cells: string,
  Damage | null,
];

/** A variant of which a selector may take only some rows. */
interface Divided {
  /** The last row of the source when it was read. */
  readTo: number;
  /** Of the rows that it takes. */
  columns: ColumnSamples | null;
  hasUnknown: boolean;
}

/** The rows of a source that a selector takes. It reads each row at most once, and only if the row's variant does not decide it. */
export class Selection {
  /** Why FTL cannot tell for some rows. */
  readonly doubts = new Set<Unknown>();
  readonly #source: FactSource;
  readonly #of: FactVariant['of'];
  readonly #select: Selector;
  readonly #divided = new Map<FactVariant, Divided>();
  readonly #spare = spareColumns();
  #whole: FactVariant[] = [];
  #codes = new Uint8Array(0);
  #rows = -1;

  constructor(source: FactSource, of: FactVariant['of'], select: Selector) {
    [this.#source, this.#of, this.#select] = [source, of, select];
  }

  /** The variants with rows that it takes, each with the columns of these rows. */
  get parts(): { readonly variant: FactVariant; readonly columns: ColumnSamples }[] {
    return [
      ...this.#whole.map((variant) => ({ variant, columns: variant.columns })),
      ...[...this.#divided].flatMap(([variant, { columns }]) => (columns === null ? [] : { variant, columns })),
    ].toSorted((a, b) => a.columns.since - b.columns.since || a.variant.number - b.variant.number);
  }

  /** The SQL condition that the row `fact` has this verdict. */
  sql(db: FactDatabase, verdict: boolean | Unknown = true): string {
    const divided = [...this.#divided].flatMap(([one, { columns, hasUnknown }]) => (columns || hasUnknown ? one : []));
    const [isWhole, code] = [`fact.variant IN (${numbersOf(this.#whole)})`, VERDICTS.indexOf(verdict)];
    return divided.length === 0 && verdict === true
      ? isWhole
      : `(CASE WHEN ${isWhole} THEN 1 WHEN fact.variant IN (${numbersOf(divided)}) THEN ${db.codeSql(this.#codes)} ELSE 0 END = ${code})`;
  }

  /** Follows the rows that the source has gained. */
  update(db: FactDatabase): this {
    const { rows, variants } = this.#source;
    if (rows !== this.#rows) {
      this.#whole = [];
      for (const variant of variants.filter((one) => one.of === this.#of && !this.#divided.has(one))) {
        const verdict = verdictOf(this.#select, wholeVariant(variant));
        if (verdict === true) {
          this.#whole.push(variant);
        } else if (verdict !== false) {
          this.#divided.set(variant, { readTo: 0, columns: null, hasUnknown: false });
        }
      }
      if (this.#divided.size > 0) {
        this.#readRows(db);
      }
      this.#rows = rows;
    }
    return this;
  }

  #readRows(db: FactDatabase): void {
    const { facts, rows, variants } = this.#source;
    if (rows >= this.#codes.length) {
      const larger = new Uint8Array(Math.ceil(1.25 * rows) + 1);
      larger.set(this.#codes);
      this.#codes = larger;
    }
    const byStart = Map.groupBy(this.#divided.keys(), (variant) => this.#divided.get(variant)!.readTo);
    for (const [after, own] of byStart) {
      const statement =
        db.sqlite.prepare(`SELECT rowid, variant, place, removed, key, json(cells), damaged FROM ${facts}
        WHERE rowid > ${after} AND variant IN (${numbersOf(own)}) AND (${this.#candidatesSql()})`);
      statement.setReturnArrays(true);
      for (const row of statement.iterate() as unknown as Iterable<Row>) {
        this.#add(variants[row[1]]!, row);
      }
    }
    this.#divided.forEach((one) => (one.readTo = rows));
  }

  /** Most selectors say how a key or a name begins, and SQLite tests that much faster. */
  #candidatesSql(): string {
    const starts = this.#select.map(({ prefix, key, name }) => prefix ?? key ?? name);
    return starts.includes(undefined)
      ? '1'
      : ['key IS NULL', ...starts.map((start) => `instr(key, ${literal(start!)}) = 1`)].join(' OR ');
  }

  #add(variant: FactVariant, [row, , place, removed, key, json, damage]: Row): void {
    const { members, damaged } = this.#source;
    let read: Map<string, Cell> | undefined;
    const cells = () => (read ??= members.read(json));
    const unknown = (column: string) =>
      damage === null ? null : damaged.unknown(damage, JSON.stringify(column), true);
    // A deletion belongs to the table of the record that it removed.
    const verdict =
      removed > 0
        ? VERDICTS[this.#codes[removed]!]!
        : (verdictOf(this.#select, oneRow(variant, { key: key ?? '', cells, unknown })) as boolean | Unknown);
    this.#codes[row] = VERDICTS.indexOf(verdict);
    const divided = this.#divided.get(variant)!;
    if (verdict === true) {
      const columns = (divided.columns ??= new ColumnSamples(place, this.#spare));
      const all = variant.of === 'records' ? [['key', key!] as const, ...cells()] : cells();
      for (const [column, cell] of all) {
        columns.of(column, place)?.add(cell, place);
      }
    } else if (verdict !== false) {
      divided.hasUnknown = true;
      this.doubts.add(verdict);
    }
  }
}

export const numbersOf = (variants: readonly FactVariant[]): string => variants.map(({ number }) => number).join();

const selectionsOf = memoised((_source: FactSource) => new BoundedMap<string, Selection>(MAX_KEPT));

export function selectionOf(db: FactDatabase, source: FactSource, type: TableName['of'], select: Selector): Selection {
  const of = type === 'versions' ? 'records' : type;
  const make = () => new Selection(source, of, select);
  return getOrMake(selectionsOf(source), `${of} ${selectorId(select)}`, make).update(db);
}
