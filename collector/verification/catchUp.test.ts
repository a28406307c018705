import { expect, it } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { CatchUp, isFailing } from './catchUp.ts';

it('counts a copy as failing only after a read has failed, so that its backlog shows during the read', async () => {
  const store = await openStore('sqlite::memory:');
  await using catchUp = new CatchUp(store, [], new Map(), new AbortController().signal);
  const reading = Promise.withResolvers<never>();
  catchUp.add({ copy: 'peer0', channel: 'own', has: [[0, 9]], due: () => [[0, 9]], read: () => reading.promise }, null);
  const need = catchUp.next()!;
  const served = catchUp.serve(need, 0, async () => {});
  expect([need.blocks, isFailing(need)]).toEqual([10, false]);

  reading.reject(new Error('unreachable'));
  await expect(served).rejects.toThrow('unreachable');
  expect(isFailing(need)).toBe(true);
  await store.close();
});
