import { describe, expect, it } from 'vitest';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { LoggedQuery } from '#trace/statistics.ts';
import {
  at,
  blockRecords,
  client,
  exampleRecords,
  P1,
  P2,
  peer,
  record,
  START,
  txIdOf,
  unloggedBlock,
} from './exampleRecords.ts';
import { appendAndRefresh, filledStore, unrefreshedStore } from './readEverything.ts';
import type { NewStore } from './storeUnderTest.ts';

const endorsed = (ms: number, sender: PartialIdentity, node: string) =>
  (['endorse.request', 'endorse.response'] as const).map((point) =>
    record({
      ms,
      channel: 'mychannel',
      tx_id: txIdOf(`${ms}`),
      node,
      point,
      status: 200,
      sender,
      receiver: peer(node),
    }),
  );

const block = (minute: number, channel = 'mychannel') =>
  blockRecords({ channel, number: minute, ms: minute * 60_000, txs: { [txIdOf(`${minute}`)]: 'VALID' } });

export function activitySuite(newStore: NewStore): void {
  describe('activity', () => {
    it('splits logged periods at a long pause, even if the pause contains blocks without logs', async () => {
      const unlogged = [7, 8, 9].flatMap((n) =>
        unloggedBlock({ number: n, ms: n * 60_000, txs: { [txIdOf(`${n}`)]: 'VALID' } }),
      );
      // Blocks 719 and 721 lie on either side of midnight.
      const store = await filledStore(newStore, [
        ...[1, 6, 12, 719, 721].flatMap((n) => block(n)),
        ...unlogged,
        ...block(14, 'other'),
      ]);
      const minutes = async (selection: Pick<LoggedQuery, 'channel' | 'from'>) =>
        (await store.loggedPeriods({ ...selection, maxPauseUs: 330e6 })).map(({ first, last }) =>
          [first, last].map((us) => Math.round((us / 1000 - START) / 60_000)).join('-'),
        );
      expect(await minutes({})).toEqual(['1-6', '12-14', '719-721']);
      expect(await minutes({ channel: 'mychannel', from: at(120_000) })).toEqual(['6-6', '12-12', '719-721']);
    });

    it('returns no activity for an empty store', async () => {
      const { store } = await newStore();
      expect(await store.activity()).toEqual({ participants: [], functions: [] });
    });

    it('counts the transactions of each participant and function, with the first and last time', async () => {
      const store = await filledStore(newStore, [
        ...exampleRecords(),
        record({
          ms: 3000,
          channel: 'mychannel',
          tx_id: txIdOf('fe'),
          node: P1,
          point: 'endorse.request',
          chaincode: 'other',
          sender: { id: 'Org9MSP/mallory', kind: 'client', msp: 'Org9MSP', name: 'mallory' },
          receiver: peer(P1),
        }),
      ]);
      const { participants, functions } = await store.activity();
      const summaries = (await store.traces({ limit: 1000 })).items;
      const expected = (matches: (one: (typeof summaries)[number]) => boolean) => {
        const own = summaries.filter(matches);
        const times = own.flatMap(({ startedAt }) => startedAt ?? []).toSorted();
        return { count: own.length, firstAt: times[0] ?? null, lastAt: times.at(-1) ?? null };
      };
      const ids = new Set(summaries.flatMap((one) => one.participants));
      expect(participants.map(({ id }) => id)).toEqual([...ids].toSorted());
      for (const { id, ...figures } of participants) {
        expect([id, figures]).toEqual([id, expected((one) => one.participants.includes(id))]);
      }
      expect(participants.find(({ id }) => id === 'Org9MSP/mallory')).toMatchObject({ count: 1, firstAt: at(3000) });
      const called = summaries.filter(({ chaincode }) => chaincode !== null);
      expect(functions.length).toBe(new Set(called.map((one) => `${one.chaincode} ${one.function}`)).size);
      for (const { chaincode, function: name, ...figures } of functions) {
        const own = expected((one) => one.chaincode === chaincode && one.function === name);
        expect([chaincode, name, figures]).toEqual([chaincode, name, own]);
      }
      expect(functions.length).toBeGreaterThan(0);
    });

    it('hides an identity from a view only in the transactions that the identity created', async () => {
      const asClient = { ...peer(P1), kind: 'client' } as const;
      const store = await unrefreshedStore(newStore, [
        ...endorsed(1000, asClient, P2),
        ...endorsed(1001, client, P2),
        ...endorsed(1001, client, P1),
      ]);
      // Later transactions widen the buckets, so that one bucket has both transactions.
      await appendAndRefresh(store, endorsed(900_000, client, P2));
      const { participants } = await store.activity({ organizations: ['Org2MSP'], channels: null, orderers: [] });
      expect(participants).toEqual([
        { id: 'Org1MSP/client', count: 3, firstAt: at(1000), lastAt: at(900_000) },
        { id: peer(P1).id, count: 1, firstAt: at(1001), lastAt: at(1001) },
        { id: peer(P2).id, count: 3, firstAt: at(1000), lastAt: at(900_000) },
      ]);
    });
  });
}
