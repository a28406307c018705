import { searchPath } from '../model/paths.ts';
import { withToken } from '../model/query.ts';
import type { RangeChoice } from '../range/pageRange.ts';
import { searchWith } from '../range/rangeAddress.ts';
import type { Actor } from './queries.ts';

/** The address of the search for an actor's transactions. Null values are omitted. */
export function actorSearch(
  { identity, organization }: Actor,
  period: RangeChoice,
  tokens: Readonly<Record<string, string | null>> = {},
): string {
  const all = Object.entries({ client: identity, org: organization, ...tokens });
  const text = all.reduce((written, [key, value]) => withToken(written, key, value), '');
  return searchPath(searchWith(text, period));
}

export const during = (from: number, ms: number): RangeChoice => ({ span: null, own: { from, to: from + ms } });
