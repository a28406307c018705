import { unescapedKey } from '#trace/keys/keyParts.ts';
import { folded } from '#trace/search/contentsMatch.ts';
import type { Occurrence } from './answers.ts';
import { type Searchable, type SpotText, textsOf } from './spots.ts';
import { termsOf } from './terms.ts';

/** An excerpt has this many characters on each side of what was found. */
const CONTEXT = 60;

/** Where a value occurs exactly. It is lazy, because one array can repeat a value very often. @param terms its `soughtTerms` */
export const exactOccurrences = (transaction: Searchable, value: string, terms: readonly string[]) =>
  textsOf(transaction)
    .filter((one) => termsOf(one).some((term) => terms.includes(term)))
    .map((one) => occurrenceOf(one, value));

/** The first position at which a transaction has a word in any case, also as a part of a longer text. */
export function partialOccurrence(transaction: Searchable, word: string): Occurrence | undefined {
  const wanted = folded(word);
  const found = textsOf(transaction).find(({ text, kind }) => kind !== 'keyHash' && folded(text).includes(wanted));
  return found && occurrenceOf(found, word);
}

/** A key and a signer are already in the name of their spot. */
function occurrenceOf({ spot, text, kind }: SpotText, value: string): Occurrence {
  if (kind !== 'value' || text === value || text === unescapedKey(value)) {
    return spot;
  }
  const at = Math.max(0, folded(text).indexOf(folded(value)));
  const [start, end] = [Math.max(0, at - CONTEXT), at + value.length + CONTEXT];
  const excerpt = `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
  return { ...spot, text: excerpt.toWellFormed() };
}
