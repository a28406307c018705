import { compareText } from '#base/compareText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { clustersOf, countOf, OTHER, type Variant } from './recordClusters.ts';
import { isKindWord, labelOf, objectTypeOf, prefixOf, shapeOf } from './recordTraits.ts';
import type { RecordKind } from './stateAnswers.ts';
import type { StateRow, Unknown } from './stateRow.ts';

/** Requests use these words instead of the name of a kind, so no kind has them as its name. */
export const ALL_KINDS = 'all';
export const MAIN_KIND = 'auto';

/** The smallest kinds beyond this number are joined in `other`. */
export const MAX_KINDS = 30;
/** Clients choose keys and fields, so the memory for them is limited. */
const MAX_VARIANTS = 1000;
const MAX_LABELS = 200;
const MAX_FIELDS = 100;
const SHOWN_FIELDS = 3;

/**
 * What a key alone says about its kind: the object type of a composite key, or the prefix of a simple key. Null if it says nothing. This
 * is only a label, because a prefix can be data. `RecordKinds` compares records to decide.
 */
export const kindLabel = (key: string): string | null => objectTypeOf(key) ?? (labelOf(prefixOf(key)) || null);

const hasFields = (variants: readonly Variant[]) => variants.some(({ shape }) => shape?.length);

interface Tally extends Variant {
  readonly objectType: string | null;
  matches: number;
  undecided: number;
}

/** Finds the kinds among some records, such as a state or a recall list, without knowing the names of fields. Add all before you ask. */
export class RecordKinds {
  readonly #tallies = new Map<string, Tally>();
  /** The object types and prefixes that are told apart. */
  readonly #labels = new Set<string>();
  #found: { readonly kinds: RecordKind[]; readonly names: Map<Variant, string> } | undefined;

  /** @param match the result of a filter */
  add(row: StateRow, match: boolean | Unknown = true): void {
    const { tally } = this.#tallyOf(row);
    tally.count++;
    tally.matches += Number(match === true);
    tally.undecided += Number(typeof match === 'string');
  }

  /**
   * Adds one version of a record, and returns the ID of its variant. All versions show which fields vary, but a key counts once.
   * @param isFirst no earlier version has this key
   */
  addVersion(row: StateRow, isFirst: boolean): string {
    const { id, tally } = this.#tallyOf(row);
    tally.count = Math.max(1, tally.count + Number(isFirst));
    return id;
  }

  /**
   * Like `addVersion`, for a record with the same fields, and the same object type or prefix, as one for which that returned this ID.
   * @param firstText gives the first text in one of the record's fields
   */
  addAlike(id: string, isFirst: boolean, firstText: (field: string) => string | undefined): void {
    const tally = this.#tallies.get(id)!;
    tally.count += Number(isFirst);
    this.#narrow(tally, firstText);
  }

