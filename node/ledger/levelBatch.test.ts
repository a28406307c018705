import { ClassicLevel } from 'classic-level';
import { expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { writeBatch } from './levelBatch.ts';

it.each([10, 100_000])('a batch applies puts and deletes in their order, with values of %i bytes', async (size) => {
  using folder = temporaryFolder();
  const db = new ClassicLevel<string, Uint8Array>(folder.path, { valueEncoding: 'view' });
  await db.open();
  const value = new Uint8Array(size).fill(7);
  await writeBatch(db, [
    { type: 'put', key: 'a', value },
    { type: 'del', key: 'a' },
    { type: 'del', key: 'b' },
    { type: 'put', key: 'b', value },
  ]);
  const entries = await db.iterator().all();
  await db.close();
  expect(entries.map(([key, found]) => [key, Buffer.compare(found, value)])).toEqual([['b', 0]]);
});
