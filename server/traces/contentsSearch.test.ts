import { afterAll, beforeAll, expect, test } from 'vitest';
import { exampleContents, storedContents } from '#store/conformance/contentsSuite.ts';
import { blockRecords, txIdOf } from '#store/conformance/exampleRecords.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { parseSearch } from '#trace/search/parseSearch.ts';
import { TraceFilter } from '../live/traceFilter.ts';

const USERS = {
  holder: { name: 'holder', contents: true },
  other: { name: 'other', role: 'administrator' },
  elsewhere: { name: 'elsewhere', contents: true, visibility: { organizations: null, channels: ['other'] } },
} as const;

let server: TestServer;
beforeAll(async () => {
  server = await testServer({ authorize: (request) => USERS[request.get('x-user') as keyof typeof USERS] }, [
    ...blockRecords({ number: 1, txs: { [txIdOf('aa')]: 'VALID', [txIdOf('bb')]: 'VALID' } }),
    storedContents(exampleContents('aa', { Owner: 'Zoe', Value: 1500, to: 'Max' })),
    storedContents(exampleContents('bb', { Owner: 'Zoe Smith', Value: 300 }, { txIndex: 1 })),
  ]);
});
afterAll(() => server.stop());

async function search(user: keyof typeof USERS, text: string, path = 'traces') {
  const pairs = Object.entries(parseSearch(text, { timeZone: 'UTC' }).filter).flatMap(([name, value]) =>
    [value].flat().map((one) => [name, String(one)] as [string, string]),
  );
  return server.get(`/api/v1/${path}?${new URLSearchParams(pairs).toString()}`, { 'x-user': user });
}

async function answer(user: keyof typeof USERS, text: string) {
  const body = (await (await search(user, text)).json()) as {
    items: { txId: string }[];
    notices?: { message: string }[];
  };
  return [body.items.map(({ txId }) => txId.slice(0, 2)).join(' '), body.notices?.[0]?.message ?? ''];
}

test.each([
  ['zoe', 'bb aa'],
  ['Owner:Zoe', 'aa'],
  ['Owner:"Zoe Smith"', 'bb'],
  ['Value > 1,000 state:valid', 'aa'],
  ['Value<100', ''],
  ['field:to:max', 'aa'],
  ['-field:Owner:Zoe', 'bb'],
  ['content:"e smi"', 'bb'],
])('finds for the typed search %s the transactions "%s"', async (text, found) => {
  expect(await answer('holder', text)).toEqual([found, '']);
});

test.each([
  ['other', 'Owner:Zoe', 'needs the right to see contents'],
  ['other', 'Value>1000', 'needs the right to see contents'],
  ['elsewhere', 'Owner:Zoe', 'no contents of transactions are stored'],
  ['elsewhere', 'content:Zoe', 'no contents of transactions are stored'],
  ['holder', 'Value>many', 'Compare with a number'],
  ['holder', 'Owner:Nobody', 'also looked up as a field'],
] as const)('tells the user "%s" why %s finds nothing', async (user, text, notice) => {
  expect(await answer(user, text)).toEqual(['', expect.stringContaining(notice)]);
});

test('leaves a misspelt filter to its own correction, and searches no contents without the right', async () => {
  expect(await answer('holder', 'status:failed')).toEqual(['', '']);
  expect(await answer('other', 'Zoe')).toEqual(['', '']);
  for (const path of ['traces', 'traces.csv', 'live']) {
    expect((await search('other', '-field:Owner:Zoe', path)).status).toBe(403);
  }
  expect(await (await search('holder', 'Owner:Zoe', 'traces.csv')).text()).toContain(txIdOf('aa'));
});

test('asks the store which live transactions an excluded field leaves', async () => {
  const { items } = await server.store.traces({});
  const selected = await new TraceFilter({ not: { field: 'Owner:Zoe' }, withContents: true }).select(
    items,
    server.store,
  );
  expect([...selected].map(({ txId }) => txId)).toEqual([txIdOf('bb')]);
});
