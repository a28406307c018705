import { appendTo } from '#base/getOrMake.ts';
import { memoised } from '#base/memoised.ts';
import { type Candidate, type KnownRecord, type LinkStore, MAX_CANDIDATES } from './linkStore.ts';
import { type Alias, attributesOf, hasDigit, isSmallNumber, plainName, RANK } from './recordNames.ts';

/** A record that the transaction did not touch must fit a name better by more than one rank. */
const UNTOUCHED = 1.5;
const UNTOUCHED_NUMBER = 10;
/** A name that fits more records equally well is a word, not an ID. */
const MAX_TIES = 4;

const NONE: readonly KnownRecord[] = [];

export interface NameContext {
  /** The record that has the name. It gets no link to itself. */
  readonly own: KnownRecord;
  readonly isCreation: boolean;
  /** The scalars beside the name, which may be the other attributes of a composite key. */
  readonly siblings: readonly unknown[] | Record<string, unknown> | null;
}

/** Each member of an object asks for the texts of all members. */
const textsOf = memoised<object, ReadonlySet<string>>(
  (siblings) =>
    new Set(
      Object.values(siblings).map((one) => (typeof one === 'string' || typeof one === 'number' ? String(one) : '')),
    ),
);

/** Finds the records that a text names in one transaction. The keys that the transaction read or wrote decide between several. */
export class NameResolver {
  readonly #store: LinkStore;
  readonly #place: number;
  readonly #touched = new Set<number>();
  readonly #byName = new Map<string, Candidate[]>();
  /** The names that are the whole ID of a touched record. */
  readonly #ids = new Set<string>();

  constructor(store: LinkStore, place: number) {
    this.#store = store;
    this.#place = place;
  }

  addTouched(record: KnownRecord, aliases: readonly Alias[]): void {
    this.#touched.add(record.id);
    aliases.forEach(({ text, rank }) => appendTo(this.#byName, text, { record, rank }));
    aliases.filter(({ rank }) => rank < RANK.part).forEach(({ text }) => this.#ids.add(text));
  }

  isTouched({ id }: KnownRecord): boolean {
    return this.#touched.has(id);
  }

  /** Whether a text is the whole ID of a known record. */
  isId(text: string): boolean {
    const name = plainName(text);
    return (
      this.#ids.has(name) || (!isSmallNumber(text) && this.#store.candidates(name).some(({ rank }) => rank < RANK.part))
    );
  }

  /** Returns the records that fit best, or null if the text is the name of the record that has it. */
  resolve(text: string, context: NameContext): readonly KnownRecord[] | null {
    const name = plainName(text);
    const [touched, known] = [this.#byName.get(name), this.#store.candidates(name)];
    if (touched === undefined && known.length === 0) {
      return NONE;
    }
    let [best, found] = [Infinity, [] as KnownRecord[]];
    // Many keys of one transaction can share an attribute. They are compared only up to a limit, so that the work stays linear.
    for (const candidate of [...(touched?.slice(0, MAX_CANDIDATES * 4) ?? []), ...known]) {
      const score = this.#score(text, candidate, context, known.length >= MAX_CANDIDATES);
      if (score < best) {
        [best, found] = [score, [candidate.record]];
      } else if (score === best && score < Infinity && !found.some(({ id }) => id === candidate.record.id)) {
        found.push(candidate.record);
      }
    }
    if (found.some(({ id }) => id === context.own.id)) {
      // A record can continue another one under the same ID, such as an item that moves to the key of its new owner. A shared word is
      // no ID, but the prefix of their keys.
      const mayContinue = context.isCreation && hasDigit(text);
      found = found.filter(({ id, since }) => mayContinue && id !== context.own.id && since < this.#place);
      return found.length === 0 ? null : found;
    }
    return found.length > MAX_TIES ? NONE : found;
  }

  #score(text: string, { record, rank }: Candidate, { own, siblings }: NameContext, isCrowded: boolean): number {
    const isTouched = this.#touched.has(record.id);
    if (rank === RANK.part && siblings !== null && record.id !== own.id) {
      const attributes = attributesOf(record.key)!;
      const beside = textsOf(siblings);
      if (attributes.every((one) => beside.has(one))) {
        // The last attribute stands for all, so that they make one link.
        return attributes.at(-1) === text ? RANK.attributes + (isTouched ? 0 : UNTOUCHED) : Infinity;
      }
    }
    // Keys that differ only in their separators have the same name.
    const exact = record.key === text ? -0.1 : 0;
    if (isTouched) {
      return rank === RANK.part && record.id !== own.id && !/\d/.test(text) ? Infinity : rank + exact;
    }
    if (isSmallNumber(text)) {
      return rank <= RANK.attributes ? rank + UNTOUCHED_NUMBER : Infinity;
    }
    const isTooWeak = (rank >= RANK.stripped && isCrowded) || (rank === RANK.part && !/\d/.test(text));
    return isTooWeak ? Infinity : rank + exact + UNTOUCHED;
  }
}
