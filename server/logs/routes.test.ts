import { join } from 'node:path';
import { pino } from 'pino';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { LineKeeper } from '#collector/lines/lineKeeper.ts';
import { peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { AuditTrailPage } from '../access/routes/auditTrail.ts';
import { everybody } from '../http/principal.ts';
import { listLogLines } from './routes.ts';
import { LogPage } from './schemas.ts';

const TX = txIdOf('5ea1');
const NODE = 'peer0.org1.example.com';
const CALL = { channel: 'trade', tx_id: TX, chaincode: 'basic', node: NODE, receiver: peer(NODE) };
const RECORDS = [
  record({ ...CALL, ms: 0, point: 'endorse.request' }),
  record({ ...CALL, ms: 50, point: 'endorse.response', status: 200 }),
];
const AT = Date.parse(RECORDS[0]!.record['@timestamp']);
const NAMING = `finished txID=${TX.slice(0, 8)}`;
const PASSED_ON = 'INFO [peer.chaincode.dev-other] func2 -> passed on';
const PASSWORD = 'kiwi garden lamp';

const folder = temporaryFolder();
const rawLogs = { path: join(folder.path, 'lines'), ignoresMasks: false };
let server: TestServer;
/** An administrator without the right to read raw logs, and a reader with that right. */
let ann: BrowserSession;
let ben: BrowserSession;

beforeAll(async () => {
  const keeper = new LineKeeper({ ...rawLogs, maxBytes: 1e6 }, { logger: pino({ level: 'silent' }), clock: Date.now });
  const node = keeper.open({ name: 'file', kind: 'node' });
  const chaincode = keeper.open({ name: 'dev-basic', kind: 'chaincode', chaincode: 'basic_1', peer: NODE });
  node.line(PASSED_ON, AT + 30);
  node.rename(NODE);
  node.line(NAMING, AT + 50);
  chaincode.line('before', AT - 5000);
  chaincode.line('\u001B[31mduring\u001B[0m', AT + 20);
  chaincode.line('after', AT + 5000);
  keeper.open({ name: 'couchdb0', kind: 'couchdb' }).line(`hash ff${TX.slice(0, 8)}`, AT + 10);
  keeper.open({ name: 'couchdb1', kind: 'couchdb' }).line(`a month later ${NAMING}`, AT + 30 * 86_400_000);
  keeper.close();
  server = await testServer(
    { rawLogs, access: { file: join(folder.path, 'accounts.db'), signIn: 'required' } },
    RECORDS,
  );
  [ann, ben] = [new BrowserSession(server.url), new BrowserSession(server.url)];
  await ann.send('POST', 'first-account', {
    code: server.firstAccountUrl?.split('=')[1],
    name: 'ann',
    password: PASSWORD,
  });
  await ann.send('POST', 'accounts', { name: 'ben', password: PASSWORD, role: 'reader', rawLogs: true });
  await ben.send('POST', 'session', { name: 'ben', password: PASSWORD });
});
afterAll(async () => {
  await server.stop();
  folder.remove();
});

const linesOf = async (query: string) => (await expectAnswer(await ben.get(`/api/v1/logs?${query}`), LogPage)).items;

it('merges the logs of all sources from the start of a transaction, and links only the line that contains its ID', async () => {
  expect((await linesOf(`txId=${TX}&direction=later`)).map(({ kind, tie }) => `${kind} ${tie}`)).toEqual([
    'couchdb time',
    'chaincode time',
    'chaincode time',
    'node id',
    'chaincode time',
    'couchdb time',
  ]);
});

it('lists the nodes again only after the network has changed', async () => {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  const nodes = vi.spyOn(store, 'nodes');
  const request = {
    query: { direction: 'earlier', limit: 1 },
    principal: { rawLogs: true },
    request: { res: { locals: {} } },
  };
  const page = () => listLogLines.handle(request as never, { store, access: null, options: { rawLogs } });
  await page();
  await page();
  expect(nodes).toHaveBeenCalledTimes(1);
  await store.append([record({ point: 'node.start', node: 'another', sender: peer('another') })]);
  await page();
  expect(nodes).toHaveBeenCalledTimes(2);
});

it.each([
  [`txId=${TX}`, ['before']],
  [`txId=${TX}&only=chaincode`, []],
  [`txId=${TX}&only=chaincode&direction=later`, ['during', PASSED_ON]],
  [`txId=${TX}&only=id&direction=later`, [NAMING]],
  ['search=DURING', ['during']],
  ['node=nobody', []],
])('selects lines by %s', async (query, texts) => {
  expect((await linesOf(query)).map(({ text }) => text)).toEqual(texts);
});

it('finds a peer by its listed ID, including its chaincode containers and the lines written before it logged its name', async () => {
  const [node] = await server.store.nodes();
  expect((await linesOf(`node=${node!.id}`)).map(({ text }) => text)).toEqual([
    'before',
    'during',
    PASSED_ON,
    NAMING,
    'after',
  ]);
});

it('records a search in the audit trail without its text', async () => {
  await linesOf('search=sought');
  const trail = await expectAnswer(await ann.get('/api/v1/audit-trail?action=logs_viewed'), AuditTrailPage);
  expect(trail.items[0]).toMatchObject({ by: 'ben', detail: '{"search":"(omitted)"}' });
  expect(JSON.stringify(server.log)).not.toContain('sought');
});

it('refuses raw logs to an administrator without the right, and refuses to grant the right to a limited account', async () => {
  expect(await (await ann.get('/api/v1/logs')).json()).toMatchObject({ status: 403, code: 'forbidden' });
  const eve = { name: 'eve', password: PASSWORD, role: 'reader', channels: ['trade'], rawLogs: true };
  await expectProblem(await ann.send('POST', 'accounts', eve), 400, 'invalid_request');
});

it.each([
  ['a limited user whom a provider gives the right', () => ({ name: 'eve', rawLogs: true, networks: [null] })],
  ['everybody on a public address without sign-in', () => everybody(false)],
])('refuses %s', async (_, authorize) => {
  const other = await testServer({ rawLogs, authorize }, []);
  onTestFinished(() => other.stop());
  expect(await (await other.get('/api/v1/logs')).json()).toMatchObject({ status: 403, code: 'forbidden' });
});

// This test takes the right away from Ben, so it comes last.
it('lets a token read raw logs only if it was given the right, and only as long as its account has the right', async () => {
  const tokens: Record<string, string>[] = [];
  for (const isGiven of [false, true]) {
    const added = await ben.send('POST', 'tokens', { label: 'script', scope: 'read', rawLogs: isGiven });
    tokens.push({ Authorization: `Bearer ${((await added.json()) as { token: string }).token}` });
  }
  const statuses = () => Promise.all(tokens.map(async (token) => (await server.get('/api/v1/logs', token)).status));
  expect(await statuses()).toEqual([403, 200]);
  await ann.send('PUT', 'accounts/ben', {
    role: 'reader',
    organizations: null,
    channels: null,
    networks: null,
    isDisabled: false,
  });
  expect(await statuses()).toEqual([403, 403]);
});
