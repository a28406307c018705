import { Admission } from './admission.ts';
import { OTHER } from './recordClusters.ts';
import { hiddenFields, isKindWord, keyWordsOf, objectTypeOf, prefixOf, shapeOf } from './recordTraits.ts';
import type { TableVariant } from './recordVariant.ts';
import type { StateRow, Unknown } from './stateRow.ts';

/** Clients choose keys and fields, so the memory for them is limited. Beyond these numbers, only what comes back gets a variant. */
const FREE_VARIANTS = 1000;
const FREE_LABELS = 200;
const MAX_FIELDS = 100;
/** The words of so many keys of each variant are compared, and so many of them are kept. */
const COMPARED_KEYS = 1000;
const MAX_KEY_WORDS = 32;
/** With few variants, any change may change the kinds. With more, mainly the first ones that come back do. */
const FEW_VARIANTS = 64;
const FEW_REPEATED = 300;

export interface Tally extends TableVariant {
  matches: number;
  undecided: number;
}

type Traits = Pick<TableVariant, 'objectType' | 'prefix' | 'shape'>;

const labelIn = ({ objectType, prefix }: Traits): string => (objectType === null ? prefix : ` ${objectType}`);
const idOf = (traits: Traits): string => JSON.stringify([labelIn(traits), traits.shape]);

/** What a record's variant is told by, and then by less and less. The last one always has a place. */
function traitsOf(row: StateRow): Traits[] {
  const { key } = row.entry;
  const type = objectTypeOf(key);
  if (type !== null) {
    return [type, OTHER].map((objectType) => ({ objectType, prefix: '', shape: null }));
  }
  const shape = shapeOf(row)?.slice(0, MAX_FIELDS) ?? null;
  return [prefixOf(key), ''].flatMap((prefix) => [
    { objectType: null, prefix, shape },
    { objectType: null, prefix, shape: null },
  ]);
}

/** Counts records by their variants, in bounded memory. */
export class RecordTallies {
  /** It grows with every record. */
  revision = 0;
  /** How often a record has added evidence about the kinds, and how often that was likely to change them. */
  readonly changes = { all: 0, major: 0 };
  readonly #tallies = new Map<string, Tally>();
  /** The object types and prefixes that are told apart. */
  readonly #labels = new Set<string>();
  /** Keys that begin with data must not raise the bar for shapes. */
  readonly #admissions = { ofLabels: new Admission(), ofShapes: new Admission() };
  #repeated = 0;

