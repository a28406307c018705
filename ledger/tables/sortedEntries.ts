import { compareText } from '#base/compareText.ts';
import { compareDecimals, type Decimal, parseDecimal } from './decimal.ts';
import type { StateEntry } from './ledgerReader.ts';

const MAX_ENTRIES = 100_000;
/** Clients choose the values, so their total length is limited too. */
const MAX_CHARACTERS = 30_000_000;

interface Ranked {
  readonly entry: StateEntry;
  readonly text: string | undefined;
  readonly number: Decimal | null;
}

const lengthOf = ({ key, value }: StateEntry): number => key.length + value.text.length;

/** In both directions, numbers come before texts, and empty cells come last. */
const kindOf = ({ text, number }: Ranked): number => (text === undefined ? 2 : Number(number === null));

/** Keeps the first entries of an order in bounded memory. Equal entries stay in the order in which they were added. */
export class SortedEntries {
  readonly #kept: Ranked[] = [];
  readonly #direction: number;
  #room: number;
  #characters = 0;

  constructor(wanted: number, order: 'asc' | 'desc') {
    this.#room = Math.min(wanted, MAX_ENTRIES);
    this.#direction = order === 'asc' ? 1 : -1;
  }

  add(entry: StateEntry, text: string | undefined): void {
    this.#kept.push({ entry, text, number: parseDecimal(text ?? '') });
    this.#characters += lengthOf(entry);
    if (this.#kept.length > 2 * this.#room || this.#characters > 2 * MAX_CHARACTERS) {
      this.#trim();
    }
  }

  /** Returns fewer entries than were wanted if they do not fit. */
  entries(): StateEntry[] {
    this.#trim();
    return this.#kept.map(({ entry }) => entry);
  }

  #trim(): void {
    this.#kept.sort(
      (a, b) =>
        kindOf(a) - kindOf(b) ||
        this.#direction *
          (a.number === null ? compareText(a.text ?? '', b.text ?? '') : compareDecimals(a.number, b.number!)),
    );
    while (this.#kept.length > this.#room || this.#characters > MAX_CHARACTERS) {
      this.#characters -= lengthOf(this.#kept.pop()!.entry);
      // The room never grows again, because a later entry must not take the place of a dropped one.
      this.#room = Math.min(this.#room, this.#kept.length);
    }
  }
}
