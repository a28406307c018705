import { verbatim } from './phrases.ts';
import { defineTexts } from './templates.ts';
import type { Text } from './text.ts';

const TEXTS = defineTexts('figure', { unknown: ['unknown', '未知'], uncertain: ['{figure}?', '{figure}?'] });

/**
 * A formatted amount or count as people read it. An uncertain figure gets a question mark. An uncertain 0 is unknown, because missing data
 * gives the same result.
 */
export function figureText(figure: string, isCertain: boolean): Text {
  if (isCertain) {
    return verbatim(figure);
  }
  return figure === '0' ? TEXTS.unknown() : TEXTS.uncertain({ figure });
}
