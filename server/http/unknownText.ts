import type { UserStore } from '#store/traceStore.ts';
import { isBound } from '#trace/visibility.ts';
import { joined, LIST_COMMA } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';

const TEXTS = defineTexts('unknownText', {
  visible: ['{limited}. Visible to you: {known}', '{limited}。您可见的有：{known}'],
  ofVisible: ['of what you may see, {what}', '在您可见的范围内，{what}'],
  known: ['{what}. {question}Known: {known}', '{what}。{question}已知：{known}'],
  didYouMean: ['Did you mean {meant}? ', '您是指 {meant} 吗？'],
});

const LEAST_BEGINNING = 3;

/** What a store lacks. A limited store can hide it, so nothing is said of the whole network, and no other name is suggested. */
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

/**
 * The most similar value. Ignores case and punctuation, and allows one or two different letters. A beginning is enough if it fits only one
 * value.
 */
export function nearest(given: string, known: readonly string[]): string | undefined {
  const asked = plain(given.slice(0, 64));
  if (asked === '') {
    return undefined;
  }
  const distances = known.map((one) => [one, distance(asked, plain(one.slice(0, 128)))] as const);
  const [best] = distances.toSorted(([, a], [, b]) => a - b);
  if (best !== undefined && best[1] <= Math.min(2, Math.floor(asked.length / 3))) {
    return best[0];
  }
  const longer = known.filter((one) => plain(one).startsWith(asked));
  return asked.length >= LEAST_BEGINNING && longer.length === 1 ? longer[0] : undefined;
}

const plain = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\d]/gu, '');

/** Levenshtein distance, in which two swapped neighbours count as one mistake. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, at) => at);
  let before = row;
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const exchanged = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? (before[j - 2] as number) + 1 : Infinity;
      next.push(Math.min(exchanged, swapped, (row[j] as number) + 1, (next[j - 1] as number) + 1));
    }
    [before, row] = [row, next];
  }
  return row[b.length] as number;
}
