import { ENCODED_START, PLAIN_START } from '../clientIds/clientId.ts';
import { nameHints } from '../clientIds/idFragments.ts';
import { type ClientMatch, folded } from './contentsMatch.ts';

// The stores index no names. They select candidates with their index of texts, and `matchesContents` then decides. That step is needed
// because the index ignores case, which Base64 does not, and because it does not know the field of a long value.

/** The searched text of each client ID contains one of these. */
export const ID_STARTS = [PLAIN_START, ENCODED_START].map(folded);

/** With more hints, a query would become too large, so all contents with a client ID are candidates. */
const MAX_HINTS = 100;

/** The searched text of each matching client ID also contains one of these. */
export function clientHints({ clients }: ClientMatch): string[] {
  const hints = new Set(clients?.flatMap(({ name }) => nameHints(name)).map(folded));
  return hints.size === 0 || hints.size > MAX_HINTS ? ID_STARTS : [...hints];
}
