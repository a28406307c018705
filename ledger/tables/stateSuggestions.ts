import { dateOf } from '#trace/search/comparedDates.ts';
import { parseDecimal } from './decimal.ts';
import type { StateTable } from './stateAnswers.ts';
import { isKeyColumn } from './stateRow.ts';

const MAX_SUGGESTIONS = 8;
/** A number with more values than this is an amount and not a code. */
const MAX_CODES = 5;

/** Seconds, milliseconds and nanoseconds since 1970, in the years 2001 to 2033. */
const EPOCH = /^1\d{9}(?:\d{3}){0,3}$/;

interface TablePage extends Pick<StateTable, 'columns' | 'nextOffset'> {
  readonly items: readonly Pick<StateTable['items'][number], 'key' | 'fields'>[];
}

/**
 * Suggests columns to group by, and the column that is most likely an amount. It judges only by the values of one page, so the reader
 * must see which column is summed.
 */
export function suggestedTotals({ columns, items, nextOffset }: TablePage): {
  readonly groupBy: string[];
  readonly sum: string | null;
} {
  const isCopy = (column: string) =>
    isKeyColumn(column) &&
    columns.some((other) => !isKeyColumn(other) && items.every(({ fields }) => fields[other] === fields[column]));
  const described = columns
    .filter((column) => column !== 'key.type' && !column.includes(',') && !isCopy(column))
    .map((column) => {
      const cells = items.flatMap(({ fields }) => (Object.hasOwn(fields, column) ? [fields[column]!] : []));
      const texts = cells.filter((cell) => typeof cell === 'string');
      const isNumber = texts.every((text) => parseDecimal(text) !== null);
      const isTime = texts.every((text) => (isNumber ? EPOCH.test(text) : dateOf(text) !== null));
      const isPlain = texts.length === cells.length && !isTime && !texts.some((text) => /^[[{]/.test(text));
      const size = isNumber ? Math.max(...texts.map((text) => Math.abs(Number(text)))) : 0;
      return { column, isPlain, isNumber, size, filled: texts.length, distinct: new Set(texts).size };
    })
    .filter(({ isPlain }) => isPlain);
  // A serial number is in the key too.
  const isSerial = (column: string) => items.every(({ key, fields }) => key.includes(String(fields[column])));
  const [amount] = described
    .filter(({ column, isNumber }) => isNumber && !isSerial(column))
    .toSorted((a, b) => b.filled - a.filled || b.distinct - a.distinct || b.size - a.size);
  const groups = described
    .filter((one) => one !== amount && one.distinct < one.filled && (one.distinct > 1 || nextOffset !== null))
    .filter(({ isNumber, distinct }) => !isNumber || distinct <= MAX_CODES)
    .toSorted((a, b) => Number(a.isNumber) - Number(b.isNumber));
  return { groupBy: groups.slice(0, MAX_SUGGESTIONS).map(({ column }) => column), sum: amount?.column ?? null };
}
