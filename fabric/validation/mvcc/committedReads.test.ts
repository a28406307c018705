import { hash } from 'node:crypto';
import { expect, it } from 'vitest';
import { type HashedCollectionView, ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { encodeReadWriteSet, type NamespaceReadWriteSet } from '#node/ledger/simulator/readWriteSetCodec.ts';
import { hashedKey } from '#fabric/state/namespaces.ts';
import type { StateKey, StateReader } from '#fabric/state/stateReader.ts';
import { CommittedReads } from './committedReads.ts';

const keyHash = (key: string): Uint8Array => new Uint8Array(hash('sha256', key, 'buffer'));
const version = { block: 3, tx: 1 };
const value = new Uint8Array(1);
const put = (key: string) => ({ key, isDelete: false, value });
const putHash = (key: string) => ({ keyHash: keyHash(key), isDelete: false, isPurge: false, valueHash: value });
const of = (set: Partial<NamespaceReadWriteSet>): NamespaceReadWriteSet => {
  return { namespace: 'ns', reads: [], rangeQueries: [], writes: [], metadataUpdates: [], collections: [], ...set };
};
const col = (set: Partial<HashedCollectionView>): HashedCollectionView => {
  return { name: 'col', reads: [], writes: [], metadataWrites: [], privateHash: new Uint8Array(0), ...set };
};

interface Asked {
  readonly values: readonly string[];
  readonly versions: readonly string[];
}

/** Returns the keys that are read from the state, with private keys under their plain names. */
async function askedFor(
  sets: readonly (readonly NamespaceReadWriteSet[])[],
  { metadata = false, readVersions = true } = {},
): Promise<Asked & { readonly reads: CommittedReads }> {
  const plain = new Map(['a', 'b', 'c'].map((key) => [hashedKey(keyHash(key)), key]));
  const trips: Record<string, string[][]> = { values: [], versions: [] };
  const note = (kind: string, keys: readonly StateKey[]): void => {
    trips[kind]!.push(keys.map(({ namespace, key }) => `${namespace}/${plain.get(key) ?? key}`));
  };
  const state: Partial<StateReader> = {
    mayHaveMetadata: () => metadata,
    getMany: async (keys) => {
      note('values', keys);
      return keys.map(({ key }) => (key === 'c' ? null : { value, metadata: null, version }));
    },
    getVersions: async (keys) => {
      note('versions', keys);
      return keys.map(({ key }) => (key === 'c' ? null : version));
    },
  };
  const views = sets.map((set) => ReadWriteSetView.fromBytes(encodeReadWriteSet(set)).namespaces);
  const reads = await CommittedReads.load(views, state as StateReader, readVersions);
  for (const one of Object.values(trips)) {
    expect(one.length).toBeLessThanOrEqual(1);
  }
  for (const one of Object.values(trips)) {
    expect(one).not.toContainEqual([]);
  }
  return { reads, values: trips['values']!.flat(), versions: trips['versions']!.flat() };
}

const NOTHING: Asked = { values: [], versions: [] };
const read = [
  of({
    reads: [{ key: 'a', version }],
    collections: [col({ reads: [{ keyHash: keyHash('b'), version }] })],
  }),
];

it.each<readonly [what: string, sets: readonly (readonly NamespaceReadWriteSet[])[], asked: Asked]>([
  ['versions of what was read', [read], { values: [], versions: ['ns/a', 'ns$$hcol/b'] }],
  ['each once', [read, read], { values: [], versions: ['ns/a', 'ns$$hcol/b'] }],
  [
    'nothing of keys that are written once',
    [[of({ writes: [put('a'), put('b')] })], [of({ writes: [put('a')] })]],
    NOTHING,
  ],
  ['nothing of a hash that is written', [[of({ collections: [col({ writes: [putHash('a')] })] })]], NOTHING],
  [
    'nothing where namespaces and collections are different ones',
    [
      [
        of({
          writes: [put('a')],
          collections: [col({ writes: [putHash('a')] }), col({ name: 'other', writes: [putHash('a')] })],
        }),
        of({ namespace: 'other', writes: [put('a')] }),
      ],
    ],
    NOTHING,
  ],
  ['keys that may be written twice', [[of({ writes: [put('a'), put('a')] })]], { values: ['ns/a'], versions: [] }],
  ['keys out of order', [[of({ writes: [put('b'), put('a')] })]], { values: ['ns/b', 'ns/a'], versions: [] }],
  [
    'hashes that may be written twice',
    [[of({ collections: [col({ writes: [putHash('a'), putHash('b')] })] })]],
    { values: ['ns$$hcol/a', 'ns$$hcol/b'], versions: [] },
  ],
  [
    'all keys of a namespace that comes twice',
    [[of({ writes: [put('a')] }), of({ collections: [col({ writes: [putHash('b')] })] })]],
    { values: ['ns/a', 'ns$$hcol/b'], versions: [] },
  ],
  [
    'all keys where a collection comes twice',
    [[of({ writes: [put('a')], collections: [col({ writes: [putHash('b')] }), col({})] })]],
    { values: ['ns/a', 'ns$$hcol/b'], versions: [] },
  ],
  [
    'values of keys whose metadata are written',
    [
      [
        of({
          metadataUpdates: [{ key: 'a', entries: [] }],
          collections: [col({ metadataWrites: [{ keyHash: keyHash('b'), entries: [] }] })],
        }),
      ],
    ],
    { values: ['ns/a', 'ns$$hcol/b'], versions: [] },
  ],
])('asks the state for %s', async (_what, sets, { values, versions }) => {
  expect(await askedFor(sets)).toMatchObject({ values, versions });
});

it('reads every written key if the namespace may have key metadata', async () => {
  const set = [of({ writes: [put('a')], collections: [col({ writes: [putHash('b')] })] })];
  expect(await askedFor([set], { metadata: true })).toMatchObject({ values: ['ns/a', 'ns$$hcol/b'], versions: [] });
});

it('reads no versions if reads are not checked', async () => {
  expect(await askedFor([read], { readVersions: false })).toMatchObject(NOTHING);
});

it('returns the committed values, and null for all other keys', async () => {
  const metadataUpdates = ['a', 'c'].map((key) => ({ key, entries: [] }));
  const reads = ['a', 'c'].map((key) => ({ key, version }));
  const { reads: found } = await askedFor([[...read, of({ namespace: 'two', reads, metadataUpdates })]]);
  expect(['a', 'b', 'c'].map((key) => found.version('two', key))).toEqual([version, null, null]);
  expect(['a', 'b', 'c'].map((key) => found.latest('two', null, key)?.version ?? null)).toEqual([version, null, null]);
  expect(found.version('ns$$hcol', hashedKey(keyHash('b')))).toEqual(version);
  expect(found.latest('ns', 'col', hashedKey(keyHash('b')))).toBeNull();
});
