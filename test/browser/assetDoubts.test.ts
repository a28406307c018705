import { resolve } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sha256Hex } from '#base/sha256.ts';
import { LONG_NAMES, monthlyLedger } from '#test/kit/ledger/monthlyLedger.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { drawnGraph } from './drawnGraph.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

const APP = '/assets/mychannel/app';
const JANUARY = 'from=2026-01-01T00:00:00Z&to=2026-02-01T00:00:00Z';
const MARCH = 'from=2026-03-01T00:00:00Z&to=2026-03-15T00:00:00Z';
const MAY = 'from=2026-05-01T00:00:00Z&to=2026-06-01T00:00:00Z';
const DELETED = 'Cannot tell, because retention has deleted blocks';
const SHORT_NAME = /W{16}…M{6}#[\da-f]{6}/g;

const stack = new AsyncDisposableStack();
let sound: WatchedPage;
let expired: WatchedPage;

beforeAll(async () => {
  const browser = stack.use(await openChromium());
  const served = async (name: string, isExpired: boolean) => {
    await (await monthlyLedger(resolve(name), isExpired)).close();
    const ftl = spawnServing(['serve', '--store', `sqlite:${resolve(name)}`]);
    stack.defer(async () => void (await ftl.end()));
    const url = await ftl.url;
    return stack.use(await openPage(browser, url, { baseURL: url, viewport: { width: 1280, height: 900 } }));
  };
  [sound, expired] = await Promise.all([served('sound.db', false), served('expired.db', true)]);
});
afterAll(() => stack.disposeAsync());

const wordsOf = async (page: Page, part = '.assets-page') =>
  (await page.locator(part).innerText()).replaceAll(/\s+/g, ' ');
const region = (name: string) => `section:has(h2:text-matches("^${name}"))`;
const printedPages = async (page: Page) =>
  (await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)!.length;

test.each([
  [`${APP}?type=burn`, region('Transfers'), 'None found'],
  [`${APP}?asset=other`, region('Holders'), 'None found'],
  [`${APP}?name=nobody`, 'output', 'No account with the name nobody'],
  [`${APP}?party=nobody`, 'output', 'No account with the name nobody'],
  ['/assets?name=nobody', 'output', 'No account with the name nobody'],
  [APP, 'h1 + .actions', '✔ The transfers match'],
  [`${APP}/statement?account=cat&${JANUARY}`, 'section:has(h1)', 'No balance and no transfers'],
  [`${APP}/flow?account=dan`, region('Where it went'), 'None found'],
])('%s is plainly empty on a whole ledger, and cannot tell after retention', async (path, part, none) => {
  await Promise.all([sound, expired].map(({ page }) => page.goto(path)));
  await expect.poll(() => wordsOf(sound.page, part)).toContain(none);
  expect(await wordsOf(sound.page)).not.toMatch(/Cannot tell|incomplete|unknown|\d\?/);
  await expect.poll(() => wordsOf(expired.page, part)).toContain(DELETED);
  expect(await wordsOf(expired.page)).not.toContain(none);
});

test('says beside an empty list of patterns that retention has deleted blocks', async () => {
  await Promise.all([sound, expired].map(({ page }) => page.goto(`/dashboard?source=payments&${JANUARY}`)));
  await expect.poll(() => wordsOf(expired.page, '#worth-a-look')).toContain('Retention has deleted older blocks');
  await expect.poll(() => wordsOf(sound.page, '#worth-a-look')).toContain('FTL lists nothing for this period');
  expect(await wordsOf(sound.page, '#worth-a-look')).not.toContain('could not examine');
});

test('cannot tell who signed for accounts that are plain text, or what happened after the last block', async () => {
  const { page } = sound;
  await page.goto(`${APP}?type=delegated`);
  await expect
    .poll(() => wordsOf(page, region('Transfers')))
    .toContain('Cannot tell, because some payers are not client IDs');
  await page.goto(`${APP}?${MAY}`);
  await expect.poll(() => wordsOf(page, region('Transfers'))).toContain('the collected ledger ends before this period');
  expect(await wordsOf(page)).toContain('the collected ledger ends at 2026-03-21 12:00');
});

test("shows a statement's blocks and a backdated entry, and no opening balance that retention deleted", async () => {
  await Promise.all([sound, expired].map(({ page }) => page.goto(`${APP}/statement?account=ann&${MARCH}`)));
  await expect
    .poll(() => wordsOf(sound.page))
    .toContain('2026-03-12 12:00:00 counts at its block’s time; the client dated it 2026-01-31 12:00:00');
  expect(await wordsOf(sound.page)).toMatch(
    /blocks 4 to 5, by the clients’ clocks .* Opening balance 4,300 In 100 .* explains 99 of the 99 /,
  );
  await expect.poll(() => wordsOf(expired.page)).toContain('Opening balance unknown In 100? 1 known transfer');
  expect(await accessibilityProblems(expired.page)).toEqual([]);
  expect([...sound.complaints, ...expired.complaints]).toEqual([]);
});

test('prints the statement of a name of 3,000 characters on at most one more page, and keeps the name available', async () => {
  const { page, complaints } = sound;
  const pagesOf = async (account: string) => {
    await page.goto(`${APP}/statement?account=${account}`);
    await expect.poll(() => page.locator(`${region('Entries')} tbody tr`).count()).toBe(46);
    return printedPages(page);
  };
  const usual = await pagesOf('cat');
  expect(await pagesOf(LONG_NAMES[0])).toBeLessThanOrEqual(usual + 1);
  expect(new Set((await wordsOf(page)).match(SHORT_NAME)).size).toBe(2);
  expect(await wordsOf(page)).not.toContain('W'.repeat(17));
  await page.locator('h1').getByRole('button', { name: 'Whole text' }).click();
  expect(await wordsOf(page, 'h1')).toContain(LONG_NAMES[0]);

  await page.goto(`${APP}/flow?account=${LONG_NAMES[0]}`);
  expect(new Set((await drawnGraph(page)).boxes.join().match(SHORT_NAME)).size).toBe(2);
  await page.goto(`/trace/mychannel/${sha256Hex('7:0')}`);
  await expect.poll(async () => (await wordsOf(page, '.trace-transfer')).match(SHORT_NAME)).toHaveLength(2);
  expect(complaints).toEqual([]);
});
