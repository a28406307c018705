import { describe, expect, it } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import { BREAKDOWNS } from '#trace/statistics.ts';
import type { NewStore } from './storeUnderTest.ts';
import {
  at,
  blockRecords,
  client,
  type Given,
  P1,
  P2,
  P3,
  peer,
  record,
  responseToUnnamed,
  txIdOf,
  validBlock,
} from './exampleRecords.ts';
import { appendAndRefresh, filledStore, refreshAll } from './readEverything.ts';

const channel = 'mychannel';

export function statisticsSuite(newStore: NewStore): void {
  describe('statistics', () => {
    it('counts outcomes, findings and calls between nodes', async () => {
      const store = await withConflicts(newStore, { blocks: 20, every: 5 });
      await refreshAll(store);
      const all = await store.statistics({});
      expect(all.outcomes).toEqual({ MVCC_READ_CONFLICT: 4, VALID: 16 });
      expect(all.latency.total.count).toBe(20);
      expect(all.latency.endorse).toEqual({ count: 20, p50: 10_000, p95: 10_000, p99: 10_000 });
      expect(all.findings.find(({ code }) => code === 'mvcc_conflict')).toMatchObject({ count: 4 });
      const endorse = all.edges.filter(({ point }) => point === 'endorse');
      expect(endorse).toEqual([
        {
          point: 'endorse',
          from: 'Org1MSP/User1@org1.example.com',
          to: peer(P1).id,
          count: 20,
          errors: 0,
          medianUs: 10_000,
        },
      ]);
      expect(all.edges.filter(({ point }) => point === 'commit').map(({ errors }) => errors)).toEqual([4, 4]);
      const buckets = await store.statistics({ bucketUs: 5_000_000 });
      expect(buckets.bucketUs).toBe(5_000_000);
      expect(
        buckets.throughput.map(({ outcomes }) => Object.values(outcomes).reduce((sum, count) => sum + count, 0)),
      ).toEqual([4, 5, 5, 5, 1]);
      const part = await store.statistics({ from: at(10_000), to: at(12_000), channel });
      expect(part.outcomes).toEqual({ MVCC_READ_CONFLICT: 1, VALID: 1 });
      expect((await store.statistics({ channel: 'nowhere' })).outcomes).toEqual({});
      const none = await (await newStore()).store.statistics({});
      expect(none).toMatchObject({
        outcomes: {},
        throughput: [],
        edges: [],
        latency: { total: { count: 0, p50: null } },
      });
      await expect(store.statistics({ bucketUs: 1 })).rejects.toMatchObject({ code: 'invalid_query' });
      await expect(store.statistics({ from: 'x' })).rejects.toMatchObject({ code: 'invalid_query' });
    });

    it('gives the same counts without durations', async () => {
      const store = await withConflicts(newStore, { blocks: 20, every: 5 });
      await refreshAll(store);
      const { latency, edges, ...counts } = await store.statistics({ withoutDurations: true });
      expect(await store.statistics({})).toMatchObject(counts);
      expect(counts.outcomes).toEqual({ MVCC_READ_CONFLICT: 4, VALID: 16 });
      expect([latency.total.count, ...new Set(edges.map(({ medianUs }) => medianUs))]).toEqual([0, null]);
    });

    it('leaves queries out of all durations, and rejected proposals out of the total', async () => {
      const call = (ms: number, point: Given['point'], name: string, status?: number) =>
        record({
          channel,
          node: P1,
          ms,
          point,
          tx_id: txIdOf(name),
          chaincode: 'basic',
          receiver: peer(P1),
          ...(status !== undefined && { status }),
        });
      const store = await filledStore(newStore, [
        ...validBlock(1, txIdOf('committed')),
        call(5000, 'gateway.evaluate', 'query'),
        call(5001, 'endorse.request', 'query'),
        call(5002, 'endorse.response', 'query', 200),
        call(6000, 'endorse.request', 'refused'),
        call(6001, 'endorse.response', 'refused', 500),
      ]);
      const { durationUs } = (await store.trace({ channel, txId: txIdOf('committed') }))!;
      const latency = { endorse: { count: 2 }, total: { count: 1, p50: durationUs } };
      const statistics = await store.statistics({ by: ['function'] });
      expect(statistics).toMatchObject({ states: { valid: 1, query: 1 }, latency });
      expect(statistics.breakdown?.function).toMatchObject([
        { function: null, count: 2, submitted: 0, latency: { total: { count: 0 } } },
        { function: 'TransferAsset', count: 1, submitted: 1 },
      ]);
    });

    it('breaks statistics down by function, organisation and node', async () => {
      const store = await withConflicts(newStore, { blocks: 10, every: 5 });
      // No block, chaincode or organisation.
      await appendAndRefresh(store, [
        record({ channel, node: P1, ms: 99_000, point: 'tx.seen', tx_id: txIdOf('seen') }),
      ]);
      const all = await store.statistics({ by: BREAKDOWNS });
      const { breakdown, ...others } = all;
      expect(others).toEqual(await store.statistics({}));
      const figures = {
        count: 10,
        failed: 2,
        states: { invalid: 2, valid: 8 },
        latency: { endorse: { count: 10, p50: 10_000, p95: 10_000, p99: 10_000 }, total: { count: 10 } },
      };
      const unknown = { count: 1, failed: 0, latency: { endorse: { count: 0, p50: null } } };
      expect(breakdown).toMatchObject({
        function: [
          { chaincode: 'basic', function: 'TransferAsset', ...figures },
          { chaincode: null, function: null, ...unknown },
        ],
        organization: [
          { msp: 'Org1MSP', ...figures },
          { msp: null, ...unknown },
        ],
      });
      const endorse = all.edges.find(({ point }) => point === 'endorse');
      expect(breakdown?.node?.map(({ node }) => node)).toEqual([peer(P1).id, peer(P2).id]);
      expect(breakdown?.node).toMatchObject([
        { endorse: { count: 10, errors: 0, p50: endorse?.medianUs, p95: 10_000 }, commit: { count: 10 } },
        { endorse: { count: 0, errors: 0, p50: null }, commit: { count: 10 } },
      ]);
      const part = await store.statistics({ by: ['organization'], to: at(4_500) });
      expect(Object.keys(part.breakdown ?? {})).toEqual(['organization']);
      expect(part.breakdown?.organization).toMatchObject([{ msp: 'Org1MSP', count: 4, failed: 0 }]);
    });

    it('counts a transaction under the organisation that search uses, even if its creator has no name', async () => {
      const store = await filledStore(newStore, [
        ...validBlock(1, txIdOf('named')),
        endorsed(5000, 'Org1MSP'),
        endorsed(6000, 'Org2MSP'),
        endorsed(7000, 'Org2MSP'),
        record({ channel, node: P1, ms: 8000, point: 'tx.seen', tx_id: txIdOf('seen') }),
      ]);
      const { breakdown } = await store.statistics({ by: ['organization', 'finding'] });
      expect(breakdown?.organization).toMatchObject([
        { msp: 'Org1MSP', count: 2, latency: { endorse: { count: 2 } } },
        { msp: 'Org2MSP', count: 2 },
        { msp: null, count: 1 },
      ]);
      for (const mspId of ['Org1MSP', 'Org2MSP']) {
        expect((await store.traces({ startedBy: mspId })).items).toHaveLength(2);
      }
      const failed = breakdown?.finding?.find(({ code }) => code === 'endorsement_failed');
      expect(failed?.organizations).toEqual([
        { msp: 'Org2MSP', count: 2 },
        { msp: 'Org1MSP', count: 1 },
      ]);
    });

    it('counts each kind of finding over time, with the organisations and nodes concerned', async () => {
      const store = await withConflicts(newStore, { blocks: 6, every: 3 });
      // A peer that commits a block late.
      await appendAndRefresh(store, [
        record({ channel, node: P3, ms: 20_000, point: 'gossip.commit', receiver: peer(P3), block: { number: 5 } }),
      ]);
      const { breakdown, findings, throughput } = await store.statistics({ by: ['finding'], bucketUs: 1_000_000 });
      expect(breakdown?.finding?.map(({ code, severity, count }) => ({ code, severity, count }))).toEqual(findings);
      const conflicts = breakdown?.finding?.find(({ code }) => code === 'mvcc_conflict');
      expect(conflicts).toEqual({
        code: 'mvcc_conflict',
        severity: 'warning',
        count: 2,
        times: [throughput[2], throughput[5]].map((bucket) => ({ at: bucket?.at, count: 1 })),
        organizations: [{ msp: 'Org1MSP', count: 2 }],
        identities: [],
      });
      const late = breakdown?.finding?.find(({ code }) => code === 'late_commit');
      expect(late).toMatchObject({ count: 1, identities: [{ id: peer(P3).id, count: 1 }] });
      expect((await store.statistics({ by: ['finding'], to: at(500) })).breakdown).toEqual({ finding: [] });
    });

    it.each([
      // Nearest-rank percentiles: the lowest value that the given share of values does not exceed.
      [4, { count: 4, p50: 2000, p95: 4000, p99: 4000 }],
      [100, { count: 100, p50: 50_000, p95: 95_000, p99: 99_000 }],
    ])('gives the percentiles of %i durations', async (count, percentiles) => {
      const store = await filledStore(
        newStore,
        Array.from({ length: count }, (_, before) => endorsedWithin(count - before)).flat(),
      );
      const { latency, edges } = await store.statistics({});
      expect(latency).toMatchObject({ endorse: percentiles, total: { count: 0 } });
      expect(edges).toMatchObject([{ count, medianUs: percentiles.p50 }]);
    });
  });
}

function endorsedWithin(ms: number): StoredRecord[] {
  const about = { channel, node: P1, tx_id: txIdOf(`d${ms}-`), sender: client, receiver: peer(P1) };
  return [
    record({ ...about, ms: 1000, point: 'endorse.request' }),
    record({ ...about, ms: 1000 + ms, point: 'endorse.response', status: 200 }),
  ];
}

/** Opens a store with one transaction in each block, of which every n-th has a read conflict. */
async function withConflicts(newStore: NewStore, { blocks, every }: Record<'blocks' | 'every', number>) {
  const { store } = await newStore();
  for (let number = 1; number <= blocks; number++) {
    const code = number % every === 0 ? 'MVCC_READ_CONFLICT' : 'VALID';
    await store.append(blockRecords({ number, txs: { [txIdOf(`${number}-`)]: code } }));
  }
  return store;
}

const endorsed = (ms: number, msp: string) =>
  responseToUnnamed(msp, P1, { ms, tx_id: txIdOf(String(ms)), status: 500 });
