import { describe, expect, it } from 'vitest';
import type { NewStore } from './storeUnderTest.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import {
  at,
  blockRecords,
  exampleRecords,
  IDS,
  P1,
  P2,
  P3,
  record,
  responseToUnnamed,
  txIdOf,
} from './exampleRecords.ts';
import { allPages, appendAndRefresh, filledStore } from './readEverything.ts';

const filled = (newStore: NewStore) =>
  filledStore(newStore, [
    ...exampleRecords(),
    responseToUnnamed('Org2MSP', P2, { ms: 7000, tx_id: UNNAMED, status: 200 }),
  ]);

const nameOf = ({ channel, txId }: TraceSummary) => `${channel} ${txId}`;
const us = (time: string | null) => (time === null ? Number.NaN : Date.parse(time));

/** Only the organisation of this transaction's creator is known. */
const UNNAMED = txIdOf('bb');
const isStartedBy =
  (mspId: string) =>
  ({ creator, txId }: TraceSummary) =>
    creator?.startsWith(`${mspId}/`) === true || (txId === UNNAMED && mspId === 'Org2MSP');
const isEndorsedBy =
  (mspId: string) =>
  ({ endorsers }: TraceSummary) =>
    endorsers.some((id) => id.startsWith(`${mspId}/`));
const hasProblem = ({ state, findings }: TraceSummary) =>
  ['invalid', 'rejected', 'lost'].includes(state) || findings.some(({ severity }) => severity !== 'info');

