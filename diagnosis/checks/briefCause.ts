import { english } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

const MAX_SENTENCES = 3;

const sentencesIn = (texts: readonly Text[]): number =>
  english(paragraph(...texts))
    .replace(/“[^”]*”/g, '')
    .split('. ').length;

/** The first part of a cause, and as many further parts as fit into three sentences. */
export function briefParts(...all: readonly (Text | null)[]): Text[] {
  const parts = all.filter((one) => one !== null);
  return parts.filter((_, index) => index === 0 || sentencesIn(parts.slice(0, index + 1)) <= MAX_SENTENCES);
}

export const briefCause = (...parts: readonly (Text | null)[]): Text => paragraph(...briefParts(...parts));
