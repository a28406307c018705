import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { openEntry } from './navigation.ts';
import { settled, withoutWaiting } from './settledPage.ts';
import { openPage } from './watchedPage.ts';

let ftl: StartedFtl;
let browser: Browser;

beforeAll(async () => {
  [ftl, browser] = await Promise.all([startFtl({ imports: [vectorPath('fabric-v2.5.9')] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

async function open(): Promise<Page> {
  const opened = await openPage(browser, ftl.url, { baseURL: ftl.url });
  onTestFinished(async () => opened[Symbol.asyncDispose]());
  return opened.page;
}

/** Holds back the requests of this address. `asked` resolves when the first one has come. */
async function hold(page: Page, address: RegExp) {
  const [asked, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  await page.route(address, async (route) => {
    asked.resolve();
    await released.promise;
    await route.continue();
  });
  return { asked: asked.promise, release: released.resolve };
}

async function marks(page: Page) {
  using _ = withoutWaiting(page);
  const root = page.locator('#root');
  return { data: await root.getAttribute('data-busy'), aria: await root.getAttribute('aria-busy') };
}
const BUSY = { data: '', aria: 'true' };
const IDLE = { data: null, aria: null };

test.for([
  ['code', /\/assets\/searchPage-.*\.js$/],
  ['data', /\/api\/v1\/traces\?.*partial=true/],
] as const)('stays busy while the %s of the next page is loading, and a read waits for it', async ([, address]) => {
  const page = await open();
  await page.goto('/sources');
  await settled(page);
  expect(await marks(page)).toEqual(IDLE);
  const held = await hold(page, address);
  await openEntry(page, 'Transactions');
  await held.asked;
  const rows = page.locator('.results .row').count();
  await expect.poll(() => marks(page)).toEqual(BUSY);
  held.release();
  expect(await rows).toBeGreaterThan(0);
  expect(await marks(page)).toEqual(IDLE);
});

test('stays busy while it keeps the previous answer', async () => {
  const page = await open();
  await page.goto('/dashboard?source=behaviour');
  const list = page.locator('#worth-a-look');
  await list.waitFor();
  const held = await hold(page, /\/api\/v1\/worth-a-look/);
  await list.locator('.entry-sources [aria-pressed="false"]').first().click();
  await held.asked;
  const isOutdated = list.getAttribute('aria-busy');
  await expect.poll(() => marks(page)).toEqual(BUSY);
  held.release();
  expect(await isOutdated).toBe('false');
});

test('stays busy until a graph is drawn', async () => {
  const page = await open();
  await page.goto('/network');
  expect(await page.locator('.graph[data-fitted="true"]').count()).toBe(1);
});

test('is not busy during a refresh in the background, even if the user acts meanwhile', async () => {
  const page = await open();
  await page.clock.install();
  await page.goto('/sources');
  await settled(page);
  const held = await hold(page, /\/api\/v1\/status/);
  await page.clock.fastForward(30_000);
  await held.asked;
  expect(await marks(page)).toEqual(IDLE);
  await page.keyboard.press('Tab');
  expect((await marks(page)).aria).toBeNull();
  await settled(page);
  expect(await marks(page)).toEqual(IDLE);
});
