import type { Template } from '../texts/templates.ts';
import type { Condition } from './condition.ts';

/** The type of a field's values. It decides how the API validates them, and how flags and filters are read. */
export type ValueType =
  | { readonly type: 'text'; readonly minLength?: number; readonly maxLength: number }
  /** A channel's name, or `-` for calls without a channel. */
  | { readonly type: 'channel' }
  /** An MSP ID. In a filter, its beginning is enough. */
  | { readonly type: 'organization' }
  | {
      readonly type: 'choice';
      readonly values: readonly string[];
      /** Values that are short for a group of other values. */
      readonly groups?: Readonly<Record<string, readonly string[]>>;
      /** Further values, which are not offered. */
      readonly others?: RegExp;
    }
  /** `edge` says whether a date means the start or the end of its day or month. */
  | { readonly type: 'time'; readonly edge: 'start' | 'end' }
  | { readonly type: 'boolean' | 'integer' | 'number' };

export type ValueOf<Type extends ValueType> = Type extends { readonly type: 'boolean' }
  ? boolean
  : Type extends { readonly type: 'integer' | 'number' }
    ? number
    : Type extends { readonly values: readonly (infer Value)[]; readonly others?: undefined }
      ? Value
      : string;

/** Parameters of the API, by name. */
export type SearchParameters = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/** The context that parsing a search needs. */
export interface SearchContext {
  /** The time zone of dates and times without an offset. */
  readonly timeZone: string;
  /** Codes of findings. Without them, the API checks a code. */
  readonly findings?: readonly string[];
  /** MSP IDs. */
  readonly organizations?: readonly string[];
}

/** A field in the search language: `key:value`. */
export interface Filter {
  /** The filter's names, in lower case. The first is the usual name. */
  readonly keys: readonly [string, ...string[]];
  /** The position among the filters that the page suggests. A filter without a rank is not suggested. */
  readonly rank?: number;
  /** Describes what the filter selects, in Markdown for the manual. */
  readonly selects: string;
  /** An example value for the help of `ftl traces`. */
  readonly example: string;
  /** The values to offer for completion, if they differ from the type's values. */
  readonly offers?: readonly string[];
  /** Other fields that `read` may set. */
  readonly alsoSets?: readonly string[];
  /** A custom parser, for when the type's own parser is not enough. Returns null for an invalid value. */
  readonly read?: (written: Written, context: SearchContext) => SearchParameters | null;
  /** Says what to type instead of an invalid `{token}`. By default, the message names the choices or the example. */
  readonly invalid?: { readonly kind: string; readonly text: Template };
}

export interface Written {
  readonly value: string;
  /** Split at commas, unless the value is quoted. */
  readonly values: readonly string[];
}

export interface Field<Type extends ValueType = ValueType, Value = never> {
  readonly value: Type;
  /** Takes several values, of which any may match. If they may contain commas, the parameter is `repeated`. */
  readonly list?: 'commas' | 'repeated';
  /** The field has the parameter `not.NAME`, and its filter can be negated with a minus. */
  readonly isExcludable?: boolean;
  /** Set if each value is a separate condition: all included values must match, and no excluded value may. */
  readonly isCumulative?: true;
  /** Looks into the contents of transactions, which needs `withContents`. */
  readonly needsContents?: true;
  /** The description of the API's parameter. */
  readonly description?: string;
  /** The option of `ftl traces`, which is named after the field: its placeholder, and its help. */
  readonly flag?: readonly [placeholder: string, help: string];
  readonly filter?: Filter;
  /**
   * Null if the server translates the field to other fields before it asks the store.
   * @throws InvalidCondition
   */
  readonly condition: ((value: Value, query: Readonly<Record<string, unknown>>) => Condition) | null;
}

/** A field with one value. */
export const single = <const Type extends ValueType>(
  field: Omit<Field<Type, ValueOf<Type>>, 'list' | 'isExcludable'>,
) => field;

/** A field with several values, of which any may match. */
export const several = <const Type extends ValueType>(
  field: Omit<Field<Type, readonly ValueOf<Type>[]>, 'isExcludable'>,
) => ({ ...field, list: field.list ?? 'commas' });

/** Like `several`, and its values can be excluded. */
export const excludable = <const Type extends ValueType>(
  field: Omit<Field<Type, readonly ValueOf<Type>[]>, 'isExcludable'>,
) => ({
  ...several(field),
  isExcludable: true as const,
});

/** Expands the values that are short for a group of other values. */
export function ungrouped<T extends string>(type: ValueType, values: readonly T[]): T[] {
  const groups = type.type === 'choice' ? (type.groups ?? {}) : {};
  return values.flatMap((value) => (Object.hasOwn(groups, value) ? (groups[value] as readonly T[]) : [value]));
}
