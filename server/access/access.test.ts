import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HOUR_MS } from '#base/timeUnits.ts';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { EventReader } from '#test/kit/server/eventStream.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { methodOf } from '../http/operation.ts';
import { OPERATIONS } from '../operations.ts';
import { Session, SignedOut, Token, UserAccount } from './schemas.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

const PASSWORD = 'kiwi garden lamp';
const OTHER_PASSWORD = 'seven quiet otters';
const TRACES = '/api/v1/traces';

let server: TestServer;
let now = Date.parse('2026-11-21T08:00:00Z');
let ann: BrowserSession;
const browser = (): BrowserSession => new BrowserSession(server.url);
const signedIn = async (name: string, password = PASSWORD): Promise<BrowserSession> => {
  const session = browser();
  await expectAnswer(await session.send('POST', 'session', { name, password }), Session);
  return session;
};
const readToEnd = async (stream: EventReader): Promise<void> => {
  while ((await stream.nextBlock()) !== null) {}
};
const newToken = async (scope: string, session = ann) => {
  const response = await session.send('POST', 'tokens', { label: scope, scope, days: 30 });
  const { token, ...rest } = (await response.json()) as { token: string };
  return { bearer: { authorization: `Bearer ${token}` }, ...Token.parse(rest) };
};
const guess = (password: string) => browser().send('POST', 'session', { name: 'nobody', password });
const READER = { role: 'reader', organizations: null, channels: null, networks: null, isDisabled: false };

beforeAll(async () => {
  const metricsTokenFile = join(folder.path, 'metrics-token');
  writeFileSync(metricsTokenFile, 'prometheus-0123456789\n');
  const access = {
    file: join(folder.path, 'accounts.db'),
    signIn: 'required',
    metricsTokenFile,
    streamCheckMs: 50,
    now: () => now,
  } as const;
  server = await testServer({ access });
  ann = browser();
});
afterAll(() => server.stop());

it('creates the first administrator once, with the code from the link printed at startup', async () => {
  expect(server.firstAccountUrl).toContain('/sign-in#first-account=');
  const code = server.firstAccountUrl?.split('=')[1] ?? '';
  const refused = await server.get(TRACES);
  expect(refused.headers.get('www-authenticate')).toMatch(/^Bearer/);
  await expectProblem(refused, 401, 'unauthenticated');
  const before = await expectAnswer(await ann.get('session'), Session);
  expect(before).toMatchObject({ name: null, role: null, signIn: { isRequired: true, isFirstAccountMissing: true } });
  const account = { code, name: 'Ann', password: PASSWORD };
  await expectProblem(await ann.send('POST', 'first-account', { ...account, code: 'x' }), 403, 'forbidden');
  const weak = await ann.send('POST', 'first-account', { ...account, password: 'Password1234' });
  expect((await expectProblem(weak, 400, 'invalid_request')).detail).toContain('easy to guess');
  const response = await ann.send('POST', 'first-account', account);
  expect(response.headers.getSetCookie()[0]).toMatch(/^ftl-[\da-f]{8}=.*HttpOnly; SameSite=Lax$/);
  expect(await expectAnswer(response, Session)).toMatchObject({ name: 'Ann', role: 'administrator', via: 'password' });
  await expectProblem(await ann.send('POST', 'first-account', account), 403, 'forbidden');
  expect((await ann.get(TRACES)).status).toBe(200);
});

it('serves only the sign-in page, the API docs and the health check without sign-in', async () => {
  for (const path of ['/', '/sign-in', '/api/docs', '/api/v1/openapi.json', '/api/v1/session']) {
    // 503: this server has no page.
    expect([path, [200, 503].includes((await server.get(path)).status)]).toEqual([path, true]);
  }
  expect(await (await server.get('/healthz')).json()).toMatchObject({ status: 'OK', backlog: null });
  expect(await (await server.get('/readyz')).json()).toEqual({ status: 'OK' });
  for (const path of [
    '/version',
    '/metrics',
    '/metrics/',
    '/api/v1/live',
    '/api/nothing',
    '/networks/x/api/v1/traces',
  ]) {
    await expectProblem(await server.get(path), 401, 'unauthenticated');
  }
  expect((await ann.get('/version')).status).toBe(200);
});

it('answers without sign-in exactly the operations that the manual lists as public', async () => {
  const manual = readFileSync(new URL('../../docs/operate/security.md', import.meta.url), 'utf8');
  const answered: string[] = [];
  for (const operation of OPERATIONS) {
    const method = methodOf(operation).toUpperCase();
    const { status } = await fetch(server.url + operation.path.replaceAll(/[{}]/g, ''), { method });
    answered.push(...(status === 401 ? [] : [`${method} ${operation.path}`]));
  }
  expect(answered).toEqual(manual.match(/(?<=^\| `)[A-Z]+ \/[^`]*/gm));
});

