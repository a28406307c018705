import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ServingFtl, spawnServing } from '#test/kit/processes/servingFtl.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { type OpenIdServer, openIdServer } from '#test/kit/server/openIdServer.ts';
import { type PrefixProxy, prefixProxy } from '#test/kit/server/prefixProxy.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy } from './downloads.ts';
import { openTraceMenu } from './navigation.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

const RECORDING = fileURLToPath(new URL('../vectors/fabric-v2.5.9', import.meta.url));
const ADMINISTRATOR = { name: 'ann', password: 'kiwi garden lamp' };
const READER = { name: 'ben', password: 'seven quiet otters' };

const COMPANY = {
  name: 'company',
  title: 'Example Inc.',
  clientId: 'ftl',
  clientSecretFile: 'secret',
  scopes: ['openid', 'profile', 'groups'],
  rights: [{ claim: 'groups', value: 'auditors', role: 'reader', organizations: ['Org2MSP'] }],
};
const SECRET = 'a secret of both';
const folder = temporaryFolder();

let ftl: StartedFtl;
let provider: OpenIdServer;
/** Another server with the same transactions and accounts, where people can also sign in with OpenID Connect. */
let companyFtl: ServingFtl;
/** A proxy that exposes `companyFtl` under a base path. */
let proxy: PrefixProxy;
let browser: Browser;
/** The browsers of three people. Each test continues where the one before it ended. */
let administrator: WatchedPage;
let reader: WatchedPage;
let visitor: WatchedPage;

beforeAll(async () => {
  [ftl, browser] = await Promise.all([
    startFtl({ imports: [RECORDING], arguments: ['--sign-in', 'required'] }),
    openChromium(),
  ]);
  [administrator, reader] = await Promise.all([openPage(browser, ftl.url), openPage(browser, ftl.url)]);
});
afterAll(async () => {
  await browser?.close();
  proxy?.stop();
  await companyFtl?.end();
  await provider?.stop();
  folder.remove();
  await ftl?.stop();
});

const printedLink = () => /http\S+#first-account=\S+/.exec(ftl.printed())?.[0];
const addressOf = (path: string) => new URL(path, ftl.url).href;

async function fillIn(page: Page, { name, password }: typeof READER): Promise<void> {
  await page.getByLabel('Name', { exact: true }).fill(name);
  await page.getByLabel('Password', { exact: true }).fill(password);
}

test('the printed link creates the first administrator', async () => {
  const { page } = administrator;
  await expect.poll(printedLink).toBeDefined();
  await page.goto(printedLink() ?? '');
  await fillIn(page, ADMINISTRATOR);
  await page.getByRole('button', { name: 'Create account' }).click();
  await page.getByRole('button', { name: 'Signed in as ann Administrator' }).waitFor();
  await expect.poll(() => page.url()).toBe(addressOf('/'));
});

test('the administrator adds a reader of one organisation', async () => {
  const { page } = administrator;
  await page.goto(addressOf('/accounts'));
  await page.getByRole('button', { name: 'Add account' }).click();
  const dialog = page.getByRole('dialog');
  await fillIn(page, READER);
  await dialog.getByLabel('Organisations').fill('Org2');
  await page.getByTitle('Org2MSP').waitFor();
  await dialog.getByLabel('Organisations').press('Enter');
  await dialog.getByRole('button', { name: 'Add account' }).click();
  await page.getByRole('row', { name: 'ben Reader Org2MSP' }).waitFor();
  expect(await page.getByRole('button', { name: /^Change / }).count()).toBe(2);
});

test('a limit that is typed without Enter still limits the new account', async () => {
  const { page } = administrator;
  await page.goto(addressOf('/accounts'));
  await page.getByRole('button', { name: 'Add account' }).click();
  const dialog = page.getByRole('dialog');
  await fillIn(page, { ...READER, name: 'cleo' });
  await dialog.getByLabel('Organisations').fill('Org1MSP，Org2MSP');
  const sent = page.waitForRequest((request) => request.method() === 'POST' && request.url().endsWith('/accounts'));
  await dialog.getByRole('button', { name: 'Add account' }).click();
  expect((await sent).postDataJSON()).toMatchObject({ organizations: ['Org1MSP', 'Org2MSP'] });
  await page.getByRole('row', { name: 'cleo Reader' }).waitFor();
});

