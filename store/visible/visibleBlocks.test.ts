import { expect, onTestFinished, test, vi } from 'vitest';
import { blockRecords, P1, record } from '../conformance/exampleRecords.ts';
import { BLOCKS_PER_HASH_SEARCH } from '../core/listings/blockRules.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import { VisibleBlocks } from './visibleBlocks.ts';

test.each([1, 2, 7, 50])(
  'lists the blocks of several channels in pages of %i without reading a hidden channel',
  async (limit) => {
    const store = await openSqliteStore(':memory:');
    onTestFinished(() => store.close());
    for (const [channel, height] of Object.entries({ a: 2, hidden: 9, z: 5 })) {
      await store.append(
        Array.from({ length: height }, (_, number) => blockRecords({ channel, number, txs: {} })).flat(),
      );
    }
    const asked = vi.spyOn(store, 'blocks');
    const visibility = { organizations: null, channels: ['z', 'a', 'absent'] };
    const visible = new VisibleBlocks(store, visibility, async () => ({ ...visibility, orderers: [] }));
    const pages: string[][] = [];
    for (let cursor: string | null | undefined; cursor !== null; ) {
      const page = await visible.page({ limit, ...(cursor !== undefined && { cursor }) });
      pages.push(page.items.map(({ channel, number }) => `${channel}${number}`));
      cursor = page.next;
    }
    expect(pages.flat()).toEqual(['z4', 'z3', 'z2', 'a1', 'z1', 'a0', 'z0']);
    expect(pages).toHaveLength(Math.ceil(7 / limit));
    expect(new Set(asked.mock.calls.map(([{ channel }]) => channel))).toEqual(new Set(['a', 'absent', 'z']));
  },
);

test('continues the search for a hash after an empty page, and finds no block of a hidden channel', async () => {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  const hash = 'a1'.repeat(32);
  const commit = { node: P1, point: 'gossip.commit', source: 'log' } as const;
  await store.append([
    ...['a', 'hidden', 'z'].map((channel) => record({ ...commit, channel, block: { number: 1, hash } })),
    ...Array.from({ length: BLOCKS_PER_HASH_SEARCH }, (_, n) =>
      record({ ...commit, channel: 'a', block: { number: n + 2 } }),
    ),
  ]);
  const visibility = { organizations: null, channels: ['z', 'a'] };
  const visible = new VisibleBlocks(store, visibility, async () => ({ ...visibility, orderers: [] }));
  const { items, next } = await visible.page({ hash });
  expect(items).toEqual([]);
  expect(await visible.page({ hash, cursor: next! })).toMatchObject({
    items: [{ channel: 'a' }, { channel: 'z' }],
    next: null,
  });
  expect((await visible.page({ hash, channel: 'hidden' })).items).toEqual([]);
});
