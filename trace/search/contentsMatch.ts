import type { SoughtClient } from '../clientIds/soughtClients.ts';
import { type DateRange, looksLikeDate, spanOf } from './comparedDates.ts';

/** A value contains the ID of one of the clients. With `field`, the whole value of such a field is the ID, however long it is. */
export interface ClientMatch {
  /** Null for any client. */
  readonly clients: readonly SoughtClient[] | null;
  readonly field?: string;
}

/** A test on a transaction's contents. Names and texts are normalised by `folded`. */
export type ContentsMatch =
  /** A value contains the text. */
  | { readonly text: string }
  /** A field whose path ends with the name has one of the values. */
  | { readonly name: string; readonly values: readonly string[] }
  /** Such a field is a number in this range, which includes both ends. */
  | { readonly name: string; readonly min: number; readonly max: number }
  /** Such a field is a date in this range. */
  | { readonly name: string; readonly dates: DateRange }
  /** Tests that the field exists. An empty name matches any field. */
  | { readonly exists: string };

/** A search can name at most this many trailing parts of a field's path. */
export const MAX_PATH_NAMES = 4;

const NAME = String.raw`[\p{L}_@$][\p{L}\p{N}_@$-]*(?:\.[\p{L}\p{N}_@$-]+){0,${MAX_PATH_NAMES - 1}}`;
const UNEQUAL = '[!！][=＝]{1,2}|[<＜][>＞]|≠';
/** The signs of `=` and `!=`, as programming languages, SQL and spreadsheets write them. */
export const EQUALITY = `${UNEQUAL}|[=＝]{1,3}`;
export const NUMBER_START = '[-－−]?[\\d０-９]';
/** Before anything but a number, `=<` is `=` and the start of a value, as in `Tag=<b>`. */
export const COMPARISON = `[<>＜＞][=＝]?|[≤≥]|(?:[=＝][<>＜＞]|[≦≧⩽⩾])(?= ?${NUMBER_START}(?![\\d.]*[a-zA-Z]))`;
const SIGN = `[:：]?(?:${UNEQUAL}|${COMPARISON})|${EQUALITY}|[:：]`;
const FIELD_CONDITION = new RegExp(`^(${NAME}) ?(${SIGN}) ?(.+)$`, 'su');
const FIELD_NAME = new RegExp(`^${NAME}(?= ?(?:${SIGN}))`, 'u');
const QUOTED_FIELD = new RegExp(`^${NAME}:"(.*)"$`, 'su');
/** A condition on a field whose value is in quotes. */
export const WITH_QUOTED_VALUE = String.raw`${NAME}(?:${EQUALITY}|:)"(?:[^"]|"")*"(?!\S)`;
const WORD = new RegExp(String.raw`${WITH_QUOTED_VALUE}|\S+`, 'gu');
const IS_UNEQUAL = new RegExp(UNEQUAL);
const THOUSANDS = /[,'’_\s]/g;
const NUMBER = new RegExp(String.raw`^-?(?:\d+|\d{1,3}(?:${THOUSANDS.source}\d{3})+)(?:\.\d+)?$`);

const NOT_PLAIN = /[^ -~]/;

/** Normalises a text for searching: lower case, no control characters (stores use them as separators), and valid in UTF-8. */
export function folded(text: string): string {
  const lower = text.toLowerCase();
  // Skip the replacement for printable ASCII, the usual case, because this runs for each name and value that is collected.
  return NOT_PLAIN.test(lower) ? lower.replaceAll(/\p{Cc}/gu, ' ').toWellFormed() : lower;
}

/** Whether the word is written like `Owner!=Zoe`, so that the result of `readFieldMatch` must be negated. */
export const isInequality = (written: string): boolean => IS_UNEQUAL.test(FIELD_CONDITION.exec(written)?.[2] ?? '');

/** A condition on a field, with its path and the digits of its bounds as they were written. `isStrict` excludes the bounds. */
export type FieldCondition = { readonly path: string } & (
  | { readonly values: readonly string[] }
  | { readonly dates: DateRange }
  | { readonly min?: string | undefined; readonly max?: string | undefined; readonly isStrict: boolean }
);

/** Like `readFieldCondition`, for the stores, which compare floating-point numbers. */
export function readFieldMatch(written: string): ContentsMatch | null {
  const condition = readFieldCondition(written);
  if (condition === null) {
    return null;
  }
  const name = folded(condition.path);
  if ('values' in condition) {
    return { name, values: condition.values };
  }
  if ('dates' in condition) {
    return { name, dates: condition.dates };
  }
  const end = (bound: string, inward: 1 | -1) =>
    condition.isStrict ? neighbour(Number(bound), inward) : Number(bound);
  const { min, max } = condition;
  return { name, min: min === undefined ? -Infinity : end(min, 1), max: max === undefined ? Infinity : end(max, -1) };
}

/** Reads `Owner:Zoe`, `Owner:Zoe,Max`, `Owner:"Zoe, Jr."`, `Value>1000`, `Value:10..20` or `due<2027-01-01`. Null for any other text. */
export function readFieldCondition(written: string): FieldCondition | null {
  const [, path, sign = '', value = ''] = FIELD_CONDITION.exec(written) ?? [];
  if (path === undefined) {
    return null;
  }
  if (/[^:：=＝]/.test(sign) && !IS_UNEQUAL.test(sign)) {
    const bound = numberOf(value);
    const isAbove = /[>＞≥≧⩾]/.test(sign);
    const isStrict = !/[=＝≤≥≦≧⩽⩾]/.test(sign);
    if (bound !== null) {
      return { path, isStrict, ...(isAbove ? { min: bound } : { max: bound }) };
    }
    // A date is its whole day, so `>` begins after that day, and `<=` ends with it.
    const edge = spanOf(value.replace(/^"(.*)"$/s, '$1'))?.[isAbove === isStrict ? 'to' : 'from'];
    return edge === undefined ? null : { path, dates: isAbove ? { from: edge } : { to: edge } };
  }
  const ends = value.split(/[.．。]{2}/);
  const [min = null, max = null, ...more] = ends.map(numberOf);
  if (min !== null && max !== null && more.length === 0) {
    return Number(min) <= Number(max) ? { path, min, max, isStrict: false } : null;
  }
  if (ends.length === 2 && ends.some(looksLikeDate)) {
    const [first, last] = ends.map(spanOf);
    return first && last && first.from < last.to ? { path, dates: { from: first.from, to: last.to } } : null;
  }
  const quoted = /^"(.*)"$/s.exec(value)?.[1];
  const values = quoted === undefined ? listed(value) : withPlainSpaces(quoted.replaceAll('""', '"'));
  return values.length === 0 ? null : { path, values: values.map(folded) };
}

/** The values of `Owner:bob,Org1MSP/eve` that may be names of clients, in their own case. Quotes around a simple word mean plain text. */
export function clientNamesIn(written: string): string[] {
  const value = FIELD_CONDITION.exec(written)?.[3] ?? '';
  const quoted = /^"(.*)"$/s.exec(value)?.[1]?.replaceAll('""', '"');
  if (!('values' in (readFieldMatch(written) ?? {}))) {
    return [];
  }
  return quoted === undefined ? listed(value) : /^@|[\s,"()#/]/.test(quoted) ? [quoted] : [];
}

/** Full-width commas and digits may come from the keyboard, or be part of the stored value. Both readings match. */
const listed = (text: string): string[] =>
  [...new Set([...text.split(','), ...text.normalize('NFKC').split(/[,、]/)])].filter((one) => one !== '');

/** Returns the text, and a variant with plain spaces if it has no-break spaces, which look the same. */
export const withPlainSpaces = (text: string): string[] => [...new Set([text, text.replaceAll(/\p{Zs}/gu, ' ')])];

/** The name with which `Value>1000` or `Owner:` begins, as it is written; null for other words. */
export const fieldNameOf = (word: string): string | null => FIELD_NAME.exec(word)?.[0] ?? null;

/** Splits a search's text into words. `Owner:"Zoe Smith"` is one word. */
export const wordsOf = (text: string): string[] => text.match(WORD) ?? [];

/** The words that begin like a condition on a field, even if their value is invalid. */
export const fieldWordsOf = (text: string): string[] => wordsOf(text).filter((word) => FIELD_CONDITION.test(word));

/** The text within the quotes of `name:"…"`; null for any other word. */
export const quotedIn = (word: string): string | null => QUOTED_FIELD.exec(word)?.[1]?.replaceAll('""', '"') ?? null;

function numberOf(written: string): string | null {
  const text = written.replaceAll(/[，-９]/g, (sign) => sign.normalize('NFKC')).replace('−', '-');
  const digits = text.replaceAll(THOUSANDS, '');
  return NUMBER.test(text) && Number.isFinite(Number(digits)) ? digits : null;
}

/** The next larger or smaller representable number, which turns `>` into `>=`. */
function neighbour(number: number, direction: 1 | -1): number {
  if (number === 0) {
    return direction * Number.MIN_VALUE;
  }
  const float = Float64Array.of(number);
  const bits = new BigInt64Array(float.buffer);
  bits[0] = (bits[0] as bigint) + BigInt(direction * Math.sign(number));
  return float[0] as number;
}