it('refuses every non-public operation without sign-in, in any spelling of its path', async () => {
  const answered: string[] = [];
  const closed = OPERATIONS.filter(({ isPublic }) => isPublic !== true);
  for (const operation of closed) {
    const path = operation.path.replaceAll(/[{}]/g, '');
    for (const address of [path, `${path}/`, `/networks/trade${path}`, path.replace('/a', '/%61'), `/${path}`]) {
      const { status } = await fetch(server.url + address, { method: methodOf(operation).toUpperCase() });
      // Other spellings are treated as paths of web pages, which this server does not serve.
      if (address.startsWith(path) ? status !== 401 : status < 400) {
        answered.push(`${status} ${address}`);
      }
    }
  }
  expect(closed.length).toBeGreaterThan(50);
  expect(answered).toEqual([]);
});

describe('sessions', () => {
  it('expires a session after 12 hours without use', async () => {
    const session = await signedIn('ANN');
    now += 11 * HOUR_MS;
    expect((await session.get(TRACES)).status).toBe(200);
    now += 11 * HOUR_MS;
    expect((await session.get(TRACES)).status).toBe(200);
    now += 12 * HOUR_MS;
    await expectProblem(await session.get(TRACES), 401, 'unauthenticated');
    ann = await signedIn('Ann');
  });

  it('ends the session and its streams when the account is disabled', async () => {
    const account = { name: 'ben', password: PASSWORD, role: 'operator', organizations: ['Org1MSP'], networks: [null] };
    await expectAnswer(await ann.send('POST', 'accounts', account), UserAccount);
    const ben = await signedIn('ben');
    const session = await expectAnswer(await ben.get('session'), Session);
    expect(session).toMatchObject({ name: 'ben', role: 'operator', organizations: ['Org1MSP'], networks: [null] });
    await expectProblem(await ben.get('accounts'), 403, 'forbidden');
    const stream = await EventReader.open(`${server.url}/api/v1/live`, { cookie: ben.cookie });
    expect(stream.response.status).toBe(200);
    await expectAnswer(await ann.send('PUT', 'accounts/ben', { ...READER, isDisabled: true }), UserAccount);
    await expectProblem(await ben.get(TRACES), 401, 'unauthenticated');
    await expectProblem(await ben.send('POST', 'session', { name: 'ben', password: PASSWORD }), 401, 'wrong_password');
    // The server aborts the connection.
    await expect(readToEnd(stream)).rejects.toThrow('terminated');
    await expectAnswer(await ann.send('PUT', 'accounts/ben', READER), UserAccount);
  });

  it('ends the other sessions of an account when its password changes', async () => {
    const [one, other] = [await signedIn('ben'), await signedIn('ben')];
    const wrong = await one.send('PUT', 'session/password', { current: 'x', password: OTHER_PASSWORD });
    await expectProblem(wrong, 401, 'wrong_password');
    const change = { current: PASSWORD, password: OTHER_PASSWORD };
    await expectAnswer(await one.send('PUT', 'session/password', change), Session);
    expect((await one.get(TRACES)).status).toBe(200);
    await expectProblem(await other.get(TRACES), 401, 'unauthenticated');
    await expectAnswer(await one.send('DELETE', 'session'), SignedOut);
    await expectProblem(await one.get(TRACES), 401, 'unauthenticated');
  });

  it('sets a Secure cookie when the browser uses TLS', async () => {
    const body = { name: 'ben', password: OTHER_PASSWORD };
    const response = await browser().send('POST', 'session', body, { 'x-forwarded-proto': 'https' });
    expect(response.headers.getSetCookie()[0]).toMatch(
      /^__Host-ftl-[\da-f]{8}=.*Path=\/;.*HttpOnly; Secure; SameSite=Lax$/,
    );
  });
});

