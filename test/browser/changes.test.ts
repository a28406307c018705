import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { SHIPPED_RECORDING } from '#test/kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

let ftl: StartedFtl;
let browser: Browser;
beforeAll(async () => {
  [ftl, browser] = await Promise.all([startFtl({ imports: [SHIPPED_RECORDING], command: 'serve' }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

test.for([
  {
    locale: 'en-GB',
    links: ['Audit', 'Changes', 'This month'],
    weakened: 'one organisation is now enough',
    joined: 'Org3MSP joined',
  },
  { locale: 'zh-CN', links: ['审计', '变更', '本月'], weakened: '现在一个组织即可', joined: 'Org3MSP 加入了通道' },
])('shows in three clicks which rules changed this month, in $locale', async ({ locale, links, weakened, joined }) => {
  await using opened = await openPage(browser, ftl.url, { locale });
  const { page, complaints } = opened;
  await page.clock.setFixedTime('2026-11-25T12:00:00Z');
  await page.goto(ftl.url);
  expect(await page.locator('.change-mark[data-weakened="true"]').getAttribute('aria-label')).toContain(weakened);
  for (const name of links) {
    await page.getByRole('link', { name, exact: true }).click();
    // Wait for each page, because the page with which Audit opens may have links of the same names.
    await page.locator(name === links[0] ? 'main:has(h1):not(:has(.network-verdict))' : '.changes-page').waitFor();
  }
  await page.waitForURL(/from=2026-11-01&to=2026-11-30/);
  const rows = page.locator('.rule-updates > li');
  await rows
    .filter({ hasText: joined })
    .getByText('Org1MSP/Admin@org1.example.com, Org2MSP/Admin@org2.example.com')
    .waitFor();
  await rows.filter({ hasText: weakened }).getByText('Org1MSP, Org2MSP').waitFor();
  await expect.poll(() => rows.count()).toBe(4);
  expect(complaints).toEqual([]);
});

test('prints a weakened policy on the first page of a report', async () => {
  // The width of A4 between margins of 15 mm, in CSS pixels.
  await using opened = await openPage(browser, ftl.url, { viewport: { width: 680, height: 1000 } });
  const { page } = opened;
  await page.emulateMedia({ media: 'print' });
  await page.goto(new URL('/reports/period?from=2026-11-01&to=2026-11-30', ftl.url).href);
  const box = await page.getByRole('row', { name: /one organisation is now enough/ }).boundingBox();
  expect(box!.y + box!.height).toBeLessThan(1000);
});

test('shows what an uploaded update would change, and who must sign it', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  await page.goto(new URL('/changes', ftl.url).href);
  await page.getByText('Test an update before you sign it').click();
  const BatchTimeout = { version: 1, mod_policy: 'Admins', value: { timeout: '77ms' } };
  const sets = {
    read_set: { groups: { Orderer: {} } },
    write_set: { groups: { Orderer: { values: { BatchTimeout } } } },
  };
  const buffer = Buffer.from(JSON.stringify({ channel_id: 'mychannel', ...sets }));
  await page
    .locator('.preflight input[type=file]')
    .setInputFiles({ name: 'update.json', mimeType: 'application/json', buffer });
  expect(await page.locator('.preflight > div:has(h2)').textContent()).toMatch(
    /Not yet signed: OrdererMSP.admin.*77ms/,
  );
  expect(complaints).toEqual([]);
});

test('shows what another release of Fabric would break, at an address of its own', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  await page.goto(new URL('/changes', ftl.url).href);
  await page.getByText('Test an upgrade of Fabric').click();
  await page.getByLabel('Release').fill('2.2');
  await page.getByRole('button', { name: 'Test' }).click();
  await page.getByText('A change to Fabric 2.2.15 would do harm.').waitFor();
  await page.reload();
  expect(await page.locator('.preflight > div:has(h2)').textContent()).toMatch(/→ 2\.2\.15.*Harm: Channel mychannel/);
  expect(complaints).toEqual([]);
});
