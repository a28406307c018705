import { globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { unreadMarkKey } from '#trace/checkpoints/unreadMarks.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy } from './downloads.ts';
import { openEntry, pickRange, timePicker, verdictOf } from './navigation.ts';
import { openPage } from './watchedPage.ts';

const inVectors = (path: string) => fileURLToPath(new URL(`../vectors/${path}`, import.meta.url));

interface Listed {
  readonly id: string;
  readonly kind: string;
  readonly title: string;
  readonly from: string;
  readonly transactions: Readonly<Record<'lost' | 'rejected' | 'invalid' | 'delayed', number>>;
}

/** A server whose incidents have ended. */
let recovered: StartedFtl;
/** A server with an orderer that keeps crashing, and without transactions. */
let crashing: StartedFtl;
let browser: Browser;
let incidents: readonly Listed[];
let quorum: Listed;

const at = (ftl: StartedFtl, path: string) => new URL(path, ftl.url).href;
const rowsOf = (page: Page) => page.locator('main a.mono[title]');

beforeAll(async () => {
  [recovered, crashing, browser] = await Promise.all([
    startFtl({ imports: [inVectors('fabric-incidents/logs'), inVectors('fabric-incidents/blocks')], command: 'serve' }),
    startFtl({ imports: globSync(inVectors('broken-networks/raft-log-lost/*.log')) }),
    openChromium(),
  ]);
  ({ items: incidents } = (await (await fetch(at(recovered, '/api/v1/incidents'))).json()) as { items: Listed[] });
  quorum = incidents.find(({ kind }) => kind === 'quorum_lost')!;
});
afterAll(async () => {
  await browser?.close();
  await Promise.all([recovered?.stop(), crashing?.stop()]);
});

test('an ended incident leads from the overview to its cause, its transactions and back', async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page, complaints } = opened;
  await page.goto(recovered.url);
  await expect.poll(() => page.locator('.band').count()).toBe(incidents.length);
  await page.getByRole('link', { name: /Configuration of trade updated in block 107/ }).waitFor();
  expect(await verdictOf(page).getAttribute('data-state')).toBe('ok');
  const ended = page.getByRole('region', { name: 'Ended incidents' });
  expect(await ended.getByRole('listitem').count()).toBe(3);
  await ended.getByRole('link', { name: 'All incidents' }).click();
  await page.getByRole('link', { name: quorum.title }).click();

  await page.getByRole('heading', { level: 1, name: quorum.title }).waitFor();
  await page.getByText(/1 of 3 orderers responded, and 2 are needed/).waitFor();
  await page.getByText('FTL computed it from the collected records.').waitFor();
  const errors = page.getByRole('region', { name: 'Errors of the failed calls' }).getByRole('listitem');
  expect(await errors.first().textContent()).toMatch(/^\d+ calls failed in submission/);
  const observed = page.getByRole('region', { name: 'Also observed' }).getByRole('listitem');
  expect(await observed.first().textContent()).toMatch(/^\d\d:\d\d:\d\d.+Listed because it/);
  expect(await page.getByRole('region', { name: /possible causes/i }).count()).toBe(0);
  const failed = quorum.transactions.lost + quorum.transactions.rejected + quorum.transactions.invalid;
  await expect.poll(() => page.locator('.lane-call.failed.affected').count()).toBe(failed);
  expect(await page.locator('.lane-name.at-fault').allTextContents()).toEqual(['orderer1', 'orderer3']);
  expect(await page.locator('.lane-period[data-state="down"]').count()).toBe(2);
  expect(await page.getByRole('table').count()).toBe(0);
  await page.getByText('Evidence', { exact: true }).click();
  await page.getByRole('table').waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);

  const download = await downloadedBy(page.getByRole('link', { name: 'CSV' }));
  const lines = (await readFile(download, 'utf8')).trim().split('\n');
  expect(lines.length - 1).toBe(Object.values(quorum.transactions).reduce((sum, count) => sum + count));

  await page.getByRole('link', { name: `${quorum.transactions.lost} lost` }).click();
  await page.waitForURL((url) => url.searchParams.get('q') === `incident:${quorum.id} state:lost`);
  await expect.poll(() => rowsOf(page).count()).toBe(quorum.transactions.lost);
  await rowsOf(page).first().click();
  await page.getByRole('region', { name: 'Lost in this incident' }).getByRole('link', { name: quorum.title }).click();
  await page.waitForURL((url) => url.pathname === `/incidents/${quorum.id}`);
  expect(complaints).toEqual([]);
});