  /** Forgets the words that a further record does not share. */
  #narrow({ constants }: Tally, firstText: (field: string) => string | undefined): void {
    constants.forEach((word, field) => firstText(field) === word || constants.delete(field));
    this.#found = undefined;
  }

  /** The name of the kind of a variant that `addVersion` returned. */
  ofVariant(id: string): string {
    return this.#find().names.get(this.#tallies.get(id)!)!;
  }

  #tallyOf(row: StateRow): { readonly id: string; readonly tally: Tally } {
    const { key } = row.entry;
    if (this.#labels.size < MAX_LABELS) {
      this.#labels.add(objectTypeOf(key) ?? prefixOf(key));
    }
    const { id, ...traits } = this.#traitsOf(row);
    const tally = getOrMake(this.#tallies, id, () => {
      const shape = traits.objectType === null ? traits.shape : (shapeOf(row)?.slice(0, MAX_FIELDS) ?? null);
      const words = (shape ?? []).map((field) => [field, row.fields.get(field)?.[0] ?? ''] as const);
      // The copy does not keep the whole value in memory, as a part of its text would.
      const constants = new Map(words.filter(([, word]) => isKindWord(word)));
      return structuredClone({ ...traits, shape, constants, firstKey: key, count: 0, matches: 0, undecided: 0 });
    });
    this.#narrow(tally, (field) => row.fields.get(field)?.[0]);
    return { id, tally };
  }

  /** Kinds with fields come before plain values and the entries of indexes, and then the largest comes first. */
  list(): RecordKind[] {
    return this.#find().kinds;
  }

  /** The name of a record's kind. A record that was not added gets the kind of its key's prefix if its fields are new. */
  of(row: StateRow): string {
    const { id, prefix, objectType } = this.#traitsOf(row);
    const isAlike = (one: Tally) => one.prefix === prefix && one.objectType === objectType;
    const tally = this.#tallies.get(id) ?? this.#tallies.values().find(isAlike);
    return (tally && this.#find().names.get(tally)) ?? kindLabel(row.entry.key) ?? OTHER;
  }

  /** Whether a kind was found by comparing values, and not by an object type. */
  hasSimpleKeys(kind: string): boolean {
    return this.#tallies.values().some((one) => one.objectType === null && this.#find().names.get(one) === kind);
  }

  /** Whether a variant that `addVersion` returned is of another kind, although its keys have the same prefix as some of this kind. */
  sharesPrefix(id: string, kind: string): boolean {
    const { prefix } = this.#tallies.get(id)!;
    const isSibling = (one: Tally) => one.prefix === prefix && this.#find().names.get(one) === kind;
    return prefix !== '' && this.ofVariant(id) !== kind && this.#tallies.values().some(isSibling);
  }

  #traitsOf(row: StateRow): Pick<Tally, 'objectType' | 'prefix' | 'shape'> & { readonly id: string } {
    const type = objectTypeOf(row.entry.key);
    if (type !== null) {
      const objectType = this.#labels.has(type) ? type : OTHER;
      return { id: `type ${objectType}`, objectType, prefix: '', shape: null };
    }
    const own = prefixOf(row.entry.key);
    const prefix = this.#labels.has(own) ? own : '';
    const shape = shapeOf(row)?.slice(0, MAX_FIELDS) ?? null;
    const id = JSON.stringify([prefix, shape]);
    const hasRoom = this.#tallies.size < MAX_VARIANTS || this.#tallies.has(id);
    return {
      objectType: null,
      prefix,
      ...(hasRoom ? { id, shape } : { id: JSON.stringify([prefix, null]), shape: null }),
    };
  }

  #find() {
    if (this.#found !== undefined) {
      return this.#found;
    }
    const tallies = [...this.#tallies.values()];
    const all = [
      ...tallies.flatMap((one) => (one.objectType === null ? [] : { name: one.objectType, variants: [one] })),
      ...clustersOf(tallies.filter(({ objectType }) => objectType === null)),
    ].toSorted(
      ({ name: nameA, variants: a }, { name: nameB, variants: b }) =>
        Number(hasFields(b)) - Number(hasFields(a)) || countOf(b) - countOf(a) || compareText(nameA, nameB),
    );
    const kept = all
      .filter(({ name, variants }) => name !== OTHER && (all.length <= MAX_KINDS || countOf(variants) > 1))
      .slice(0, MAX_KINDS);
    const rest = all.filter((one) => !kept.includes(one)).flatMap(({ variants }) => variants);
    const clusters = rest.length === 0 ? kept : [...kept, { name: OTHER, variants: rest }];
    const shapes = clusters.map(({ variants }) => new Set(variants.flatMap(({ shape }) => shape ?? [])));
    const isRare = (field: string) =>
      shapes.filter((shape) => shape.has(field)).length <= Math.max(1, shapes.length / 2);
    const [names, taken] = [new Map<Variant, string>(), new Set([ALL_KINDS, MAIN_KIND, ''])];
    const kinds = clusters.map(({ name: wanted, variants }, n): RecordKind => {
      let name = wanted;
      for (let number = 2; taken.has(name); number++) {
        name = `${wanted}-${number}`;
      }
      taken.add(name);
      variants.forEach((variant) => names.set(variant, name));
      const total = (figure: 'matches' | 'undecided') =>
        (variants as readonly Tally[]).reduce((sum, one) => sum + one[figure], 0);
      const fields = [...shapes[n]!.values().filter(isRare).take(SHOWN_FIELDS)];
      return { name, count: countOf(variants), matches: total('matches'), undecided: total('undecided'), fields };
    });
    this.#found = { kinds, names };
    return this.#found;
  }
}