test('the reader signs in, returns to the requested page, and is denied administrative requests', async () => {
  const { page } = reader;
  await page.goto(addressOf('/accounts'));
  await fillIn(page, { ...READER, password: 'wrong' });
  await page.keyboard.press('Enter');
  await page.getByRole('alert').getByText('Wrong name or password').waitFor();
  await fillIn(page, READER);
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'Only administrators can see this page' }).waitFor();
  await page.getByRole('button', { name: 'Signed in as ben Org2MSP' }).waitFor();
  // The page does not offer this request, so send it as a script would.
  const answer = await page.request.get(addressOf('/api/v1/accounts'));
  expect(answer.status()).toBe(403);
});

test('the administrator finds the refusal in the audit trail', async () => {
  const { page } = administrator;
  await page.goto(addressOf('/audit-trail?by=ben'));
  const refused = page.getByRole('row', { name: /ben password Refused Accounts/ });
  await refused.waitFor();
  expect(await refused.count()).toBe(1);
  const path = refused.getByText('GET /api/v1/accounts');
  expect(await path.isVisible()).toBe(false);
  await refused.getByText('Request').click();
  await path.waitFor();
  await page.getByText(/Consistent: all \d+ entries/).waitFor();
});

/** Serves the same transactions and accounts, and an empty network, below a path to people who sign in at a provider. */
async function serveWithProvider(): Promise<string> {
  provider = await openIdServer({ cleo: { preferred_username: 'cleo', groups: ['auditors'] } });
  const list = join(folder.path, 'openid.yaml');
  writeFileSync(list, JSON.stringify([{ ...COMPANY, issuer: provider.issuer }]));
  writeFileSync(join(folder.path, COMPANY.clientSecretFile), SECRET);
  proxy = await prefixProxy('/tools/ftl');
  const networks = ['--networks', `food=sqlite:${join(folder.path, 'food.db')}`];
  companyFtl = spawnServing(['serve', '--store', ftl.store, ...networks, '--openid', list, '--public-url', proxy.url]);
  proxy.target = new URL(await companyFtl.url).origin;
  provider.start({ id: COMPANY.clientId, secret: SECRET, ftl: proxy.url });
  return proxy.url;
}

test("a reader of Org2 signs in with OpenID Connect, sees only Org2's data, and cannot acknowledge findings", async () => {
  const failures = '/transactions?q=code:ENDORSEMENT_POLICY_FAILURE';
  await administrator.page.goto(addressOf(failures));
  await administrator.page.getByText('User1@org1').first().waitFor();

  const url = await serveWithProvider();
  visitor = await openPage(browser, url);
  const { page } = visitor;
  await page.goto(url + failures);
  await page.getByRole('link', { name: 'Sign in with Example Inc.' }).click();
  await page.getByLabel('User name').fill('cleo');
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.getByRole('button', { name: 'Signed in as cleo (company) Org2MSP' }).waitFor();
  await expect.poll(() => page.url()).toBe(url + failures);
  await page.getByText('User1@org2').first().waitFor();
  expect(await page.getByText('User1@org1').count()).toBe(0);

  for (const path of ['/', '/findings']) {
    await page.goto(url + path);
    await page.getByText('All figures cover only what you may see: Org2MSP.').waitFor();
  }

  // Try a request that the page offers only to operators.
  const data = { subject: { type: 'identity', id: 'Org2MSP/User1@org2.example.com' } };
  const answer = await page.request.post(`${url}/api/v1/follow-ups`, { data });
  expect(answer.status()).toBe(403);
  await administrator.page.goto(addressOf('/audit-trail?by=cleo (company)'));
  const refused = administrator.page.getByRole('row', {
    name: /OpenID Connect Refused Adding or updating a follow-up · identity Org2MSP/,
  });
  await refused.waitFor();
});

