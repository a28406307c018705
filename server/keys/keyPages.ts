import type { z } from 'zod';
import { gapText } from '#trace/keys/gapText.ts';
import {
  type KeyEntry,
  type KeyGap,
  type KeyHistory,
  type KeyName,
  type KeyState,
  type Position,
  stateIn,
} from '#trace/keys/keyHistory.ts';
import { isCutKey, keyParts } from '#trace/keys/keyParts.ts';
import type { TraceReader } from '#trace/reader.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { isBound } from '#trace/visibility.ts';
import { given } from '../http/given.ts';
import { ApiProblem } from '../http/problems.ts';
import type { DescribedGap, KeyChangeEntry, KeyHistoryPage, KeyHistoryQuery, KeyQuery, KeyValue } from './schemas.ts';
import { type ReadContents, type Writer, writtenValues } from './writtenValues.ts';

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
});

type KeyQuery = z.output<typeof KeyQuery>;
type HistoryQuery = z.output<typeof KeyHistoryQuery>;

/**
 * Returns the key that a request names. If the request names no channel, the only channel that has the key is used.
 * @throws ApiProblem `key_not_found`, `invalid_request`
 */
export async function resolveKeyName(store: TraceReader, query: KeyQuery): Promise<KeyName> {
  return chooseName(store, await possibleNames(store, query));
}

async function chooseName(store: TraceReader, names: readonly KeyName[]): Promise<KeyName> {
  const found: KeyName[] = [];
  let gap: KeyGap | undefined;
  for (const name of names) {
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
  if (found[0] === undefined) {
    const detail = gap === undefined ? TEXTS.notFound() : TEXTS.notRecorded({ gap: gapText(gap) });
    throw new ApiProblem('key_not_found', { detail });
  }
  return found[0];
}

async function possibleNames(store: TraceReader, query: KeyQuery): Promise<KeyName[]> {
  const { chaincode: namespace, collection, key } = query;
  const channels = query.channel === undefined ? await channelsFor(store, query) : [query.channel];
  return Array.from(channels, (channel) => ({ channel, namespace, ...given({ collection }), key }));
}

/** Returns the channels in which the key was written. If there are none, returns all, because failed writes may be in any. */
async function channelsFor(store: TraceReader, { chaincode, collection, key }: KeyQuery): Promise<Set<string>> {
  const { items } = await store.keys({ namespace: chaincode, prefix: key, isWhole: true, limit: 1000 });
  const written = items.filter((one) => one.collection === collection);
  return new Set((written.length > 0 ? written : await store.channels()).map(({ channel }) => channel));
}

const endOf = (block: number | undefined): Position | undefined =>
  block === undefined ? undefined : { block: block + 1, index: 0 };

/** Returns the key's current value, or its value after a given block. */
export async function keyValue(
  store: TraceReader,
  read: ReadContents,
  name: KeyName,
  block: number | undefined,
): Promise<z.output<typeof KeyValue>> {
  const { head } = await withState(read, name, await store.keyState(name, endOf(block)), []);
  return head;
}

/** Adds the values to a state and to entries, with one lookup. */
async function withState(read: ReadContents, name: KeyName, { version, gaps }: KeyState, entries: readonly KeyEntry[]) {
  const all = await withValues(read, name, version === null ? entries : [...entries, version]);
  const head: z.output<typeof KeyValue> = {
    ...name,
    parts: keyParts(name.key),
    version: all[entries.length] ?? null,
    isCertain: gaps.length === 0,
    contents: contentsState(read, name, all),
    gaps: gaps.map(describeGap),
  };
  return { head, items: all.slice(0, entries.length) };
}

/** One page of entries and gaps, without the key's state. */
export async function keyEntries(
  store: TraceReader,
  read: ReadContents,
  name: KeyName,
  { block, only, limit, cursor }: Pick<HistoryQuery, 'block' | 'only' | 'limit' | 'cursor'>,
): Promise<Pick<z.output<typeof KeyHistoryPage>, keyof KeyHistory>> {
  const { items, gaps, next } = await store.keyHistory({ ...name, before: endOf(block), only, limit, cursor });
  return { items: await withValues(read, name, items), gaps: gaps.map(describeGap), next };
}

/** Returns the data that a key's page shows initially. */
export async function keyHistoryPage(
  store: TraceReader,
  read: ReadContents,
  query: HistoryQuery,
): Promise<z.output<typeof KeyHistoryPage>> {
  const { block, only, limit, cursor } = query;
  const names = await possibleNames(store, query);
  // With one candidate, skip the existence check: the page usually proves it, and each query costs round trips to Elasticsearch.
  const name = names.length === 1 ? names[0]! : await chooseName(store, names);
  const [page, counted] = await Promise.all([
    store.keyHistory({ ...name, before: endOf(block), only, limit, cursor }),
    cursor === undefined ? store.keyCounts(name) : undefined,
  ]);
  if (names.length === 1 && page.items.length === 0) {
    await chooseName(store, names);
  }
  const seen = stateIn(page);
  const state = cursor === undefined && seen.version !== null ? seen : await store.keyState(name, endOf(block));
  const { head, items } = await withState(read, name, state, page.items);
  // Report no versions for a key that never existed, because peers ignore a policy that is set on such a key.
  const neverExisted = block === undefined && head.version === null && head.isCertain;
  const counts = counted && neverExisted ? { ...counted, versions: 0 } : counted;
  return { ...head, ...given({ counts }), items, gaps: page.gaps.map(describeGap), next: page.next };
}

const describeGap = (gap: KeyGap): z.output<typeof DescribedGap> => ({ ...gap, ...messageOf(gapText(gap)) });

function contentsState(read: ReadContents, { collection }: KeyName, entries: readonly KeyChangeEntry[]) {
  if (collection !== undefined || read === null) {
    return collection === undefined ? 'no_right' : 'private';
  }
  const lacksValues =
    entries.some(({ action }) => action === 'write' || action === 'delete') &&
    !entries.some(({ value, valueBefore }) => value ?? valueBefore);
  return lacksValues ? 'not_stored' : 'shown';
}

async function withValues(read: ReadContents, name: KeyName, entries: readonly KeyEntry[]): Promise<KeyChangeEntry[]> {
  const versions = new Map<string, Writer>(
    entries
      .flatMap((entry) => [entry.previous ?? [], entry.outcome === 'applied' ? entry : []].flat())
      .map((version) => [`${version.block}:${version.index}`, version]),
  );
  const writers = [...entries.filter(({ action }) => action === 'write'), ...versions.values()];
  const written = await writtenValues(name.collection === undefined ? read : null, name.channel, writers);
  const before = ({ outcome, previous, followsPrevious, read: version }: KeyEntry) => {
    if (isCutKey(name.key)) {
      return undefined;
    }
    if (version === null) {
      return null;
    }
    if (outcome !== 'applied') {
      const writer = versions.get(version ?? '');
      return writer && written(writer, name);
    }
    if (followsPrevious !== true) {
      return undefined;
    }
    return previous === null || previous.isDelete ? null : written(previous, name);
  };
  const after = (entry: KeyEntry) => ({ write: written(entry, name), delete: null })[entry.action as string];
  return entries.map((entry) => ({ ...entry, ...given({ value: after(entry), valueBefore: before(entry) }) }));
}
