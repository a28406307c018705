import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { OpenIdProvider } from '#base/settings/openIdProvider.ts';
import type { AccessOptions } from '#server/access/access.ts';
import { ADMINISTRATOR, PASSWORD, READER, ROOT, rulesOn, TOKEN } from '#server/access/accountsStore.compliance.ts';
import type { ServerOptions } from '#server/options.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { expectProblem } from '../kit/server/answers.ts';
import { BrowserSession } from '../kit/server/browserSession.ts';
import { CookieBrowser } from '../kit/server/cookieBrowser.ts';
import { openIdServer } from '../kit/server/openIdServer.ts';
import { type TestServer, testServer } from '../kit/server/runningServer.ts';
import { COMPLETE } from '../kit/server/sampleRecords.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { behindProxy, clusterAccounts, indexUrl, PATIENT } from './clusterAccounts.ts';
import { newPlace } from './freshStore.ts';

const TRACES = '/api/v1/traces';
const ANN = { name: 'ann', password: PASSWORD };

/** Its records are in memory, so that only the accounts depend on the cluster. */
async function serve(url: string, access: Partial<AccessOptions> = {}, options: Partial<ServerOptions> = {}) {
  const folder = temporaryFolder();
  const cluster = { url, access: PATIENT, whileEmpty: 'existing file' } as const;
  const server = await testServer({
    ...options,
    access: { file: join(folder.path, 'accounts.db'), cluster, ...access },
  });
  onTestFinished(async () => {
    await server.stop();
    folder.remove();
  });
  return server;
}

async function withAnn() {
  const place = newPlace();
  const rules = rulesOn(clusterAccounts(place.url));
  await rules.accounts.add(ROOT, { ...ANN, ...ADMINISTRATOR, contents: true });
  return { place, ...rules };
}

async function signIn({ url }: Pick<TestServer, 'url'>, name = 'ann'): Promise<{ cookie: string }> {
  const browser = new BrowserSession(url);
  expect((await browser.send('POST', 'session', { ...ANN, name })).status).toBe(200);
  return { cookie: browser.cookie };
}

const statusOf = async (server: TestServer, headers: Record<string, string>, path = TRACES) =>
  (await server.get(path, headers)).status;

test('shares an account of `ftl user add` between two `ftl serve` in other folders, without any option', async () => {
  using folder = temporaryFolder();
  const store = ['--store', newPlace().url];
  const added = await runFtl(['user', 'add', 'ann', ...store], { cwd: folder.path, input: PASSWORD });
  expect(added.stdout, added.stderr).toContain(`Added ann (administrator) to ${store[1]}.`);
  const servers = ['first', 'second'].map((name) => {
    mkdirSync(join(folder.path, name));
    return spawnServing(['serve', ...store], { cwd: join(folder.path, name) });
  });
  try {
    const [first, second] = await Promise.all(servers.map(({ url }) => url));
    const headers = await signIn({ url: first! });
    expect([(await fetch(second + TRACES)).status, (await fetch(second + TRACES, { headers })).status]).toEqual([
      401, 200,
    ]);
  } finally {
    await Promise.all(servers.map((server) => server.end()));
  }
  const verified = await runFtl(['audit-trail', 'verify', ...store], { cwd: folder.path });
  expect(verified.stdout).toContain('Consistent: 2 entries');
  expect(['', 'first', 'second'].filter((name) => existsSync(join(folder.path, name, 'ftl-data/accounts.db')))).toEqual(
    [],
  );
});

