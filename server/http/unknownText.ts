import { nearest } from '#base/nearest.ts';
import type { UserStore } from '#store/traceStore.ts';
import { isBound } from '#trace/visibility.ts';
import { joined, LIST_COMMA } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';

const TEXTS = defineTexts('unknownText', {
  visible: ['{limited}. Visible to you: {known}', '{limited}。您可见的有：{known}'],
  ofVisible: ['within the data that you may see, {what}', '在您可见的范围内，{what}'],
  known: ['{what}. {question}Known: {known}', '{what}。{question}已知：{known}'],
  didYouMean: ['Did you mean {meant}? ', '您是指 {meant} 吗？'],
});

/** Says that a name is not in a store. A limited store may hide the name, so its text covers only visible data and suggests nothing. */
export function absenceText(
  { visibility }: Pick<UserStore, 'visibility'>,
  what: Text,
  given: string,
  known: readonly TextValue[],
): Text {
  if (!isBound(visibility)) {
    return unknownText(what, given, known);
  }
  const limited = ofVisible(what);
  return known.length === 0
    ? limited
    : TEXTS.visible({
        limited,
        known: joined(known, LIST_COMMA),
      });
}

/** @param what a clause without its full stop */
export const ofVisible = (what: Text): Text => TEXTS.ofVisible({ what });

/**
 * Explains that a name or value is unknown, suggests the nearest one and lists the known ones.
 *
 * @param what a sentence without its full stop
 * @param known all known values; may be empty, and may end with how many others there are
 */
export function unknownText(what: Text, given: string, known: readonly TextValue[]): Text {
  if (known.length === 0) {
    return what;
  }
  const meant = nearest(
    given,
    known.filter((one) => typeof one === 'string'),
  );
  return TEXTS.known({
    what,
    question: meant === undefined ? '' : TEXTS.didYouMean({ meant }),
    known: joined(known, LIST_COMMA),
  });
}