test("the marks of an incident's chart lead to the log, a transaction and the difference", async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page, complaints } = opened;
  await page.goto(at(recovered, `/incidents/${quorum.id}`));
  await page.getByRole('link', { name: 'The node’s log at this time' }).click();
  await page.locator('.clue-list details[open]').waitFor();
  await page.locator('.lane-call.failed').last().click();
  await page.waitForURL(/\/trace\/trade\//);

  const revoked = incidents.find(({ kind }) => kind === 'certificate_revoked')!;
  await page.goto(at(recovered, `/incidents/${revoked.id}`));
  await page.locator('.lane-change').first().click();
  await page.waitForURL(/\/changes\?/);
  await page.getByRole('link', { name: /107/ }).first().waitFor();
  expect(complaints).toEqual([]);
});

test('incidents are in the reports, and on the pages of their nodes and channels', async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page, complaints } = opened;
  for (const path of ['/nodes/OrdererMSP/orderer1.example.com', '/channels/trade']) {
    await page.goto(at(recovered, path));
    await page.getByRole('region', { name: 'Incidents' }).getByRole('listitem').first().waitFor();
  }
  await page.getByRole('region', { name: 'Incidents' }).getByRole('link', { name: /more$/ }).click();
  await page.getByText('Only the incidents of trade.').waitFor();
  await page.getByRole('link', { name: quorum.title }).click();
  await page.getByRole('link', { name: 'Report', exact: true }).click();
  await page.getByRole('heading', { name: 'Incident report' }).waitFor();
  await page.locator('.lane-call.affected').first().waitFor();
  await page.locator('.network-map [data-fitted="true"]').waitFor();
  await page.getByRole('cell', { name: 'lost', exact: true }).first().waitFor();
  expect(await page.getByRole('cell', { name: 'lost', exact: true }).count()).toBe(quorum.transactions.lost);

  await page.goto(at(recovered, '/reports/period'));
  await page.getByRole('row', { name: `Incidents ${incidents.length} –` }).waitFor();
  await page.goto(at(recovered, '/reports/organizations/Org1MSP?appendix=true'));
  await page
    .getByRole('link', { name: /^peer1\.org1.* state database/ })
    .last()
    .waitFor();
  expect(complaints.filter((text) => !text.includes('404'))).toEqual([]);
});

test('keeps the time range from page to page, even across a page that has no time range', async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page, complaints } = opened;
  const day = quorum.from.slice(0, 10);
  await page.goto(at(recovered, '/incidents'));
  await page.getByRole('link', { name: quorum.title }).waitFor();
  await timePicker(page).click();
  const fields = { 'First day': day, 'Start time': '22:13:10', 'Last day': day, 'End time': '22:13:00' };
  for (const [label, value] of Object.entries(fields)) {
    await page.getByLabel(label).fill(value);
  }
  await page.getByRole('button', { name: 'Show', exact: true }).click();
  await page.getByRole('alert').getByText('The end must be after the start.').waitFor();
  await page.getByLabel('End time').fill('22:13:30');
  await page.getByRole('button', { name: 'Show', exact: true }).click();
  await expect.poll(() => page.locator('.inbox-title a').allTextContents()).toEqual([quorum.title]);

  await openEntry(page, 'Ledger');
  await page.waitForURL((url) => url.pathname === '/blocks/trade');
  await expect.poll(() => timePicker(page).isDisabled()).toBe(true);
  await openEntry(page, 'Incidents');
  await page.waitForURL(
    (url) => url.pathname === '/incidents' && url.searchParams.get('to') === `${day}T22:13:30.000Z`,
  );
  await openEntry(page, 'Transactions');
  await page.waitForURL((url) => url.searchParams.get('q') === `since:${day}T22:13:10.000Z until:${day}T22:13:30.000Z`);
  await rowsOf(page).first().waitFor();
  await expect.poll(() => timePicker(page).textContent()).toContain('22:13:10 – 22:13:30');
  await pickRange(page, '6 hours');
  await page.waitForURL((url) => url.searchParams.get('q') === 'since:6h');
  await openEntry(page, 'Overview');
  await page.waitForURL((url) => url.pathname === '/' && url.search === '?range=6h');
  expect(complaints).toEqual([]);
});

