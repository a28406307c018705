import { describe, expect, it } from 'vitest';
import type { KeyHistoryQuery } from '#trace/keys/keyHistory.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { LONG_LIST } from '#trace/record/keyLimits.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { View } from '#trace/search/view.ts';
import { historyKey, type HistoryMark } from '#trace/checkpoints/history.ts';
import { applyRetention } from '../applyRetention.ts';
import type { TraceStore } from '../traceStore.ts';
import { at, P1, record } from './exampleRecords.ts';
import { block, CHANNEL as channel, type GivenTx, MVCC, reads, writes } from './keyBlocks.ts';
import { allPages, appendAndRefresh, filledStore, refreshAll } from './readEverything.ts';
import type { NewStore } from './storeUnderTest.ts';

const K = { channel, namespace: 'basic', key: 'k' };
const ORG1: View = { organizations: ['Org1MSP'], channels: null, orderers: [] };

/** A transaction that reads the given version of `k` and then writes it. */
const update = (id: string, version?: string | null, more: Partial<GivenTx> = {}): GivenTx => ({
  id,
  sets: [{ ...(version !== undefined && reads('k', version)), ...writes('k') }],
  ...more,
});
const other = (id: string): GivenTx => ({ id, sets: [writes('other')] });
const remove = (id: string): GivenTx => ({ id, sets: [{ writes: [{ key: 'k', is_delete: true }] }] });

const many = (id: string, start: string, namespace = 'basic'): GivenTx => {
  const keys = Array.from({ length: 100 }, (_, n) => `${start}${100 + n}`);
  return { id, sets: [{ namespace, ...writes(...keys), truncated: true }] };
};

const readsMany = (id: string, start: string, code = 'VALID'): GivenTx => {
  const listed = Array.from({ length: 100 }, (_, n) => ({ key: `${start}${100 + n}`, version: null }));
  return { id, code, sets: [{ reads: listed, truncated: true }] };
};

const into = (id: string, ...names: string[]): GivenTx => ({
  id,
  sets: [{ collections: names.map((name) => ({ name, reads: [], writes: [{ key_hash: 'k' }] })) }],
});

async function told(store: TraceStore, query: Partial<KeyHistoryQuery> = {}, view?: View): Promise<string[]> {
  const { items } = await store.keyHistory({ ...K, ...query }, view);
  return items.map(({ txId, outcome, action, lostTo }) => `${txId} ${outcome} ${action} ${lostTo?.txId ?? ''}`.trim());
}

const gapsOf = async (store: TraceStore, view?: View) => (await store.keyHistory(K, view)).gaps;

