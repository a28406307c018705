import { describe, expect, it } from 'vitest';
import type { BlockRef } from '#trace/record/record.ts';
import type { NewStore } from './storeUnderTest.ts';
import { BLOCKS_PER_HASH_SEARCH } from '../core/listings/blockRules.ts';
import { cursorBelow } from '../core/pages.ts';
import { at, exampleRecords, IDS, P1, P2, peer, record } from './exampleRecords.ts';
import { allPages, filledStore, unrefreshedStore } from './readEverything.ts';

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
        // The time of the block's own record is not used. It is a client's timestamp, not a time at which a node saw the block.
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

    it('finds a block by its previous hash if no block is known by that hash, and by the commit hash of its copy', async () => {
      const [missing, commitHash] = ['a1'.repeat(32), 'c3'.repeat(32)];
      const block = { number: 2, hash: 'b2'.repeat(32), previous_hash: missing };
      const store = await unrefreshedStore(newStore, [
        committed({ number: 1 }),
        record({ channel, point: 'block.header', source: 'block', block, commit_hash: commitHash, last_config: 1 }),
      ]);
      for (const hash of [missing, missing.slice(0, 9), commitHash]) {
        expect(await store.blocks({ hash })).toMatchObject({ items: [{ number: 2 }], next: null });
      }
      expect(await store.block(channel, 2)).toMatchObject({ commitHash, lastConfig: 1 });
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
      const channels = await store.channelSummaries();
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
  });
}