test('shows an open incident first on the overview and the wall screen of a network without transactions', async () => {
  await using opened = await openPage(browser, crashing.url, { viewport: { width: 1920, height: 1080 } });
  const { page, complaints } = opened;
  for (const path of ['/?wall=1', '/']) {
    await page.goto(at(crashing, path));
    const verdict = verdictOf(page);
    await verdict.getByRole('heading', { name: /^orderer3(\.harbour)? crash/ }).waitFor();
    expect(await verdict.getAttribute('data-state')).toBe('incident');
    expect(await verdict.innerText()).toMatch(/lost its Raft log.*What to do\s+Restart the leader/s);
    expect(await verdict.locator('[data-area="peers"][data-state="unknown"]').innerText()).toContain('Add the logs');
    await page.locator('.attention').waitFor({ state: 'attached' });
    expect(await page.locator('main').innerText()).not.toMatch(/✔|0 %|No active alerts|not read any logs/);
  }
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.getByRole('link', { name: 'Incidents 1 needs attention' }).waitFor();
  await openEntry(page, 'Transactions');
  await page.getByText('FTL has read records of this network').waitFor();
  expect(complaints).toEqual([]);
});

test('an open incident is on the page of its organisation, and above the network graph', async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page } = opened;
  const status = (await (await fetch(at(recovered, '/api/v1/status'))).json()) as object;
  const json = { ...status, open: [{ ...quorum, to: null }] };
  await page.route('**/api/v1/status', (route) => route.fulfill({ json }));
  for (const path of ['/organizations/OrdererMSP', '/network']) {
    await page.goto(at(recovered, path));
    expect(await page.getByRole('region', { name: 'Incidents' }).innerText()).toContain(quorum.title);
  }
});

test('an ID in the search box leads to the incident of its transaction, without mentioning block hashes', async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page } = opened;
  const lost = await fetch(at(recovered, `/api/v1/traces?incident=${quorum.id}&state=lost`));
  const { items } = (await lost.json()) as { items: { txId: string }[] };
  await page.goto(at(recovered, '/sources'));
  await page.getByRole('searchbox').fill(items[0]!.txId);
  await page.keyboard.press('Enter');
  await rowsOf(page).waitFor();
  await expect.poll(() => page.locator('.choices').count()).toBe(0);
  await rowsOf(page).click();
  await page.getByRole('region', { name: 'Lost in this incident' }).waitFor();
});

test("the inbox shows each incident's organisation, and omits the findings that incidents explain", async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page } = opened;
  await page.goto(at(recovered, '/findings#rejected_by_orderer'));
  await page
    .locator('#rejected_by_orderer')
    .getByText(/incidents explain/)
    .waitFor();
  await openEntry(page, 'Incidents');
  await page
    .locator('[data-group="over"]', { hasText: quorum.title })
    .getByText('Whose: the ordering service')
    .waitFor();
  await page.locator('#mvcc_conflict', { hasText: '21 transactions' }).getByText('incidents explain 20').waitFor();
  await expect.poll(() => page.locator('#rejected_by_orderer').count()).toBe(0);
  await page.getByRole('link', { name: 'Incidents 1 needs attention' }).waitFor();
  await page.getByRole('button', { name: '中文' }).click();
  await page.getByRole('heading', { name: '需要处理 · 1' }).waitFor();
});

test('an ended incident is one line of the inbox, and only an open incident shows its remedy', async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page } = opened;
  await page.goto(at(recovered, '/incidents'));
  const row = page.locator('[data-group="over"]', { hasText: quorum.title });
  await row.waitFor();
  expect(await row.locator('.item-body').innerText()).toBe('');
  await row.getByRole('button', { name: 'Details' }).click();
  await row.getByText(/1 of 3 orderers responded/).waitFor();
  expect(await row.getByText('What to do').count()).toBe(0);
  await page.goto(at(crashing, '/incidents'));
  await page.locator('[data-group="needed"]').getByText('What to do').waitFor();
});

test("a node's page names a missing source once, and has no panels for it", async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page } = opened;
  await page.goto(at(recovered, '/nodes/OrdererMSP/orderer1.example.com'));
  await expect.poll(() => page.getByText('--operations').count()).toBe(1);
  expect(await page.getByRole('heading', { name: /Metrics|Log specification/ }).count()).toBe(0);
});

test('shows a failed check and its incident as one inbox row, with the organisations that the check names', async () => {
  const ftl = await startFtl({ imports: [inVectors('broken-networks/no-anchor-peers')], command: 'serve' });
  onTestFinished(() => ftl.stop());
  await using opened = await openPage(browser, ftl.url);
  await opened.page.goto(at(ftl, '/incidents'));
  const rows = opened.page.locator('.inbox-rows > [data-group="needed"]');
  await expect
    .poll(() => rows.allInnerTexts())
    .toEqual([expect.stringMatching(/no anchor peer.*Whose:\s+Bakery, Mill.*Other reports of this fault: 1/s)]);
});

