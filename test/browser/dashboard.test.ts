import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { drawnGraph } from './drawnGraph.ts';
import { expectFigure } from './listed.ts';
import { openPage } from './watchedPage.ts';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const stack = new AsyncDisposableStack();
let browser: Browser;
/** One peer's block files of a currency, with payments from September to December 2026. */
let ftl: StartedFtl;

beforeAll(async () => {
  const blocks = join(stack.use(temporaryFolder()).path, 'cbdc');
  mkdirSync(blocks);
  const packed = gunzipSync(readFileSync(vectorPath('fabric-regulated', 'cbdc.blocks.gz')));
  unpackBlocks(packed).forEach((block, number) => writeFileSync(join(blocks, `${number}.block`), block));
  ftl = await startFtl({ imports: [blocks, '--contents', '*'], command: 'serve' });
  stack.defer(() => ftl.stop());
  browser = stack.use(await openChromium());
});
afterAll(() => stack.disposeAsync());

const NOVEMBER = 'from=2026-11-01&to=2026-11-30';
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });

test('shows an old ledger under Audit without a chosen period, with counts that open their transactions', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  await page.clock.setFixedTime('2029-06-01T12:00:00Z');
  await page.goto(`${ftl.url}/blocks`);
  await link(page, 'Audit').click();
  await page.getByText('Yes for this copy: it is whole and duly approved').waitFor();
  const answers = await page.locator('.reliance-answer').allInnerTexts();
  expect(answers).toEqual(['✔ Yes', '✔ Yes', '? Cannot tell']);
  expect((await drawnGraph(page)).boxes).toEqual(
    expect.arrayContaining(['BankAMSP: signed', 'CentralBankMSP: approved']),
  );
  await page.getByText('An approval is not a payment').waitFor();
  const figures = await page.locator(':is(.reliance, .who-did-what) [data-figure]').all();
  expect(figures.length).toBeGreaterThan(10);
  for (const figure of figures) {
    await expectFigure(figure);
  }
  expect(await accessibilityProblems(page)).toEqual([]);
  expect(complaints).toEqual([]);
});

test('shows how to save a question, then answers it beside the month before, and opens the report of that period', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  await page.goto(`${ftl.url}/dashboard?${NOVEMBER}`);
  await link(page, 'Ledger › Tables').waitFor();
  await page.goto(ftl.url + questionPath({ from: { chaincode: 'cbdc', of: 'events', name: 'Transfer' } }));
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('button', { name: 'Saved', exact: true }).waitFor();

  await page.goto(`${ftl.url}/dashboard?${NOVEMBER}`);
  await page.locator('.tile-previous').getByText('2026-10-01 – 2026-10-31').waitFor();
  const current = page.locator('.tile-current a');
  const count = Number(await current.innerText());
  expect(count).toBeGreaterThan(0);
  await current.click();
  await expect.poll(() => page.locator('.answer-table tbody tr').count()).toBe(count);

  await page.goBack();
  await link(page, 'Report of this period').click();
  await page.waitForURL(/reports\/period\?from=2026-11-01T00.*to=2026-12-01T00/);
  expect(complaints).toEqual([]);
});

test('becomes the home page and ceases to be, while the overview stays reachable', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.goto(`${ftl.url}/dashboard`);
  await page.getByRole('button', { name: 'Make this my home page' }).click();
  await page.goto(ftl.url);
  await page.waitForURL('**/dashboard');
  await link(page, 'Overview').click();
  await page.locator('.network-verdict').waitFor();
  await link(page, 'FTL, home').click();
  await page.getByRole('button', { name: 'Stop using as home page' }).click();
  await page.goto(ftl.url);
  await page.locator('.network-verdict').waitFor();
  expect(new URL(page.url()).pathname).toBe('/');
});

test('keeps the time of the last visit through a reload', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  const visitAt = async (time: string) => {
    await page.goto('about:blank');
    await page.clock.setFixedTime(time);
    await page.goto(`${ftl.url}/dashboard`);
    await page.locator('.reliance-verdict').waitFor();
    return page.locator('.dashboard-visit').innerText();
  };
  expect(await visitAt('2027-03-01T09:00:00Z')).toBe('Your first visit');
  expect(await visitAt('2027-03-02T09:00:00Z')).toBe('Your last visit: 2027-03-01 09:00');
  expect(await visitAt('2027-03-02T09:05:00Z')).toBe('Your last visit: 2027-03-01 09:00');
});

test('fits a phone in Chinese and in the dark', async () => {
  const viewport = { width: 390, height: 800 };
  await using opened = await openPage(browser, ftl.url, { viewport, locale: 'zh-CN', colorScheme: 'dark' });
  const { page, complaints } = opened;
  await page.goto(`${ftl.url}/dashboard`);
  await page.getByText('一份副本不能证明其他副本的情况').waitFor();
  expect((await drawnGraph(page)).smallestText).toBeGreaterThanOrEqual(12);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(viewport.width);
  expect(await accessibilityProblems(page)).toEqual([]);
  expect(complaints).toEqual([]);
});