  get all(): Tally[] {
    return [...this.#tallies.values()];
  }

  get size(): number {
    return this.#tallies.size;
  }

  /** @param match the result of a filter */
  add(row: StateRow, match: boolean | Unknown = true): void {
    // A variant that was admitted late would lack its first records.
    const { tally } = this.#place(row, false);
    this.#count(tally, row.entry.key, true, (field) => row.fields.get(field)?.[0]);
    tally.matches += Number(match === true);
    tally.undecided += Number(typeof match === 'string');
  }

  /**
   * Adds one version of a record. All versions show which fields vary, but a key counts once.
   * @param isFirst no earlier version has this key
   * @returns its variant, and whether records like it always get that variant
   */
  addVersion(row: StateRow, isFirst: boolean): { readonly variant: TableVariant; readonly isFinal: boolean } {
    const { tally, isFinal } = this.#place(row, true);
    this.#count(tally, row.entry.key, isFirst || tally.count === 0, (field) => row.fields.get(field)?.[0]);
    return { variant: tally, isFinal };
  }

  /**
   * Like `addVersion`, for a record with the same fields, and the same object type or prefix, as one whose variant is final.
   * @param firstText gives the first text in one of the record's fields
   */
  addAlike(
    variant: TableVariant,
    key: string,
    isFirst: boolean,
    firstText: (field: string) => string | undefined,
  ): void {
    this.#count(variant, key, isFirst, firstText);
  }

  /** The variant of a record. One that was not added gets any variant with its object type or prefix. */
  protected closestTo(row: StateRow): Tally | undefined {
    const all = traitsOf(row);
    const label = labelIn(all[0]!);
    const possible =
      this.#labels.has(label) || this.#labels.size < FREE_LABELS ? all.filter((one) => labelIn(one) === label) : all;
    const isFull = this.size >= FREE_VARIANTS || this.#labels.size >= FREE_LABELS;
    const found = possible.slice(0, isFull ? undefined : 1).map((one) => this.#tallies.get(idOf(one)));
    return found.find(Boolean) ?? this.#tallies.values().find((one) => labelIn(one) === label);
  }

  #place(row: StateRow, admitsLate: boolean): { readonly tally: Tally; readonly isFinal: boolean } {
    const all = traitsOf(row);
    for (let n = 0; ; n++) {
      const traits = all[n]!;
      const [id, label] = [idOf(traits), labelIn(traits)];
      const tally = this.#tallies.get(id);
      if (tally !== undefined) {
        if (!tally.hidesFields && hiddenFields(row.entry.value) !== null) {
          tally.hidesFields = true;
          this.#note(false);
        }
        return { tally, isFinal: n === 0 };
      }
      const isKnown = this.#labels.has(label) || label === labelIn(all.at(-1)!);
      const isFree = isKnown ? traits.shape === null || this.size < FREE_VARIANTS : this.#labels.size < FREE_LABELS;
      const mayWait = admitsLate && (isKnown || n === 0);
      const admission = this.#admissions[isKnown ? 'ofShapes' : 'ofLabels'];
      const { bar } = admission;
      if (isFree || (mayWait && admission.admits(isKnown ? id : label))) {
        this.#note(!isFree || !this.#labels.has(label));
        return { tally: this.#begin(row, traits, isFree ? 0 : bar - 1), isFinal: n === 0 };
      }
    }
  }

  /** @param count the versions that came before it was admitted */
  #begin(row: StateRow, traits: Traits, count: number): Tally {
    const { key, value } = row.entry;
    const shape = traits.objectType === null ? traits.shape : (shapeOf(row)?.slice(0, MAX_FIELDS) ?? null);
    const words = (shape ?? []).map((field) => [field, row.fields.get(field)?.[0] ?? ''] as const);
    const keyWords = traits.prefix === '' ? [] : keyWordsOf(key, traits.prefix);
    // The copy does not keep the whole value in memory, as a part of its text would.
    const tally = structuredClone({
      ...traits,
      number: this.size,
      shape,
      isList: row.scalars[0]?.place.startsWith('[') === true,
      constants: new Map(words.filter(([, word]) => isKindWord(word))),
      keyWords: { always: new Set(keyWords), ever: new Set(keyWords) },
      firstKey: key,
      hidesFields: hiddenFields(value) !== null,
      count,
      matches: 0,
      undecided: 0,
    });
    this.#tallies.set(structuredClone(idOf(traits)), tally);
    this.#labels.add(labelIn(tally));
    return tally;
  }

  #count(variant: TableVariant, key: string, isNew: boolean, firstText: (field: string) => string | undefined): void {
    const { constants, keyWords, prefix } = variant;
    const evidence = constants.size + keyWords.always.size;
    constants.forEach((word, field) => firstText(field) === word || constants.delete(field));
    variant.count += Number(isNew);
    if (isNew && prefix !== '' && variant.count <= COMPARED_KEYS) {
      const words = keyWordsOf(key, prefix);
      keyWords.always.forEach((word) => words.includes(word) || keyWords.always.delete(word));
      words.toReversed().forEach((word) => keyWords.ever.size < MAX_KEY_WORDS && keyWords.ever.add(word));
    }
    this.revision++;
    const hasDoubled = isNew && (variant.count & (variant.count - 1)) === 0;
    if (hasDoubled || constants.size + keyWords.always.size < evidence) {
      this.#note(hasDoubled && variant.count === 2 && ++this.#repeated <= FEW_REPEATED);
    }
  }

  #note(isMajor: boolean): void {
    this.changes.all++;
    this.changes.major += Number(isMajor || this.size <= FEW_VARIANTS);
  }
}
