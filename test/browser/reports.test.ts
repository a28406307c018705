import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { reportHtml } from '#server/report/reportHtml.ts';
import { crowdedReport } from '#test/kit/server/crowdedReport.ts';
import { openChromium } from './chromium.ts';
import { withoutWaiting } from './settledPage.ts';
import { openPage } from './watchedPage.ts';

const RECORDING = fileURLToPath(new URL('../../localnet/recording', import.meta.url));
const FTL = fileURLToPath(new URL('../../bin/ftl.js', import.meta.url));
/** The width of A4 between margins of 15 mm, in CSS pixels. */
const PRINTED_WIDTH = 680;

let ftl: StartedFtl;
let browser: Browser;
beforeAll(async () => {
  [ftl, browser] = await Promise.all([startFtl({ imports: [RECORDING] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

const printedPages = async (page: Page) =>
  (await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)?.length;
const wordsOf = async (page: Page) =>
  (await page.locator('.doc-report').textContent())?.replace(/Generated on \S+ \S+/, '');

test('shows last month in two clicks, on two pages, with the words that ftl report writes', async () => {
  await using opened = await openPage(browser, ftl.url, { timezoneId: 'UTC' });
  const { page, complaints } = opened;
  await page.clock.setFixedTime('2026-12-05T12:00:00Z');
  await page.goto(ftl.url);
  await page.getByRole('link', { name: 'Report', exact: true }).click();
  await page.getByRole('button', { name: 'Last month' }).click();
  await page.getByRole('heading', { name: 'Network report: November 2026' }).waitFor();
  await page.getByText('The records do not show whether the network met the availability target of 99.9 %.').waitFor();
  expect(await printedPages(page)).toBe(2);
  expect(complaints).toEqual([]);

  const shown = await wordsOf(page);
  const flags = ['--store', ftl.store, '--month', '2026-11', '--time-zone', 'UTC', '--out', '-'];
  const { stdout } = await promisify(execFile)(process.execPath, [FTL, 'report', ...flags]);
  await page.goto('about:blank');
  await page.setContent(stdout);
  expect(await wordsOf(page)).toBe(shown);
});

test('ftl report refuses to write HTML under the name of a PDF file', async () => {
  const written = promisify(execFile)(process.execPath, [FTL, 'report', '--out', 'missing/report.pdf']);
  await expect(written).rejects.toThrow('print it as PDF in a browser');
});

test.for([
  ['en', 'en-GB', '33 more in the appendix. Their cost'],
  ['zh', 'zh-CN', '另有 33 项，见附录。其影响'],
] as const)('prints 40 rows of every list on at most five pages in %s', async ([language, locale, rest]) => {
  await using opened = await openPage(browser, ftl.url, { locale });
  const { page } = opened;
  const json = crowdedReport(language);
  await page.setContent(reportHtml(json));
  expect(await printedPages(page)).toBeLessThanOrEqual(5);
  await page.route(/\/api\/v1\/report\?/, (route) => route.fulfill({ json }));
  await page.goto(new URL('/reports/period?from=2026-11&to=2026-11', ftl.url).href);
  await page.getByText(rest).waitFor();
  expect(await printedPages(page)).toBeLessThanOrEqual(5);
});

test("prints an organisation's report with full IDs in the appendix, its limitations, and no cropped tables", async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  const url = ftl.url.replace(/\/$/, '');
  await page.goto(`${url}/reports/period?from=2001-01-01&to=2001-01-02`);
  await page.getByRole('row', { name: 'Transactions with a known outcome – –' }).waitFor();
  await page.getByRole('row', { name: '2 d Before the first collected log' }).waitFor();
  await page.goto(`${url}/organizations/Org2MSP`);
  await page.getByRole('link', { name: 'Report for an audit' }).click();
  await page.getByRole('heading', { name: 'Report for Org2MSP' }).waitFor();
  await page.getByLabel('Prepared by').fill('A. Auditor');
  await page.getByRole('row', { name: /^Failed: invalid, rejected or lost 4 / }).waitFor();
  // Only the genesis transaction has no creator here, and nobody signs it.
  expect(await page.getByRole('row', { name: /^unknown \d+/ }).count()).toBe(0);
  await page.getByRole('row', { name: /^Do all copies of the ledger agree\? Yes/ }).waitFor();
  await page.getByLabel('Appendix').click();
  await page.getByRole('row', { name: /Org3MSP joined.*Block 67.*Org2MSP\/Admin@org2/ }).waitFor();
  const response = await fetch(`${url}/api/v1/traces?startedBy=Org2MSP&state=failed&order=asc`);
  const { items } = (await response.json()) as { items: { txId: string }[] };
  expect(await page.locator('.doc-report a code').allTextContents()).toEqual(items.map(({ txId }) => txId));

  await page.setViewportSize({ width: PRINTED_WIDTH, height: 1000 });
  await page.emulateMedia({ media: 'print' });
  expect(await page.getByRole('navigation').first().isVisible()).toBe(false);
  const widths = await page.locator('.report table').evaluateAll((tables) => tables.map((table) => table.scrollWidth));
  expect(Math.max(...widths)).toBeLessThanOrEqual(PRINTED_WIDTH);
  expect(await printedPages(page)).toBeGreaterThan(3);
  expect(complaints).toEqual([]);
});

test('asks to print the report again if it is still loading', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.route(/\/api\/v1\/report\?/, () => {
    // This request is never answered.
  });
  using _ = withoutWaiting(page);
  await page.goto(new URL('/reports/period', ftl.url).href);
  await page.locator('.report .ant-skeleton').waitFor();
  await page.emulateMedia({ media: 'print' });
  await page.getByText('Print the report again').waitFor();
  expect(await page.locator('.report .ant-skeleton').isVisible()).toBe(false);
});
