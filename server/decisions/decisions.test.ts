import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { blockRecords, txIdOf } from '#store/conformance/exampleRecords.ts';
import { StoreError } from '#store/errors.ts';
import { MAX_OPERANDS } from '#trace/search/expression.ts';
import { AcknowledgementList } from './acknowledgementRoutes.ts';
import { FollowUpList } from './followUpRoutes.ts';
import { OpenFindingList } from './openFindingRoutes.ts';

const CHANNEL = 'mychannel';
const conflict = (number: number) => blockRecords({ number, txs: { [txIdOf(`${number}-`)]: 'MVCC_READ_CONFLICT' } });
const KIND = { type: 'finding_kind', code: 'mvcc_conflict' };
const finding = (number: number) => ({
  type: 'finding',
  code: 'mvcc_conflict',
  channel: CHANNEL,
  txId: txIdOf(`${number}-`),
});

let server: TestServer;
beforeEach(async () => {
  server = await testServer({}, [1, 2, 3].flatMap(conflict));
});
afterEach(() => server.stop());

function post(path: string, body: unknown, headers: Readonly<Record<string, string>> = {}): Promise<Response> {
  return fetch(`${server.url}/api/v1/${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(body),
  });
}

async function open(query = ''): Promise<number | null | undefined> {
  const { items } = await expectAnswer(await server.get(`/api/v1/open-findings${query}`), OpenFindingList);
  return items.find(({ code }) => code === 'mvcc_conflict')?.open;
}

async function openSearch(): Promise<string | undefined> {
  const { items } = await expectAnswer(await server.get('/api/v1/open-findings'), OpenFindingList);
  return items.find(({ code }) => code === 'mvcc_conflict')?.search;
}

describe('acknowledgements', () => {
  it('gives a search that lists exactly the open findings', async () => {
    await post('acknowledgements', { subject: KIND, by: 'Bob' });
    expect(await openSearch()).toBeUndefined();
    await server.add([4, 5, 6].flatMap(conflict));
    for (const number of [4, 6]) {
      await post('acknowledgements', { subject: finding(number), by: 'Ann' });
    }
    const listed = await server.get(`/api/v1/traces?q=${encodeURIComponent((await openSearch())!)}`);
    expect(await listed.json()).toMatchObject({ items: [{ txId: finding(5).txId }] });
    expect(await open()).toBe(1);
  });

  it('returns no search query if it would have to exclude more transactions than a query allows', async () => {
    const numbers = Array.from({ length: MAX_OPERANDS }, (_, index) => 4 + index);
    await server.add(numbers.flatMap(conflict));
    for (const number of numbers) {
      await post('acknowledgements', { subject: finding(number), by: 'Ann' });
    }
    expect([await open(), await openSearch()]).toEqual([3, undefined]);
  });

  it('acknowledges existing findings, leaves later ones open, and withdraws an acknowledgement', async () => {
    expect(await open()).toBeNull();
    expect((await post('acknowledgements', { subject: finding(2), note: 'known', by: 'Ann' })).status).toBe(200);
    expect(await open()).toBe(2);
    expect((await post('acknowledgements', { subject: KIND, by: 'Bob', until: '2999-01-01T00:00:00Z' })).status).toBe(
      200,
    );
    expect(await open()).toBe(0);
    await server.add(conflict(4));
    expect(await open()).toBe(1);
    expect(await open('?channel=other')).toBeUndefined();
    // Acknowledgements are withdrawn one by one.
    expect((await post('acknowledgements', { subject: KIND, acknowledged: false, by: 'Bob' })).status).toBe(200);
    expect(await open()).toBe(3);
    expect((await post('acknowledgements', { subject: finding(2), acknowledged: false, by: 'Ann' })).status).toBe(200);
    expect(await open()).toBeNull();
    const again = await post('acknowledgements', { subject: finding(2), acknowledged: false, by: 'Ann' });
    await expectProblem(again, 409, 'nothing_acknowledged');
    const { items, decider } = await expectAnswer(await server.get('/api/v1/acknowledgements'), AcknowledgementList);
    expect(decider).toEqual({ mayDecide: true, name: null });
    expect(items.map(({ current, history }) => [current, history.length])).toEqual([
      [null, 2],
      [null, 2],
    ]);
    expect(items.find(({ subject }) => subject.type === 'finding')?.history[1]).toMatchObject({
      acknowledged: true,
      note: 'known',
      by: 'Ann',
      verified: false,
    });
    const ofOther = await server.get(`/api/v1/acknowledgements?txId=${txIdOf('1-')}`);
    expect((await expectAnswer(ofOther, AcknowledgementList)).items).toHaveLength(1);
  });

  it.each([
    ['acknowledgements', AcknowledgementList],
    ['follow-ups', FollowUpList],
  ] as const)('returns 409 when the client has not seen the latest entry in %s', async (path, list) => {
    const decide = (by: string, seen?: string | null) => post(path, { subject: finding(1), by, seen });
    expect((await decide('Ann', null)).status).toBe(200);
    const { detail } = await expectProblem(await decide('Bob', null), 409, 'decided_meanwhile');
    expect(detail).toContain('Ann');
    const { items } = await expectAnswer(await server.get(`/api/v1/${path}`), list);
    expect(items[0]?.history.map(({ by }) => by)).toEqual(['Ann']);
    expect((await decide('Bob', items[0]?.history[0]?.at)).status).toBe(200);
    expect((await decide('Script')).status).toBe(200);
  });

  it('acknowledges findings only up to the time given in until', async () => {
    const { items } = await server.store.traces({ finding: 'mvcc_conflict', sort: 'startedAt', order: 'asc' });
    await post('acknowledgements', { subject: KIND, by: 'Ann', until: items[1]?.startedAt });
    expect(await open()).toBe(1);
    expect(await open(`?to=${items[2]?.startedAt}`)).toBe(0);
  });

  it.each([
    [{ subject: finding(9), by: 'Ann' }, 404, 'trace_not_found'],
    [{ subject: { ...finding(1), code: 'phantom_read' }, by: 'Ann' }, 404, 'finding_not_found'],
    [{ subject: { type: 'finding_kind', code: 'phantom_read' }, by: 'Ann' }, 404, 'finding_not_found'],
    [{ subject: { type: 'network_finding', id: 'nothing' }, by: 'Ann' }, 404, 'finding_not_found'],
    [{ subject: { type: 'transaction', channel: CHANNEL, txId: txIdOf('1-') }, by: 'Ann' }, 400, 'invalid_request'],
    [{ subject: { ...finding(1), txId: '\ud800' }, by: 'Ann' }, 400, 'invalid_request'],
    [{ subject: KIND }, 400, 'invalid_request'],
    [{ subject: KIND, by: ' ' }, 400, 'invalid_request'],
    [{ subject: KIND, by: 'Ann', note: 'x'.repeat(2001) }, 400, 'invalid_request'],
    [{ subject: KIND, by: 'Ann', seq: 1 }, 400, 'invalid_request'],
  ] as const)('rejects the acknowledgement %j', async (body, status, code) => {
    await expectProblem(await post('acknowledgements', body), status, code);
    expect(await server.store.journal(0)).toEqual([]);
  });
});

describe('the follow-up list', () => {
  it('keeps the state, notes and authors of a follow-up, and exports them as CSV', async () => {
    const subject = { type: 'transaction', channel: CHANNEL, txId: txIdOf('1-') };
    const identity = { type: 'identity', id: 'Org1MSP/User1@org1.example.com' };
    expect((await post('follow-ups', { subject, note: '=1+1', by: 'Ann' })).status).toBe(200);
    expect((await post('follow-ups', { subject: identity, by: 'Ann' })).status).toBe(200);
    expect((await post('follow-ups', { subject, state: 'in_progress', by: 'Bob' })).status).toBe(200);
    expect((await post('follow-ups', { subject, note: 'Org2 was asked, waits', by: 'Bob' })).status).toBe(200);
    const { items } = await expectAnswer(await server.get('/api/v1/follow-ups?state=in_progress,closed'), FollowUpList);
    expect(items).toHaveLength(1);
    expect(items[0]).toMatchObject({ subject, state: 'in_progress' });
    expect(items[0]?.history.map(({ state, note, by }) => [state, note, by])).toEqual([
      ['in_progress', 'Org2 was asked, waits', 'Bob'],
      ['in_progress', null, 'Bob'],
      ['open', '=1+1', 'Ann'],
    ]);
    const csv = await server.get('/api/v1/follow-ups.csv');
    expect(csv.headers.get('content-disposition')).toMatch(/follow-up-\d+T\d+Z\.csv/);
    const lines = (await csv.text()).trim().split('\r\n');
    expect(lines).toHaveLength(5);
    expect(lines.filter((line) => line.includes(",'=1+1,Ann,no"))).toHaveLength(1);
    // Retention deletes the transaction, but keeps the list of follow-ups.
    await server.store.dropBefore('2999-01-01T00:00:00Z');
    expect((await post('follow-ups', { subject, state: 'closed', by: 'Bob' })).status).toBe(200);
  });

  it.each([
    [{ subject: { type: 'identity', id: 'Org1MSP/nobody' }, by: 'Ann' }, 404, 'node_not_found'],
    [{ subject: { type: 'transaction', channel: CHANNEL, txId: 'aaaa' }, by: 'Ann' }, 404, 'trace_not_found'],
    [{ subject: KIND, state: 'done', by: 'Ann' }, 400, 'invalid_request'],
    [{ subject: { type: 'peer', id: 'x' }, by: 'Ann' }, 400, 'invalid_request'],
  ] as const)('rejects the follow-up %j', async (body, status, code) => {
    await expectProblem(await post('follow-ups', body), status, code);
    expect(await server.store.journal(0)).toEqual([]);
  });
});

describe('recording decisions', () => {
  it('rejects decisions from readers and from cross-origin pages', async () => {
    const reader = await testServer({ authorize: () => ({ name: 'eve', role: 'reader' }) }, conflict(1));
    const body = JSON.stringify({ subject: KIND, by: 'Ann' });
    const headers = { 'content-type': 'application/json' };
    for (const path of ['acknowledgements', 'follow-ups']) {
      const url = `/api/v1/${path}`;
      await expectProblem(await fetch(reader.url + url, { method: 'POST', headers, body }), 403, 'forbidden');
      await expectProblem(
        await post(path, { subject: KIND, by: 'Ann' }, { origin: 'http://evil.example' }),
        403,
        'forbidden',
      );
      expect(await (await reader.get(url)).json()).toMatchObject({ decider: { mayDecide: false, name: 'eve' } });
    }
    await reader.stop();
  });

  it('records the authenticated user as the author instead of the submitted name', async () => {
    const own = await testServer({ authorize: () => ({ name: 'ann@example.com', role: 'operator' }) }, conflict(1));
    const response = await fetch(`${own.url}/api/v1/follow-ups`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ subject: KIND, by: 'Somebody else' }),
    });
    expect(await response.json()).toMatchObject({ history: [{ by: 'ann@example.com', verified: true }] });
    await own.stop();
  });

  it('returns 503 with the reason when the store cannot save a decision', async () => {
    const wrap = replacing({
      addToJournal: () => Promise.reject(new StoreError('read_only', '/secret/path was opened for reading only.')),
    });
    const own = await testServer({}, conflict(1), wrap);
    const response = await fetch(`${own.url}/api/v1/follow-ups`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ subject: KIND, by: 'Ann' }),
    });
    const { detail } = await expectProblem(response, 503, 'decision_not_saved');
    expect(detail).toMatch(/^Reason: the store is read-only\. A disk, .* must make it writable/);
    await own.stop();
  });
});
