import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { z } from 'zod';
import { ADMIN, HABITS, idOfBlock, recordsOfAll, SURPRISES, TRADER } from '#test/kit/behaviour/habitRecords.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import type { Principal } from '../http/principal.ts';
import { Activity, UnusualList } from './schemas.ts';

const USERS: Readonly<Record<string, Principal>> = {
  auditor: { name: 'auditor', contents: true },
  reader: { name: 'reader' },
  org1: { name: 'org1', contents: true, visibility: { organizations: ['Org1MSP'], channels: null } },
};

let server: TestServer;
beforeAll(async () => {
  const records = recordsOfAll([...HABITS, ...SURPRISES]);
  server = await testServer({ authorize: ({ headers }) => USERS[String(headers['x-user'])]! }, records);
});
afterAll(() => server.stop());

const asking =
  <S extends z.ZodType>(path: string, schema: S) =>
  async (user: string, query = '') =>
    schema.parse(await (await server.get(`/api/v1/${path}?${query}`, { 'x-user': user })).json());
const [unusual, activity] = [asking('unusual', UnusualList), asking('activity', Activity)];

describe('GET /api/v1/unusual', () => {
  it('lists first-time behaviour of clients, newest first', async () => {
    expect(await unusual('auditor')).toMatchObject({
      isComplete: true,
      values: 'compared',
      identities: { compared: 2, tooNew: 0 },
      read: { transactions: 76, isCut: false },
      items: [
        { kind: 'first_call', identity: ADMIN, call: 'basic.DeleteAsset', earlierCalls: 37, earlierFunctions: 2 },
        { kind: 'odd_hour', identity: ADMIN },
        { kind: 'value', identity: TRADER, field: 'Price', value: 987_654, min: 200, max: 234 },
        { kind: 'first_call', call: 'basic.TransferAsset', transaction: { txId: idOfBlock(72) } },
      ],
    });
  });

  it('neither shows nor counts values without the right to see contents', async () => {
    await unusual('auditor');
    expect(await unusual('reader', `identity=${TRADER}`)).toMatchObject({ values: 'no_right', total: 0, outside: 0 });
  });

  it('treats a client of another organisation as nonexistent for a limited account', async () => {
    expect(await unusual('org1', `identity=${TRADER}`)).toEqual(await unusual('org1', 'identity=Org2MSP/nobody'));
    expect(await unusual('org1')).toMatchObject({ total: 3, identities: { compared: 1, tooNew: 0 } });
  });

  it('filters the results by organisation and time, but still compares them with the whole history', async () => {
    const list = await unusual('auditor', 'organization=Org1MSP&from=2026-05-20T00:00:00Z&limit=1');
    expect(list).toMatchObject({ total: 2, outside: 1, items: [{ history: { transactions: 37 } }] });
  });
});

describe('GET /api/v1/activity', () => {
  it('summarises the functions, keys, counterparts and failures of a client', async () => {
    const sums = await activity('reader', `identity=${TRADER}`);
    expect(sums).toMatchObject({
      transactions: 38,
      failed: 1,
      isCut: false,
      functions: { items: [{ chaincode: 'basic', function: 'UpdateAsset', transactions: 38, failed: 1 }] },
      failures: { items: [{ state: 'invalid', code: 'MVCC_READ_CONFLICT', transactions: 1 }] },
      counterparts: { transactions: 37, items: [{ identity: ADMIN, sources: 36, readers: 1 }] },
      keys: { total: 36 },
    });
    expect(sums.keys.items[0]).toMatchObject({ key: 'asset1', reads: 2, writes: 2, deletions: 0 });
    expect(sums.buckets.reduce((sum, { transactions }) => sum + transactions, 0)).toBe(38);
    expect(sums.recent[0]?.txId).toBe(idOfBlock(74));
  });

  it('hides the clients, functions and keys of another organisation from a limited account', async () => {
    const other = await activity('org1', 'organization=Org2MSP');
    expect(other).toMatchObject({ transactions: 38, functions: { items: [{ function: null, isHidden: true }] } });
    expect(JSON.stringify([other, await activity('org1', `identity=${ADMIN}`)])).not.toMatch(/Trader|UpdateAsset/);
    expect([other.keys.total, (await activity('org1', `identity=${TRADER}`)).transactions]).toEqual([0, 0]);
  });
});

it.each(['unusual?limit=0', 'unusual?from=yesterday', 'activity?identity=', 'activity?client=x'])(
  'refuses %s with status 400',
  async (path) => {
    expect((await server.get(`/api/v1/${path}`, { 'x-user': 'reader' })).status).toBe(400);
  },
);
