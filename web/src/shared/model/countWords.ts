import { modelTexts } from './texts.ts';

const { text } = modelTexts;

/** Formats the number of items in each state: `4 healthy, 1 unreachable`. */
export function countWords(words: readonly string[]): string {
  return [...Map.groupBy(words, (word) => word)]
    .map(([word, same]) => text('countOf', { number: same.length, word }))
    .join(text('comma'));
}

export const formatCount = (count: number): string => count.toLocaleString('en');

export { formatShare } from '#trace/figures.ts';
