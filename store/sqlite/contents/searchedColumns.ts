import { atOnce, forEachInSteps, type Steps } from '#base/steps.ts';
import type { RecordedContents } from '#trace/record/contents.ts';
import { searchedSteps } from '#trace/search/searchedContents.ts';
import type { SearchedColumns } from './terms.ts';

/** The columns `numbers`, `texts` and `fields` of a row of `contents`. */
export function* columnSteps(contents: RecordedContents): Steps<SearchedColumns> {
  const { texts, fields } = yield* searchedSteps(contents);
  const [numbers, lines]: [string[], string[]] = [[], []];
  yield* forEachInSteps(fields, ({ path, text, number }) => {
    lines.push(`${path}\t${text}\n`);
    if (number !== undefined) {
      numbers.push(`${path}\t${number}\n`);
    }
  });
  return [numbers.join(''), texts.join('\n'), lines.join('')];
}

export const searchedColumns = (contents: RecordedContents): SearchedColumns => atOnce(columnSteps(contents));
