import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { TraceList } from '#server/traces/schemas.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { savedPath } from './downloads.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

declare const document: {
  readonly documentElement: { readonly scrollWidth: number };
  querySelector(selector: string): { readonly scrollTop: number };
};

const RECORDING = fileURLToPath(new URL('../../localnet/recording', import.meta.url));

let ftl: StartedFtl;
let browser: Browser;
let opened: WatchedPage;
let page: Page;
/** A time a few minutes after the newest transaction, so that the recording falls within the last hour and today. */
let now: Date;

beforeAll(async () => {
  [ftl, browser] = await Promise.all([startFtl({ imports: [RECORDING] }), openChromium()]);
  const { items } = await search('limit=1');
  now = new Date(Date.parse(items[0]?.startedAt ?? '') + 300_000);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});
beforeEach(async () => {
  opened = await openPage(browser, ftl.url, { viewport: { width: 1280, height: 800 } });
  ({ page } = opened);
  await page.clock.setFixedTime(now);
  await page.goto(`${ftl.url.replace(/\/$/, '')}/transactions`);
});
afterEach(() => opened[Symbol.asyncDispose]());

async function search(query: string) {
  const response = await fetch(`${ftl.url.replace(/\/$/, '')}/api/v1/traces?${query}`);
  return TraceList.parse(await response.json());
}

async function expectTotal(query: string): Promise<number> {
  const { total } = await search(`${query}&count=true`);
  const count = total?.count ?? 0;
  expect(count).toBeGreaterThan(0);
  await page.locator('.total', { hasText: new RegExp(`^${count} transactions?$`) }).waitFor();
  return count;
}

test('says how far back a partial search got, and searches the rest on request', async () => {
  const { items, next } = await search('limit=1');
  const json = { items: [], next, searchedTo: { startedAt: items[0]?.startedAt }, total: { count: 0, isExact: false } };
  await page.route(/\/api\/v1\/traces\?.*partial=true/, (route) => route.fulfill({ json }));
  await page.goto(`${ftl.url.replace(/\/$/, '')}/transactions?q=code:MVCC_READ_CONFLICT`);
  await page.getByText('Searched as far as').waitFor();
  expect(await page.getByText('∅').count()).toBe(0);
  await page.getByRole('button', { name: 'Search the rest' }).click();
  await expectTotal(`code=MVCC_READ_CONFLICT&to=${items[0]?.startedAt}`);
  expect(await page.getByText('Searched as far as').count()).toBe(0);
});

test('counts the transactions once that arrive between the list and its count', async () => {
  const list = await search('code=VALID&limit=100');
  const json = { ...list, items: list.items.slice(9) };
  await page.route(/\/api\/v1\/traces\?.*code=VALID.*matches=true/, (route) => route.fulfill({ json }));
  await page.goto(`${ftl.url.replace(/\/$/, '')}/transactions?q=code:VALID&live=1`);
  const total = await expectTotal('code=VALID');
  const button = page.getByRole('button', { name: '9 new transactions' });
  await button.click();
  await button.waitFor({ state: 'detached' });
  await expect.poll(() => page.locator('.total').textContent()).toBe(`${total} transactions`);
});

test('finds the transactions that Org2 started in the last hour in three clicks', async () => {
  await page.getByRole('button', { name: 'last hour' }).click();
  // A filter extends the rendered search, so wait until the page shows it.
  await expect.poll(() => page.title()).toContain('since:1h');
  await page.getByLabel('Organisation that started it').click();
  await page.locator('.ant-select-item-option', { hasText: 'Org2MSP' }).click();
  await expectTotal(`startedBy=Org2MSP&from=${new Date(now.getTime() - 3_600_000).toISOString()}`);
  // Every column is visible without scrolling.
  const last = await page.getByRole('columnheader', { name: 'findings' }).boundingBox();
  expect((last?.x ?? 0) + (last?.width ?? Infinity)).toBeLessThanOrEqual(1280);
  // This size equals the same window at a zoom of 200 %.
  await page.setViewportSize({ width: 640, height: 400 });
  await page.waitForFunction(() => document.documentElement.scrollWidth <= 640);
  expect(opened.complaints).toEqual([]);
});

test('combines conditions with OR, and applies a clicked filter to all of them', async () => {
  const box = page.getByLabel('Transaction ID, or words and filters');
  await box.fill('org：Org2 OR org：Org1');
  await box.press('Enter');
  await expectTotal('startedBy=Org1MSP,Org2MSP');
  await page.getByRole('button', { name: 'went wrong today' }).click();
  await expectTotal(`startedBy=Org1MSP,Org2MSP&hasProblem=true&from=${now.toISOString().slice(0, 10)}T00:00:00Z`);
  await box.fill('(asset1 OR asset2');
  await box.press('Enter');
  await page.getByRole('alert').getByText('is unmatched').waitFor();
  expect(opened.complaints).toEqual([]);
});

test('lists the failures of today in one click, and downloads them as CSV and NDJSON', async () => {
  await page.getByRole('button', { name: 'went wrong today' }).click();
  const count = await expectTotal(`hasProblem=true&from=${now.toISOString().slice(0, 10)}T00:00:00Z`);
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download CSV' }).click();
  const table = await readFile(await savedPath(await download), 'utf8');
  expect(table.trimEnd().split('\r\n')).toHaveLength(count + 1);
  const forPrograms = page.waitForEvent('download');
  await page.getByRole('link', { name: 'NDJSON' }).click();
  const lines = await readFile(await savedPath(await forPrograms), 'utf8');
  expect(
    lines
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as unknown),
  ).toHaveLength(count);
});

