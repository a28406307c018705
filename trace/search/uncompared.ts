import { dateOf, looksLikeDate } from './comparedDates.ts';
import type { FieldCondition } from './contentsMatch.ts';

const NUMBER = /^-?\d+(?:\.\d+)?(?:e[-+]?\d+)?$/i;
/** `1,000`, `$5`, `500g`, `EUR 12.50` */
const AMOUNT = /^(?:[A-Z]{3} ?|[^\p{L}\d]{0,3})\d[\d.,' ]{0,40}\D{0,8}$/u;

/**
 * Whether a value may be in the range of a condition, although FTL cannot compare it. Examples are `01/09/2026` or seconds since 1970 for
 * a date, and `500g` for a number. A value such as `null` or `none` is simply not in the range.
 */
export function isUncompared(text: string, condition: FieldCondition): boolean {
  if ('dates' in condition) {
    return /\d/.test(text) && text !== '0' && dateOf(text) === null;
  }
  return !('values' in condition) && !NUMBER.test(text) && (AMOUNT.test(text) || looksLikeDate(text));
}
