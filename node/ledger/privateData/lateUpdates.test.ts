import { describe, expect, it } from 'vitest';
import { privateWrites } from '#test/kit/peer/privateWrites.ts';
import { hashedKey } from '#fabric/state/namespaces.ts';
import { MemoryStateDatabase } from '../state/memoryStateDatabase.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { lateUpdates } from './lateUpdates.ts';
import { sha256 } from '#base/sha256.ts';

function dataOf(tx: number, writes: Readonly<Record<string, string>>) {
  return { tx, collections: [{ namespace: 'basic', collection: 'few', rwset: privateWrites(writes) }] };
}

describe('private data that arrives late', () => {
  it('updates only keys that no later transaction has changed', async () => {
    await using state = new MemoryStateDatabase();
    const committed = new StateUpdates();
    const put = (key: string, value: string, block: number): void => {
      const version = { block, tx: 0 };
      committed.putHashed('basic', 'few', hashedKey(sha256(key)), { value: sha256(value), metadata: null, version });
    };
    put('current', '1', 5);
    put('replaced', 'new', 7);
    put('policy changed', '1', 8);
    put('twice', '2', 6);
    await state.apply(committed, { block: 9, tx: 0 });

    const writes = { current: '1', replaced: 'old', 'policy changed': '1', twice: '1', expired: '1', deleted: '' };
    const updates = await lateUpdates(
      [
        { block: 6, data: [dataOf(0, { twice: '2' })] },
        { block: 5, data: [dataOf(0, writes)] },
      ],
      state,
    );
    const found = Array.from(updates.private.get('basic')?.get('few') ?? [], ([key, { value, version }]) => {
      return [key, [value === null ? null : Buffer.from(value).toString(), version.block]] as const;
    });
    expect(Object.fromEntries(found)).toEqual({
      current: ['1', 5],
      deleted: [null, 5],
      'policy changed': ['1', 8],
      twice: ['2', 6],
    });
    expect([updates.public.size, updates.hashed.size]).toEqual([0, 0]);
  });
});