test('opens the transaction of a pasted log line, and suggests blocks and known names for other input', async () => {
  const { items } = await search('limit=1&state=valid');
  const box = page.getByLabel('Transaction ID, or words and filters');
  await box.fill('block 3');
  await box.press('Enter');
  await page.getByRole('link', { name: 'block 3 of mychannel' }).waitFor();
  await box.fill('org2 failed');
  await box.press('Enter');
  await page.getByRole('link', { name: 'the search org:Org2MSP state:failed' }).waitFor();
  await box.fill('org:Org9');
  await box.press('Enter');
  await page.getByRole('alert').filter({ hasText: 'Org1MSP, Org2MSP' }).waitFor();
  // The known name still finds its transactions.
  await box.fill('chaincode:basic,later');
  await box.press('Enter');
  await page.getByRole('alert').filter({ hasText: 'the chaincode later. Known: ' }).waitFor();
  await page.locator('.ant-table-row').first().waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);
  await box.fill('state:green');
  await box.press('Enter');
  await page.getByRole('alert').filter({ hasText: 'this state does not exist' }).waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);
  await box.fill(`2026-11-21 INFO [gateway] submitted txID="${items[0]?.txId.toUpperCase()}" to the orderer`);
  await box.press('Enter');
  await page.waitForURL(/\/trace\//);
  expect(page.url()).toContain(items[0]?.txId);
});

test('a pasted error shows its cause, its remedy and its transaction, and an unknown error is reported as unknown', async () => {
  const { items } = await search('limit=1&state=invalid');
  const txId = items[0]?.txId ?? '';
  const box = page.getByLabel('Transaction ID, or words and filters');
  const stack = '    at call (/app/node_modules/grpc/call.js:31:19)\n'.repeat(300);
  await box.fill(
    `CommitError: Transaction ${txId} failed to commit with status code 11 (MVCC_READ_CONFLICT)\n${stack}`,
  );
  await box.press('Enter');
  const explanation = page.getByRole('region', { name: 'Explanation of the error' });
  await explanation.getByRole('heading', { name: 'Another transaction changed a key first' }).waitFor();
  await explanation.getByText('Send it again as a new transaction.').waitFor();
  expect(await explanation.getByRole('link').getAttribute('href')).toContain(txId);
  expect(await accessibilityProblems(page)).toEqual([]);
  await box.fill('14 UNAVAILABLE: No connection established');
  await box.press('Enter');
  await explanation.getByText('The TLS handshake failed.', { exact: true }).waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);
  const inner = `cannot read layer ${'9d'.repeat(32)}`;
  await box.fill(`Error response from daemon: ${inner}`);
  await box.press('Enter');
  await explanation.getByRole('heading', { name: 'FTL does not know the innermost error' }).waitFor();
  expect(await explanation.getByRole('blockquote').textContent()).toContain(inner);
  await box.fill('the gearbox is jammed');
  await box.press('Enter');
  await page.getByText('If this is an error message, FTL does not know its cause.').waitFor();
});

test('Back restores the scroll position of the list', async () => {
  const rows = page.locator('.ant-table-tbody-virtual-holder');
  await rows.hover();
  await page.mouse.wheel(0, 1500);
  await page.waitForFunction(() => document.querySelector('.ant-table-tbody-virtual-holder').scrollTop >= 1000);
  // The page renders only the visible rows.
  await rows.locator('a[href^="/trace/"]').nth(8).click();
  await page.locator('.trace-page h1').waitFor();
  const txId = new URL(page.url()).pathname.split('/').at(-1);
  await page.goBack();
  await page.locator(`a[title="${txId}"]`).waitFor();
  expect(opened.complaints).toEqual([]);
});

test('offers to search without the time range when the last hour is empty', async () => {
  await page.clock.setFixedTime(new Date(now.getTime() + 30 * 86_400_000));
  await page.goto(`${ftl.url.replace(/\/$/, '')}/transactions?q=${encodeURIComponent('org:Org2MSP since:1h')}`);
  await page.getByRole('link', { name: 'Search without the time range' }).click();
  expect(await expectTotal('startedBy=Org2MSP')).toBeGreaterThan(1);
});

test('reads a date in the selected time zone, and keeps the zone in a shared URL', async () => {
  const box = page.getByLabel('Transaction ID, or words and filters');
  const day = async (date: string) => {
    await box.fill(`since:${date} until:${date}`);
    await box.press('Enter');
  };
  await day('2026-11-21');
  // Wait for the title, because the date does not change the total, which therefore cannot show that the search was applied.
  await expect.poll(() => page.title()).toContain('since:2026-11-21');
  const all = await expectTotal('limit=1');
  await page.getByRole('button', { name: /^Settings/ }).click();
  const zone = page.getByLabel('Time zone');
  await zone.click();
  await zone.fill('los angeles');
  await zone.press('Enter');
  await page.getByRole('heading', { name: 'No transactions found' }).waitFor();
  await day('2026-11-20');
  expect(await expectTotal('limit=1')).toBe(all);
  await page.locator('time', { hasText: /^16:2/ }).first().waitFor();
  await page.waitForURL(/tz=America%2FLos_Angeles/);

  await using other = await openPage(browser, ftl.url);
  await other.page.goto(page.url());
  await other.page
    .locator('time', { hasText: /^(?:2026-)?11-20 16:2/ })
    .first()
    .waitFor();
  await other.page.getByTitle('All times are in America/Los_Angeles').first().waitFor();
  expect([...opened.complaints, ...other.complaints]).toEqual([]);
});
