import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { DAY_MS, HOUR_MS } from '#base/timeUnits.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { HABITS, idOfBlock, recordsOfAll, SURPRISES } from '#test/kit/behaviour/habitRecords.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { settled, withoutWaiting } from './settledPage.ts';
import { openPage } from './watchedPage.ts';

const DONE = [...HABITS, ...SURPRISES];
const authorize = () => ({ name: 'Ann', role: 'operator', contents: true }) as const;

let server: TestServer;
let browser: Browser;

beforeAll(async () => {
  const webRoot = join(import.meta.dirname, '../../dist/web');
  [server, browser] = await Promise.all([testServer({ webRoot, authorize }, recordsOfAll(DONE)), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await server?.stop();
});

const entryOf = (page: Page, words: string) =>
  page.locator('.worth-a-look > .entries > .entry').filter({ hasText: words });
const decide = (page: Page, action: string) => page.getByRole('dialog').getByRole('button', { name: action }).click();

test.for([
  {
    locale: 'en-GB',
    width: 1280,
    did: 'Called basic.DeleteAsset for the first time',
    open: '1 transaction',
    trace: /^Trace/,
  },
  { locale: 'zh-CN', width: 390, did: '首次调用 basic.DeleteAsset', open: '1 笔交易', trace: /^追踪/ },
])('opens the list from /unusual, and a transaction in place, in $locale at $width px', async (words) => {
  await using opened = await openPage(browser, server.url, {
    locale: words.locale,
    viewport: { width: words.width, height: 900 },
  });
  const { page, complaints } = opened;
  await page.goto(`${server.url}/unusual`);
  const entry = entryOf(page, words.did);
  await entry.getByRole('button', { name: words.open }).click();
  expect(page.url()).toContain('/dashboard?source=behaviour');
  const transaction = entry.locator('.entry-transaction');
  await expect.poll(() => transaction.innerText()).toMatch(/basic\.DeleteAsset.*Admin@org1.*asset0/s);
  expect(await transaction.getByRole('link', { name: words.trace }).getAttribute('href')).toContain(
    idOfBlock(DONE.length - 1),
  );
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(words.width);
  expect(await accessibilityProblems(page)).toEqual([]);
  expect(complaints).toEqual([]);
});

test('marks a merged entry as expected, takes that back, follows it up and drafts a rule', async () => {
  await using opened = await openPage(browser, server.url);
  const { page, complaints } = opened;
  await page.goto(`${server.url}/dashboard?source=behaviour`);
  const entry = entryOf(page, 'Called basic.DeleteAsset');
  expect(await entry.innerText()).toContain('Active at 03:00 UTC');
  await entry.getByRole('button', { name: 'Expected' }).click();
  await decide(page, 'Mark as expected');
  await page.getByText('Marked as expected (1)').click();
  expect(await entry.count()).toBe(0);
  await page.locator('.entries-expectedList').getByRole('button', { name: 'Expected' }).click();
  await decide(page, 'Take back');

  await entry.getByRole('button', { name: 'Follow up' }).click();
  await decide(page, 'Save');
  await entry.locator('.follow-up-state').waitFor();
  await entry.getByRole('button', { name: 'Make a rule' }).click();
  await page.getByRole('dialog').getByText('This draft selects more than this entry').waitFor();
  await decide(page, 'Open the draft');
  await page.waitForURL(/\/rules\?search=client/);
  await page.goto(`${server.url}/follow-up`);
  await page.getByRole('link', { name: /Admin@org1.example.com: (Called basic.DeleteAsset|Active at)/ }).click();
  await entry.waitFor();
  expect(complaints).toEqual([]);
});

test('takes a decision back while the list of decisions is still being reloaded', async () => {
  await using opened = await openPage(browser, server.url);
  const { page, complaints } = opened;
  const decisions = /\/api\/v1\/acknowledgements/;
  await page.goto(`${server.url}/dashboard?source=behaviour`);
  const entry = entryOf(page, 'Called basic.DeleteAsset');
  await entry.getByRole('button', { name: 'Expected' }).click();
  await settled(page);
  // From now on, the list never arrives.
  using _ = withoutWaiting(page);
  await page.route(decisions, (route) => (route.request().method() === 'GET' ? undefined : route.continue()));
  await decide(page, 'Mark as expected');
  await page.getByText('Marked as expected (1)').click();
  await page.locator('.entries-expectedList').getByRole('button', { name: 'Expected' }).click();
  const [answer] = await Promise.all([page.waitForResponse(decisions), decide(page, 'Take back')]);
  expect(answer.ok()).toBe(true);
  await entry.waitFor();
  expect(complaints).toEqual([]);
});

test('marks only the entries since the last visit as new', async () => {
  await using opened = await openPage(browser, server.url);
  const { page } = opened;
  await page.clock.setFixedTime(at(18 * DAY_MS + 2 * HOUR_MS));
  await page.goto(`${server.url}/dashboard?source=behaviour`);
  await entryOf(page, 'Called basic.DeleteAsset').waitFor();
  expect(await page.locator('.entry.is-new').count()).toBe(0);
  await page.clock.setFixedTime(at(19 * DAY_MS));
  await page.reload();
  await page.getByText('1 new since your last visit').waitFor();
  expect(await page.locator('.entry.is-new').innerText()).toContain('Called basic.DeleteAsset');
});

test('gives no clearance for an empty list, and says what it could not examine', async () => {
  await using opened = await openPage(browser, server.url);
  const { page } = opened;
  await page.goto(`${server.url}/dashboard?source=rules`);
  await page.getByText('FTL lists nothing for this period.').waitFor();
  expect(await page.locator('#worth-a-look').innerText()).toMatch(
    /does not show that all is in order.*No rule is defined/s,
  );
});

test('keeps the decisions about an entry visible after the match of a new rule has taken its lead', async () => {
  await using opened = await openPage(browser, server.url);
  const { page, complaints } = opened;
  await page.goto(`${server.url}/dashboard?source=behaviour`);
  const entry = entryOf(page, 'Called basic.DeleteAsset');
  await entry.getByRole('link', { name: 'Details' }).click();
  await page
    .locator(`a[href*="${idOfBlock(DONE.length - 1)}"]`)
    .first()
    .waitFor();
  await page.goBack();
  for (const [button, action] of [
    ['Follow up', 'Save'],
    ['Expected', 'Mark as expected'],
  ] as const) {
    await entry.getByRole('button', { name: button }).click();
    await page.getByRole('dialog').getByLabel('Note').fill(`Note on ${button}`);
    await decide(page, action);
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
  }
  const data = { name: 'Deletions', search: 'function:DeleteAsset', severity: 'warning', includesPast: true };
  expect((await page.request.post(`${server.url}/api/v1/rules`, { data })).ok()).toBe(true);

  await page.goto(`${server.url}/dashboard`);
  await entry.locator('.follow-up-state').waitFor();
  expect(await entry.innerText()).toMatch(/matches the rule “Deletions”.*Marked as expected\./s);
  for (const button of ['Follow up', 'Expected']) {
    await entry.getByRole('button', { name: button }).click();
    await page.getByRole('dialog').getByText(`Note on ${button}`).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
  }
  expect(complaints).toEqual([]);
});
