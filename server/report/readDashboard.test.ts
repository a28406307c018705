import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { at, blockRecords, txIdOf } from '#store/conformance/exampleRecords.ts';
import { vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { countOf } from '#trace/figures.ts';
import { Reliance, WhoDidWhat } from '../dashboard/schemas.ts';
import type { Principal } from '../http/principal.ts';
import { WorthALook } from '../worthALook/schemas.ts';

const USERS: Readonly<Record<string, Principal>> = {
  ann: { name: 'ann', role: 'operator', contents: true },
  bob: { name: 'bob', contents: true },
  reader: { name: 'reader' },
};
const PERIOD = { from: at(0), to: at(60_000) };
const ORDERS = [900, 200, 950].map((price, n) => ({
  writes: { [`order-${n}`]: { price } },
  msp: `Org${1 + (n % 2)}MSP`,
}));

let server: TestServer;
const get = (path: string, query: object = {}, user = 'ann') =>
  server.get(`/api/v1/${path}?${new URLSearchParams({ ...PERIOD, ...query }).toString()}`, { 'x-user': user });
const json = async (...request: Parameters<typeof get>): Promise<unknown> => (await get(...request)).json();
const reportOf = async (query: object = {}, user = 'ann') =>
  PeriodReport.parse(await json('report', { quotes: 'true', ...query }, user));

async function post(path: string, body: object): Promise<void> {
  const headers = { 'x-user': 'ann', 'content-type': 'application/json' };
  const response = await fetch(`${server.url}/api/v1/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
  expect(response.ok, await response.text()).toBe(true);
}

beforeAll(async () => {
  const other = blockRecords({ channel: 'other', number: 1, txs: { [txIdOf('a1')]: 'VALID' } });
  server = await testServer({ authorize: ({ headers }) => USERS[String(headers['x-user'])]! }, [
    ...ledgerWithContents(ORDERS),
    ...other,
  ]);
  await post('saved-questions', {
    question: {
      from: { channel: 'mychannel', chaincode: 'basic', of: 'records', name: 'order' },
      totals: [{ as: 'sum', total: 'sum', column: 'price' }],
    },
  });
  await post('rules', { name: 'Price <b>950</b>', search: 'price:950', severity: 'warning', includesPast: true });
});
afterAll(() => server.stop());

test.for(['en', 'zh'] as const)('has the sentences and counts of the dashboard in %s', async (language) => {
  const words = (one: Reliance['verdict'] | WorthALook['caveat']) =>
    language === 'zh' ? one.translations['zh-CN'] : one.message;
  const { dashboard, organizations } = await reportOf({ language });
  const entries = WorthALook.parse(await json('worth-a-look')).items.map(({ reports }) => reports.map(words));
  expect(entries).not.toEqual([]);
  expect(dashboard.worthALook!.items.map(({ reports }) => reports.map(({ message }) => message))).toEqual(entries);
  expect(dashboard.reliance.verdict).toBe(words(Reliance.parse(await json('dashboard/reliance')).verdict));
  expect(organizations.map(({ msp, states }) => [msp, countOf('decided', states)])).toEqual(
    WhoDidWhat.parse(await json('dashboard/who-did-what')).organizations.map(({ msp, signed }) => [msp, signed.count]),
  );
  expect(dashboard.questions).toMatchObject([{ current: { shown: '2,050' } }]);
});

test('marks the same counts as minimums as the dashboard, and has no row for the genesis transaction', async () => {
  const source = new BlockSource();
  const other = await testServer(
    {},
    vendoredBlocks('v3.1.5').blocks.flatMap(({ bytes }) => source.decode(bytes)),
  );
  onTestFinished(() => other.stop());
  const read = (path: string) => other.get(`/api/v1/${path}?from=2020-01-01T00:00:00Z&to=2030-01-01T00:00:00Z`);
  const { organizations } = WhoDidWhat.parse(await (await read('dashboard/who-did-what')).json());
  const report = PeriodReport.parse(await (await read('report')).json());
  const words = (await (await read('report.html')).text()).replaceAll(/(<[^>]*>|\s)+/g, ' ');
  expect(report.period.withoutCreator).toEqual({ valid: 1 });
  expect(report.organizations.map(({ msp }) => msp)).not.toContain(null);
  expect(organizations).not.toEqual([]);
  for (const { msp, signed } of organizations) {
    expect(signed.isMinimum).toBe(true);
    expect(words).toMatch(new RegExp(`${msp} [^≥]*≥ ${signed.count} `));
  }
});

test('writes the entries into the file as text, with the warning that they are not a clearance', async () => {
  const html = await (await get('report.html', { quotes: 'true' })).text();
  expect(html).toContain('Price &lt;b&gt;950&lt;/b&gt;');
  expect(html).toContain('does not show that all is in order');
});

test('shows neither the questions of another account, nor contents without the right', async () => {
  expect((await reportOf({}, 'bob')).dashboard.questions).toEqual([]);
  const { dashboard } = await reportOf({}, 'reader');
  expect(dashboard.questions).toBeNull();
  expect(JSON.stringify(dashboard)).not.toMatch(/950|order-/);
  expect(dashboard.worthALook!.gaps.join()).toContain('may not see');
});

test('quotes contents and saved questions only on request, and says whether it does', async () => {
  const report = PeriodReport.parse(await json('report', { appendix: 'true' }));
  expect(report).toMatchObject({ quotes: 'none', dashboard: { questions: null } });
  expect(JSON.stringify([report.dashboard, report.appendix?.rules])).not.toMatch(/950|order-|may not see/);
  const html = await (await get('report.html')).text();
  expect(html).toContain('Quotes no contents, notes or saved questions');
  expect(html).toContain('Entries that rest on the contents of transactions are left out');
  expect(await (await get('report.html', { quotes: 'true' })).text()).toContain('Confidential: quotes contents');
  expect((await reportOf({}, 'reader')).quotes).toBe('notes');
});

const decisions = async (quotes: string) => JSON.stringify((await reportOf({ quotes })).dashboard.worthALook);

test('quotes the note of a follow-up only on request', async () => {
  await post('rules', { name: 'Org2', search: 'startedBy:Org2MSP', severity: 'warning', includesPast: true });
  const { items } = WorthALook.parse(await json('worth-a-look', {}, 'reader'));
  const { subject } = items.flatMap(({ reports }) => reports).find(({ source }) => source === 'rules')!;
  await post('follow-ups', { subject, state: 'open', note: 'Ask Rosalind' });
  expect(await decisions('true')).toContain('Ask Rosalind');
  expect(await decisions('false')).toMatch(/"decisions":\["/);
  expect(await decisions('false')).not.toContain('Rosalind');
});

test('limits all four parts to the channel', async () => {
  const { dashboard } = await reportOf({ channel: 'other' });
  const facts = dashboard.reliance.answers.flatMap((answer) => answer.facts.map(({ message }) => message));
  expect(new Set(facts.flatMap((message) => /^(\w+): /.exec(message)?.[1] ?? []))).toEqual(new Set(['other']));
  expect(dashboard.whoDidWhat.organizations.flatMap(({ functions }) => functions)).toMatchObject([{ count: 1 }]);
  expect(dashboard.questions).toEqual([]);
  expect(JSON.stringify(dashboard)).not.toMatch(/mychannel|order-/);
  expect((await reportOf({ channel: 'mychannel' })).dashboard.questions).toHaveLength(1);
});

test('leaves entries, questions and other organisations out of an organisation’s report, and says so', async () => {
  const query = { organization: 'Org2MSP' };
  expect((await reportOf(query)).dashboard).toMatchObject({
    worthALook: null,
    questions: null,
    whoDidWhat: { organizations: [{ msp: 'Org2MSP' }] },
  });
  expect(await (await get('report.html', query)).text()).toContain('cannot be divided by organisation');
});