test('the badge keeps counting an open incident while FTL is behind', async () => {
  const store = await openStore(crashing.store);
  const mark = (value: string) => store.append([], new Map([[unreadMarkKey('test'), value]]));
  onTestFinished(async () => {
    await mark('');
    await store.close();
  });
  // The marker has a future time, so that it does not expire on a slow machine.
  const time = Date.now() + 600_000;
  await mark(JSON.stringify({ at: time, behindSince: time - 45_000, bytes: 1e9 }));
  await using opened = await openPage(browser, crashing.url);
  await opened.page.goto(at(crashing, '/incidents'));
  await opened.page.getByRole('link', { name: 'Incidents 1 known to need attention' }).waitFor();
  await expect.poll(() => opened.page.locator('[data-group="needed"]').count()).toBe(1);
});

test('an acknowledged incident stays open, and is one row of the inbox with its follow-up', async () => {
  await using opened = await openPage(browser, crashing.url);
  const { page, complaints } = opened;
  await page.goto(crashing.url);
  await verdictOf(page).getByRole('link', { name: 'Incident', exact: true }).click();
  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name: 'Acknowledge' }).click();
  await dialog.getByLabel('Note').fill('The volume was replaced');
  await dialog.getByLabel('Your name').fill('Operator');
  await dialog.getByLabel('Your name').press('Enter');
  await page.locator('.incident-summary').getByText('The volume was replaced').waitFor();
  await page.getByRole('button', { name: 'Follow up' }).click();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Follow up Open' }).waitFor();
  await openEntry(page, 'Incidents');
  await page.getByRole('article').getByRole('button', { name: 'Follow up Open' }).waitFor();
  await page.getByRole('link', { name: /^orderer3\S* crash/ }).waitFor();
  await openEntry(page, 'Overview');
  await verdictOf(page)
    .getByText(/acknowledged/)
    .waitFor();
  expect(await verdictOf(page).getAttribute('data-state')).toBe('incident');
  expect(complaints).toEqual([]);
});

test('the verdict turns grey when the server takes requests and does not respond', async () => {
  await using opened = await openPage(browser, recovered.url);
  const { page } = opened;
  await page.clock.install();
  await page.goto(at(recovered, '/?wall=1'));
  await verdictOf(page).and(page.locator('[data-state="ok"]')).waitFor();
  // The chart's legend marks the transactions that were valid, which says nothing about the present.
  await page.locator('main li[data-outcome="valid"]').getByText('✔').waitFor();
  // Wait until a request hangs, because the response to an earlier request can make the verdict green again.
  let isHanging = false;
  await page.route('**/api/v1/status', () => {
    isHanging = true;
  });
  const shown = async () => {
    await page.clock.fastForward(30_000);
    return { isHanging, state: await verdictOf(page).getAttribute('data-state') };
  };
  await expect.poll(shown).toEqual({ isHanging: true, state: 'unknown' });
  expect((await page.locator('main').innerText()).match(/✔.{0,20}/gs)).toEqual([
    expect.stringMatching(/^✔\s*[\d,]+\svalid[^✔]*$/),
  ]);
});

test.for(['en-GB', 'zh-CN'])('the navigation is one row at 1280 px in %s, whatever is active', async (locale) => {
  await using opened = await openPage(browser, crashing.url, { locale, viewport: { width: 1280, height: 800 } });
  const { page } = opened;
  // The longest text of the time picker.
  await page.goto(at(crashing, '/?from=2020-01-01T10:00:10Z&to=2020-02-01T10:00:20Z'));
  await page.locator('.alert-badge').waitFor();
  const entries = await page.locator('.top nav a').all();
  expect(entries).toHaveLength(6);
  for (const entry of entries) {
    await entry.click();
    await entry.and(page.locator('[aria-current]')).waitFor();
    // The page may still redirect, which would undo the next click.
    await page.locator('main :is(h1, h2)').first().waitFor();
    const { x = 0, width = 0 } = (await page.locator('.settings').boundingBox()) ?? {};
    expect(x + width).toBeLessThanOrEqual(1280);
    expect((await page.locator('.top').boundingBox())?.height).toBeLessThan(56);
  }
});
