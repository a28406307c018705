import { modelTexts } from './texts.ts';

const { text } = modelTexts;

/** Formats the number of items in each state: `4 healthy, 1 unreachable`. */
export function countWords(words: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const word of words) {
    counts.set(word, (counts.get(word) ?? 0) + 1);
  }
  return [...counts].map(([word, number]) => text('countOf', { number, word })).join(text('comma'));
}

export const formatCount = (count: number): string => count.toLocaleString('en');

export { formatShare } from '#trace/figures.ts';