test('accepts a new session or token at the other server at once, and ends them and their streams when the account is disabled', async () => {
  const { place, accounts, tokens } = await withAnn();
  const [one, other] = [await serve(place.url), await serve(place.url)];
  await accounts.add(ROOT, { name: 'ben', password: PASSWORD, ...READER });
  const session = await signIn(one, 'ben');
  expect(await statusOf(other, session)).toBe(200);
  const bearer = { authorization: `Bearer ${(await tokens.add(ROOT, 'ben', TOKEN)).token}` };
  expect(await statusOf(other, bearer)).toBe(200);
  const stream = (await other.get('/api/v1/live', session)).text().catch(() => 'cut off');
  const disabled = await new BrowserSession(one.url).send(
    'PUT',
    'accounts/ben',
    { ...READER, isDisabled: true },
    await signIn(one),
  );
  expect([disabled.status, await statusOf(one, bearer)]).toEqual([200, 401]);
  await expect.poll(async () => [await statusOf(other, session), await statusOf(other, bearer)]).toEqual([401, 401]);
  expect(await stream).toBe('cut off');
});

test('counts wrong passwords across servers, also in parallel', async () => {
  const { place } = await withAnn();
  const now = Date.now();
  const servers = [await serve(place.url, { now: () => now }), await serve(place.url, { now: () => now })];
  const guesses = Array.from({ length: 14 }, async (_, at) => {
    const answer = await new BrowserSession(servers[at % 2]!.url).send('POST', 'session', { ...ANN, password: 'x' });
    return answer.status;
  });
  expect((await Promise.all(guesses)).toSorted((a, b) => a - b)).toEqual([
    ...Array(5).fill(401),
    ...Array(9).fill(429),
  ]);
});

const create = async (at: TestServer, code?: string) =>
  (await new BrowserSession(at.url).send('POST', 'first-account', { ...ANN, code })).status;

test("accepts one server's link for the first account at the other, once", async () => {
  const { url } = newPlace();
  const [one, other] = [await serve(url, { signIn: 'required' }), await serve(url, { signIn: 'required' })];
  const [ofOne, ofOther] = [one, other].map(({ firstAccountUrl }) => firstAccountUrl?.split('=')[1]);
  expect([await create(other, 'wrong'), await create(other, ofOne), await create(one, ofOther)]).toEqual([
    403, 200, 403,
  ]);
});

test('finishes an OpenID sign-in at the other server, and signs out of the provider from the first', async () => {
  const { url } = newPlace();
  const provider = await openIdServer({ ann: { preferred_username: 'ann' } });
  onTestFinished(() => provider.stop());
  const company: OpenIdProvider = {
    name: 'company',
    title: 'Example Inc.',
    issuer: provider.issuer,
    clientId: 'ftl',
    clientSecret: 'a secret of both',
    scopes: ['openid', 'profile'],
    nameClaim: null,
    rights: [{ claim: null, value: null, role: 'reader', organizations: null, channels: null, networks: null }],
    sessionMs: 3_600_000,
    endsProviderSession: true,
  };
  const other = await serve(url, {}, { openid: [company] });
  provider.start({ id: 'ftl', secret: company.clientSecret!, ftl: other.url });
  provider.person = 'ann';
  const one = await serve(url, {}, { openid: [company], publicUrl: other.url });
  const browser = new CookieBrowser();
  await browser.open(`${one.url}/sign-in/openid/company?returnTo=/search`);
  expect(browser.address).toBe(`${other.url}/search`);
  expect((await browser.open(one.url + TRACES)).status).toBe(200);
  const signedOut = await browser.open(`${one.url}/api/v1/session`, { method: 'DELETE' });
  expect(await signedOut.json()).toMatchObject({ continueAt: expect.stringContaining('id_token_hint=') });
});

test.for(['hang', 'disconnect'] as const)(
  'answers 503 without a sign-out while requests to the cluster %s',
  async (fault) => {
    const { place } = await withAnn();
    const { proxy, url } = await behindProxy(place);
    const server = await serve(url, {
      cluster: { url, access: { retryMs: 0, requestTimeoutMs: 2000 }, whileEmpty: 'existing file' },
    });
    const session = await signIn(server);
    const stream = (await server.get('/api/v1/live', session)).text().catch(() => 'cut off');
    proxy.disturb(() => fault);
    await expect.poll(() => statusOf(server, session)).toBe(503);
    const signingIn = new BrowserSession(server.url).send('POST', 'session', ANN);
    for (const answer of await Promise.all([
      server.get(TRACES, session),
      server.get('/api/v1/session', session),
      signingIn,
    ])) {
      expect(answer.headers.getSetCookie()).toEqual([]);
      await expectProblem(answer, 503, 'accounts_unavailable');
    }
    const probes = await Promise.all(['/livez', '/healthz'].map((path) => statusOf(server, session, path)));
    expect([await statusOf(server, {}), ...probes, await stream]).toEqual([401, 200, 503, 'cut off']);
    proxy.disturb(() => null);
    await expect.poll(() => statusOf(server, session)).toBe(200);
  },
);

