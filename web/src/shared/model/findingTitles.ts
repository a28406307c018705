import { FINDINGS } from '#trace/findings/kinds.ts';
import type { Finding } from '../api/types.ts';
import { translated } from './serverText.ts';

/**
 * A finding's title in the current language.
 * @param english replaces the English title, for example with the message of the finding
 */
export const findingTitle = (code: Finding['code'], english: string = FINDINGS[code]?.title[0] ?? code): string =>
  translated(english, FINDINGS[code]?.title);

/** In the current language. Empty for a code of a newer server. */
export function findingExplanation(code: Finding['code']): string {
  const explanation = FINDINGS[code]?.explanation;
  return translated(explanation?.[0] ?? '', explanation);
}
