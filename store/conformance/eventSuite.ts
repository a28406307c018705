import { describe, expect, it } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import type { NewStore } from './storeUnderTest.ts';
import { at as timeAt, blockRecords, IDS, P1, P2, peer, record } from './exampleRecords.ts';
import { appendAndRefresh, filledStore, refreshAll } from './readEverything.ts';

const AT = '2026-11-21T00:20';

function byPeer(name: string, id: string, at: string, ftl: Parameters<typeof record>[0]): StoredRecord {
  const own = { 'service.node.name': name, 'service.type': 'fabric-peer', '@timestamp': `${AT}:${at}Z` } as const;
  return { id, record: { ...record(ftl).record, ...own } };
}

const committed = (name: string, id: string, at: string, number: number) =>
  byPeer(name, id, at, { point: 'gossip.commit', channel: 'c1', block: { number }, receiver: { kind: 'peer', name } });

const panic = (id: string, at: string) =>
  byPeer('peer1', id, at, { point: 'node.event', event: 'panic', stage: 'began', error: 'no space left' });

const report = (ms: number, stage: string) =>
  record({ ms, node: P2, point: 'node.event', event: 'disk_full', stage, sender: peer(P2) });

export function eventSuite(newStore: NewStore): void {
  describe('node events', () => {
    it('lists a panic under its node, and then counts the block as missing on that peer', async () => {
      const placed = { point: 'block.tx', channel: 'c1', tx_id: IDS.plain, block: { number: 2 }, tx_index: 0 } as const;
      const store = await filledStore(newStore, [
        committed('peer0', '00000000000000a1', '01.000000', 1),
        committed('peer1', '00000000000000a2', '01.000000', 1),
        committed('peer0', '00000000000000a3', '02.000000', 2),
        byPeer('peer0', '00000000000000a4', '02.000000', { ...placed, code: 'VALID' }),
      ]);
      const missing = async () => (await store.traces({})).items.map(({ missing: count }) => count);
      expect(await missing()).toEqual([0]);
      await appendAndRefresh(store, [panic('00000000000000b1', '03.000000')]);
      expect(await missing()).toEqual([1]);
      const events = (await store.nodes()).map(({ id, events: told }) => [id, told.map(({ kind }) => kind)]);
      expect(events).toEqual([
        [expect.stringContaining('peer0'), []],
        [expect.stringContaining('peer1'), ['panic']],
      ]);
    });

    it('counts a block as missing on a peer only while the report that the peer has stalled is valid and not deleted', async () => {
      const { store } = await newStore();
      const missingAfter = async (change: Promise<unknown>) => {
        await change;
        await refreshAll(store);
        return (await store.traces({})).items.map(({ missing }) => missing);
      };
      const blocks = [
        ...blockRecords({ number: 1, txs: {}, peers: [P1, P2] }),
        ...blockRecords({ number: 2, ms: 60_000, txs: { [IDS.plain]: 'VALID' }, peers: [P1] }),
        ...blockRecords({ number: 3, ms: 120_000, txs: { [IDS.invalid]: 'VALID' }, peers: [P1] }),
      ];
      expect(await missingAfter(store.append(blocks))).toEqual([0, 0]);
      expect(await missingAfter(store.append([report(2000, 'began')]))).toEqual([0, 1]);
      expect(await missingAfter(store.append([report(55_000, 'lasts')]))).toEqual([1, 1]);
      expect(await missingAfter(store.dropBefore(timeAt(56_000)))).toEqual([0, 0]);
    });
  });
}
