import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { openEntry } from './navigation.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

const RECORDING = join(import.meta.dirname, '../../localnet/recording');
const USER = 'Org1MSP/User1@org1.example.com';

let ftl: StartedFtl;
let browser: Browser;
let opened: WatchedPage;
let page: Page;

beforeAll(async () => {
  [ftl, browser] = await Promise.all([startFtl({ imports: [RECORDING] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});
beforeEach(async () => {
  opened = await openPage(browser, ftl.url);
  ({ page } = opened);
});
afterEach(async () => {
  await opened[Symbol.asyncDispose]();
});

test('lists an identity as unexpected after it is removed from the register', async () => {
  await page.goto(ftl.url);
  await openEntry(page, 'Network', 'Members');
  await page.getByRole('button', { name: 'Add all seen items' }).click();
  await page.getByLabel('Your name').fill('Ann Meyer');
  await page.getByRole('button', { name: /^Register \d+ items$/ }).click();
  await page.getByText('Nothing unexpected.').waitFor();

  await page.getByText(/^Registered \d+$/).click();
  await page.getByRole('button', { name: `Remove ${USER}` }).press('Enter');
  await page.getByLabel('Reason').fill('Nobody knows this user');
  await page.getByRole('button', { name: 'Remove', exact: true }).click();
  await page.getByText('1 item is unexpected.').waitFor();

  await page.goto(new URL('/organizations/Org1MSP', ftl.url).href);
  await page.getByText(/Nobody knows this user/).waitFor();
  await page.getByRole('link', { name: 'Its transactions' }).click();
  await page.waitForURL((url) => url.searchParams.get('q') === `who:${USER}`);
  await page.locator('a[href^="/trace/"]').first().waitFor();
  expect(opened.complaints).toEqual([]);
});

test('previews a CSV file with its errors before registering its items', async () => {
  await page.goto(new URL('/audit', ftl.url).href);
  await page.getByRole('button', { name: 'Add from a file' }).click();
  const buffer = Buffer.from('Art;Name;Notiz\r\nchaincode;payments;=1+1\r\nfunction;Pay;\r\n', 'utf16le');
  await page
    .locator('#register')
    .getByLabel('File')
    .setInputFiles({ name: 'Mappe1.csv', mimeType: 'text/csv', buffer });
  await page.getByText('Line 3: “Pay” needs its chaincode').waitFor();
  await page.getByLabel('Your name').fill('Ann Meyer');
  await page.getByRole('button', { name: 'Register 1 item', exact: true }).click();
  await page.getByText(/^Never seen 1$/).click();
  await page.locator('[data-item="chaincode payments"]', { hasText: '=1+1' }).waitFor();
  expect(opened.complaints).toEqual([]);
});
