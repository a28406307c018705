import { lengthText, observationTexts } from '#trace/behaviour/observationText.ts';
import { renderIn } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import { currentLanguage } from '../i18n/i18n.ts';
import { formatClock } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import type { Observation } from './queries.ts';

export { formatCount } from '#trace/behaviour/observationText.ts';

const inWords = (text: Text): string => userText(renderIn(currentLanguage(), text));

export const formatLength = (ms: number): string => inWords(lengthText(ms));

/** What the client did, and what it had done before. */
export function wordsOf(seen: Observation): readonly [did: string, before: string] {
  const [did, before] = observationTexts(seen, (iso) => formatClock(iso).slice(0, 5));
  return [inWords(did), inWords(before)];
}