export function searchSuite(newStore: NewStore): void {
  describe('search', () => {
    it('finds exactly the summaries that a query describes', async () => {
      const store = await filled(newStore);
      const { items: all } = await store.traces({ limit: 1000 });
      type Item = (typeof all)[number];
      const cases: readonly (readonly [TraceQuery, (item: Item) => boolean])[] = [
        [{ channel: 'other' }, ({ channel }) => channel === 'other'],
        [{ channel: 'nowhere' }, () => false],
        [{ among: all.slice(1, 4) }, (item) => all.slice(1, 4).includes(item)],
        [{ among: all.slice(1), code: 'VALID' }, (item) => item !== all[0] && item.code === 'VALID'],
        [{ among: all.map(({ txId }) => ({ channel: 'nowhere', txId })) }, () => false],
        [{ among: [] }, () => false],
        [{ code: 'VALID' }, ({ code }) => code === 'VALID'],
        [{ code: 'NONE' }, ({ code }) => code === null],
        [{ chaincode: 'basic' }, ({ chaincode }) => chaincode === 'basic'],
        [{ function: 'CreateAsset' }, (item) => item.function === 'CreateAsset'],
        [{ participant: `Org1MSP/${P1}` }, ({ participants }) => participants.includes(`Org1MSP/${P1}`)],
        [{ participant: P3 }, ({ participants }) => participants.some((id) => id.endsWith(P3))],
        [{ participant: '%' }, () => false],
        [{ block: 3 }, ({ block }) => block?.number === 3],
        [{ txId: IDS.plain }, ({ txId }) => txId === IDS.plain],
        [{ txId: [IDS.plain, 'abcdef01'] }, ({ txId }) => txId === IDS.plain || txId.startsWith('abcdef01')],
        [{ txId: 'abcdef01' }, ({ txId }) => txId.startsWith('abcdef01')],
        [{ txId: 'abcdef010' }, ({ txId }) => txId.startsWith('abcdef010')],
        [{ minDurationUs: 160_000 }, ({ durationUs }) => durationUs !== null && durationUs >= 160_000],
        [{ maxDurationUs: 160_000 }, ({ durationUs }) => durationUs !== null && durationUs <= 160_000],
        [{ from: at(2000) }, ({ startedAt }) => us(startedAt) >= us(at(2000))],
        [
          { from: at(1000), to: at(2000) },
          ({ startedAt }) => us(startedAt) >= us(at(1000)) && us(startedAt) < us(at(2000)),
        ],
        [{ to: at(2000) }, ({ startedAt }) => us(startedAt) < us(at(2000))],
        [{ finding: 'mvcc_conflict' }, ({ findings }) => findings.some(({ code }) => code === 'mvcc_conflict')],
        [
          { finding: 'duplicate_txid', code: 'VALID' },
          (item) => item.code === 'VALID' && item.findings.some(({ code }) => code === 'duplicate_txid'),
        ],
        [
          { text: 'CREATEasset  user1' },
          (item) => item.function === 'CreateAsset' && (item.creator ?? '').includes('User1'),
        ],
        [{ text: P2.toUpperCase() }, ({ participants }) => participants.some((id) => id.includes(P2))],
        [{ text: IDS.twice.slice(5, 20) }, ({ txId }) => txId === IDS.twice],
        [{ text: `${IDS.twice.slice(5, 20)} basic` }, ({ txId }) => txId === IDS.twice],
        [{ text: `${IDS.twice.slice(5, 20)} nothing` }, () => false],
        [{ text: 'mvcc_read' }, ({ code }) => code === 'MVCC_READ_CONFLICT'],
        [{ text: "%' OR 1" }, () => false],
        [{ text: '  ' }, () => true],
        [{ channel: ['other', 'nowhere'] }, ({ channel }) => channel === 'other'],
        [{ channel: [] }, () => false],
        [{ code: ['MVCC_READ_CONFLICT', 'NONE'] }, ({ code }) => code === null || code === 'MVCC_READ_CONFLICT'],
        [{ participant: [P3, 'nobody'] }, ({ participants }) => participants.some((id) => id.endsWith(P3))],
        [{ function: ['CreateAsset', 'TransferAsset'] }, (item) => item.function !== null],
        [
          { finding: ['duplicate_txid', 'mvcc_conflict'], not: { code: 'VALID' } },
          (item) =>
            item.code !== 'VALID' &&
            item.findings.some(({ code }) => code === 'duplicate_txid' || code === 'mvcc_conflict'),
        ],
        [{ not: { code: 'VALID' } }, ({ code }) => code !== 'VALID'],
        [{ not: { code: 'NONE' } }, ({ code }) => code !== null],
        [{ not: { chaincode: 'basic' } }, ({ chaincode }) => chaincode !== 'basic'],
        [{ not: { channel: 'nowhere' } }, () => true],
        [
          { not: { channel: 'other', function: 'CreateAsset' } },
          (item) => item.channel !== 'other' && item.function !== 'CreateAsset',
        ],
        [{ not: { participant: [P3, P2] } }, ({ participants }) => !participants.some((id) => /org2/.test(id))],
        [{ startedBy: 'Org1MSP' }, isStartedBy('Org1MSP')],
        [{ startedBy: 'Org1' }, () => false],
        [{ startedBy: 'Org2MSP' }, ({ txId }) => txId === UNNAMED],
        [{ not: { startedBy: 'Org1MSP' } }, (item) => !isStartedBy('Org1MSP')(item)],
        [{ endorsedBy: 'Org1MSP' }, isEndorsedBy('Org1MSP')],
        [{ endorsedBy: ['Org1MSP', 'Org2MSP'] }, ({ endorsers }) => endorsers.length > 0],
        [{ not: { endorsedBy: 'Org1MSP' } }, (item) => !isEndorsedBy('Org1MSP')(item)],
        [{ hasProblem: true }, hasProblem],
        [{ hasProblem: false }, (item) => !hasProblem(item)],
      ];
      for (const [query, matches] of cases) {
        const expected = all.filter(matches).map(nameOf);
        const { items } = await store.traces({ ...query, limit: 1000 });
        expect({ query, found: items.map(nameOf) }).toEqual({ query, found: expected });
        expect(await store.countTraces(query, 1000)).toBe(expected.length);
      }
    });

    it('sorts by start, duration or block, then by trace ID, absent values lowest', async () => {
      const store = await filled(newStore);
      for (const sort of ['startedAt', 'durationUs', 'block'] as const) {
        const { items } = await store.traces({ sort, order: 'asc', limit: 1000 });
        const keys = items.map((item) => {
          const key = { ...item, block: item.block?.number, startedAt: us(item.startedAt) }[sort];
          const number = key === undefined || key === null || Number.isNaN(key) ? 0 : key + 1;
          return `${String(number).padStart(20, '0')} ${item.traceId}`;
        });
        expect(keys).toEqual(keys.toSorted());
        const { items: down } = await store.traces({ sort, order: 'desc', limit: 1000 });
        expect(down).toEqual(items.toReversed());
      }
    });

    it('counts matches up to a limit, ignoring the page size and cursor', async () => {
      const store = await filled(newStore);
      const { items, next } = await store.traces({ limit: 5 });
      expect(items).toHaveLength(5);
      const all = await store.countTraces({}, 1000);
      expect(await store.countTraces({ limit: 1, sort: 'block', cursor: next ?? '' }, 1000)).toBe(all);
      expect(await store.countTraces({}, all)).toBe(all);
      expect(await store.countTraces({}, all - 1)).toBe(all - 1);
      expect(await store.countTraces({}, 1)).toBe(1);
    });

    it('paginates without gaps or duplicates while transactions are added', async () => {
      const store = await filled(newStore);
      const { items: all } = await store.traces({ limit: 1000 });
      let added = 0;
      const paged = await allPages(async (cursor) => {
        // These transactions are the newest, so they belong to pages that were already read.
        await appendAndRefresh(store, blockRecords({ number: 100 + added, txs: { [txIdOf(`e${added++}`)]: 'VALID' } }));
        return store.traces({ limit: 3, ...(cursor === undefined ? { to: at(60_000) } : { cursor, to: at(60_000) }) });
      });
      const started = all.filter(({ startedAt }) => startedAt !== null);
      expect(paged.map(({ txId }) => txId)).toEqual(started.map(({ txId }) => txId));
    });

    it('returns a next cursor only when another page exists', async () => {
      const store = await filled(newStore);
      const { items: all } = await store.traces({ limit: 1000 });
      for (const sort of ['startedAt', 'durationUs', 'block'] as const) {
        expect((await store.traces({ sort, limit: all.length })).next).toBeNull();
        const { next } = await store.traces({ sort, limit: all.length - 1 });
        const rest = await store.traces({ sort, limit: 1, cursor: next ?? '' });
        expect([rest.items.length, rest.next]).toEqual([1, null]);
      }
    });

    it('rejects invalid limits, cursors, times, IDs and sort fields', async () => {
      const store = await filled(newStore);
      const { next } = await store.traces({ limit: 2 });
      const bad: TraceQuery[] = [
        { limit: 0 },
        { limit: 1001 },
        { limit: 1.5 },
        { cursor: 'nonsense' },
        { cursor: Buffer.from('[]').toString('base64url') },
        { cursor: next ?? '', sort: 'block' },
        { from: 'yesterday' },
        { txId: 'abc' },
        { sort: 'txId' as 'block' },
      ];
      for (const query of bad) {
        await expect(store.traces(query)).rejects.toMatchObject({ code: 'invalid_query' });
      }
    });

    it('finds no transaction by an ID with a digit too many', async () => {
      const store = await filled(newStore);
      expect(await store.find(IDS.plain)).toHaveLength(1);
      for (const digit of '0f') {
        expect(await store.find(`${IDS.plain}${digit}`)).toEqual([]);
      }
      expect((await store.traces({ txId: `${IDS.plain}0` })).items).toEqual([]);
    });

    it('finds transaction IDs that are not hashes', async () => {
      const store = await filledStore(newStore, [
        record({ channel: 'c', point: 'tx.seen', tx_id: 'block:7:0' }),
        record({ channel: 'c', point: 'tx.seen', tx_id: 'BLOCK_%_é\u{10ffff}x' }),
      ]);
      expect(await store.find('block:')).toEqual([{ channel: 'c', txId: 'block:7:0' }]);
      expect(await store.find('BLOCK_%_é\u{10ffff}')).toHaveLength(1);
      expect((await store.traces({ text: '%_' })).items).toHaveLength(1);
      expect((await store.traces({ text: 'block' })).items).toHaveLength(2);
      expect((await store.traces({ txId: 'block:7' })).items).toHaveLength(1);
    });
  });
}
