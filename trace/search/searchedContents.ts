import type { ContentValue, RecordedContents } from '../record/contents.ts';
import { flatten } from '../contents/flatten.ts';
import { type ContentsMatch, folded, MAX_PATH_NAMES } from './contentsMatch.ts';

export interface SearchedField {
  /** The field's path, with a dot before each name: `.write.owner`. */
  readonly path: string;
  /** The two parts of the whole path, in their own case: `write` and `Owner`. */
  readonly root: string;
  readonly names: string;
  readonly text: string;
  readonly number: number | undefined;
}

/** The searchable texts and fields of a transaction's contents, without duplicates. */
export interface SearchedContents {
  readonly texts: readonly string[];
  readonly fields: readonly SearchedField[];
}

/** The maximum length of a searchable value, because no search term is longer. */
export const MAX_SEARCHED_LENGTH = 256;
/** The number of searchable fields is limited, because clients choose that number and each field is stored with its path. */
const MAX_FIELDS = 5000;

/** Defines what the stores search. Masked values and bytes are left out. */
export function searchedContents({
  arguments: given = [],
  writes,
  response,
  event,
}: RecordedContents): SearchedContents {
  const texts = new Set<string>();
  const fields = new Map<string, SearchedField>();
  const add = (root: string, value: ContentValue | null | undefined) => {
    for (const { path: names, text: written, number, masked } of value ? flatten(value) : []) {
      if (masked) {
        continue;
      }
      const text = folded(written);
      texts.add(text);
      // A truncated value must not match as if it were the whole value.
      if (written.length <= MAX_SEARCHED_LENGTH && fields.size < MAX_FIELDS && !(value?.cut && names === '')) {
        const path = pathOf(root, names);
        fields.set(`${path}\t${text}`, { path, root, names, text, number });
      }
    }
  };
  given.forEach((value, n) => add(`arg${n + 1}`, value));
  add('event', event && { form: 'text', text: event.name, size: 0 });
  add('event', event?.payload);
  writes.forEach(({ value }) => add('write', value));
  add('response', response);
  return { texts: [...texts], fields: [...fields.values()] };
}

function pathOf(root: string, names: string): string {
  const path = names === '' ? `.${root}` : `.${root}.${folded(names)}`;
  return names.includes('.') ? `.${path.slice(1).split('.').slice(-MAX_PATH_NAMES).join('.')}` : path;
}

/** Decides in memory, as the stores do. */
export function matchesContents(match: ContentsMatch, contents: RecordedContents): boolean {
  const { texts, fields } = searchedContents(contents);
  if ('text' in match) {
    return texts.some((text) => text.includes(match.text));
  }
  if ('exists' in match) {
    return fields.some(({ path }) => match.exists === '' || path.endsWith(`.${match.exists}`));
  }
  return fields.some(
    ({ path, text, number }) =>
      path.endsWith(`.${match.name}`) &&
      ('values' in match
        ? match.values.includes(text)
        : number !== undefined && number >= match.min && number <= match.max),
  );
}
