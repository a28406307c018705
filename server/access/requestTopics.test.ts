import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { AccountsFile } from './accountsFile.ts';
import { ADMINISTRATOR, PASSWORD, ROOT, rulesOn, TOKEN } from './accountsStore.compliance.ts';
import { AuditTrailPage } from './routes/auditTrail.ts';

const folder = temporaryFolder();
const file = new AccountsFile(join(folder.path, 'accounts.db'));
const SECRET = 'Zoe';
const QUESTION = {
  from: { chaincode: 'app', of: 'events', name: 'Transfer' },
  where: [{ column: 'to', is: 'equals', value: SECRET }],
};
const OF_QUESTION = { chaincode: ['app'], table: ['events/Transfer'] };
let server: TestServer;
let ann: BrowserSession;

beforeAll(async () => {
  await rulesOn(file).accounts.add(ROOT, { name: 'ann', password: PASSWORD, ...ADMINISTRATOR, contents: true });
  const ledger = new MadeLedger();
  server = await testServer({ access: { file: file.path } }, [...ledger.next(ledger.pay('0x0', SECRET, 5n))]);
  ann = new BrowserSession(server.url);
  await ann.send('POST', 'session', { name: 'ann', password: PASSWORD });
});
afterAll(async () => {
  await server.stop();
  file.close();
  folder.remove();
});

async function latest(action: string) {
  const { items } = await expectAnswer(await ann.get('audit-trail'), AuditTrailPage);
  expect(JSON.stringify(items)).not.toContain(SECRET);
  return items.find((entry) => entry.action === action)?.about;
}

const post = async (path: string, body: object) =>
  (await (await ann.send('POST', path, body)).json()) as { id: string };

it('records the tables of a question that is asked, exported or saved', async () => {
  const table = { chaincode: 'app', of: 'calls', name: 'Pay' };
  const joined = { ...QUESTION, joins: [{ as: 'call', table, on: [{ column: 'txId', equals: 'txId' }] }] };
  await ann.get(`query?question=${JSON.stringify(joined)}`);
  expect(await latest('contents_viewed')).toEqual({ chaincode: ['app'], table: ['events/Transfer', 'calls/Pay'] });
  await (await ann.get(`query.csv?question=${JSON.stringify(QUESTION)}`)).text();
  expect([await latest('export'), await latest('contents_exported')]).toEqual([OF_QUESTION, OF_QUESTION]);
  await post('saved-questions', { question: QUESTION });
  expect(await latest('change')).toEqual(OF_QUESTION);
});

it('records the ID and the table of a rule that is added or removed', async () => {
  const { id } = await post('rules', { name: `About ${SECRET}`, question: QUESTION, severity: 'info' });
  const about = { ...OF_QUESTION, rule: [id], channel: [expect.any(String)] };
  expect(await latest('change')).toEqual(about);
  await post('rules/removals', { id });
  expect(await latest('change')).toEqual(about);
});

it('records the channel of a search, and what a silence or the register is about', async () => {
  await ann.get(`traces?channel=trade&not.chaincode=other&content=${SECRET}`);
  expect(await latest('contents_searched')).toEqual({ channel: ['trade'] });
  const channel = (await server.store.channels()).map((one) => one.channel);
  const { id } = await post('silences', { match: { channel }, duration: '1h', note: 'Upgrade' });
  expect(await latest('change')).toEqual({ silence: [id], channel });
  for (const name of ['Org1MSP', 'Org2MSP']) {
    await post('register', { items: [{ kind: 'organization', name }] });
    expect(await latest('change')).toEqual({ organization: [name] });
  }
});

it.each([
  [true, 'contents_viewed'],
  [false, 'refused'],
])('records the tool and the table of an assistant whose right to contents is %s', async (contents, action) => {
  const { token } = await rulesOn(file).tokens.add(ROOT, 'ann', { ...TOKEN, contents });
  await using client = await mcpOverHttp(`${server.url}/mcp`, { authorization: `Bearer ${token}` });
  await callTool(client, 'query_tables', { question: QUESTION });
  expect(await latest(action)).toEqual({ ...OF_QUESTION, tool: ['query_tables'] });
});

const read = async (who: BrowserSession, path: string) => (await who.get(path)).text();

it('shows the name of a table only to an administrator with the right to see contents', async () => {
  await rulesOn(file).accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...ADMINISTRATOR, contents: false });
  const ben = new BrowserSession(server.url);
  await ben.send('POST', 'session', { name: 'ben', password: PASSWORD });
  const question = { from: { chaincode: 'app', of: 'records', name: 'Überweisung/"x"' } };
  await post('saved-questions', { question });
  await post('saved-questions', { question });
  for (const path of ['audit-trail', 'audit-trail.csv']) {
    expect(await read(ann, path)).toContain('records/Überweisung/');
    expect(await read(ben, path)).toContain('records/(hidden)');
    expect(await read(ben, path)).not.toMatch(/berweisung|Transfer/);
  }
  const lines = await read(ben, 'audit-trail.ndjson');
  expect(lines).not.toMatch(/berweisung|Transfer/);
  // Equal texts would let Ben confirm a guess with a request of his own.
  const sealed = lines.match(/"(?:records|events)\/[\w-]+"/g) ?? [];
  expect(sealed.length).toBeGreaterThan(1);
  expect(new Set(sealed).size).toBe(sealed.length);
});
