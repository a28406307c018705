import { describe, expect, it } from 'vitest';
import { sha256 } from '#base/sha256.ts';
import { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { encodeReadWriteSet, type NamespaceReadWriteSet } from '#node/ledger/simulator/readWriteSetCodec.ts';
import { hashedKey } from '#fabric/state/namespaces.ts';
import { encodeMetadata } from '#fabric/state/stateMetadata.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { deletesHash } from '#fabric/protos/deletions.ts';
import { applyWrites } from './keyOperations.ts';

const entries = (text: string) => [{ name: 'VALIDATION_PARAMETER', value: new Uint8Array(Buffer.from(text)) }];
const old = { value: sha256('old'), metadata: encodeMetadata(entries('old')) };
const version = { block: 1, tx: 0 };
const KEY = sha256('k');

type Operation = 'put' | 'delete' | 'metadata' | 'no metadata';
const times = (count: number, operation: Operation): Operation[] => Array.from({ length: count }, () => operation);

const namespaceOf = (set: Partial<NamespaceReadWriteSet>): NamespaceReadWriteSet => {
  return { namespace: 'ns', reads: [], rangeQueries: [], writes: [], metadataUpdates: [], collections: [], ...set };
};

/** Applies one transaction with all these operations on one key. Its writes are numbered, so that the last can be identified. */
function outcomeOf(operations: readonly Operation[], isPrivate: boolean, committed: typeof old | null) {
  const numbered = operations.map((operation, index) => ({ operation, value: sha256(String(index)), index }));
  const values = numbered.filter(({ operation }) => operation === 'put' || operation === 'delete');
  const metadata = numbered
    .filter(({ operation }) => operation === 'metadata' || operation === 'no metadata')
    .map(({ operation, index }) => (operation === 'metadata' ? entries(String(index)) : []));
  const isDelete = (operation: Operation): boolean => operation === 'delete';
  const set = isPrivate
    ? namespaceOf({
        collections: [
          {
            name: 'col',
            reads: [],
            writes: values.map(({ operation, value }) => {
              return { keyHash: KEY, isDelete: isDelete(operation), isPurge: false, valueHash: value };
            }),
            metadataWrites: metadata.map((list) => ({ keyHash: KEY, entries: list })),
            privateHash: new Uint8Array(0),
          },
        ],
      })
    : namespaceOf({
        writes: values.map(({ operation, value }) => {
          const deletes = isDelete(operation);
          return { key: 'k', isDelete: deletes, value: deletes ? new Uint8Array(0) : value };
        }),
        metadataUpdates: metadata.map((list) => ({ key: 'k', entries: list })),
      });
  const updates = new StateUpdates();
  const { namespaces } = ReadWriteSetView.fromBytes(encodeReadWriteSet([set]));
  applyWrites(namespaces, version, updates, { latest: () => committed });
  const update = isPrivate ? updates.getHashed('ns', 'col', hashedKey(KEY)) : updates.getPublic('ns', 'k');
  return update === undefined ? undefined : { value: update.value, metadata: update.metadata };
}

const gone = { value: null, metadata: null };
const put = (index: number): Uint8Array => sha256(String(index));
const described = (index: number): Uint8Array => encodeMetadata(entries(String(index)));

/**
 * The cases follow the flags of core/ledger/kvledger/txmgmt/validation/tx_ops.go, which are added up in a byte: 1 for a value, 2 for
 * metadata, 4 for a metadata delete, 8 for a delete. Honest endorsers never repeat an operation on a key, but all peers must still agree on
 * the result.
 */
describe.each([
  ['a public key', false],
  ['a hash', true],
])('operations of a transaction on %s', (_what, isPrivate) => {
  it.each([
    ['a value keeps the metadata', ['put'], { value: put(0), metadata: old.metadata }],
    ['metadata keep the value', ['metadata'], { value: old.value, metadata: described(0) }],
    ['metadata taken away keep the value', ['no metadata'], { value: old.value, metadata: null }],
    ['both', ['put', 'metadata'], { value: put(0), metadata: described(1) }],
    ['a value, and metadata taken away', ['put', 'no metadata'], { value: put(0), metadata: null }],
    ['a deletion', ['delete'], gone],
    ['a deletion with metadata', ['delete', 'metadata'], gone],
    ['a deletion and a value', ['delete', 'put'], gone],
    ['2 values: 2, metadata alone', times(2, 'put'), { value: old.value, metadata: null }],
    ['3 values: 3, a value and metadata', times(3, 'put'), { value: put(2), metadata: null }],
    ['8 values: 8, a deletion', times(8, 'put'), gone],
    ['257 values: 1, a value', times(257, 'put'), { value: put(256), metadata: old.metadata }],
    ['2 metadata: 4, no metadata', times(2, 'metadata'), { value: old.value, metadata: described(1) }],
    ['129 metadata: 2, metadata', times(129, 'metadata'), { value: old.value, metadata: described(128) }],
    ['2 metadata taken away: 8, a deletion', times(2, 'no metadata'), gone],
    ['65 metadata taken away: 4, the same as one', times(65, 'no metadata'), { value: old.value, metadata: null }],
    ['2 deletions: 16, no deletion', times(2, 'delete'), { value: old.value, metadata: null }],
    ['33 deletions: 8, a deletion', times(33, 'delete'), gone],
  ] as const)('combines the operations on an existing key: %s', (_name, operations, expected) => {
    expect(outcomeOf(operations, isPrivate, old)).toEqual(expected);
  });

  it.each([
    ['a value', ['put'], { value: put(0), metadata: null }],
    ['metadata alone do nothing', ['metadata'], undefined],
    ['a deletion', ['delete'], gone],
  ] as const)('combines the operations on an absent key: %s', (_name, operations, expected) => {
    expect(outcomeOf(operations, isPrivate, null)).toEqual(expected);
  });
});

it('treats a hashed write as a delete if it is flagged, has no hash or has the hash of an empty value', () => {
  const write = { keyHash: KEY, isDelete: false, isPurge: false, valueHash: sha256('v') };
  expect(deletesHash(write)).toBe(false);
  expect(deletesHash({ ...write, isDelete: true })).toBe(true);
  expect(deletesHash({ ...write, valueHash: new Uint8Array(0) })).toBe(true);
  expect(deletesHash({ ...write, valueHash: sha256('') })).toBe(true);
});
