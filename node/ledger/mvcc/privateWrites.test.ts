import { ledger, peer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { sha256 } from '#base/sha256.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import type { HashedCollectionView } from '#fabric/protos/readWriteSetView.ts';
import { testBlock } from '#test/kit/blocks/unsignedBlock.ts';
import { encodeReadWriteSet, type NamespaceReadWriteSet } from '../simulator/readWriteSetCodec.ts';
import { MemoryStateDatabase } from '../state/memoryStateDatabase.ts';
import { hashedKey } from '#fabric/state/namespaces.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { addExpiredUpdates } from './expiredUpdates.ts';
import { addPrivateUpdates, addPurges } from './privateUpdates.ts';
import { validateAndPrepare } from '#fabric/validation/mvcc/validateAndPrepare.ts';

const { kvrwset } = ledger.rwset;
const { VALID, MVCC_READ_CONFLICT } = peer.TxValidationCode;
const bytes = (text: string): Uint8Array => new Uint8Array(Buffer.from(text));

/** What one transaction does to private keys of collection `col`: a text is written, null deletes, true sets metadata. */
type Writes = Readonly<Record<string, string | null | true>>;

function privateSet(writes: Writes): Uint8Array {
  const set = new kvrwset.KVRWSet();
  for (const [key, done] of Object.entries(writes)) {
    if (done === true) {
      const write = new kvrwset.KVMetadataWrite();
      write.setKey(key);
      set.addMetadataWrites(write);
    } else {
      const write = new kvrwset.KVWrite();
      write.setKey(key);
      write.setIsDelete(done === null);
      write.setValue(bytes(done ?? ''));
      set.addWrites(write);
    }
  }
  return set.serializeBinary();
}

function hashedSet(writes: Writes): HashedCollectionView {
  const entries = [{ name: 'VALIDATION_PARAMETER', value: bytes('p') }];
  const list = Object.entries(writes).map(([key, done]) => ({ keyHash: sha256(bytes(key)), done }));
  return {
    name: 'col',
    reads: [],
    writes: list
      .filter(({ done }) => done !== true)
      .map(({ keyHash, done }) => {
        return { keyHash, isDelete: done === null, isPurge: false, valueHash: sha256(bytes(String(done ?? ''))) };
      }),
    metadataWrites: list.filter(({ done }) => done === true).map(({ keyHash }) => ({ keyHash, entries })),
    privateHash: sha256(privateSet(writes)),
  };
}

const namespaceOf = (more: Partial<NamespaceReadWriteSet>): NamespaceReadWriteSet => {
  return { namespace: 'cc', reads: [], rangeQueries: [], writes: [], metadataUpdates: [], collections: [], ...more };
};
const setOf = (tx: number, writes: Writes, collection = 'col'): TxPrivateData => {
  return { tx, collections: [{ namespace: 'cc', collection, rwset: privateSet(writes) }] };
};

/** Commits a block of these transactions; private data comes as it is given. */
async function commit(
  state: MemoryStateDatabase,
  number: number,
  transactions: readonly (readonly NamespaceReadWriteSet[])[],
  data: readonly TxPrivateData[],
  options = {},
) {
  const block = testBlock(
    number,
    transactions.map((set) => ({ results: encodeReadWriteSet(set) })),
  );
  const result = await validateAndPrepare(block, new Uint8Array(transactions.length), state);
  await addPrivateUpdates(block, result, data, state, options);
  await state.apply(result.updates, { block: number, tx: transactions.length - 1 });
  return result;
}

const publicOf = (writes: Writes) => [namespaceOf({ collections: [hashedSet(writes)] })];
async function held(state: MemoryStateDatabase, key: string): Promise<string | null> {
  const found = await state.get('cc$$pcol', key);
  return found === null ? null : `${Buffer.from(found.value).toString()} ${found.version.block}:${found.version.tx}`;
}

// Fabric, core/ledger/kvledger/txmgmt/validation/batch_preparer.go and kv_ledger's rwset utilities.
describe('private data of a block', () => {
  it('applies private writes in transaction order, regardless of their input order', async () => {
    const state = new MemoryStateDatabase();
    const all = [{ k: 'first' }, { k: 'second', j: 'x' }, { j: null }, { e: '' }];
    await commit(state, 1, all.map(publicOf), all.map((writes, tx) => setOf(tx, writes)).toReversed());
    expect([await held(state, 'k'), await held(state, 'j'), await held(state, 'e')]).toEqual([
      'second 1:1',
      null,
      null,
    ]);
  });

  it('skips the private writes of an invalid transaction', async () => {
    const state = new MemoryStateDatabase();
    const stale = namespaceOf({
      reads: [{ key: 'a', version: { block: 0, tx: 9 } }],
      collections: [hashedSet({ k: 'never' })],
    });
    const { codes } = await commit(
      state,
      1,
      [[stale], publicOf({ j: '1' })],
      [setOf(0, { k: 'never' }), setOf(1, { j: '1' })],
    );
    expect([...codes]).toEqual([MVCC_READ_CONFLICT, VALID]);
    expect([await held(state, 'k'), await held(state, 'j')]).toEqual([null, '1 1:1']);
  });

  it('skips private data for which the transaction has no hash', async () => {
    const state = new MemoryStateDatabase();
    const read = { ...hashedSet({}), name: 'read', privateHash: new Uint8Array(0) };
    await commit(state, 1, [[namespaceOf({ collections: [read] })]], [setOf(0, { k: '1' })]);
    expect(await held(state, 'k')).toBeNull();
    // If one collection of one namespace has a hash, the other collections are checked too.
    const mixed = [namespaceOf({ namespace: 'aa' }), namespaceOf({ collections: [read, hashedSet({ k: '2' })] })];
    await commit(state, 2, [mixed], [setOf(0, { k: '2' })]);
    expect(await held(state, 'k')).toBe('2 2:0');
  });

  it('checks private data against the first collection of its name, unless verifyHashes is off', async () => {
    const state = new MemoryStateDatabase();
    const twice = [namespaceOf({ collections: [hashedSet({ k: '1' }), hashedSet({ k: '2' })] })];
    await expect(commit(state, 1, [twice], [setOf(0, { k: '2' })])).rejects.toMatchObject({ code: 'private_hash' });
    await commit(state, 1, [twice], [setOf(0, { k: '1' })]);
    expect(await held(state, 'k')).toBe('1 1:0');
    await commit(state, 2, [twice], [setOf(0, { k: '2' })], { verifyHashes: false });
    expect(await held(state, 'k')).toBe('2 2:0');
  });
});

describe('metadata of a private key', () => {
  it("raises a private value's version on a metadata write only if the value matches its hash", async () => {
    const state = new MemoryStateDatabase();
    const first = { good: 'a', stale: 'a' };
    await commit(state, 1, [publicOf(first)], [setOf(0, first)]);
    // Only the hashes of these two writes arrive.
    await commit(state, 2, [publicOf({ stale: 'b', missing: 'c' })], []);
    const metadata: Writes = { good: true, stale: true, missing: true, none: true };
    await commit(state, 3, [publicOf(metadata)], [setOf(0, metadata)]);
    const found = await Promise.all(['good', 'stale', 'missing', 'none'].map((key) => held(state, key)));
    expect(found).toEqual(['a 3:0', 'a 1:0', null, null]);
  });
});

it('purges earlier writes, but not the writes of the same or a later transaction', () => {
  const updates = new StateUpdates();
  const value = bytes('v');
  for (const [key, tx] of Object.entries({ before: 1, same: 2, later: 3 })) {
    updates.putPrivate('cc', 'col', key, { value, metadata: null, version: { block: 5, tx } });
  }
  const purge = { namespace: 'cc', collection: 'col', keyHash: '', version: { block: 5, tx: 2 } };
  const keys = ['before', 'same', 'later'];
  addPurges(
    keys.map((key) => ({ purge, key })),
    updates,
  );
  expect(keys.map((key) => updates.getPrivate('cc', 'col', key)?.value)).toEqual([null, value, value]);
});

// Fabric, core/ledger/kvledger/txmgmt/pvtstatepurgemgmt/purge_mgr.go.
it('deletes an expired hash or value only if it has not been rewritten since', async () => {
  const state = new MemoryStateDatabase();
  const first = { a: '1', b: '1', c: '1' };
  await commit(state, 1, [publicOf(first)], [setOf(0, first)]);
  await commit(state, 2, [publicOf({ a: '2' }), publicOf({ b: '2' })], [setOf(0, { a: '2' })]);
  const hashes = Object.keys(first).map((key) => {
    return { namespace: 'cc', collection: 'col', keyHash: sha256(bytes(key)) };
  });
  const expiring = { number: 1, hashes, privateWriteSets: [setOf(0, first)] };
  const gone = { value: null, metadata: null, version: { block: 3, tx: 0 } };
  const updates = new StateUpdates();
  await addExpiredUpdates(expiring, () => false, 3, state, updates);
  expect(updates.isEmpty).toBe(true);
  await addExpiredUpdates(expiring, () => true, 3, state, updates);
  const keys = ['a', 'b', 'c'];
  expect(keys.map((key) => updates.getHashed('cc', 'col', hashedKey(sha256(bytes(key)))))).toEqual([
    undefined,
    undefined,
    gone,
  ]);
  expect(keys.map((key) => updates.getPrivate('cc', 'col', key))).toEqual([undefined, gone, gone]);
});
