import { atOnce, forEachInSteps, type Steps } from '#base/steps.ts';
import { MAX_TOTAL_BYTES } from '../record/contentLimits.ts';
import type { ContentValue, RecordedContents } from '../record/contents.ts';
import { flatten, workOf } from '../contents/flatten.ts';
import { isInDates } from './comparedDates.ts';
import { type ClientMatch, type ContentsMatch, folded, MAX_PATH_NAMES } from './contentsMatch.ts';
import { type ClientId, readClientId } from '../clientIds/clientId.ts';
import { isSought } from '../clientIds/soughtClients.ts';
import { clientIdsIn } from '../clientIds/splitAtClientIds.ts';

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
/** The characters of all searchable fields are limited, because each field is stored with its path, and clients choose the paths. */
const MAX_FIELD_CHARACTERS = 2 * MAX_TOTAL_BYTES;

/** Elasticsearch gets each field once for each name of its path, and a number twice as often. It refuses a request of 100 MB. */
const MAX_TERM_BYTES = 8 * MAX_TOTAL_BYTES;

/** An upper bound. Any other character than plain ASCII takes up to three bytes in JSON. */
const termBytes = (line: string, path: string, isNumber: boolean): number =>
  line.length * (/[^\t !#-[\]-~]/.test(line) ? 3 : 1) * (path.split('.').length - 1) * (isNumber ? 2 : 1);

/** Defines what the stores search. Masked values and bytes are left out. */
export function* searchedSteps(contents: RecordedContents): Steps<SearchedContents> {
  const texts = new Set<string>();
  const fields = new Map<string, SearchedField>();
  let [room, termRoom] = [MAX_FIELD_CHARACTERS, MAX_TERM_BYTES];
  for (const [root, value] of rootedValues(contents)) {
    yield workOf(value);
    // The field that the cut falls into is not among the leading fields, but its beginning can be found as text.
    if (value.cut && value.form === 'text') {
      texts.add(folded(value.text));
    }
    let last = { names: '', path: pathOf(root, '') };
    yield* forEachInSteps(flatten(value), ({ path: names, text: written, number, masked, cut }) => {
      if (masked) {
        return;
      }
      const text = folded(written);
      texts.add(text);
      // A truncated value must not match as if it were the whole value.
      if (written.length <= MAX_SEARCHED_LENGTH && room > 0 && termRoom > 0 && cut !== 'text') {
        // The elements of an array share their path.
        last = names === last.names ? last : { names, path: pathOf(root, names) };
        const { path } = last;
        const line = `${path}\t${text}`;
        if (!fields.has(line)) {
          room -= line.length;
          termRoom -= termBytes(line, path, number !== undefined);
        }
        fields.set(line, { path, root, names, text, number });
      }
    });
  }
  return { texts: [...texts], fields: [...fields.values()] };
}

export const searchedContents = (contents: RecordedContents): SearchedContents => atOnce(searchedSteps(contents));

/** Each value with the first name of its fields' paths. */
function rootedValues({ arguments: given = [], writes, response, event }: RecordedContents) {
  const values: [root: string, value: ContentValue][] = [];
  const add = (root: string, value: ContentValue | null | undefined) => value && values.push([root, value]);
  given.forEach((value, n) => add(`arg${n + 1}`, value));
  add('event', event && { form: 'text', text: event.name, size: 0 });
  add('event', event?.payload);
  writes.forEach(({ value }) => add('write', value));
  add('response', response);
  return values;
}

function namesClient({ clients, field }: ClientMatch, contents: RecordedContents): boolean {
  const found: (ClientId | null)[] = [];
  for (const [root, value] of rootedValues(contents)) {
    for (const { path, text, cut } of flatten(value)) {
      if (field === undefined) {
        clientIdsIn(cut === 'text' ? `${text}…` : text).forEach((client) => found.push(client));
      } else if (cut !== 'text' && pathOf(root, path).endsWith(`.${field}`)) {
        found.push(readClientId(text));
      }
    }
  }
  return found.some((client) => client !== null && (clients === null || isSought(client, clients)));
}

function pathOf(root: string, names: string): string {
  const path = names === '' ? `.${root}` : `.${root}.${folded(names)}`;
  return names.includes('.') ? `.${path.slice(1).split('.').slice(-MAX_PATH_NAMES).join('.')}` : path;
}

/** Decides in memory, as the stores do. */
export function matchesContents(match: ContentsMatch | ClientMatch, contents: RecordedContents): boolean {
  if ('clients' in match) {
    return namesClient(match, contents);
  }
  const { texts, fields } = searchedContents(contents);
  if ('text' in match) {
    return texts.some((text) => text.includes(match.text));
  }
  if ('exists' in match) {
    return fields.some(({ path }) => match.exists === '' || path.endsWith(`.${match.exists}`));
  }
  if ('dates' in match) {
    return fields.some(({ path, text }) => path.endsWith(`.${match.name}`) && isInDates(text, match.dates));
  }
  return fields.some(
    ({ path, text, number }) =>
      path.endsWith(`.${match.name}`) &&
      ('values' in match
        ? match.values.includes(text)
        : number !== undefined && number >= match.min && number <= match.max),
  );
}
