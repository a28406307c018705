import type { z } from 'zod';
import type { Definitions } from '#trace/keys/definitionBefore.ts';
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
import { given } from '../http/given.ts';
import { chooseName, possibleNames } from './keyNames.ts';
import { blocksMissingSinceDefinition, policyOfKey } from './policyOfKey.ts';
import { privateDataOf, privateFieldsOf } from './privateData.ts';
import type { DescribedGap, KeyChangeEntry, KeyHistoryPage, KeyHistoryQuery, KeyValue } from './schemas.ts';
import { type ReadContents, type Writer, writtenValues } from './writtenValues.ts';

type HistoryQuery = z.output<typeof KeyHistoryQuery>;

const endOf = (block: number | undefined): Position | undefined =>
  block === undefined ? undefined : { block: block + 1, index: 0 };

/** Returns the key's current value, or its value after a given block. */
export async function keyValue(
  store: TraceReader,
  read: ReadContents,
  name: KeyName,
  block: number | undefined,
): Promise<z.output<typeof KeyValue>> {
  const { head } = await withState(store, read, { name, block, ...(await store.keyState(name, endOf(block))) }, []);
  return head;
}

/** Describes a state and entries, with one lookup of their values. */
async function withState(
  store: TraceReader,
  read: ReadContents,
  { name, block, version, gaps }: KeyState & { readonly name: KeyName; readonly block: number | undefined },
  entries: readonly KeyEntry[],
) {
  const end = endOf(block);
  const [history, [own]] = await Promise.all([
    store.channelHistory(name.channel),
    store.keyPolicies(name.channel, [name], end),
  ]);
  const [definitions, next] = [history?.definitions ?? [], end?.block ?? Infinity];
  const privateData = name.collection === undefined ? undefined : await privateDataOf(store, definitions, name, end);
  const all = await describeEntries(read, definitions, name, version === null ? entries : [...entries, version]);
  const head: z.output<typeof KeyValue> = {
    ...name,
    parts: keyParts(name.key),
    version: all[entries.length] ?? null,
    isCertain: gaps.length === 0 && privateData?.state !== 'unknown',
    ...given({ privateData }),
    policy: policyOfKey(history, name, own!, next, await blocksMissingSinceDefinition(store, history, name, next)),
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
  const history = name.collection === undefined ? null : await store.channelHistory(name.channel);
  const described = await describeEntries(read, history?.definitions ?? [], name, items);
  return { items: described, gaps: gaps.map(describeGap), next };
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
  const name = names.length === 1 ? names[0]! : await chooseName(store, query, names);
  const [page, counted] = await Promise.all([
    store.keyHistory({ ...name, before: endOf(block), only, limit, cursor }),
    cursor === undefined ? store.keyCounts(name) : undefined,
  ]);
  if (names.length === 1 && page.items.length === 0) {
    await chooseName(store, query, names);
  }
  const seen = stateIn(page);
  const state = cursor === undefined && seen.version !== null ? seen : await store.keyState(name, endOf(block));
  const { head, items } = await withState(store, read, { name, block, ...state }, page.items);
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

/** Adds the values to entries of a public key. Entries of a private key get the members and the expiry instead. */
async function describeEntries(
  read: ReadContents,
  definitions: Definitions,
  name: KeyName,
  entries: readonly KeyEntry[],
): Promise<KeyChangeEntry[]> {
  const described = await withValues(read, name, entries);
  return name.collection === undefined
    ? described
    : described.map((entry) => Object.assign(entry, privateFieldsOf(definitions, name, entry)));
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
