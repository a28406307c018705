import { fileURLToPath } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { z } from 'zod';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import type { BlockDetails } from '#trace/block.ts';
import { openChromium } from './chromium.ts';
import { openEntry } from './navigation.ts';
import { settled } from './settledPage.ts';
import { openPage } from './watchedPage.ts';

const RECORDING = fileURLToPath(new URL('../../localnet/recording', import.meta.url));

let ftl: StartedFtl;
let browser: Browser;
beforeAll(async () => {
  [ftl, browser] = await Promise.all([startFtl({ imports: [RECORDING] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

test("opens a block by number, and navigates to the previous block and the channel's configuration history", async () => {
  const response = await fetch(`${ftl.url.replace(/\/$/, '')}/api/v1/blocks/mychannel/12`);
  const block = (await response.json()) as z.infer<typeof BlockDetails>;
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  await page.goto(ftl.url);

  await openEntry(page, 'Ledger');
  await page.getByLabel('Go to block').fill('12');
  await page.getByLabel('Go to block').press('Enter');
  await page.getByRole('heading', { name: 'Block 12' }).waitFor();
  const links = page.locator('.transactions tbody a[href*="/trace/"]');
  await expect
    .poll(() => links.evaluateAll((all) => all.map((one) => one.getAttribute('title'))))
    .toEqual(block.txs.map(({ id }) => id));
  expect(await page.locator('[data-peer]').count()).toBe(
    block.commits.length + block.missing.length + block.unobserved.length,
  );

  // The arrow keys turn the pages, but not while a number is typed.
  await page.getByRole('heading', { name: 'Block 12' }).click();
  await page.keyboard.press('ArrowLeft');
  await page.getByRole('heading', { name: 'Block 11' }).waitFor();
  await page.getByLabel('Go to block').press('ArrowLeft');
  await settled(page);
  expect(new URL(page.url()).pathname).toBe('/blocks/mychannel/11');

  await page.getByRole('link', { name: 'mychannel', exact: true }).click();
  await page.getByRole('heading', { name: 'Configuration history' }).waitFor();
  await page.locator('.config-history a').first().waitFor();
  expect(complaints).toEqual([]);
});

test('the search box finds a block by its number, its hash or the beginning of its hash', async () => {
  const response = await fetch(new URL('/api/v1/blocks/mychannel/12', ftl.url));
  const { hash } = (await response.json()) as z.infer<typeof BlockDetails>;
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.goto(new URL('/channels', ftl.url).href);
  for (const text of ['12', hash!, hash!.slice(0, 12)]) {
    // The page redirects to the busiest channel, which would replace a search that is sent in the same moment.
    await page.waitForURL(({ pathname }) => pathname === '/blocks/mychannel');
    const box = page.getByRole('searchbox', { name: 'Transaction ID or search' });
    await box.fill(text);
    await box.press('Enter');
    if (text === '12') {
      await page.locator('.choices a[href$="/blocks/mychannel/12"]').click();
    }
    await page.getByRole('heading', { name: 'Block 12' }).waitFor();
    await openEntry(page, 'Ledger');
    await page.getByRole('heading', { name: 'Block 12' }).waitFor({ state: 'detached' });
  }
  expect((await fetch(new URL('/api/v1/blocks?hash=xyz', ftl.url))).status).toBe(400);
});

test('links to the newest known block when a block is not found', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.goto(`${ftl.url.replace(/\/$/, '')}/blocks/mychannel/4000`);
  await page.getByRole('heading', { name: 'Block 4000 not found' }).waitFor();
  await page.getByRole('link', { name: /^The newest known block is/ }).click();
  await page.getByRole('heading', { name: /^Block \d+$/ }).waitFor();
  await expect.poll(() => page.locator('.transactions tbody tr').count()).toBeGreaterThan(0);
});
