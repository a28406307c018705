import { describe, expect, it } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import type { NewStore } from './storeUnderTest.ts';
import type { TraceStore } from '../traceStore.ts';
import { exampleRecords, IDS, P3, peer, record } from './exampleRecords.ts';
import { allPages, readEverything, unrefreshedStore } from './readEverything.ts';

const exportPages = (store: TraceStore, limit: number): Promise<(readonly StoredRecord[])[]> =>
  allPages(async (cursor) => {
    const { records, next } = await store.exportRecords(cursor ?? null, { limit });
    expect(records.length).toBeLessThanOrEqual(limit);
    return { items: [records], next };
  });

const sorted = (records: readonly StoredRecord[]) => records.toSorted((a, b) => (a.id < b.id ? -1 : 1));

export function exportSuite(newStore: NewStore): void {
  describe('export', () => {
    it('exports every record once, with any page size', async () => {
      const { store } = await newStore();
      expect(await store.exportRecords(null)).toEqual({ records: [], next: null });
      const distinct = new Map(exampleRecords().map((one) => [one.id, one]));
      await store.append([...distinct.values()]);
      for (const limit of [1, 7, distinct.size, 5000]) {
        expect(sorted((await exportPages(store, limit)).flat())).toEqual(sorted([...distinct.values()]));
      }
    });

    it('resumes an export from a cursor in another handle after more records were added', async () => {
      const { store, again } = await newStore();
      const records = exampleRecords();
      await store.append(records);
      const first = await store.exportRecords(null, { limit: 40 });
      const late = { channel: 'mychannel', node: P3 };
      await store.append([
        record({ ...late, ms: 7000, point: 'tx.seen', tx_id: IDS.plain }),
        record({ ...late, ms: 7001, point: 'leader.gossip', stage: 'elected', sender: peer(P3) }),
      ]);
      const other = await again();
      const ids = new Set(first.records.map(({ id }) => id));
      for (let { next } = first; next !== null; ) {
        const page = await other.exportRecords(next, { limit: 10 });
        for (const { id } of page.records) {
          expect(ids).not.toContain(id);
          ids.add(id);
        }
        ({ next } = page);
      }
      expect(records.filter(({ id }) => !ids.has(id))).toEqual([]);
    });

    it('exports records that rebuild an identical store', async () => {
      const store = await unrefreshedStore(newStore, exampleRecords());
      const copy = await newStore();
      for (const records of await exportPages(store, 25)) {
        await copy.store.append(records);
      }
      expect(await readEverything(copy.store)).toEqual(await readEverything(store));
    });

    it('rejects invalid export cursors and page sizes', async () => {
      const store = await unrefreshedStore(newStore, exampleRecords());
      const cursors = [
        '',
        'nonsense',
        ...['[]', '[1]', '["nowhere"]', '["record","x"]', '["fact",1,2,3]'].map(encoded),
      ];
      for (const cursor of cursors) {
        await expect(store.exportRecords(cursor)).rejects.toMatchObject({ code: 'invalid_query' });
      }
      for (const limit of [0, 1.5, 5001]) {
        await expect(store.exportRecords(null, { limit })).rejects.toMatchObject({ code: 'invalid_query' });
      }
    });
  });
}

const encoded = (text: string) => Buffer.from(text).toString('base64url');
