import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { gunzipSync } from 'node:zlib';
import pino from 'pino';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { ACCOUNTS_FORMAT, AccountsFile } from '#server/access/accountsFile.ts';
import {
  ADMINISTRATOR,
  EVENT,
  PASSWORD,
  READER,
  ROOT,
  rulesOn,
  TOKEN,
} from '#server/access/accountsStore.compliance.ts';
import type { ClusterOptions } from '#server/access/elasticsearch/locatedAccounts.ts';
import { moveAccounts } from '#server/access/elasticsearch/moveAccounts.ts';
import { startServer } from '#server/httpServer.ts';
import { Database } from '#store/sqlite/database/database.ts';
import { migrate } from '#store/sqlite/database/fileFormat.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { BrowserSession } from '../kit/server/browserSession.ts';
import { testServer } from '../kit/server/runningServer.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { behindProxy, clusterAccounts, indexUrl, PATIENT } from './clusterAccounts.ts';
import { newPlace } from './freshStore.ts';

const folder = temporaryFolder();
afterAll(folder.remove);
let files = 0;
const newPath = () => join(folder.path, `${files++}.db`);
const ignore = () => {};

function open(path: string) {
  const file = new AccountsFile(path);
  onTestFinished(() => file.close());
  return rulesOn(file);
}

async function fileWithBen() {
  const path = newPath();
  const rules = open(path);
  await rules.accounts.add(ROOT, { name: 'ann', password: PASSWORD, ...ADMINISTRATOR });
  await rules.accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...READER });
  const bearer = { authorization: `Bearer ${(await rules.tokens.add(ROOT, 'ben', TOKEN)).token}` };
  return { path, bearer, ...rules };
}

async function serve(file: string, url: string, whileEmpty: ClusterOptions['whileEmpty'] = 'existing file') {
  const server = await testServer({ access: { file, cluster: { url, access: PATIENT, whileEmpty } } });
  onTestFinished(() => server.stop());
  return {
    ...server,
    statusOf: async (headers: Record<string, string>) => (await server.get('/api/v1/traces', headers)).status,
  };
}

test.for([1, 2, 3])('moves the passwords, tokens, sessions and the chain of a file of format %i', async (format) => {
  const path = newPath();
  writeFileSync(path, gunzipSync(readFileSync(vectorPath('stores/accounts-1.db.gz'))));
  {
    using db = new Database(path);
    migrate(db, { ...ACCOUNTS_FORMAT, migrations: ACCOUNTS_FORMAT.migrations.slice(0, format) });
  }
  const chain = await open(path).trail.check();
  const { url } = newPlace();
  await moveAccounts(path, clusterAccounts(url), ignore);
  const { accounts, sessions, tokens, trail } = rulesOn(clusterAccounts(url), () => Date.UTC(2026, 4, 1, 12));
  expect(await trail.check()).toEqual({ ...chain, entries: 5, brokenAt: null });
  expect(await accounts.verifyPassword('ben', 'seven quiet otters')).toMatchObject({ id: 2 });
  expect(tokens.find('ftl_UqYmne5szwKpbjTiU8J-99nqA4E2wvLdaLQSD2cOkeE')?.principal).toEqual({
    accountId: '3ceb6e48ffbf5b53ba8672786174adc2',
    hadNameAt: expect.any(Function),
    name: 'ann',
    role: 'administrator',
  });
  expect(sessions.find('rJ-EMSSYWviUYGGLzno5RT7-3cBbxDrLfVST2MwBGk0')?.rights.organizations).toEqual(['Org1MSP']);
  expect((await tokens.add(ROOT, 'ann', TOKEN)).id).toBe(2);
  expect(await trail.check()).toMatchObject({ entries: 6, brokenAt: null });
  using kept = new DatabaseSync(`${path}.moved`);
  expect([existsSync(path), kept.prepare('PRAGMA user_version').get()]).toEqual([false, { user_version: format }]);
});

test('keeps using a file and says how to move it, and switches without a sign-out when `ftl user move` has run', async () => {
  const { path, bearer } = await fileWithBen();
  const { url } = newPlace();
  const server = await serve(path, url);
  const ann = new BrowserSession(server.url);
  await ann.send('POST', 'session', { name: 'ann', password: PASSWORD });
  const health = async () => (await ann.get('/healthz')).text();
  expect([await health(), JSON.stringify(server.log)]).toEqual(Array(2).fill(expect.stringContaining('ftl user move')));
  const move = () => runFtl(['user', 'move', '--store', url, '--accounts', path]);
  expect(await move()).toMatchObject({
    status: 0,
    stdout: `${url} has 2 accounts.\n`,
    stderr: expect.stringContaining(`Moved ${path}`),
  });
  expect(await move()).toMatchObject({ status: 0, stdout: `${url} has 2 accounts.\n`, stderr: '' });
  await expect.poll(health).not.toContain('failed_checks');
  const other = await serve(newPath(), url);
  expect([await other.statusOf({ cookie: ann.cookie }), await other.statusOf(bearer)]).toEqual([200, 200]);
  await ann.send('PUT', 'accounts/ben', { ...READER, isDisabled: true });
  await expect.poll(() => other.statusOf(bearer)).toBe(401);
});

