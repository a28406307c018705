/** Records with the same object type, or with simple keys that have the same prefix and the same top-level fields. */
export interface Variant {
  readonly objectType: string | null;
  readonly prefix: string;
  /** Null if the fields are unknown. */
  readonly shape: readonly string[] | null;
  /** The fields that have the same word in all these records. */
  readonly constants: Map<string, string>;
  /** The words after the prefix that all of its first keys have, and that some have. Without them, only shapes decide the kinds. */
  readonly keyWords?: { readonly always: Set<string>; readonly ever: Set<string> };
  readonly firstKey: string;
  /** Whether some of its values may have more fields than FTL has read. */
  hidesFields?: boolean;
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

const TYPE_FIELD = /(?:type|kind|class|entity|table|model)$/i;

/** A field with a name such as `docType` that has the same word in all these records. */
export const typeFieldOf = (variants: Variants, names = TYPE_FIELD): string | undefined =>
  variants[0]!.constants.keys().find((field) => names.test(field) && constantOf(variants, field) !== undefined);
