import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const password = 'kiwi garden lamp';

let open: StartedFtl;
let guarded: StartedFtl;
let browser: Browser;

beforeAll(async () => {
  const imports = [vectorPath('fabric-v2.5.9')];
  [open, guarded, browser] = await Promise.all([
    startFtl({ imports, command: 'serve' }),
    startFtl({ imports, command: 'serve', arguments: ['--sign-in', 'required'] }),
    openChromium(),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await Promise.all([open?.stop(), guarded?.stop()]);
});

/** Opens a browser in which 0.5.0 has saved a search. */
const upgradedBrowser = ({ url }: StartedFtl) =>
  openPage(browser, url, {
    baseURL: url,
    storageState: {
      cookies: [],
      origins: [{ origin: url, localStorage: [{ name: 'ftl.searches', value: '["Zoe"]' }] }],
    },
  });

async function save(page: Page, search: string): Promise<void> {
  await page.goto(`/transactions?q=${search}`);
  await page.getByRole('button', { name: 'Save search' }).click();
}

async function savedSearches(page: Page): Promise<string[]> {
  await page.goto('/transactions?q=unsaved');
  await page.getByRole('button', { name: 'Save search' }).waitFor();
  return page.locator('.saved a').allInnerTexts();
}

test('keeps the searches of 0.5.0 without sign-in', async () => {
  await using watched = await upgradedBrowser(open);
  await save(watched.page, 'basic');
  expect(await savedSearches(watched.page)).toEqual(['Zoe', 'basic']);
});

test('shows each account in one browser only its own searches, and gives those of 0.5.0 to the first', async () => {
  await using watched = await upgradedBrowser(guarded);
  const { page } = watched;
  const send = (method: string, path: string, data?: object) =>
    page.request.fetch(`/api/v1/${path}`, { method, data, headers: { origin: guarded.url }, failOnStatusCode: true });
  const signIn = (name: string) => send('POST', 'session', { name, password });
  const printedCode = () => /#first-account=(\S+)/.exec(guarded.printed())?.[1];
  await expect.poll(printedCode).toBeDefined();
  await send('POST', 'first-account', { code: printedCode(), name: 'ann', password });
  await send('POST', 'accounts', { name: 'ben', password, role: 'reader' });
  await save(page, 'Yusuf');

  await signIn('ben');
  expect(await savedSearches(page)).toEqual([]);
  await save(page, 'Xenia');
  expect(await savedSearches(page)).toEqual(['Xenia']);

  await signIn('ann');
  expect(await savedSearches(page)).toEqual(['Zoe', 'Yusuf']);

  await send('DELETE', 'accounts/ben');
  await send('POST', 'accounts', { name: 'ben', password, role: 'reader' });
  await signIn('ben');
  expect(await savedSearches(page)).toEqual([]);
});
