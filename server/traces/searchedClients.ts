import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { TraceReader } from '#trace/reader.ts';
import { clientNamesIn, fieldNameOf, quotedIn, wordsOf } from '#trace/search/contentsMatch.ts';
import { searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { InputIssue } from '../http/parseInput.ts';

const TEXTS = defineTexts('searchedClients', {
  alsoText: [
    '{field}:{name} matches both a client and plain text. Write {field}:@{name} for the client, or {field}:"{name}" for the text',
    '{field}:{name} 同时匹配客户端和纯文本。只查客户端请写 {field}:@{name}，只查文本请写 {field}:"{name}"',
  ],
  several: [
    'several clients have the name {name}: {identities}. To select one, write {field}:{example}',
    '多个客户端名为 {name}：{identities}。如需选择其中一个，请写 {field}:{example}',
  ],
});

/** The number of checked names is limited, because each costs a search of the store. */
const MAX_CHECKED = 4;

const fieldWords = (query: TraceQuery): string[] =>
  searchTerms(query).flatMap(({ text = '', field = [], not }) => [wordsOf(text), field, not?.field ?? []].flat());

/** Adds the clients that the search names, from the certificates that the user may see. */
export async function withKnownClients(store: TraceReader, query: TraceQuery): Promise<TraceQuery> {
  const values = searchTerms(query)
    .flatMap((term) => [term, term.not ?? {}])
    .flatMap(({ key = [], content = [] }) => [key, content].flat());
  const words = fieldWords(query).flatMap((word) =>
    fieldNameOf(word) === null ? word : (quotedIn(word) ?? clientNamesIn(word)),
  );
  const written = [...values, ...words.filter((word) => !/^[\da-f]{8,64}$/.test(word))];
  if (written.length === 0) {
    return query;
  }
  const names = await accountNamesOf(store);
  const clients = [...new Set(written)].flatMap((name) => names.clientsNamed(name));
  return clients.length === 0 ? query : { ...query, clients };
}

/** Says when a name in a condition on a field means several accounts, because a sum would silently add them up. */
export async function namesakeNotices(store: TraceReader, query: TraceQuery): Promise<InputIssue[]> {
  const identitiesOf = (wanted: string) => [
    ...new Set(query.clients?.filter(({ name }) => name === wanted).map(({ identity }) => identity)),
  ];
  const asked = fieldWords(query)
    .flatMap((word) => clientNamesIn(word).map((name) => ({ field: fieldNameOf(word) ?? '', name })))
    .filter(({ name }) => query.withContents === true && identitiesOf(name).length > 0);
  const occurs = async (field: string) => (await store.countTraces({ field, withContents: true }, 1)) > 0;
  const notices: InputIssue[] = [];
  for (const { field, name } of asked.slice(0, MAX_CHECKED)) {
    const list = identitiesOf(name).toSorted();
    const asText = `${field}:"${name}"`;
    const texts = [
      list.length > 1 && TEXTS.several({ field, name, identities: { list }, example: list[0]! }),
      clientNamesIn(asText).length === 0 && (await occurs(asText)) && TEXTS.alsoText({ field, name }),
    ].filter((text) => text !== false);
    if (texts.length > 0 && (await occurs(`${field}:"@${name}"`))) {
      notices.push(...texts.map((text) => Object.assign({ path: 'text' }, messageOf(text))));
    }
  }
  return notices;
}
