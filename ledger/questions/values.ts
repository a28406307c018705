import { BoundedMap } from '#base/boundedMap.ts';
import { tryParseJson } from '#base/json.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { opensJson, scalarsOf } from '#trace/contents/flatten.ts';
import { looksLikeDate, spanOf } from '#trace/search/comparedDates.ts';
import { folded } from '#trace/search/contentsMatch.ts';
import {
  add,
  compareDecimals,
  type Decimal,
  divide,
  isNegative,
  multiply,
  parseDecimal,
  subtract,
} from '../tables/decimal.ts';
import type { ColumnType } from './answers.ts';
import type { Computed, Group, Operator, TESTS } from './question.ts';

// What the texts of cells mean. SQLite would round long numbers, and compare a text with a number without complaint. Each function takes
// known values, of which the empty text stands for an absent one, and returns null if it cannot judge them.

/** `007` and `12e45` are IDs. An exponent needs no sign after a fraction, because Java writes ten million as `1.0E7`. */
const PLAIN_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+(?:[eE][-+]?\d+)?|[eE][-+]\d+)?$/;

/** Equal for values that join and group together: the same text, or the same number, such as `12.50` and `12.5`. */
export const canonical = (text: string): string => (PLAIN_NUMBER.test(text) && parseDecimal(text)) || text;

type Span = NonNullable<ReturnType<typeof spanOf>>;
const SPANS = new BoundedMap<string, Span | null>(10_000);
const MAX_DATE_LENGTH = 64;

/** The month, day or millisecond that a text names. A number is never a date, because its unit is unknown. */
function dateIn(text: string): Span | null {
  if (text.length > MAX_DATE_LENGTH || !/\d{4}/.test(text)) {
    return null;
  }
  let span = SPANS.get(text);
  if (span === undefined) {
    span = parseDecimal(text) === null ? spanOf(text) : null;
    SPANS.set(text, span);
  }
  return span;
}

export const typeOfValue = (text: string): Exclude<ColumnType, 'list'> =>
  PLAIN_NUMBER.test(text) ? 'number' : dateIn(text) === null ? 'text' : 'date';

/** A time is neither before nor after the day that contains it. */
function compareDates(a: string, b: string): number | null {
  const first = dateIn(a);
  const second = first && dateIn(b);
  return first && second && (first.to <= second.from ? -1 : Number(first.from >= second.to));
}

/** Null unless both are numbers, or both are dates. */
export function compareValues(a: string, b: string): number | null {
  const [first, second] = [parseDecimal(a), parseDecimal(b)];
  return first !== null && second !== null ? compareDecimals(first, second) : compareDates(a, b);
}

/** Whether a text such as `01/02/2027` may mean a date, although FTL cannot read it. */
const mayBeDate = (text: string, date: string): boolean =>
  dateIn(date) !== null && text.length <= MAX_DATE_LENGTH && looksLikeDate(text);

function isEqual(a: string, b: string): boolean | null {
  if (a === b || canonical(a) === canonical(b)) {
    return true;
  }
  const order = compareDates(a, b);
  return order === null && (mayBeDate(a, b) || mayBeDate(b, a)) ? null : order === 0;
}

const ordered = (holds: (order: number) => boolean) => (a: string, b: string) => {
  if (a === '' || b === '') {
    return false;
  }
  const order = compareValues(a, b);
  return order === null ? null : holds(order);
};

const contains = (a: string, b: string): boolean => b !== '' && folded(a).includes(folded(b));

/** The values inside the cell of a list or an object. A list inside an element is JSON again. */
const valuesIn = (cell: string): string[] =>
  opensJson(cell) && tryParseJson(cell) !== undefined
    ? scalarsOf(cell).flatMap(({ text }) => (text === cell.trim() ? [] : valuesIn(text)))
    : [cell];

/** Whether a value in a list contains a text. Neither the punctuation of JSON nor the name of a field matches. */
export const listContains = (list: string, part: string): boolean => valuesIn(list).some((one) => contains(one, part));

export const COMPARISONS: Readonly<
  Record<Exclude<Operator, (typeof TESTS)[number]>, (a: string, b: string) => boolean | null>
> = {
  equals: isEqual,
  differs(a, b) {
    const isSame = isEqual(a, b);
    return isSame === null ? null : !isSame;
  },
  below: ordered((order) => order < 0),
  atMost: ordered((order) => order <= 0),
  above: ordered((order) => order > 0),
  atLeast: ordered((order) => order >= 0),
  contains,
  lacks: (a, b) => !contains(a, b),
  startsWith: (a, b) => b !== '' && folded(a).startsWith(folded(b)),
  exactly: (a, b) => canonical(a) === canonical(b),
  within(a, b) {
    const [inner, outer] = [dateIn(a), dateIn(b)];
    return a !== '' && b !== '' && inner && outer && inner.from >= outer.from && inner.to <= outer.to;
  },
};

const arithmetic = (compute: (a: Decimal, b: Decimal) => Decimal | null) => (a: string, b: string) => {
  if (a === '' || b === '') {
    return '';
  }
  const [first, second] = [parseDecimal(a), parseDecimal(b)];
  return first === null || second === null ? null : compute(first, second);
};

export const CALCULATIONS: Readonly<
  Record<Exclude<Computed['formula'], 'firstFilled'>, (a: string, b: string) => string | null>
> = {
  add: arithmetic(add),
  subtract: arithmetic(subtract),
  multiply: arithmetic(multiply),
  divide: arithmetic(divide),
  daysBetween(a, b) {
    const [from, to] = [dateIn(a), dateIn(b)];
    return a === '' || b === '' ? '' : from && to && divide(String(to.from - from.from), String(DAY_MS));
  },
};

/** The day or the month of a date, in UTC. A month has no day. */
export function periodOf(text: string, by: NonNullable<Group['by']>): string | null {
  const span = dateIn(text);
  if (span === null || (by === 'day' && span.to - span.from > DAY_MS)) {
    return text === '' ? '' : null;
  }
  return new Date(span.from).toISOString().slice(0, by === 'day' ? 10 : 7);
}

const MAX_DIGITS = 999;

/** A text whose bytes sort like the value: numbers, then dates, then other texts. */
export function sortKey(text: string): string {
  const number = parseDecimal(text);
  if (number === null) {
    const span = dateIn(text);
    return span === null ? `4${text}` : `3${new Date(span.from).toISOString()}`;
  }
  const [whole = '', fraction = ''] = number.replace('-', '').split('.');
  const digits = String(whole.length).padStart(String(MAX_DIGITS).length, '0') + whole + fraction;
  return isNegative(number) ? `1${digits.replaceAll(/\d/g, (digit) => String(9 - Number(digit)))}~` : `2${digits}`;
}
