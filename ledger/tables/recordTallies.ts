import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { Admission } from './admission.ts';
import { OTHER } from './recordClusters.ts';
import {
  hiddenFields,
  isKindField,
  isKindWord,
  type KeyForm,
  keyFormOf,
  objectTypeOf,
  prefixOf,
  shapeOf,
} from './recordTraits.ts';
import type { TableVariant } from './recordVariant.ts';
import type { StateRow, Unknown } from './stateRow.ts';

/** Clients choose keys and fields, so the memory for them is limited. Beyond these numbers, only what comes back gets a variant. */
const FREE_VARIANTS = 1000;
const FREE_LABELS = 200;
const MAX_FIELDS = 100;
/** More words than this in the keys with one prefix are data. */
const MAX_WORDS = 16;
const MAX_CLIENTS = 10_000;
/** With few variants, any change may change the kinds. With more, mainly those that come back, and a client's first ones. */
const FEW_VARIANTS = 64;
const FEW_REPEATED = 300;
const [FEW_CLIENTS, FIRST_TURNS] = [20, 10];

export interface Tally extends TableVariant {
  matches: number;
  undecided: number;
}

type Traits = Pick<TableVariant, 'objectType' | 'prefix' | 'keyForm' | 'shape'> & { readonly kind?: string };

const labelIn = ({ objectType, prefix }: Traits): string => (objectType === null ? prefix : ` ${objectType}`);
const formId = (form: KeyForm | null): string =>
  form === null ? '' : `${form.word} ${form.isWordLast} ${form.isNumbered}`;
const idOf = (traits: Traits): string =>
  JSON.stringify([labelIn(traits), formId(traits.keyForm), traits.kind, traits.shape]);