describe('API tokens', () => {
  it('limits a token to its scope, and rejects it once it has expired or is revoked', async () => {
    const [read, metrics] = [await newToken('read'), await newToken('metrics')];
    expect((await server.get(TRACES, read.bearer)).status).toBe(200);
    await expectProblem(await browser().send('POST', 'follow-ups', {}, read.bearer), 403, 'forbidden');
    await expectProblem(await server.get('/metrics', read.bearer), 403, 'forbidden');
    await expectProblem(await server.get(TRACES, metrics.bearer), 403, 'forbidden');
    for (const headers of [metrics.bearer, { authorization: 'Bearer prometheus-0123456789' }]) {
      expect((await server.get('/metrics', headers)).status).toBe(200);
    }
    await expectProblem(await server.get('/metrics', { authorization: 'Bearer prometheus' }), 401, 'unauthenticated');
    rmSync(join(folder.path, 'metrics-token'));
    const lost = await server.get('/metrics', { authorization: 'Bearer prometheus-0123456789' });
    await expectProblem(lost, 401, 'unauthenticated');
    expect((await ann.send('DELETE', `tokens/${metrics.id}`)).status).toBe(200);
    await expectProblem(await server.get('/metrics', metrics.bearer), 401, 'unauthenticated');
    now += 30 * 24 * HOUR_MS;
    const { detail } = await expectProblem(await server.get(TRACES, read.bearer), 401, 'unauthenticated');
    expect(detail).toContain('expired');
    ann = await signedIn('Ann');
  });

  it('grants a token no more than its scope and the role of its account', async () => {
    const ben = await signedIn('ben', OTHER_PASSWORD);
    const { bearer } = await newToken('administer', ben);
    const { detail } = await expectProblem(await server.get('/api/v1/accounts', bearer), 403, 'forbidden');
    expect(detail).toContain('Only administrators');
    const { bearer: operate } = await newToken('operate');
    await expectProblem(await server.get('/api/v1/accounts', operate), 403, 'forbidden');
    await expectProblem(
      await browser().send('POST', 'tokens', { label: 'x', scope: 'read' }, operate),
      403,
      'forbidden',
    );
  });
});

it('lists open sessions, and lets an administrator end the sessions of another user', async () => {
  const ben = await signedIn('ben', OTHER_PASSWORD);
  const own = (await (await ben.get('sessions')).json()) as { items: { name: string }[] };
  expect(new Set(own.items.map(({ name }) => name))).toEqual(new Set(['ben']));
  await expectProblem(await ben.send('DELETE', 'sessions/Ann'), 403, 'forbidden');
  const left = (await (await ann.send('DELETE', 'sessions/BEN')).json()) as typeof own;
  expect(left.items.map(({ name }) => name)).toContain('Ann');
  expect(left.items.map(({ name }) => name)).not.toContain('ben');
  await expectProblem(await ben.get(TRACES), 401, 'unauthenticated');
  await expectProblem(await ann.send('DELETE', 'sessions/nobody'), 404, 'account_not_found');
});

it('returns 429 after five wrong passwords, and allows the next attempt after the delay', async () => {
  for (let count = 0; count < 5; count++) {
    await expectProblem(await guess('x'), 401, 'wrong_password');
  }
  const refused = await guess('x');
  expect(refused.headers.get('retry-after')).toBe('1');
  await expectProblem(refused, 429, 'too_many_attempts');
  now += 1000;
  await expectProblem(await guess('x'), 401, 'wrong_password');
  now -= 86_400_000;
  await expectProblem(await guess('x'), 401, 'wrong_password');
  now += 86_400_000;
});

it('refuses to delete or demote the last administrator, or to limit an administrator', async () => {
  const { detail } = await expectProblem(await ann.send('DELETE', 'accounts/ann'), 409, 'last_administrator');
  expect(detail).toContain('administrator first');
  await expectProblem(await ann.send('PUT', 'accounts/ann', READER), 409, 'last_administrator');
  const bound = { ...READER, role: 'administrator', channels: ['trade'] };
  await expectProblem(await ann.send('PUT', 'accounts/ben', bound), 400, 'invalid_request');
});

it('gives an account without access to the network 404 for traces, and a health status without details', async () => {
  await expectAnswer(await ann.send('PUT', 'accounts/ben', { ...READER, networks: ['trade'] }), UserAccount);
  const ben = await signedIn('ben', OTHER_PASSWORD);
  await expectProblem(await ben.get(TRACES), 404, 'network_not_found');
  const health = await ben.get('/healthz');
  expect([health.status, await health.json()]).toEqual([
    200,
    { status: 'OK', time: expect.any(String), backlog: null },
  ]);
});