/** The addresses of all links and images of the page. */
const addressesIn = (page: Page): Promise<string[]> =>
  page.evaluate("[...document.querySelectorAll('a[href], img[src]')].map((one) => one.href ?? one.src)");

test('keeps pages, links, downloads and other networks under the base path', async () => {
  const { page } = visitor;
  const addresses: string[] = [];
  const visit = async (link: Locator, shown: Locator): Promise<void> => {
    await link.click();
    await shown.waitFor();
    addresses.push(...(await addressesIn(page)));
  };
  await page.goto(`${proxy.url}/transactions`);
  await visit(page.locator('main a[href*="/trace/"]').first(), page.locator('main canvas').first());
  await openTraceMenu(page);
  addresses.push(...(await addressesIn(page)));
  const download = await downloadedBy(page.getByRole('link', { name: 'JSON', exact: true }));
  expect(JSON.parse(readFileSync(download, 'utf8'))).toHaveProperty('records');
  await page.goto(`${proxy.url}/networks`);
  const food = page.getByRole('rowheader').getByRole('link', { name: 'food' });
  await food.waitFor();
  addresses.push(...(await addressesIn(page)));
  await visit(food, page.locator('a[href$="/networks/food/blocks"]').first());
  expect(page.url()).toContain(`${proxy.url}/networks/food/`);
  expect(addresses.filter((address) => !address.startsWith(proxy.url))).toEqual([]);
  expect(proxy.strays).toEqual([]);
});

test('signing out ends the session at the provider, which leads back to the sign-in page', async () => {
  const { page } = visitor;
  await page.getByRole('button', { name: /^Signed in as cleo/ }).click();
  await page.getByRole('menuitem', { name: 'Sign out' }).click();
  await page.getByRole('button', { name: 'Yes, sign me out' }).click();
  const signIn = page.getByRole('link', { name: 'Sign in with Example Inc.' });
  await signIn.waitFor();
  await expect.poll(() => page.url()).toBe(`${proxy.url}/sign-in`);
  // The provider asks for the name again.
  await signIn.click();
  await page.getByLabel('User name').waitFor();
});

test('a server with a base path also serves its page without the proxy', async () => {
  await using direct = await openPage(browser, proxy.target);
  await direct.page.goto(`${proxy.target}/blocks`);
  await fillIn(direct.page, ADMINISTRATOR);
  await direct.page.keyboard.press('Enter');
  await direct.page.getByRole('heading', { name: 'Blocks', exact: true }).waitFor();
  expect(direct.page.url()).toContain(`${proxy.target}/blocks`);
});

test('a session that ends leads to the sign-in page, which returns to the same page', async () => {
  const { page } = reader;
  await page.goto(addressOf('/transactions?q=basic'));
  await page.getByRole('button', { name: /^Signed in as ben/ }).waitFor();
  const asked = await administrator.page.request.delete(addressOf('/api/v1/sessions/ben'));
  expect(asked.status()).toBe(200);
  // Asks for other data, as a link does. The menu may be gone already, because any request can notice the end.
  await page.evaluate("history.pushState({ idx: 1 }, '', '/blocks'); dispatchEvent(new PopStateEvent('popstate'))");
  await fillIn(page, READER);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('button', { name: /^Signed in as ben/ }).waitFor();
  expect(new URL(page.url()).pathname).toMatch(/^\/blocks/);
});

test('no page logs an error other than the refused requests', () => {
  // The server cuts off the stream of live events and all unfinished requests when their session ends.
  const refused =
    /^Failed to load resource: (?:the server responded with a status of 40[13]|net::ERR_(?:INCOMPLETE_CHUNKED|CONNECTION_RESET))/;
  const complaints = [administrator, reader, visitor].flatMap((one) => one.complaints);
  // The visitor's browser also opened the provider's page.
  const unexpected = complaints.filter((text) => !refused.test(text) && !text.startsWith(provider.issuer));
  expect(unexpected).toEqual([]);
});
