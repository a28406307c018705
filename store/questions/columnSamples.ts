import { type Cell, ELEMENT } from '#ledger/questions/cells.ts';

// What rows show about their columns. Everything has the place of the row that showed it, so that a question about an earlier block
// sees the columns and types that it would have seen then.

/** Types and suggested joins are judged from this many values of a column, if they are at most this long. */
const SAMPLED_VALUES = 40;
const MAX_SAMPLED_LENGTH = 300;
/** Names of fields can be data. Some alike rows may have this many columns whatever the others have, and share the spare ones with them. */
const OWN_COLUMNS = 200;
const SPARE_COLUMNS = 30_000;

export class ColumnSample {
  /** Each with its first place. */
  readonly values = new Map<string, number>();
  readonly since: number;
  /** The place of the second row with this column. */
  againAt = Infinity;
  /** The rows that have the column, and those in which it has a text. */
  rows = 0;
  filled = 0;
  /** Null unless the column holds a list in some row. */
  elements: ColumnSamples | null = null;
  readonly #spare: Spare;

  constructor(place: number, spare: Spare) {
    [this.since, this.#spare] = [place, spare];
  }

  add(cell: Cell, place: number): void {
    this.againAt = ++this.rows === 2 ? place : this.againAt;
    if (typeof cell === 'string') {
      this.filled += Number(cell !== '');
      if (cell !== '' && this.values.size < SAMPLED_VALUES && !this.values.has(cell.slice(0, MAX_SAMPLED_LENGTH))) {
        // The copy does not keep the whole value in memory, as a part of its text would.
        this.values.set(structuredClone(cell.slice(0, MAX_SAMPLED_LENGTH)), place);
      }
      return;
    }
    const elements = (this.elements ??= new ColumnSamples(place, this.#spare));
    for (const element of cell) {
      for (const [name, text] of typeof element === 'string' ? [['', element]] : Object.entries(element)) {
        elements.of(name === '' ? ELEMENT : `${ELEMENT}.${name}`, place)?.add(text!, place);
      }
    }
  }

  /** The text of all filled cells, if they have only one. */
  get onlyValue(): string | undefined {
    const [first] = this.values.keys();
    return this.values.size === 1 && first!.length < MAX_SAMPLED_LENGTH ? first : undefined;
  }
}

export interface Spare {
  columns: number;
}

export const spareColumns = (): Spare => ({ columns: SPARE_COLUMNS });

/** The columns of some alike rows. */
export class ColumnSamples {
  readonly byColumn = new Map<string, ColumnSample>();
  readonly since: number;
  /** False if the rows have further columns. */
  isComplete = true;
  readonly #spare: Spare;

  constructor(place: number, spare: Spare) {
    [this.since, this.#spare] = [place, spare];
  }

  /** Null if there are too many columns. */
  of(column: string, place: number): ColumnSample | null {
    let sample = this.byColumn.get(column) ?? null;
    if (sample === null && (this.byColumn.size < OWN_COLUMNS || this.#spare.columns-- > 0)) {
      sample = new ColumnSample(place, this.#spare);
      this.byColumn.set(structuredClone(column), sample);
    }
    this.isComplete &&= sample !== null;
    return sample;
  }
}

/** A column as the rows before some place show it. */
export interface SeenColumn {
  readonly values: string[];
  /** The columns of its elements, for each set of rows in which it is a list. */
  readonly lists: ColumnSamples[];
  isRepeated: boolean;
}

export function columnsBefore(all: readonly ColumnSamples[], end: number): Map<string, SeenColumn> {
  const columns = new Map<string, SeenColumn>();
  for (const [name, { since, againAt, values, elements }] of all.values().flatMap(({ byColumn }) => byColumn)) {
    if (since < end) {
      const seen = columns.get(name) ?? { values: [], lists: [], isRepeated: false };
      seen.isRepeated ||= againAt < end || columns.has(name);
      values.forEach((place, value) => place < end && seen.values.push(value));
      seen.lists.push(...(elements !== null && elements.since < end ? [elements] : []));
      columns.set(name, seen);
    }
  }
  return columns;
}
