import { ALIASES, requiredTokens, valuesOf } from '../model/query.ts';

const NAMED = new Set(['startedBy', 'endorsedBy', 'participant', 'txId']);

/** The organisation, identity or transaction that a search is about, which another network may have; null if there is none. */
export function wantedName(search: string): string | null {
  const tokens = requiredTokens(search).filter(({ isNegated }) => isNegated !== true);
  const named = tokens.find(({ key }) => key === null || NAMED.has(ALIASES[key] ?? ''));
  return named === undefined ? null : (valuesOf(named)[0] ?? null);
}
