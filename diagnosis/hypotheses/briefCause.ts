import { english } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { quotesIn } from '#trace/texts/mapValues.ts';

const MAX_SENTENCES = 3;

const sentencesIn = (texts: readonly Text[]): number =>
  english(paragraph(...texts))
    .replace(/“[^”]*”/g, '')
    .split('. ').length;

/** The texts of which a paragraph consists. */
export function partsOf(text: Text): Text[] {
  const { sentences: value } = text.values;
  return typeof value === 'object' && 'sentences' in value ? value.sentences.flatMap(partsOf) : [text];
}

/** Adds an important sentence to a cause. If room is short, it comes before the details. */
export function stressing(cause: Text, sentence: Text): Text {
  const parts = partsOf(cause);
  return paragraph(...parts.toSpliced(sentencesIn([cause]) < MAX_SENTENCES ? parts.length : 1, 0, sentence));
}

/** Splits a cause into a statement of at most three sentences, and the details that do not fit. Nothing is said twice. */
export function briefCause(whole: Text): { readonly cause: Text; readonly details: readonly Text[] } {
  const parts = [...new Map(partsOf(whole).map((part) => [english(part), part])).values()];
  const stated = parts.filter((_, index) => index === 0 || sentencesIn(parts.slice(0, index + 1)) <= MAX_SENTENCES);
  // The evidence has each quote already, together with the source that decides who may see it.
  return {
    cause: stated.length === 1 ? stated[0]! : paragraph(...stated),
    details: parts.slice(stated.length).filter((part) => quotesIn(part).length === 0),
  };
}
