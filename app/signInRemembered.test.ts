import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pino from 'pino';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { networksOf } from '#app/config/networks.ts';
import type { OptionKey } from '#app/config/options.ts';
import type { AccessOptions } from '#server/access/access.ts';
import { Accounts } from '#server/access/accounts.ts';
import { AccountsFile } from '#server/access/accountsFile.ts';
import { startServer } from '#server/httpServer.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { startService } from './service.ts';

const folder = temporaryFolder();
const data = join(folder.path, 'data');
const accounts = join(data, 'accounts.db');
const withAnn = join(folder.path, 'with-ann.db');
const store = `sqlite:${join(data, 'ftl.db')}`;
const logger = pino({ level: 'silent' });
const SERVE = { collect: false, serve: true };
const REFUSAL = { code: 'sign_in_was_on', message: expect.stringContaining('--forget-sign-in') };

beforeAll(async () => {
  const file = new AccountsFile(withAnn);
  const rights = { role: 'administrator', organizations: null, channels: null, networks: null } as const;
  const actor = { by: null, via: null, client: null };
  await new Accounts(file, Date.now).add(actor, { name: 'ann', password: 'kiwi garden lamp', ...rights });
  file.close();
});
beforeEach(() => {
  rmSync(data, { recursive: true, force: true });
  mkdirSync(data);
});
afterAll(folder.remove);

type Flags = Partial<Record<OptionKey, unknown>>;
const loaded = (flags: Flags) => loadOptions({ flags: { store, port: 0, ...flags }, environment: {} });
const addAccount = (): void => copyFileSync(withAnn, accounts);

/** Starts and stops FTL. Returns the HTTP status of a request without sign-in. */
async function serve(flags: Flags = {}, meanwhile = (): void => {}): Promise<number> {
  const ftl = await startService(loaded(flags).options, networksOf(loaded(flags)), SERVE, logger);
  const { status } = await fetch(`${ftl.server?.url}/api/v1/traces`);
  meanwhile();
  await ftl.stop();
  return status;
}

it.each([
  ['moved', () => rmSync(accounts)],
  ['empty', () => writeFileSync(accounts, '')],
])('refuses to start if the accounts file is %s, until there is an account again', async (_name, lose) => {
  addAccount();
  expect(await serve()).toBe(401);
  lose();
  await expect(serve()).rejects.toMatchObject(REFUSAL);
  addAccount();
  expect(await serve()).toBe(401);
});

it('remembers that sign-in was on when an account is added at runtime, even without a later request', async () => {
  expect(await serve({}, addAccount)).toBe(200);
  rmSync(accounts);
  await expect(serve()).rejects.toMatchObject(REFUSAL);
});

it('ignores forgetSignIn as long as there is an account', async () => {
  addAccount();
  expect(await serve({ forgetSignIn: true })).toBe(401);
  rmSync(accounts);
  await expect(serve()).rejects.toMatchObject(REFUSAL);
});

it('exits with 1 when `signIn: required` is dropped, and serves without sign-in after one run with --forget-sign-in', async () => {
  expect(await serve({ signIn: 'required' })).toBe(401);
  const { status, stderr } = await runFtl(['serve', '--store', store, '--port', '0', '--no-open']);
  expect([status, stderr]).toEqual([1, expect.stringContaining(`there is no account in ${accounts}`)]);
  const told = spawnServing(['serve', '--store', store, '--forget-sign-in']);
  onTestFinished(async () => void (await told.end()));
  await told.url;
  await told.end();
  expect(await serve()).toBe(200);
});

it('refuses to start several networks if one of them was served with sign-in, and names it', async () => {
  await serve({ signIn: 'required' });
  const several = loaded({
    store: `sqlite:${data}/other.db`,
    networks: [`trade=${store}`, `food=sqlite:${data}/food.db`],
  });
  await expect(startService(several.options, networksOf(several), SERVE, logger)).rejects.toThrow(
    'Sign-in was on for the store of the network trade',
  );
});

async function serveReadOnly(access: Partial<AccessOptions>): Promise<number> {
  const readOnly = await openSqliteStore(join(data, 'ftl.db'), { readOnly: true });
  try {
    const options = { port: 0, version: '1', access: { file: accounts, ...access } };
    const server = await startServer(options, { store: readOnly, logger });
    const { status } = await fetch(`${server.url}/api/v1/traces`);
    await server.close();
    return status;
  } finally {
    await readOnly.close();
  }
}

it('serves a read-only store with sign-in, and requires forgetSignIn to turn sign-in off afterwards', async () => {
  await serve();
  expect(await serveReadOnly({ signIn: 'required' })).toBe(401);
  await serve({ signIn: 'required' });
  await expect(serveReadOnly({})).rejects.toMatchObject(REFUSAL);
  expect(await serveReadOnly({ forgetSignIn: true })).toBe(200);
});

it.each([false, true])(
  'closes a running server when another one turns sign-in on (forgetSignIn: %s)',
  async (forgetSignIn) => {
    const own = loaded({ accounts: join(data, 'second.db'), forgetSignIn });
    const second = await startService(own.options, networksOf(own), SERVE, logger);
    onTestFinished(() => second.stop());
    const ask = () => fetch(`${second.server?.url}/api/v1/traces`);
    const stream = (await fetch(`${second.server?.url}/api/v1/live`)).text().catch(() => 'cut off');
    expect((await ask()).status).toBe(200);

    await serve({}, addAccount);
    await expect.poll(async () => (await ask()).status).toBe(401);
    expect(await (await ask()).text()).toContain('ftl user add NAME');
    expect(await stream).toBe('cut off');

    copyFileSync(withAnn, join(data, 'second.db'));
    const browser = new BrowserSession(second.server!.url);
    await browser.send('POST', 'session', { name: 'ann', password: 'kiwi garden lamp' });
    expect((await browser.get('traces')).status).toBe(200);
  },
);