it('records changes, exports and refusals in the audit trail with their user', async () => {
  await ann.get('/api/v1/traces.csv?state=invalid&text=%E2%82%AC%22');
  const subject = { type: 'identity', id: 'Org1MSP/peer0.org1.example.com' };
  const decided = await (await ann.send('POST', 'follow-ups', { subject, note: 'why?', by: 'Eve' })).json();
  expect(decided).toMatchObject({ history: [{ by: 'Ann', verified: true }] });
  const page = await (await ann.get('audit-trail?limit=1000')).json();
  const actions = (page as { items: { action: string; by: string; subject: string }[] }).items;
  expect(actions).toContainEqual(
    expect.objectContaining({
      action: 'export',
      by: 'Ann',
      subject: 'GET /api/v1/traces.csv',
      detail: 'status 200, {"state":"invalid","text":"€\\""}',
    }),
  );
  expect(actions).toContainEqual(
    expect.objectContaining({
      action: 'change',
      by: 'Ann',
      subject: 'POST /api/v1/follow-ups',
      detail: expect.stringContaining('why?'),
    }),
  );
  expect(actions).toContainEqual(
    expect.objectContaining({ action: 'refused', by: 'ben', subject: 'GET /api/v1/accounts' }),
  );
  expect(actions).toContainEqual(
    expect.objectContaining({ action: 'sign_in_failed', subject: null, detail: 'unknown name' }),
  );
  const first = (await (await ann.get('audit-trail?action=account_added&limit=1')).json()) as {
    items: object[];
    next: string;
  };
  expect(first).toMatchObject({ items: [{ subject: 'ben', by: 'Ann' }] });
  const last = await (await ann.get(`audit-trail?action=account_added&cursor=${first.next}`)).json();
  expect(last).toMatchObject({ items: [{ subject: 'Ann', by: null, via: 'first_account_link' }], next: null });
  const lines = (await (await ann.get('/api/v1/audit-trail.ndjson')).text()).trim().split('\n');
  expect(lines.length).toBe(actions.length);
  expect(await (await ann.get('/api/v1/audit-trail?limit=1')).json()).toMatchObject({
    items: [{ action: 'export', by: 'Ann', exported: { first: 1, last: lines.length } }],
  });
});

it('asks for sign-in as soon as another process adds an account', async () => {
  const file = join(folder.path, 'auto', 'accounts.db');
  const store = join(folder.path, 'auto', 'ftl.db');
  const own = await testServer({ access: { file } });
  expect((await own.get(TRACES)).status).toBe(200);
  const open = await (await own.get('/api/v1/session')).json();
  expect(open).toMatchObject({ name: null, role: 'operator', signIn: { isRequired: false, isOpenToOthers: false } });
  const { stdout, stderr } = await runFtl(['user', 'add', 'eve', '--store', `sqlite:${store}`], {
    input: `${PASSWORD}\n`,
  });
  expect(stdout).toContain(`Added eve (administrator) to ${file}.`);
  expect(stderr).toContain(`there is no store at ${store}.`);
  await expectProblem(await own.get(TRACES), 401, 'unauthenticated');
  const eve = new BrowserSession(own.url);
  await expectAnswer(await eve.send('POST', 'session', { name: 'eve', password: PASSWORD }), Session);
  expect((await eve.get(TRACES)).status).toBe(200);
  // Deleting the file does not switch sign-in off while this server runs.
  rmSync(file);
  await expectProblem(await own.get(TRACES), 401, 'unauthenticated');
  // Replacing it with an empty file does not switch sign-in off either.
  writeFileSync(file, '');
  await expectProblem(await own.get(TRACES), 401, 'unauthenticated');
  await own.stop();
});

it('changes single settings with PATCH and all with PUT, and refuses every change from an outdated version', async () => {
  const admin = await signedIn('ann');
  const send = async (method: string, path: string, body?: object) =>
    expectAnswer(await admin.send(method, path, body), UserAccount);
  const rights = { contents: true, rawLogs: true };
  const { version: seen } = await send('POST', 'accounts', {
    name: 'dora',
    password: PASSWORD,
    role: 'reader',
    ...rights,
  });
  await send('PATCH', 'accounts/dora', { isDisabled: true, seen });
  const changed = await send('PATCH', 'accounts/dora', { role: 'operator' });
  expect(changed).toMatchObject({ role: 'operator', isDisabled: true, ...rights });
  await expectProblem(await admin.send('PATCH', 'accounts/dora', { channels: ['trade'] }), 400, 'invalid_request');
  for (const [method, path, body] of [
    ['PATCH', 'accounts/dora', { isDisabled: false, seen }],
    ['PUT', 'accounts/dora', { ...READER, seen }],
    ['PUT', 'accounts/dora/password', { password: OTHER_PASSWORD, seen }],
    ['DELETE', `accounts/dora?seen=${seen}`, undefined],
  ] as const) {
    const problem = await expectProblem(await admin.send(method, path, body), 409, 'decided_meanwhile');
    expect(problem.latest).toBe(changed.version);
  }
  const replaced = await send('PUT', 'accounts/dora', READER);
  expect([replaced.contents, replaced.rawLogs, replaced.isDisabled]).toEqual([false, undefined, false]);
  await send('DELETE', `accounts/dora?seen=${replaced.version}`);
});
