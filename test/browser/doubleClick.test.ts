import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const PASSWORD = 'kiwi garden lamp';

let ftl: StartedFtl;
let browser: Browser;
/** The administrator's page. Each test continues where the one before it ended. */
let page: Page;
/** The changes that the page has sent during the test. */
let sent: string[];

beforeAll(async () => {
  [ftl, browser] = await Promise.all([
    startFtl({ imports: [vectorPath('fabric-v2.5.9')], arguments: ['--sign-in', 'required'] }),
    openChromium(),
  ]);
  ({ page } = await openPage(browser, ftl.url, { baseURL: ftl.url }));
  page.on('request', (request) => {
    if (request.method() !== 'GET') {
      sent.push(`${request.method()} ${new URL(request.url()).pathname}`);
    }
  });
});
beforeEach(() => {
  sent = [];
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

const button = (name: string, within: Page | Locator = page) => within.getByRole('button', { name, exact: true });
const printedLink = () => /http\S+#first-account=\S+/.exec(ftl.printed())?.[0];

/** The fastest possible clicks: the page cannot draw its button as busy between them. */
const clickThriceAtOnce = (control: Locator) =>
  control.evaluate((element: { click(): void }) => [1, 2, 3].forEach(() => element.click()));

async function fillIn(name: string): Promise<void> {
  await page.getByLabel('Name', { exact: true }).fill(name);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
}

test('creates the first account once, however fast the clicks come', async () => {
  await expect.poll(printedLink).toBeDefined();
  await page.goto(printedLink()!);
  await fillIn('ann');
  await clickThriceAtOnce(button('Create account'));
  await button('Signed in as ann Administrator').waitFor();
  expect(sent).toEqual(['POST /api/v1/first-account']);
});

test.for([
  ['ben', 'a double click', () => button('Add account', page.getByRole('dialog')).dblclick()],
  ['cleo', 'clicks at once', () => clickThriceAtOnce(button('Add account', page.getByRole('dialog')))],
  ['dara', 'Enter twice', () => Promise.all([page.keyboard.press('Enter'), page.keyboard.press('Enter')])],
] as const)('adds the account %s once after %s', async ([name, , submit]) => {
  await page.goto('/accounts');
  await button('Add account').click();
  await fillIn(name);
  await submit();
  await page.getByRole('row', { name: `${name} Reader` }).waitFor();
  expect(sent).toEqual(['POST /api/v1/accounts']);
  expect([await page.getByRole('dialog').count(), await page.getByRole('alert').count()]).toEqual([0, 0]);
});

test('adds a rule once, however fast the clicks come', async () => {
  await page.goto('/rules?search=state:failed');
  await page.getByLabel('Name of the rule').fill('Failures');
  await clickThriceAtOnce(button('Save rule'));
  await page.getByRole('article', { name: 'Failures' }).waitFor();
  expect(sent).toEqual(['POST /api/v1/rules']);
  expect(await page.getByRole('alert').count()).toBe(0);
});

test('ignores the rest of a double click and a held Enter key after the server has answered, but not a new attempt', async () => {
  const change = 'PUT /api/v1/accounts/ben/password';
  await page.goto('/accounts');
  await page.getByRole('button', { name: 'Change ben' }).click();
  await page.getByRole('dialog').locator('.account-more [aria-expanded]').click();
  const form = page.getByRole('dialog').locator('form', { has: page.locator('input[type="password"]') });
  const [field, submit] = [form.locator('input[type="password"]'), form.locator('[type="submit"]')];
  // The server refuses this password, so the form stays as it is.
  await field.fill('aaaaaaaaaaaaaaaa');
  await submit.click();
  await form.getByRole('alert').waitFor();
  await submit.hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await form.getByRole('alert').waitFor();
  expect(sent).toEqual([change]);

  await field.focus();
  await page.keyboard.down('Enter');
  await expect.poll(() => sent).toEqual([change, change]);
  await form.getByRole('alert').waitFor();
  await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  await form.getByRole('alert').waitFor();
  expect(sent).toEqual([change, change]);

  await submit.click();
  await expect.poll(() => sent).toEqual([change, change, change]);
});
