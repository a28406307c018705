import type { KeyForm } from './recordTraits.ts';

/** Records with the same object type, or with simple keys that have the same prefix, form and top-level fields. */
export interface Variant {
  readonly objectType: string | null;
  readonly prefix: string;
  /** Null if the fields are unknown. */
  readonly shape: readonly string[] | null;
  /** The fields that have the same word in all these records. */
  readonly constants: Map<string, string>;
  /** Null if its keys may have several forms. If it is absent, only shapes and prefixes decide the kinds. */
  readonly keyForm?: KeyForm | null;
  readonly firstKey: string;
  /** Whether some of its values may have more fields than FTL has read. */
  hidesFields?: boolean;
  /** Whether some of its values are an empty list or object. */
  isEmptied?: boolean;
  /** How many variants its first client had begun before. */
  readonly turn?: number;
  count: number;
}

/** A variant with all that a selector for it needs. */
export interface TableVariant extends Required<Variant> {
  /** Its position among the variants, in the order of their first records. */
  readonly number: number;
  /** Whether the first value is a list, whose elements have these fields. */
  readonly isList: boolean;
}

export type Variants = readonly Variant[];

export const countOf = (variants: Variants): number => variants.reduce((all, { count }) => all + count, 0);

export const hasFields = (variants: Variants): boolean => variants.some(({ shape }) => shape?.length);

/** A single key without a number, such as `CONFIG`, is a name. Any other one is the first of many. */
export const isNamedByKey = (variants: Variants): boolean =>
  countOf(variants) === 1 && /^[^\d\\]{1,40}$/.test(variants[0]!.firstKey);

export const firstNumberOf = (variants: readonly TableVariant[]): number =>
  Math.min(...variants.map(({ number }) => number));

export const commonPrefix = (variants: Variants): string | undefined =>
  variants.every(({ prefix }) => prefix === variants[0]!.prefix) ? variants[0]!.prefix : undefined;

export function constantOf(variants: Variants, field: string | undefined): string | undefined {
  const words = new Set(variants.filter(({ shape }) => shape).map(({ constants }) => constants.get(field ?? '')));
  return words.size === 1 ? [...words][0] : undefined;
}

const isTypeField = (field: string): boolean => /(?:type|kind|class|entity|table|model)$/i.test(field);

/** A field with a name such as `docType` that has the same word in all these records. */
export const typeFieldOf = (variants: Variants, isNamed = isTypeField): string | undefined =>
  variants[0]!.constants.keys().find((field) => isNamed(field) && constantOf(variants, field) !== undefined);

/** Whether a word of their keys is data, as `ann` is in the key `ann_7` of a record whose owner is `ann`. */
export const isInAField = (word: string, variants: Variants): boolean =>
  variants.every(({ constants }) =>
    constants.entries().some(([field, own]) => own.toLowerCase() === word.toLowerCase() && !isTypeField(field)),
  );
