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
  orderer: { name: 'orderer', contents: true, visibility: { organizations: ['OrdererMSP'], channels: null } },
  org1: { name: 'org1', contents: true, visibility: { organizations: ['Org1MSP'], channels: null } },
} as const;

let server: TestServer;
beforeAll(async () => {
  server = await testServer({ authorize: (request) => USERS[request.get('x-user') as keyof typeof USERS] }, [
    ...blockRecords({ number: 1, txs: { [txIdOf('aa')]: 'VALID', [txIdOf('bb')]: 'VALID' } }),
    storedContents(exampleContents('aa', { Owner: 'Zoe', Value: 1500, to: 'Max' })),
    storedContents(exampleContents('bb', { Owner: 'Zoe Smith', Value: 300 }, { txIndex: 1 })),
    storedContents(exampleContents('bb', { Salary: 9 }, { block: 2, msp: 'Org2MSP' })),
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
  ['Owner:Zoe OR Value<500', 'bb aa'],
  ['zoe AND NOT (Value>1000 OR state:failed)', 'bb'],
  ['NOT Owner:"Zoe Smith"', 'aa'],
  ['state:failed OR (org:Org1MSP peer:peer0.org1 Value>1000)', 'aa'],
  ['Owner：Max，Zoe', 'aa'],
  ['Owner：“Zoe\u00a0Smith”', 'bb'],
  ['Value＞＝１，５００', 'aa'],
  ['Value\u00a0≤\u00a01\u202f000', 'bb'],
  ...['!=', ' != ', '<>', ' <> ', '≠', '！＝', '!==', ':!='].map((sign) => [`Owner${sign}Zoe`, 'bb']),
  ...['==', ' = ', ' == ', '= ', '＝＝'].map((sign) => [`Owner${sign}Zoe`, 'aa']),
  ['Owner="Zoe Smith"', 'bb'],
  ["Owner = 'Zoe Smith'", 'bb'],
  ['Owner != “Zoe Smith” state:valid', 'aa'],
  ['field:Owner!="Zoe Smith"', 'aa'],
  ['Owner!=Zoe,Max', 'bb'],
  ['Value=>1500', 'aa'],
  ['Value =< 300', 'bb'],
  ['Value≧1500', 'aa'],
  ['Value>−1', 'bb aa'],
  ...['1 000', "1'000", '1_000', '1 000.5'].map((number) => [`Value>${number}`, 'aa']),
  ['(Value > 1 000)', 'aa'],
  ['Value:1 000..2 000', 'aa'],
  ['state:valid but not Owner:Zoe', 'bb'],
  ['state:valid but not org:Org1MSP', ''],
  ['Value>1000 or Value<500 except Value>1000', 'bb'],
  ['state:valid 但不是 Owner:Zoe', 'bb'],
])('answers the typed search %s with the transactions "%s"', async (text, found) => {
  expect(await answer('holder', text)).toEqual([found, '']);
});

test.each([
  ['other', 'Owner:Zoe', 'needs the right to see contents'],
  ['other', 'Value>1000', 'needs the right to see contents'],
  ['elsewhere', 'Owner:Zoe', 'no contents of transactions are stored'],
  ['elsewhere', 'content:Zoe', 'no contents of transactions are stored'],
  ['holder', 'Value>many', 'Compare with a number'],
  ['holder', 'Owner:Nobody', 'also looked up as a field'],
  ['holder', 'Owner：Nobody', 'also looked up as a field'],
  ['holder', 'Owner： Zoe', 'without a space'],
  ['holder', 'Vaule>1000', 'field Vaule. Did you mean Value?'],
  ['holder', 'field:write.Onwer:Zoe', 'Did you mean write.Owner?'],
  ['holder', 'Slaary>1', 'Did you mean Salary?'],
  ['holder', 'Weight>1', 'no stored contents have a searchable field Weight'],
  ['holder', 'Weight!=1', 'no stored contents have a searchable field Weight'],
  ['other', 'Owner!=Zoe', 'needs the right to see contents'],
  ['holder', 'Zoe Value = 300', '“=” was not read as a comparison'],
  ['holder', 'Value=1 500', 'not read as a thousands separator'],
  ['holder', 'state != valid', 'write -state:valid'],
  ['org1', 'Vaule>1000', 'Did you mean Value?'],
] as const)('tells the user "%s" why %s finds nothing', async (user, text, notice) => {
  expect(await answer(user, text)).toEqual(['', expect.stringContaining(notice)]);
});

test('adds no contents notice for a misspelt filter, and searches no contents without the right', async () => {
  expect(await answer('holder', 'status:failed')).toEqual(['', '']);
  expect(await answer('other', 'Zoe')).toEqual(['', '']);
  for (const path of ['traces', 'traces.csv', 'live']) {
    expect((await search('other', '-field:Owner:Zoe', path)).status).toBe(403);
  }
  expect(await (await search('holder', 'Owner:Zoe', 'traces.csv')).text()).toContain(txIdOf('aa'));
});

test('asks the store which live transactions match a search that excludes a field', async () => {
  const { items } = await server.store.traces({});
  const selected = await new TraceFilter({ not: { field: 'Owner:Zoe' }, withContents: true }).select(
    items,
    server.store,
  );
  expect([...selected].map(({ txId }) => txId)).toEqual([txIdOf('bb')]);
});

test.each([
  ['holder', 'Vaule>1000 OR Owner:Zoe', 'aa', 'Did you mean Value?'],
  ['holder', 'NOT channel:mychanel', 'bb aa', 'Did you mean mychannel?'],
  ['holder', 'Zoe or Max', 'aa', '“or” was searched for as a word'],
  ['holder', 'Value>1.000', 'bb aa', 'not read as a thousands separator'],
  ['other', 'NOT Owner:Zoe', 'bb aa', 'needs the right to see contents'],
] as const)(
  'tells the user "%s" that a part of %s cannot match, although the list is not empty',
  async (user, text, found, notice) => {
    expect(await answer(user, text)).toEqual([found, expect.stringContaining(notice)]);
  },
);

test.each(['other', 'elsewhere', 'orderer', 'org1'] as const)(
  'answers the user "%s" the same for a hidden field, its misspelling, and a field that does not exist',
  async (user) => {
    for (const text of ['NAME>1', 'NOT NAME>1', 'NAME:9 OR state:lost', 'NAME: 9']) {
      const answerFor = async (name: string) =>
        (await answer(user, text.replace('NAME', name))).join().replaceAll(name, 'NAME');
      const absent = await answerFor('Weight');
      expect([await answerFor('Salary'), await answerFor('Slaary')]).toEqual([absent, absent]);
    }
  },
);

test.each([
  ['state:valid OR NOT content:Zoe', 403, 'contents'],
  ['state:valid OR', 400, 'A condition is missing'],
  ['a OR code:VALLID', 400, 'Did you mean VALID?'],
])('refuses q=%s of a user without the right to contents with status %d', async (q, status, message) => {
  for (const path of ['traces', 'traces.csv', 'live', 'latency-map']) {
    const response = await server.get(`/api/v1/${path}?q=${encodeURIComponent(q)}`, { 'x-user': 'other' });
    expect([response.status, await response.text()]).toEqual([status, expect.stringContaining(message)]);
  }
});
