import type { z } from 'zod';
import { gapText } from '#trace/keys/gapText.ts';
import type { KeyGap, KeyName } from '#trace/keys/keyHistory.ts';
import { hashesMeantBy } from '#trace/keys/privateHashes.ts';
import type { TraceReader } from '#trace/reader.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { isBound } from '#trace/visibility.ts';
import { given } from '../http/given.ts';
import { ApiProblem } from '../http/problems.ts';
import type { KeyQuery } from './schemas.ts';

const TEXTS = defineTexts('keyPages', {
  notFound: [
    'FTL has no record of a transaction that wrote this key of the chaincode, or failed with it. Keys are case-sensitive, and FTL reads them from blocks.',
    'FTL 没有记录到写入该链码的这个键或因它而失败的交易。键区分大小写，FTL 从区块中读取键。',
  ],
  notRecorded: ['FTL has no record of this key. {gap}', 'FTL 没有该键的记录。{gap}'],
  severalChannels: [
    'Several channels have this key: {channels}. Set the channel.',
    '多个通道有这个键：{channels}。请指定通道。',
  ],
  isPrivate: [
    'FTL has no record of such a public key, but of a private key in {collections}. Set the collection.',
    'FTL 没有这个公开键的记录，但 {collections} 中有这个私有键。请指定集合。',
  ],
  otherCollections: [
    'FTL has no record of this key in this collection, but in {collections}.',
    'FTL 在该集合中没有这个键的记录，但 {collections} 中有。',
  ],
});

type KeyQuery = z.output<typeof KeyQuery>;

/**
 * Returns the key that a request names. If the request names no channel, the only channel that has the key is used. A private key is
 * returned as its hash.
 * @throws ApiProblem `key_not_found`, `invalid_request`
 */
export async function resolveKeyName(store: TraceReader, query: KeyQuery): Promise<KeyName> {
  return chooseName(store, query, await possibleNames(store, query));
}

/** Returns the name that has a history. @throws ApiProblem `key_not_found`, `invalid_request` */
export async function chooseName(store: TraceReader, query: KeyQuery, names: readonly KeyName[]): Promise<KeyName> {
  const found: KeyName[] = [];
  let gap: KeyGap | undefined;
  for (const name of names) {
    if (found[0] !== undefined && found[0].key !== name.key) {
      break;
    }
    const { items, gaps } = await store.keyHistory({ ...name, limit: 1 });
    // A limited account learns only of indexing gaps, because other kinds of gaps could reveal hidden transactions.
    gap ??= gaps.find(({ kind }) => kind === 'indexing') ?? (isBound(store.visibility) ? undefined : gaps[0]);
    if (items.length > 0) {
      found.push(name);
    }
  }
  if (found.length > 1) {
    const detail = TEXTS.severalChannels({ channels: { list: found.map(({ channel }) => channel) } });
    throw new ApiProblem('invalid_request', { detail });
  }
  if (found[0] !== undefined) {
    return found[0];
  }
  const list = await collectionsWith(store, query);
  // A gap matters more than a hint if the user has named a collection, because the key may be in that collection too.
  if (list.length > 0 && (query.collection === undefined || gap === undefined)) {
    const hint = query.collection === undefined ? TEXTS.isPrivate : TEXTS.otherCollections;
    throw new ApiProblem('key_not_found', { detail: hint({ collections: { list } }) });
  }
  const detail = gap === undefined ? TEXTS.notFound() : TEXTS.notRecorded({ gap: gapText(gap) });
  throw new ApiProblem('key_not_found', { detail });
}

/** The names that a request may mean, the preferred key first. */
export async function possibleNames(store: TraceReader, query: KeyQuery): Promise<KeyName[]> {
  const { chaincode: namespace, collection } = query;
  const names: KeyName[] = [];
  for (const key of collection === undefined ? [query.key] : hashesMeantBy(query.key)) {
    const channels = query.channel === undefined ? await channelsFor(store, { ...query, key }) : [query.channel];
    names.push(...Array.from(channels, (channel) => ({ channel, namespace, ...given({ collection }), key })));
  }
  return names;
}

/** The chaincode's collections in which a plain key or a hash was written. */
export async function collectionsWith(store: TraceReader, { channel, chaincode, key }: KeyQuery): Promise<string[]> {
  const pages = await Promise.all(
    hashesMeantBy(key).map((prefix) => store.keys({ channel, namespace: chaincode, prefix, isWhole: true })),
  );
  return [...new Set(pages.flatMap(({ items }) => items.flatMap(({ collection }) => collection ?? [])))];
}

/** Returns the channels in which the key was written. If there are none, returns all, because failed writes may be in any. */
async function channelsFor(store: TraceReader, { chaincode, collection, key }: KeyQuery): Promise<Set<string>> {
  const { items } = await store.keys({ namespace: chaincode, prefix: key, isWhole: true, limit: 1000 });
  const written = items.filter((one) => one.collection === collection);
  return new Set((written.length > 0 ? written : await store.channels()).map(({ channel }) => channel));
}