const kindIn = (text: string | undefined): string => (text !== undefined && isKindWord(text) ? text : '');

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
  /** By prefix, the words of keys that are told apart. */
  readonly #words = new Map<string, Set<string>>();
  /** By client, the variants that it has begun. */
  readonly #turns = new BoundedMap<string, number>(MAX_CLIENTS);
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
    const { tally } = this.#place(row, null);
    this.#count(tally, true, (field) => row.fields.get(field)?.[0]);
    tally.matches += Number(match === true);
    tally.undecided += Number(typeof match === 'string');
  }

  /**
   * Adds one version of a record. All versions show which fields vary, but a key counts once.
   * @param isFirst no earlier version has this key
   * @param client who wrote it
   * @returns its variant, and whether records like it always get that variant
   */
  addVersion(
    row: StateRow,
    isFirst: boolean,
    client = '',
  ): { readonly variant: TableVariant; readonly isFinal: boolean } {
    const { tally, isFinal } = this.#place(row, client);
    this.#count(tally, isFirst || tally.count === 0, (field) => row.fields.get(field)?.[0]);
    return { variant: tally, isFinal };
  }

  /**
   * Records with the same fields, and the same object type or prefix, have the same variant if this is the same too.
   * @param kind the text of their field for which `isKindField` holds
   */
  markOf(key: string, kind: string | undefined): string {
    return objectTypeOf(key) === null ? `${formId(this.#formOf(key, prefixOf(key)))} ${kindIn(kind)}` : '';
  }

  /**
   * Like `addVersion`, for a record with the same fields, object type, prefix and mark as one whose variant is final.
   * @param firstText gives the first text in one of the record's fields
   */
  addAlike(variant: TableVariant, isFirst: boolean, firstText: (field: string) => string | undefined): void {
    this.#count(variant, isFirst, firstText);
  }

  #formOf(key: string, prefix: string): KeyForm | null {
    const form = prefix === '' ? null : keyFormOf(key, prefix);
    const words = this.#words.get(prefix);
    return form?.word && words !== undefined && words.size >= MAX_WORDS && !words.has(form.word) ? null : form;
  }

  /** What a record's variant is told by, and then by less and less. The last one always has a place. */
  #traitsOf(row: StateRow): Traits[] {
    const { key } = row.entry;
    const [objectType, prefix] = [objectTypeOf(key), prefixOf(key)];
    const nothing = { objectType: null, prefix: '', keyForm: null, shape: null };
    if (objectType !== null) {
      return [
        { ...nothing, objectType },
        { ...nothing, objectType: OTHER },
      ];
    }
    const shape = shapeOf(row)?.slice(0, MAX_FIELDS) ?? null;
    const field = shape?.find(isKindField);
    const ofValue = shape === null ? nothing : { ...nothing, shape, kind: kindIn(field && row.fields.get(field)?.[0]) };
    return [{ ...ofValue, prefix, keyForm: this.#formOf(key, prefix) }, { ...nothing, prefix }, ofValue, nothing];
  }

  /** The variant of a record. One that was not added gets any variant with its object type or prefix. */
  protected closestTo(row: StateRow): Tally | undefined {
    const all = this.#traitsOf(row);
    const label = labelIn(all[0]!);
    const possible =
      this.#labels.has(label) || this.#labels.size < FREE_LABELS ? all.filter((one) => labelIn(one) === label) : all;
    const isFull = this.size >= FREE_VARIANTS || this.#labels.size >= FREE_LABELS;
    const found = possible.slice(0, isFull ? undefined : 1).map((one) => this.#tallies.get(idOf(one)));
    return found.find(Boolean) ?? this.#tallies.values().find((one) => labelIn(one) === label);
  }

  /** @param client null if no variant is admitted late */
  #place(row: StateRow, client: string | null): { readonly tally: Tally; readonly isFinal: boolean } {
    const all = this.#traitsOf(row);
    for (let n = 0; ; n++) {
      const traits = all[n]!;
      const [id, label] = [idOf(traits), labelIn(traits)];
      const tally = this.#tallies.get(id);
      if (tally !== undefined) {
        this.#noteValue(tally, row);
        return { tally, isFinal: n === 0 };
      }
      const isKnown = this.#labels.has(label) || label === labelIn(all.at(-1)!);
      const isFree = isKnown ? traits.shape === null || this.size < FREE_VARIANTS : this.#labels.size < FREE_LABELS;
      const mayWait = !isFree && client !== null && (isKnown || n === 0);
      const admission = this.#admissions[isKnown ? 'ofShapes' : 'ofLabels'];
      const sightings = mayWait ? admission.admit(isKnown ? id : label, client) : Number(isFree);
      if (sightings > 0) {
        const begun = this.#begin(row, traits, sightings - 1, client ?? '');
        this.#note(
          !isFree || !this.#labels.has(label) || (begun.turn < FIRST_TURNS && this.#turns.size <= FEW_CLIENTS),
        );
        this.#labels.add(labelIn(begun));
        return { tally: begun, isFinal: n === 0 };
      }
    }
  }

  /** @param count the versions that came before it was admitted */
  #begin(row: StateRow, traits: Traits, count: number, client: string): Tally {
    const shape = traits.objectType === null ? traits.shape : (shapeOf(row)?.slice(0, MAX_FIELDS) ?? null);
    const words = (shape ?? []).map((field) => [field, row.fields.get(field)?.[0] ?? ''] as const);
    // The copy does not keep the whole value in memory, as a part of its text would.
    const tally = structuredClone({
      ...traits,
      number: this.size,
      turn: this.#turns.get(client) ?? 0,
      shape,
      isList: row.scalars[0]?.place.startsWith('[') === true,
      constants: new Map(words.filter(([, word]) => isKindWord(word))),
      firstKey: row.entry.key,
      hidesFields: false,
      isEmptied: false,
      count,
      matches: 0,
      undecided: 0,
    });
    this.#noteValue(tally, row);
    this.#tallies.set(structuredClone(idOf(traits)), tally);
    this.#turns.set(client, tally.turn + 1);
    if (tally.keyForm?.word) {
      getOrMake(this.#words, tally.prefix, () => new Set()).add(tally.keyForm.word);
    }
    return tally;
  }

  #noteValue(tally: Tally, { entry: { value } }: StateRow): void {
    const hidesFields = tally.hidesFields || hiddenFields(value) !== null;
    const isEmptied = tally.isEmptied || /^(?:\[\s*\]|\{\s*\})$/.test(value.text);
    if (hidesFields !== tally.hidesFields || isEmptied !== tally.isEmptied) {
      Object.assign(tally, { hidesFields, isEmptied });
      this.#note(false);
    }
  }

  #count(variant: TableVariant, isNew: boolean, firstText: (field: string) => string | undefined): void {
    const { constants } = variant;
    const { size } = constants;
    constants.forEach((word, field) => firstText(field) === word || constants.delete(field));
    variant.count += Number(isNew);
    this.revision++;
    const hasDoubled = isNew && (variant.count & (variant.count - 1)) === 0;
    if (hasDoubled || constants.size < size) {
      this.#note(hasDoubled && variant.count === 2 && ++this.#repeated <= FEW_REPEATED);
    }
  }

  #note(isMajor: boolean): void {
    this.changes.all++;
    this.changes.major += Number(isMajor || this.size <= FEW_VARIANTS);
  }
}
