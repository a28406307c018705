import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MemoryStateDatabase } from './memoryStateDatabase.ts';
import { readStateCheckpoint, writeStateCheckpoint } from './stateCheckpoint.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import type { StateDatabase } from './stateDatabase.ts';
import { publicUpdates } from './stateDatabase.compliance.ts';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'ftl-checkpoint-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

async function all(state: StateDatabase): Promise<VersionedEntry[]> {
  const entries: VersionedEntry[] = [];
  for await (const entry of state.scan()) {
    entries.push(entry);
  }
  return entries;
}

/** Creates a state whose checkpoint needs more than one write. */
async function filled(): Promise<MemoryStateDatabase> {
  const state = new MemoryStateDatabase();
  const keys = Array.from({ length: 4000 }, (_, index): [string, string] => [`key${index}`, 'v'.repeat(index % 1000)]);
  const updates = publicUpdates(7, { ns: Object.fromEntries(keys), '': { config: 'c' }, é: { '😀\0': 'x' } });
  updates.putHashed('cc', 'col', 'aa', {
    value: Buffer.from('h'),
    metadata: Buffer.from('m'),
    version: { block: 7, tx: 1 },
  });
  await state.apply(updates, { block: 7, tx: 300 });
  return state;
}

describe('a checkpoint of state', () => {
  it('restores the whole state', async () => {
    const file = join(folder, 'whole');
    const state = await filled();
    expect(await writeStateCheckpoint(state, file)).toEqual({ block: 7, tx: 300 });
    const back = await readStateCheckpoint(file);
    expect(await back?.savepoint()).toEqual({ block: 7, tx: 300 });
    expect(await all(back as MemoryStateDatabase)).toEqual(await all(state));
    expect(back?.mayHaveMetadata('cc')).toBe(true);
    await expect(back?.apply(publicUpdates(7, {}), { block: 7, tx: 0 })).rejects.toMatchObject({ code: 'order' });
    await back?.apply(publicUpdates(8, {}), { block: 8, tx: 0 });
  });

  it('captures one consistent state, whatever is committed while it is written', async () => {
    const file = join(folder, 'moment');
    const state = await filled();
    const before = await all(state);
    const writing = writeStateCheckpoint(state, file);
    await state.apply(publicUpdates(8, { ns: { key0: 'new', added: 'new', key1: null } }), { block: 8, tx: 0 });
    expect(await writing).toEqual({ block: 7, tx: 300 });
    const back = await readStateCheckpoint(file);
    expect(await all(back as MemoryStateDatabase)).toEqual(before);
    expect(await back?.savepoint()).toEqual({ block: 7, tx: 300 });
  });

  it('captures one consistent state when keys are changed, deleted and added again between its writes', async () => {
    const file = join(folder, 'busy');
    const state = await filled();
    const before = await all(state);
    const writing = writeStateCheckpoint(state, file);
    for (let block = 8; (await Promise.race([writing, nextTurn('turn')])) === 'turn'; block++) {
      const keys = [1, 37, 997].map((step): [string, string | null] => [
        `key${(block * step) % 4100}`,
        (block + step) % 3 === 0 ? null : 'new',
      ]);
      const updates = publicUpdates(block, { ns: Object.fromEntries(keys), é: { '😀\0': block % 2 ? 'y' : null } });
      await state.apply(updates, { block, tx: 0 });
    }
    expect((await state.savepoint())?.block).toBeGreaterThan(7);
    expect(await all((await readStateCheckpoint(file)) as MemoryStateDatabase)).toEqual(before);
  });

  it('returns null if nothing was committed, or if there is no checkpoint file', async () => {
    const file = join(folder, 'none');
    expect(await writeStateCheckpoint(new MemoryStateDatabase(), file)).toBeNull();
    expect(await readStateCheckpoint(file)).toBeNull();
    expect((await readdir(folder)).filter((name) => name.startsWith('none'))).toEqual([]);
  });

  it('refuses a checkpoint that is truncated or altered anywhere', async () => {
    const file = join(folder, 'small');
    const state = new MemoryStateDatabase();
    await state.apply(publicUpdates(300, { ns: { a: '1', b: '2' } }), { block: 300, tx: 2 });
    await writeStateCheckpoint(state, file);
    const whole = await readFile(file);
    const damaged = join(folder, 'damaged');
    for (let index = 0; index < whole.length; index++) {
      const altered = Buffer.from(whole);
      altered[index] = (altered[index] as number) ^ 0x11;
      for (const bytes of [whole.subarray(0, index), altered, Buffer.concat([whole, Buffer.of(index)])]) {
        await writeFile(damaged, bytes);
        await expect(readStateCheckpoint(damaged)).rejects.toMatchObject({ name: 'StateError', code: 'corrupt' });
      }
    }
  });

  it('reports an error if the checkpoint cannot be written or read', async () => {
    const state = await filled();
    await expect(writeStateCheckpoint(state, join(folder, 'no', 'folder'))).rejects.toMatchObject({ code: 'io' });
    await expect(readStateCheckpoint(folder)).rejects.toMatchObject({ code: 'io' });
  });
});