export function keyHistorySuite(newStore: NewStore): void {
  const storeWith = (...blocks: readonly StoredRecord[][]) => filledStore(newStore, blocks.flat());

  describe('the history of a key', () => {
    it('returns the versions, failed attempts and conflict winners of a key in one namespace and channel, in pages and at any block', async () => {
      const store = await storeWith(
        block(1, [
          update('create', null),
          { id: 'foreign', sets: [reads('k', '1:0'), { namespace: 'else', ...writes('k') }] },
        ]),
        block(1, [update('elsewhere')], 'other'),
        block(2, [update('won', '1:0'), update('lost', '1:0', { code: MVCC })]),
        block(3, [
          { id: 'stale', code: MVCC, sets: [reads('k', '1:0')] },
          update('unendorsed', '2:0', { code: 'ENDORSEMENT_POLICY_FAILURE' }),
          { id: 'policy', sets: [{ metadata_writes: [{ key: 'k' }] }] },
        ]),
        block(4, [update('won', '1:0', { code: 'DUPLICATE_TXID' }), remove('gone')]),
      );
      const whole = [
        'gone applied delete',
        'policy applied policy',
        'unendorsed failed write',
        'stale failed read won',
        'lost failed write won',
        'won applied write',
        'create applied write',
      ];
      expect(await told(store)).toEqual(whole);
      expect(await told(store, { only: 'failed' })).toEqual(whole.slice(2, 5));
      expect(await told(store, { only: 'versions', before: { block: 3, index: 0 } })).toEqual(whole.slice(5));
      expect(await store.keyCounts(K)).toEqual({ versions: 4, failed: 3 });
      const { items, gaps } = await store.keyHistory(K);
      expect(gaps).toEqual([]);
      expect(items[5]).toMatchObject({
        block: 2,
        index: 0,
        time: at(2000),
        creator: 'Org1MSP/User1',
        endorsers: [`Org1MSP/${P1}`],
        read: '1:0',
        previous: { txId: 'create', isDelete: false },
        followsPrevious: true,
      });
      expect(items[0]?.previous?.txId).toBe('won');
      const paged = await allPages((cursor) => store.keyHistory({ ...K, limit: 2, ...(cursor && { cursor }) }));
      expect(paged).toEqual(items);
      const after = async (number: number) => (await store.keyState(K, { block: number + 1, index: 0 })).version?.txId;
      expect(await Promise.all([0, 1, 2, 3, 4].map(after))).toEqual([undefined, 'create', 'won', 'won', 'gone']);
      await expect(store.keyHistory({ ...K, cursor: 'x' })).rejects.toMatchObject({ code: 'invalid_query' });
    });

    it('reports a gap for missing blocks unless a read spans them, and for a version that is known only from a read', async () => {
      const store = await storeWith(
        block(3, [update('first', '2:5')]),
        block(6, [update('reader', '3:0')]),
        block(8, [other('between')]),
        block(10, [update('blind')]),
        block(11, [update('anew', null)]),
        block(13, [update('late', '12:0', { code: MVCC }), update('forged', '12:7', { code: 'BAD_PAYLOAD' })]),
      );
      const [first, reader, blind, anew] = [3, 6, 10, 11].map((number) => ({ block: number, index: 0 }));
      expect(await gapsOf(store)).toEqual([
        { kind: 'version', version: '12:0', txId: 'late', after: anew, before: null },
        { kind: 'blocks', firstBlock: 12, lastBlock: 12, count: 1, after: anew, before: null },
        { kind: 'version', version: null, txId: 'anew', after: blind, before: anew },
        { kind: 'blocks', firstBlock: 9, lastBlock: 9, count: 1, after: reader, before: blind },
        { kind: 'blocks', firstBlock: 7, lastBlock: 7, count: 1, after: reader, before: blind },
        { kind: 'version', version: '2:5', txId: 'first', after: null, before: first },
        { kind: 'blocks', firstBlock: 1, lastBlock: 2, count: 2, after: null, before: first },
      ]);
      const { items } = await store.keyHistory({ ...K, only: 'versions' });
      expect(items.map(({ followsPrevious }) => followsPrevious)).toEqual([false, false, true, false]);
      expect(await store.keyState(K, { block: 6, index: 0 })).toMatchObject({ version: { txId: 'first' }, gaps: [] });
      expect((await store.keyState(K, { block: 8, index: 0 })).gaps).toMatchObject([{ firstBlock: 7, lastBlock: 7 }]);
      // Until the write is summarised, the previous version must not be reported as certain.
      await store.append(block(4, [{ id: 'waiting', sets: [writes('j')] }]));
      expect((await store.keyState({ ...K, key: 'j' }, { block: 5, index: 0 })).gaps).toHaveLength(2);
    });

    it('distinguishes unread or skipped blocks from blocks that were not collected', async () => {
      const store = await storeWith(block(20, [other('between')]), block(50, [update('new')]));
      const unread: HistoryMark['unread'] = [
        { from: 1, to: 9, after: 0, before: 10, leftOut: 'since' },
        { from: 10, to: 47, after: 9, before: 48 },
      ];
      const mark: HistoryMark = { first: 0, last: 50, unread, filled: 0, at: 0 };
      await store.append([], new Map([[historyKey(K.channel, 'peer'), JSON.stringify(mark)]]));
      expect(await gapsOf(store)).toMatchObject([
        { kind: 'blocks', firstBlock: 48, lastBlock: 49 },
        { kind: 'unread', firstBlock: 10, lastBlock: 47, count: 37 },
        { kind: 'left_out', firstBlock: 1, lastBlock: 9 },
      ]);
    });

    it('reports blocks that retention deleted, and forgets their keys', async () => {
      const store = await storeWith(block(1, [update('old'), other('once')]), block(50, [update('new')]));
      await applyRetention(store, at(20_000));
      await refreshAll(store);
      expect(await told(store)).toEqual(['new applied write']);
      expect(await gapsOf(store)).toMatchObject([
        { kind: 'retention', firstBlock: 1, lastBlock: 49, time: at(20_000) },
      ]);
      expect((await store.keys({})).items.map(({ key }) => key)).toEqual(['k']);
    });

    it('reports truncated write sets that may contain the key', async () => {
      const store = await storeWith(
        block(1, [update('a'), many('below', 'a'), many('above', 'z'), many('away', 'a', 'else')]),
      );
      expect(await gapsOf(store)).toMatchObject([{ kind: 'truncated', count: 1, txId: 'below', before: null }]);
    });

    it('closes the gap of a truncated write set when the block is imported again with long lists', async () => {
      const store = await storeWith(block(1, [many('batch', 'a')]));
      expect(await gapsOf(store)).toMatchObject([{ kind: 'truncated' }]);
      const keys = [...Array.from({ length: 1200 }, (_, n) => `a${100 + n}`), 'k'];
      const again = block(1, [{ id: 'batch', sets: [writes(...keys)], keyLimit: LONG_LIST }]);
      await store.append(again);
      while ((await store.refresh()).remaining > 0) {}
      expect([await told(store), await gapsOf(store)]).toEqual([['batch applied write'], []]);
      expect((await store.keyHistory({ ...K, key: 'z' })).gaps).toEqual([]);
      expect((await store.trace({ channel, txId: 'batch' }))?.readWriteSets[0]?.writes).toHaveLength(1201);
    });

    it('lists transactions with truncated read sets as possible readers and possible failed attempts', async () => {
      const store = await storeWith(
        block(1, [
          update('first'),
          readsMany('above', 'z'),
          update('second'),
          readsMany('below', 'a'),
          update('third'),
        ]),
        block(2, [readsMany('failed-above', 'z', MVCC)]),
      );
      const readers = async (txId: string) => {
        const step = await store.provenance({ channel, txId }, 'readers');
        return [step?.links[0]?.hasMore, step?.links[0]?.possibleReader, ...(step?.limits ?? [])];
      };
      expect(await readers('first')).toEqual([false, undefined]);
      expect(await readers('second')).toEqual([true, 'below', 'unlisted_reads']);
      expect([await readers('third'), await gapsOf(store)]).toEqual([[false, undefined], []]);

      await appendAndRefresh(
        store,
        block(3, [
          { ...many('writer', 'a'), code: MVCC },
          { ...readsMany('loser', 'a', MVCC), msp: 'Org2MSP' },
        ]),
      );
      expect(await readers('third')).toEqual([true, 'loser', 'unlisted_reads']);
      expect(await gapsOf(store)).toEqual([{ kind: 'attempts', count: 2, txId: 'loser', after: null, before: null }]);
      expect(await store.keyState(K)).toMatchObject({ version: { txId: 'third' }, gaps: [] });
      expect((await store.keyHistory({ ...K, key: 'a150' })).gaps).toEqual([]);
      expect(JSON.stringify(await gapsOf(store, ORG1))).not.toContain('loser');
    });

    it('counts a write in a block without validation codes as a version only once its code is known', async () => {
      const store = await storeWith(
        block(1, [update('open', null, { code: null }), update('bad', null, { code: null })]),
      );
      expect(await told(store)).toEqual(['bad unknown write', 'open unknown write']);
      expect(await store.keyState(K)).toMatchObject({ version: null, gaps: [{ kind: 'unvalidated', count: 2 }] });
      expect((await store.keys({})).items).toEqual([{ ...K, versions: 0, lastBlock: null, lastAt: null }]);
      const validation = { channel, node: P1, point: 'validate.tx', block: { number: 1 } } as const;
      await appendAndRefresh(store, [
        record({ ...validation, tx_id: 'open', tx_index: 0, code: 'VALID' }),
        record({ ...validation, tx_id: 'bad', tx_index: 1, code: MVCC }),
      ]);
      expect(await told(store)).toEqual(['bad failed write open', 'open applied write']);
      expect(await gapsOf(store)).toEqual([]);
      // Only a peer's log mentions this block.
      const conflict = { namespace: 'basic', key: 'k', read: '0:1' };
      await appendAndRefresh(store, [
        record({ ...validation, block: { number: 2 }, tx_id: 'logged', tx_index: 0, code: MVCC, conflict }),
      ]);
      expect(await told(store, { limit: 1 })).toEqual(['logged failed read open']);
    });

    it('counts a failed transaction once if its block also has a duplicate of it', async () => {
      const [lost, duplicate] = [{ code: MVCC }, { code: 'DUPLICATE_TXID' }];
      const store = await storeWith(
        block(1, [update('create', null)]),
        block(2, [update('twice', null, lost), update('twice', null, duplicate)]),
        block(3, [{ id: 'other', sets: [writes('x')], ...lost }, update('other', '1:0', duplicate)]),
      );
      expect(await told(store, { only: 'failed' })).toEqual(['twice failed write create']);
      expect(await store.keyCounts(K)).toEqual({ versions: 1, failed: 1 });
    });

    it('keeps the private data of collections apart', async () => {
      const store = await storeWith(block(1, [into('both', 'all', 'org1'), into('second', 'org2')]));
      expect(await told(store)).toEqual([]);
      expect(await told(store, { collection: 'org1' })).toEqual(['both applied write']);
      expect(await store.keyCounts({ ...K, collection: 'org2' })).toEqual({ versions: 1, failed: 0 });
      expect((await store.keys({})).items.map(({ collection }) => collection)).toEqual(['all', 'org1', 'org2']);
    });
  });

  describe('keys of many transactions', () => {
    it('lists written keys by prefix in pages, and finds transactions by key or prefix', async () => {
      const berth = compositeKey('berth', ['7']);
      const store = await storeWith(
        block(1, [
          { id: 'a', sets: [writes(berth, 'item', 'item 1', 'item2', 'itex', '物')] },
          { id: 'b', sets: [writes('item2'), { namespace: 'else', ...writes('item2') }] },
          { id: 'c', code: MVCC, sets: [writes('item3')] },
          { id: 'd', sets: [reads('item4', null)] },
        ]),
      );
      const names = async (query: object) =>
        (await store.keys(query)).items.map((one) => `${one.namespace} ${one.key}`);
      expect(await names({ prefix: 'item' })).toEqual(['basic item', 'basic item 1', 'basic item2', 'else item2']);
      expect(await names({ prefix: 'item', isWhole: true })).toEqual(['basic item']);
      expect(await names({ prefix: compositeKey('berth') })).toEqual([`basic ${berth}`]);
      expect(await names({ namespace: 'else' })).toEqual(['else item2']);
      expect(await names({ channel: 'other' })).toEqual([]);
      const first = await store.keys({ limit: 4 });
      expect(first.items[3]).toEqual({ ...K, key: 'item2', versions: 2, lastBlock: 1, lastAt: at(1000) });
      expect(await names({ cursor: first.next })).toEqual(['else item2', 'basic itex', 'basic 物']);
      const users = async (query: object) => (await store.traces(query)).items.map(({ txId }) => txId).toSorted();
      expect(await users({ key: 'item' })).toEqual(['a']);
      expect(await users({ key: 'item*' })).toEqual(['a', 'b', 'c', 'd']);
      expect(await users({ key: ['item3', '物*'] })).toEqual(['a', 'c']);
      expect(await users({ not: { key: 'item2*' } })).toEqual(['c', 'd']);
    });

    it('returns reads, writes and ranges in the order asked, without the definition of the chaincode', async () => {
      const definition = { namespace: '_lifecycle', ...reads('namespaces/fields/basic/Sequence', '1:0') };
      const range = { range_queries: [{ start_key: 'a', end_key: '' }], truncated: true };
      const store = await storeWith(
        block(2, [remove('b'), { id: 'a', sets: [definition, { ...reads('k', '1:0'), ...range }] }]),
      );
      const sets = await store.keySets(['a', 'unknown', 'b'].map((txId) => ({ channel, txId })));
      const common = {
        channel,
        block: 2,
        reads: [],
        writes: [],
        ranges: [],
        bytes: null,
        truncated: false,
        clientTime: at(2000),
      };
      const name = { namespace: 'basic', key: 'k' };
      const ranges = [{ namespace: 'basic', startKey: 'a', endKey: '' }];
      expect(sets).toEqual([
        { ...common, txId: 'a', index: 1, reads: [{ ...name, version: '1:0' }], ranges, truncated: true },
        { ...common, txId: 'b', index: 0, writes: [{ ...name, action: 'delete' }] },
      ]);
    });

    it('follows reads to their writers and writes to their readers', async () => {
      const store = await storeWith(
        block(2, [update('mint', '1:0')]),
        block(3, [
          { id: 'look', sets: [reads('k', '2:0')] },
          update('spend', '2:0'),
          update('twice', '2:0', { code: MVCC }),
        ]),
        block(4, [update('later', '3:1')]),
      );
      const step = async (txId: string, direction: 'sources' | 'readers') => {
        const found = await store.provenance({ channel, txId }, direction);
        const links = found?.links.map((link) => [link.version, ...link.transactions.map((one) => one.txId)].join(' '));
        return [...(links ?? ['none']), ...(found?.limits ?? [])];
      };
      expect(await step('mint', 'readers')).toEqual(['2:0 look spend twice']);
      expect(await step('later', 'sources')).toEqual(['3:1 spend']);
      expect(await step('mint', 'sources')).toEqual(['1:0']);
      expect(await step('twice', 'readers')).toEqual(['not_applied']);
      expect(await step('unknown', 'readers')).toEqual(['none']);
    });

    it('shows a view nothing about keys from transactions that other organisations started', async () => {
      const theirs = { msp: 'Org2MSP' };
      const store = await storeWith(
        block(1, [update('mine', null), { id: 'secret', sets: [writes('a-secret')], ...theirs }]),
        block(2, [update('theirs', '1:0', theirs), update('lost', '1:0', { code: MVCC })]),
        block(3, [update('their-loss', '1:0', { code: MVCC, ...theirs }), update('again', '2:0')]),
      );
      expect(await told(store, {}, ORG1)).toEqual(['again applied write', 'lost failed write', 'mine applied write']);
      expect((await gapsOf(store, ORG1)).map(({ kind }) => kind)).toEqual(['hidden', 'version', 'hidden', 'hidden']);
      expect(await store.keyCounts(K, ORG1)).toEqual({ versions: 2, failed: 1 });
      expect(await store.keys({ limit: 1 }, ORG1)).toMatchObject({ items: [{ key: 'k', versions: 2 }], next: null });
      const asked = ['mine', 'theirs'].map((txId) => ({ channel, txId }));
      expect((await store.keySets(asked, ORG1)).map(({ txId }) => txId)).toEqual(['mine']);
      expect(await store.provenance(asked[1]!, 'sources', ORG1)).toBeNull();
      expect((await store.provenance(asked[0]!, 'readers', ORG1))?.links[0]?.transactions).toMatchObject([
        { txId: 'lost' },
      ]);
      const away = { organizations: null, channels: ['other'], orderers: [] };
      expect(await store.keyHistory(K, away)).toEqual({ items: [], next: null, gaps: [] });
      expect([(await store.keys({}, away)).items, await store.keySets(asked, away)]).toEqual([[], []]);
    });
  });
}