test('has saved the entry of a change, a refusal or an export when its answer begins, and refuses an export that it cannot record', async () => {
  const { place, trail } = await withAnn();
  const server = await serve(place.url);
  const session = await signIn(server);
  const latest = async () => (await trail.list({ limit: 1 }))[0]?.action;
  const subject = { type: 'identity', id: 'Org1MSP/peer0.org1.example.com' };
  await new BrowserSession(server.url).send('POST', 'follow-ups', { subject, note: 'why?' }, session);
  expect(await latest()).toBe('change');
  await server.get(TRACES, { authorization: 'Bearer ftl_wrong' });
  expect(await latest()).toBe('refused');
  const exports = ['traces.csv', `traces/${COMPLETE}?records=true`, 'report.html', 'audit-trail.ndjson'];
  const block = (isBlocked: boolean) =>
    fetch(`${indexUrl(place)}/_settings`, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ 'blocks.write': isBlocked }),
    });
  await block(true);
  for (const path of exports) {
    const answer = await server.get(`/api/v1/${path}`, session);
    expect([path, answer.headers.get('content-disposition')]).toEqual([path, null]);
    await expectProblem(answer, 503, 'audit_trail_unavailable');
  }
  expect([await statusOf(server, session), await statusOf(server, {}, '/healthz')]).toEqual([200, 503]);
  await block(false);
  await expect.poll(() => statusOf(server, {}, '/healthz')).toBe(200);
  for (const path of exports) {
    const answer = await server.get(`/api/v1/${path}`, session);
    expect(await trail.list({ actions: ['export'], limit: 1 })).toMatchObject([
      { subject: `GET /api/v1/${path.split('?')[0]}` },
    ]);
    expect([answer.status, (await answer.text()).length > 100]).toEqual([200, true]);
  }
});

test('lets nobody in after the index was closed or deleted, and does not create it again', async () => {
  const { place } = await withAnn();
  const server = await serve(place.url);
  const session = await signIn(server);
  await fetch(`${indexUrl(place)}/_close`, { method: 'POST' });
  await expect(clusterAccounts(place.url).refresh()).rejects.toThrow('index_closed_exception');
  await fetch(indexUrl(place), { method: 'DELETE' });
  await expect.poll(() => statusOf(server, session)).toBe(503);
  await expectProblem(await new BrowserSession(server.url).send('POST', 'session', ANN), 503, 'accounts_unavailable');
  expect([await statusOf(server, {}), (await fetch(indexUrl(place))).status]).toEqual([401, 404]);
});

test('closes an open server when an account is added to the cluster or to its file', async () => {
  const [inCluster, inFile] = [newPlace(), newPlace()];
  using folder = temporaryFolder();
  const file = join(folder.path, 'accounts.db');
  const servers = [await serve(inCluster.url), await serve(inFile.url, { file })];
  const statuses = () => Promise.all(servers.map((server) => statusOf(server, {})));
  expect(await statuses()).toEqual([200, 200]);
  await rulesOn(clusterAccounts(inCluster.url)).accounts.add(ROOT, { ...ANN, ...ADMINISTRATOR });
  await runFtl(['user', 'add', 'ann', '--accounts', file], { input: PASSWORD });
  await expect.poll(statuses).toEqual([401, 401]);
  await Promise.all(servers.map((server) => signIn(server)));
});