test('repeats a move that was interrupted after any write, although the file has changed since', async () => {
  const { path, trail } = await fileWithBen();
  await trail.record(1, ...Array.from({ length: 1100 }, () => EVENT));
  const place = newPlace();
  const { proxy, url } = await behindProxy(place);
  const direct = rulesOn(clusterAccounts(place.url));
  // The writes are two pages of entries, the rows, and the head.
  for (let allowed = 1; allowed <= 4; allowed++) {
    await direct.store.refresh();
    expect(direct.store.id()).toBeNull();
    await trail.record(2, EVENT);
    let writes = 0;
    proxy.disturb((request) =>
      writes >= allowed ? 'disconnect' : (/_bulk|^PUT .*head/.test(request) && writes++, null),
    );
    await expect(moveAccounts(path, clusterAccounts(url, { ...PATIENT, retryMs: 0 }), ignore)).rejects.toThrow(
      'no connection',
    );
  }
  const chain = await trail.check();
  await moveAccounts(path, clusterAccounts(place.url), ignore);
  expect([await direct.trail.check(), existsSync(path)]).toEqual([chain, false]);
  await direct.store.tidy();
  expect(await (await fetch(`${indexUrl(place)}/_count?q=kind:entry`)).json()).toMatchObject({
    count: chain!.entries - 1,
  });
});

test('sets an older copy of the file aside, without enabling an account that was disabled since', async () => {
  const { path, bearer, accounts } = await fileWithBen();
  const copy = newPath();
  copyFileSync(path, copy);
  await accounts.change(ROOT, 'ben', { ...READER, isDisabled: true });
  const { url } = newPlace();
  const servers = [await serve(path, url, 'move'), await serve(copy, url)];
  expect(await Promise.all(servers.map((server) => server.statusOf(bearer)))).toEqual([401, 401]);
  expect([path, copy, `${copy}.moved`].map((one) => existsSync(one))).toEqual([false, false, true]);
});

test('neither merges nor serves a file that has diverged from the moved one', async () => {
  const { path, bearer } = await fileWithBen();
  const copy = newPath();
  copyFileSync(path, copy);
  await open(copy).accounts.add(ROOT, { name: 'eve', password: PASSWORD, ...READER });
  const { url } = newPlace();
  const running = await serve(copy, url);
  expect(await running.statusOf(bearer)).toBe(200);
  await moveAccounts(path, clusterAccounts(url), ignore);
  await expect.poll(() => running.statusOf(bearer)).toBe(503);
  expect((await fetch(`${running.url}/readyz`)).status).toBe(503);
  await expect(serve(copy, url, 'move')).rejects.toThrow('FTL does not merge them');
  const list = (...args: string[]) => runFtl(['user', 'list', '--store', url, '--accounts', copy, ...args]);
  expect(await list()).toMatchObject({ status: 1, stderr: expect.stringContaining('FTL does not merge them') });
  expect((await list('--accounts-in', 'file')).stdout).toContain('eve');
});

test('creates no first account in the cluster while a server of the store has its accounts in a file', async () => {
  const { path } = await fileWithBen();
  const place = newPlace();
  const access = { file: path, cluster: { url: place.url, access: PATIENT, whileEmpty: 'existing file' } } as const;
  const modules = { store: await place.open(), logger: pino({ level: 'silent' }) };
  await (await startServer({ port: 0, version: '1', access }, modules)).close();
  using elsewhere = temporaryFolder();
  const add = (...args: string[]) =>
    runFtl(['user', 'add', 'eve', '--store', place.url, ...args], { cwd: elsewhere.path, input: PASSWORD });
  expect((await add()).stderr).toContain('first run `ftl user move` there');
  expect((await fetch(indexUrl(place))).status).toBe(404);
  expect((await add('--accounts-in', 'elasticsearch')).status).toBe(0);
});

test('restores a backup into a cluster that has lost its accounts, while a server runs', async () => {
  const { path, bearer } = await fileWithBen();
  const place = newPlace();
  const server = await serve(path, place.url, 'move');
  const backup = newPath();
  expect((await runFtl(['user', 'backup', backup, '--store', place.url])).status).toBe(0);
  await fetch(indexUrl(place), { method: 'DELETE' });
  await expect.poll(() => server.statusOf(bearer)).toBe(503);
  expect((await runFtl(['user', 'move', '--accounts', backup, '--store', place.url])).status).toBe(0);
  await expect.poll(() => server.statusOf(bearer)).toBe(200);
  expect(
    (await new BrowserSession(server.url).send('POST', 'session', { name: 'ann', password: PASSWORD })).status,
  ).toBe(200);
});

test('lets commands use an existing file while the cluster is unreachable, but creates none', async () => {
  const { path } = await fileWithBen();
  const { proxy, url } = await behindProxy(newPlace());
  proxy.disturb(() => 'disconnect');
  const [listed, added] = await Promise.all([
    runFtl(['user', 'list', '--store', url, '--accounts', path]),
    runFtl(['user', 'add', 'ann', '--store', url], { cwd: folder.path, input: PASSWORD }),
  ]);
  expect(listed).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('ben'),
    stderr: expect.stringContaining('no connection'),
  });
  expect([added.status, existsSync(join(folder.path, 'ftl-data'))]).toEqual([1, false]);
});
