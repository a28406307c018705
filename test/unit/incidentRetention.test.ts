import { expect, test } from 'vitest';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { recordsOf } from './assembleRecorded.ts';

test('retention deletes an incident with its records, and leaves later ones as they are', async () => {
  const store = await openSqliteStore(':memory:');
  const incidents = async () => {
    await refreshAll(store);
    return (await readIncidents(store)).incidents.map(({ id, kind, from, to }) => ({ id, kind, from, to }));
  };
  await store.append(recordsOf(vectorPath('fabric-incidents'), 'all', true));
  const all = await incidents();
  const cut = '2026-12-25T22:15:50Z';
  const later = all.filter(({ from }) => from > cut);
  expect([later.length > 0, later.length < all.length]).toEqual([true, true]);

  await applyRetention(store, cut);
  expect(await incidents()).toEqual(later);
  await applyRetention(store, '2027-01-01T00:00:00Z');
  expect(await incidents()).toEqual([]);
  await store.close();
});
