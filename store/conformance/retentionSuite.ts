import { describe, expect, it } from 'vitest';
import type { NewStore } from './storeUnderTest.ts';
import {
  ALIKE,
  at,
  blockRecords,
  exampleRecords,
  IDS,
  P2,
  peer,
  record,
  txIdOf,
  validBlock,
} from './exampleRecords.ts';
import { filledStore, readEverything, refreshAll, unrefreshedStore } from './readEverything.ts';

const call = { channel: 'mychannel', node: P2, point: 'chaincode.invoke', duration_us: 5 } as const;
const recentCall = record({ ...call, ms: 50_000, tx_id_prefix: ALIKE[0].slice(0, 8) });

const trouble = (ms: number) =>
  record({ ms, node: P2, point: 'node.event', event: 'disk_full', stage: 'began', sender: peer(P2) });

export function retentionSuite(newStore: NewStore): void {
  describe('retention', () => {
    it('deletes only the data that is older than the cutoff', async () => {
      const { store } = await newStore();
      for (let number = 1; number <= 40; number++) {
        await store.append(
          blockRecords({ number, txs: { [txIdOf(`a${number}-`)]: 'VALID', [txIdOf(`b${number}-`)]: 'VALID' } }),
        );
      }
      await refreshAll(store);
      const before = await store.info();
      const dropped = await store.dropBefore(at(21_000));
      expect(dropped.traces).toBe(40);
      await refreshAll(store);
      const { items } = await store.traces({ limit: 1000 });
      expect(items).toHaveLength(40);
      const info = await store.info();
      expect(info.records).toBe(before.records - dropped.records);
      expect(info.records).toBe(before.records / 2);
      expect(await store.trace({ channel: 'mychannel', txId: txIdOf('a20-') })).toBeNull();
      expect(await store.block('mychannel', 20)).toBeNull();
      const kept = await store.trace({ channel: 'mychannel', txId: txIdOf('a21-') });
      expect(kept).toMatchObject({ code: 'VALID', block: { number: 21 }, missing: [] });
      expect((await store.statistics({})).outcomes).toEqual({ VALID: 40 });
      expect(await store.dropBefore(at(21_000))).toEqual({ records: 0, traces: 0 });
    });

    it('keeps the old records and blocks of a trace that has newer ones', async () => {
      const store = await unrefreshedStore(newStore, exampleRecords());
      const reference = await readEverything(store);
      // Every trace has a record after this time, or is in a block that has such a record.
      await store.dropBefore(at(1000));
      await refreshAll(store);
      expect(await readEverything(store)).toMatchObject({ blocks: (reference as { blocks: object }).blocks });
      const twice = await store.trace({ channel: 'mychannel', txId: IDS.twice });
      await store.dropBefore(at(2500));
      // The trace's second block is recent, so its first block is kept too.
      expect(await store.trace({ channel: 'mychannel', txId: IDS.twice })).toEqual(twice);
    });

    it('keeps the old block of a trace that has a recent record with a shortened ID', async () => {
      const store = await filledStore(newStore, [...validBlock(1, ALIKE[0]), recentCall]);
      await store.dropBefore(at(20_000));
      await refreshAll(store);
      expect(await store.block('mychannel', 1)).toMatchObject({ txCount: 1 });
      const trace = await store.trace({ channel: 'mychannel', txId: ALIKE[0] });
      expect(trace).toMatchObject({ code: 'VALID', block: { number: 1 } });
      await store.dropBefore(at(60_000));
      expect(await store.block('mychannel', 1)).toBeNull();
    });

    it("keeps a recent trace's old records that have a shortened ID or no channel", async () => {
      const about = { node: P2, ms: 1000, sender: peer(P2), duration_us: 5 } as const;
      const store = await filledStore(newStore, [
        record({ ...about, channel: 'mychannel', point: 'chaincode.invoke', tx_id_prefix: ALIKE[0].slice(0, 8) }),
        record({ ...about, point: 'gateway.submit', tx_id: ALIKE[0], receiver: { kind: 'orderer' } }),
        ...validBlock(50, ALIKE[0]),
      ]);
      const key = { channel: 'mychannel', txId: ALIKE[0] };
      const before = await store.records(key);
      expect(await store.dropBefore(at(20_000))).toEqual({ records: 0, traces: 0 });
      expect(await store.records(key)).toEqual(before);
      expect(await store.dropBefore(at(60_000))).toMatchObject({ traces: 1 });
      expect(await store.records(key)).toEqual([]);
    });

    it('keeps both candidates of an ambiguous shortened ID until its record expires', async () => {
      const store = await filledStore(newStore, [...validBlock(1, ALIKE[0]), ...validBlock(50, ALIKE[1]), recentCall]);
      expect((await store.traces({ finding: 'ambiguous_tx_id' })).items).toHaveLength(2);
      await store.dropBefore(at(20_000));
      await refreshAll(store);
      const { items } = await store.traces({});
      // The ambiguous record is recent and belongs to both traces, so both are kept.
      expect(items.map(({ txId }) => txId).toSorted()).toEqual([...ALIKE]);
      await store.dropBefore(at(60_000));
      expect(await store.find('abcdef01')).toEqual([]);
    });

    it('deletes old seals and node events, and keeps the other network facts', async () => {
      const store = await filledStore(newStore, [
        record({ ms: 1, node: P2, point: 'node.start', sender: peer(P2) }),
        trouble(2),
        trouble(900_000),
        ...Array.from({ length: 20 }, (_, minute) =>
          record({ ms: minute * 60_000, node: P2, point: 'seal', stage: 'signed', sender: peer(P2) }),
        ),
      ]);
      const eventsOf = async () => (await store.nodes()).flatMap(({ events }) => events.map(({ from }) => from));
      expect(await eventsOf()).toEqual([at(2), at(900_000)]);
      expect(await store.dropBefore(at(600_000))).toEqual({ records: 11, traces: 0 });
      expect(await eventsOf()).toEqual([at(900_000)]);
      expect((await store.nodes()).map(({ id, starts }) => [id, starts])).toEqual([[peer(P2).id, [at(1)]]]);
      expect((await store.info()).records).toBe(12);
    });

    it('accepts records again after retention deleted them', async () => {
      const records = exampleRecords();
      const store = await unrefreshedStore(newStore, records);
      const expected = await readEverything(store);
      await store.dropBefore('2030-01-01T00:00:00Z');
      await refreshAll(store);
      expect((await store.traces({})).items).toEqual([]);
      expect((await store.nodes()).length).toBeGreaterThan(0);
      await store.append(records);
      expect(await readEverything(store)).toEqual(expected);
      await expect(store.dropBefore('soon')).rejects.toMatchObject({ code: 'invalid_query' });
    });
  });
}
