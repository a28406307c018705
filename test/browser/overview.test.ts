import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { blockRecords, START, stored, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openChromium } from './chromium.ts';
import { expectFigure } from './listed.ts';
import { verdictOf } from './navigation.ts';
import { openPage } from './watchedPage.ts';

const BLOCKS = 30;

let ftl: StartedFtl;
let browser: Browser;

beforeAll(async () => {
  using folder = temporaryFolder();
  const today = Date.now() - 20 * 60_000;
  const records = [...dayOf(1, today - DAY_MS, 0), ...dayOf(BLOCKS + 1, today, 700)];
  const file = join(folder.path, 'records.jsonl');
  writeFileSync(file, records.map(({ record }) => `${JSON.stringify(record)}\n`).join(''));
  [ftl, browser] = await Promise.all([startFtl({ imports: [file] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

/** Each block transfers one asset and creates another. The first creation fails, and so does every second one if ordering is delayed. */
function dayOf(first: number, begin: number, delayMs: number): StoredRecord[] {
  return Array.from({ length: BLOCKS }, (_, n) => {
    const number = first + n;
    const code = n === 0 || (delayMs > 0 && n % 2 === 0) ? 'MVCC_READ_CONFLICT' : 'VALID';
    const txs = { [txIdOf(`a${number}-`)]: 'VALID', [txIdOf(`b${number}-`)]: code };
    return blockRecords({ number, txs, ms: begin - START + n * 10_000 }).map((one) => delayed(one, delayMs));
  }).flat();
}

function delayed({ id, record }: StoredRecord, ms: number): StoredRecord {
  if (record.ftl.tx_id !== undefined) {
    return { id, record };
  }
  const at = new Date(Date.parse(record['@timestamp']) + ms).toISOString().replace('Z', '000Z');
  return stored({ ...record, '@timestamp': at });
}

test('shows on the overview whether ledgers agree, why latency rose and which function fails most', async () => {
  // Use a tall window, because the list draws only the rows that fit.
  await using opened = await openPage(browser, ftl.url, { viewport: { width: 1440, height: 1200 } });
  const { page, complaints } = opened;
  await page.goto(ftl.url);

  // Is the ledger the same everywhere?
  await verdictOf(page)
    .locator('[data-area="ledgers"][data-state="ok"]')
    .getByText(`up to block ${2 * BLOCKS}`)
    .waitFor();

  // Why is it slower than yesterday?
  const change = page.locator('.change');
  await change.waitFor();
  expect(await change.innerText()).toMatch(/^Slower than a day before: .* Ordering takes 700 ms longer\.$/);
  const before = page.locator('.tile .before');
  expect((await before.allTextContents()).join('|')).toMatch(
    /^A day before: \d+\|A day before: [\d.]+ %\|A day before: \d/,
  );
  await expectFigure(before.nth(0).getByRole('link'));
  await expectFigure(before.nth(1).getByRole('link'));

  // The first row is the function that fails most.
  const most = page.locator('.groups tbody tr').first();
  expect(await most.innerText()).toContain('CreateAsset');
  expect(await most.locator('.stands-out').count()).toBe(1);
  await most.getByRole('link', { name: String(BLOCKS / 2), exact: true }).click();
  await page.waitForURL((url) => url.pathname === '/transactions');
  await expect.poll(() => page.locator('main a.mono[title]').count()).toBe(BLOCKS / 2);
  expect(complaints).toEqual([]);
});

test('the overview draws its chart in a browser that reports an invalid language tag', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  await page.addInitScript("Object.defineProperty(Navigator.prototype, 'language', { get: () => 'en-US@posix' })");
  await page.goto(ftl.url);
  await page.locator('.uplot canvas').first().waitFor();
  expect(complaints).toEqual([]);
});

test("links the previous day's finding count to its transactions", async () => {
  await using opened = await openPage(browser, ftl.url);
  await opened.page.goto(`${ftl.url}/findings?range=1h`);
  const link = opened.page.locator('#mvcc_conflict').getByRole('link', { name: /^a day before/ });
  expect(await link.textContent()).toBe('a day before: 1');
  await expectFigure(link);
});

test('refreshes the finding counts of a live week before its time range advances', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  const asked: string[] = [];
  page.on('request', (request) => void (/by=finding|view=findings/.test(request.url()) && asked.push(request.url())));
  await page.clock.install();
  await page.goto(`${ftl.url}/findings?range=7d`);
  await page.locator('article [data-figure]').first().waitFor();
  asked.length = 0;
  const isRepeated = async () => {
    await page.clock.fastForward(30_000);
    const repeated = asked.filter((url, index) => asked.indexOf(url) < index);
    // The chart comes from the statistics, and the rows from the inbox.
    return ['/statistics?', '/inbox?'].every((path) => repeated.some((url) => url.includes(path)));
  };
  await expect.poll(isRepeated, { interval: 300 }).toBe(true);
});
