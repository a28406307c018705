import { searchPath } from '../model/paths.ts';
import { withToken } from '../model/query.ts';
import type { PageRange } from './pageRange.ts';
import { searchTimes } from './rangeAddress.ts';

/** States that count as failed. */
export const FAILED = ['invalid', 'rejected'] as const;

type Tokens = Readonly<Record<string, string | readonly string[] | null>>;

/** The search for the transactions that a figure counts. Null values are omitted. */
export function searchFor(range: PageRange, tokens: Tokens = {}): string {
  const all = Object.entries({ ...tokens, ...searchTimes(range) });
  return searchPath(all.reduce((text, [key, value]) => withToken(text, key, value), ''));
}
