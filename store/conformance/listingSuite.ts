import { describe, expect, it } from 'vitest';
import type { BlockRef, StoredRecord } from '#trace/record/record.ts';
import { BREAKDOWNS } from '#trace/statistics.ts';
import type { NewStore } from './storeUnderTest.ts';
import { BLOCKS_PER_HASH_SEARCH } from '../core/listings/blockRules.ts';
import { cursorBelow } from '../core/pages.ts';
import { readMarkKey, writeReadMark } from '#trace/checkpoints/readMarks.ts';
import {
  at,
  blockRecords,
  exampleRecords,
  type Given,
  IDS,
  P1,
  P2,
  P3,
  peer,
  record,
  responseToUnnamed,
  START,
  txIdOf,
  validBlock,
} from './exampleRecords.ts';
import { allPages, appendAndRefresh, filledStore, refreshAll, unrefreshedStore } from './readEverything.ts';

const channel = 'mychannel';

const committed = (block: BlockRef, commitHash = '00'.repeat(32)) =>
  record({ channel, node: P1, point: 'gossip.commit', block, commit_hash: commitHash, source: 'log' });

export function listingSuite(newStore: NewStore): void {
  describe('lists', () => {
    it('lists blocks newest first, with their details', async () => {
      const store = await unrefreshedStore(newStore, exampleRecords());
      const blocks = await allPages((cursor) =>
        store.blocks({ channel, limit: 2, ...(cursor !== undefined && { cursor }) }),
      );
      expect(blocks.map(({ number }) => number)).toEqual([5, 4, 3, 2, 1]);
      expect((await store.blocks({})).items.map((block) => `${block.number} ${block.channel}`).slice(-2)).toEqual([
        '1 mychannel',
        '1 other',
      ]);
      const block = await store.block(channel, 2);
      expect(block).toMatchObject(blocks[3]!);
      expect(block).toMatchObject({
        channel,
        number: 2,
        hash: expect.stringMatching(/^[0-9a-f]{64}$/) as string,
        previousHash: expect.stringMatching(/^[0-9a-f]{64}$/) as string,
        dataHash: expect.stringMatching(/^[0-9a-f]{64}$/) as string,
        txCount: 3,
        txs: [IDS.shortened, IDS.twice, IDS.withoutChannel].map((id) => ({
          id,
          type: 'ENDORSER_TRANSACTION',
          code: 'VALID',
        })),
        commits: [
          { peer: peer(P1).id, at: at(2150), commitHash: expect.any(String) as string },
          { peer: peer(P2).id, at: at(2151), commitHash: expect.any(String) as string },
        ],
        // The block source's time is not used, because it does not come from a clock.
        firstSeenAt: at(2100),
        missing: [],
        dataHashMatches: true,
        collected: true,
      });
      expect(block!.commits.map(({ delayUs }) => delayUs)).toEqual([0, 1000]);
      const below = await store.blocks({ channel, limit: 2, cursor: cursorBelow(4) });
      expect(below.items.map(({ number }) => number)).toEqual([3, 2]);
      expect(await store.block(channel, 99)).toBeNull();
      expect(await store.block('nowhere', 1)).toBeNull();
      await expect(store.blocks({ limit: 0 })).rejects.toMatchObject({ code: 'invalid_query' });
      await expect(store.blocks({ cursor: 'x' })).rejects.toMatchObject({ code: 'invalid_query' });
    });

    it('finds a block by the beginning of its hashes, but not the block that names it as its predecessor', async () => {
      const [hash, dataHash, commitHash] = ['a1', 'b2', 'c3'].map((byte) => byte.repeat(32)) as [
        string,
        string,
        string,
      ];
      const store = await unrefreshedStore(newStore, [
        committed({ number: 1, hash, data_hash: dataHash }, commitHash),
        committed({ number: 2, previous_hash: hash }),
      ]);
      for (const start of [hash, hash.slice(0, 9), dataHash, commitHash.slice(0, 8)]) {
        expect(await store.blocks({ hash: start })).toMatchObject({ items: [{ channel, number: 1 }], next: null });
      }
      expect((await store.blocks({ hash: `${hash.slice(0, 8)}f` })).items).toEqual([]);
      expect((await store.blocks({ hash, channel: 'other' })).items).toEqual([]);
    });

    it('continues the search for a hash on the next page', async () => {
      const hash = 'a1'.repeat(32);
      const newer = Array.from({ length: BLOCKS_PER_HASH_SEARCH }, (_, n) => committed({ number: n + 2 }));
      const store = await unrefreshedStore(newStore, [committed({ number: 1, hash }), ...newer]);
      const { items, next } = await store.blocks({ hash });
      expect(items).toEqual([]);
      expect(await store.blocks({ hash, cursor: next! })).toMatchObject({ items: [{ number: 1 }], next: null });
    });

    it("takes a block's transaction count from a commit when its transactions are unknown", async () => {
      const store = await unrefreshedStore(newStore, [
        record({ channel, node: P1, point: 'gossip.commit', block: { number: 7 }, tx_count: 4, source: 'log' }),
      ]);
      expect(await store.block(channel, 7)).toMatchObject({ txCount: 4, txs: [], hash: null, firstSeenAt: at(0) });
    });

    it('lists nodes, channels and leaders', async () => {
      const store = await filledStore(newStore, exampleRecords());
      const nodes = await store.nodes();
      expect(nodes.find(({ id }) => id === peer(P1).id)).toMatchObject({
        kind: 'peer',
        msp: 'Org1MSP',
        starts: [at(-5000)],
        observed: true,
        firstSeenAt: at(-5000),
        channels: [
          { channel, height: 5 },
          { channel: 'other', height: 2 },
        ],
      });
      expect(nodes.find(({ id }) => id === peer(P2).id)).toMatchObject({ address: 'peer0.org2:7051', observed: true });
      const channels = await store.channels();
      expect(channels.map((one) => [one.channel, one.height, one.traces])).toEqual([
        [channel, 6, 11],
        ['other', 2, 1],
      ]);
      expect(channels[1]?.peers).toEqual([peer(P1).id, peer(P2).id]);
      expect(await store.channelHistory(channel)).toMatchObject({
        configs: [],
        definitions: [{ block: 0, value: { name: 'basic', sequence: 1 } }],
      });
      expect(await store.channelHistory('other')).toBeNull();
      const leaders = await store.leaders();
      expect(leaders).toMatchObject([{ channel, kind: 'gossip', node: peer(P1).id, from: at(500), to: null }]);
      expect(await store.leaders('other')).toEqual([]);
    });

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

    it("updates a summary's committed and missing counts as a peer appears and catches up", async () => {
      const { store } = await newStore();
      const summary = async () => {
        await refreshAll(store);
        const { items } = await store.traces({ txId: IDS.plain });
        return [items[0]?.committed, items[0]?.missing];
      };
      // A collector is running, so a peer without a commit record has really not committed the block.
      const read = writeReadMark({ until: (START + 60_000) * 1000, hasLiveBlocks: false });
      const records = validBlock(2, IDS.plain);
      await store.append(records, new Map([[readMarkKey('one'), read]]));
      expect(await summary()).toEqual([2, 0]);
      await store.append([commit(1)]);
      expect(await summary()).toEqual([2, 1]);
      // The peer has passed the block without logging its commit, so the result is unknown.
      await store.append([commit(5)]);
      expect(await summary()).toEqual([2, 0]);
      await store.append([commit(2)]);
      expect(await summary()).toEqual([3, 0]);
    });

    it('corrects summaries when a fact about the network comes late', async () => {
      const store = await filledStore(newStore, [
        record({
          channel,
          node: P1,
          point: 'endorse.request',
          tx_id: IDS.plain,
          sender: client,
          receiver: { kind: 'peer', address: 'somewhere:7051' },
        }),
      ]);
      expect((await store.traces({ participant: P2 })).items).toEqual([]);
      await appendAndRefresh(store, [
        record({ node: P2, ms: 5, point: 'node.identity', sender: { ...peer(P2), address: 'somewhere:7051' } }),
      ]);
      expect((await store.traces({ participant: P2 })).items).toHaveLength(1);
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

const commit = (number: number) =>
  record({ channel, node: P3, ms: 9000 + number, point: 'gossip.commit', receiver: peer(P3), block: { number } });

const client = { kind: 'client', id: 'Org1MSP/User1@org1.example.com', msp: 'Org1MSP' } as const;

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
