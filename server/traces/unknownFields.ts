import { nearest } from '#base/nearest.ts';
import { valuesOf } from '#store/core/searchQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import { fieldNameOf, folded, wordsOf } from '#trace/search/contentsMatch.ts';
import { searchedContents } from '#trace/search/searchedContents.ts';
import { searchTerms, type TraceConditions } from '#trace/search/traceQuery.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { isBound } from '#trace/visibility.ts';
import type { ContentsAccess } from '../contents/contentsAccess.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { ofVisible } from '../http/unknownText.ts';

const TEXTS = defineTexts('unknownFields', {
  absent: [
    'no stored contents have a searchable field {name}. Masked fields and binary values are not searched',
    '存储的交易内容中没有可搜索的字段 {name}。已屏蔽的字段和二进制值不会被搜索',
  ],
  misspelt: [
    'no stored contents have a searchable field {name}. Did you mean {meant}?',
    '存储的交易内容中没有可搜索的字段 {name}。您是指 {meant} 吗？',
  ],
  noValue: [
    '{word} has no value, so it was searched for as text. To test the field, write its value without a space before it',
    '{word} 没有值，已按文本搜索。如需检查该字段，请紧接着写出值，不要加空格',
  ],
});

/** The number of checked fields is limited, because each costs one search of the store. */
const MAX_CHECKED = 8;
/** Suggestions come from the fields of this many of the newest transactions with contents. */
const NEWEST = 200;
/** The limit is needed because clients can create any number of fields. */
const MAX_COMPARED = 5000;

export type ContentsReader = Pick<ContentsAccess, 'isAllowed' | 'read' | 'noteShown'>;

/**
 * Lists the fields of a search that occur in no contents, each with the most similar known field. The names of fields are contents too, so
 * it asks only the user's own store, and only if the search was allowed to look into contents.
 */
export async function unknownFields(
  store: UserStore,
  query: TraceConditions,
  contents: ContentsReader,
): Promise<InputIssue[]> {
  if (query.withContents !== true || !contents.isAllowed) {
    return [];
  }
  const occurs = async (conditions: TraceConditions) =>
    (await store.countTraces({ ...conditions, withContents: true }, 1)) > 0;
  let paths: readonly string[] | undefined;
  const explain = async ({ path, word, name }: AskedField): Promise<Text | null> => {
    const isKnown = await occurs({ hasField: name });
    if (word.length === name.length + 1) {
      return isKnown ? TEXTS.noValue({ word }) : null;
    }
    // A word such as `user:42` gets no notice if it occurs as text, because it may be a key.
    // A field with a long client ID is found only by the client's name.
    const asked = { ...(path === 'text' ? { text: word } : { field: word }), clients: query.clients ?? [] };
    if (isKnown || (await occurs(asked))) {
      return null;
    }
    paths ??= await newestPaths(store, contents);
    const ends = paths.map((one) => one.split('.').slice(-name.split('.').length).join('.'));
    const meant = nearest(name, [...new Set(ends)]);
    const text = meant === undefined ? TEXTS.absent({ name }) : TEXTS.misspelt({ name, meant });
    return isBound(store.visibility) ? ofVisible(text) : text;
  };
  const issues: InputIssue[] = [];
  for (const field of askedFields(query).slice(0, MAX_CHECKED)) {
    const text = await explain(field);
    issues.push(...(text === null ? [] : [{ path: field.path, ...messageOf(text) }]));
  }
  return issues;
}

interface AskedField {
  /** The parameter. */
  readonly path: string;
  readonly word: string;
  readonly name: string;
}

function askedFields(query: TraceConditions): AskedField[] {
  const fields = new Map<string, AskedField>();
  for (const { field, not, text = '' } of searchTerms(query)) {
    const words = { field: valuesOf(field), 'not.field': valuesOf(not?.field), text: wordsOf(text) };
    for (const [path, word] of Object.entries(words).flatMap(
      ([key, all]) => all?.map((one) => [key, one] as const) ?? [],
    )) {
      const name = fieldNameOf(word);
      if (name !== null) {
        fields.set(folded(name), { path, word, name });
      }
    }
  }
  return [...fields.values()];
}

async function newestPaths(store: UserStore, contents: ContentsReader): Promise<string[]> {
  const { items } = await store.traces({ hasField: '', withContents: true, limit: NEWEST });
  const paths = new Set<string>();
  for (const one of await contents.read(store, items)) {
    for (const { root, names } of paths.size < MAX_COMPARED ? searchedContents(one).fields : []) {
      paths.add(names === '' ? root : `${root}.${names}`);
    }
  }
  return [...paths];
}
