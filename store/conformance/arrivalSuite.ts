import { describe, expect, it } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import { at, blockRecords, IDS, P1, P2, P3, peer, record, txIdOf, validBlock } from './exampleRecords.ts';
import { appendAndRefresh, filledStore, unrefreshedStore } from './readEverything.ts';
import type { NewStore } from './storeUnderTest.ts';

const channel = 'mychannel';
const block = (number: number) => validBlock(number, txIdOf(`f${number}`), { ms: number * 30_000 });

/** Tests queries whose results could easily depend on the order of arrival. `sameAnswers.ts` generates more such cases. */
export function arrivalSuite(newStore: NewStore): void {
  describe('order of arrival', () => {
    it('finds blocks by their earliest record when the commits of a late peer arrive first', async () => {
      const commits = (node: string, delay: number) =>
        [1, 2, 3].map((number) =>
          record({ channel, node, ms: number * 1000 + delay, point: 'gossip.commit', block: { number } }),
        );
      const store = await unrefreshedStore(newStore, commits(P3, 3_600_000));
      await appendAndRefresh(store, commits(P1, 0));
      expect([await store.blockSince(channel, at(1500)), await store.blockSince(channel, at(3500))]).toEqual([2, null]);
    });

    it('dates a block by the earliest record that names it, including those of its transactions', async () => {
      const about = { channel, node: P1 };
      const store = await filledStore(newStore, [
        record({ ...about, ms: 500, point: 'tx.seen', tx_id: IDS.plain }),
        record({ ...about, ms: 1000, point: 'validate.tx', tx_id: IDS.plain, block: { number: 1 }, code: 'VALID' }),
        record({ ...about, ms: 1500, point: 'gossip.commit', block: { number: 1 } }),
        record({ ...about, ms: 9000, point: 'gossip.duplicates', block: { number: 2 }, duplicates: 1 }),
        record({ ...about, ms: 3000, point: 'gossip.commit', block: { number: 3 } }),
      ]);
      const found = await Promise.all([1000, 1001, 3001].map(async (ms) => store.blockSince(channel, at(ms))));
      expect(found).toEqual([1, 3, null]);
    });

    it('lists a refused proposal as rejected when later blocks show that it was not ordered', async () => {
      const { store } = await newStore();
      const refused = { channel, node: P1, tx_id: IDS.plain, receiver: peer(P1), status: 500 };
      const stateAfter = async (records: readonly StoredRecord[]) => {
        await appendAndRefresh(store, records);
        return (await store.traces({ txId: IDS.plain })).items[0]?.state;
      };
      expect(await stateAfter([...block(1), record({ ...refused, ms: 45_000, point: 'endorse.response' })])).toBe(
        'unknown',
      );
      expect(await stateAfter([2, 3, 4].flatMap(block))).toBe('rejected');
    });

    it('lists a channel that only a fact names', async () => {
      const store = await unrefreshedStore(newStore, [
        record({ channel, node: P1, point: 'leader.gossip', stage: 'elected', sender: peer(P1) }),
      ]);
      expect(await store.channelSummaries()).toEqual([{ channel, height: 0, peers: [], traces: 0 }]);
    });

    it('keeps the summary of a full ID that is also the shortened ID of a later transaction', async () => {
      const store = await filledStore(newStore, [
        ...blockRecords({ number: 1, txs: { abcd: 'VALID' } }),
        record({ channel: 'other', node: P2, point: 'chaincode.invoke', tx_id_prefix: 'abcd' }),
      ]);
      const before = await store.traces({ channel });
      await appendAndRefresh(store, [record({ channel: 'other', node: P2, point: 'tx.seen', tx_id: txIdOf('abcd') })]);
      expect(await store.traces({ channel })).toEqual(before);
    });

    it('does not name the winner of a conflict when the branches of a fork list different transactions', async () => {
      const { store } = await newStore();
      const commit = (node: string, id: string) =>
        record({ channel, node, point: 'gossip.commit', block: { number: 1 }, txs: [{ id, code: 'VALID' }] });
      const about = { channel, node: P1, tx_id: IDS.invalid, block: { number: 2 }, code: 'MVCC_READ_CONFLICT' };
      const winners = async () => (await store.trace({ channel, txId: IDS.invalid }))?.conflictingWrites ?? [];
      await store.append([
        record({ ...about, point: 'validate.tx', conflict: { key: 'a', committed: '1:0' } }),
        commit(P1, IDS.plain),
      ]);
      expect(await winners()).toMatchObject([{ txId: IDS.plain }]);
      const plain = await store.trace({ channel, txId: IDS.invalid }, { withoutPolicyLookups: true });
      expect(plain?.conflictingWrites).toEqual(await winners());
      await store.append([commit(P2, IDS.twice)]);
      expect(await winners()).toEqual([]);
    });
  });
}
