import { renameSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { unreadMarkKey } from '#trace/checkpoints/unreadMarks.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { openEntry, verdictOf } from './navigation.ts';
import { openPage } from './watchedPage.ts';

const BLOCKS = fileURLToPath(new URL('../../localnet/recording/blocks', import.meta.url));

let ftl: StartedFtl;
let browser: Browser;
beforeAll(async () => {
  [ftl, browser] = await Promise.all([startFtl({ imports: [BLOCKS] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

test('shows a notice while the store file is missing, and removes it when the file is back', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.goto(ftl.url);
  const notice = page.getByRole('alert').filter({ hasText: 'FTL is unhealthy' });
  await verdictOf(page).waitFor();
  expect(await notice.count()).toBe(0);
  const file = ftl.store.replace(/^sqlite:/, '');
  renameSync(file, `${file}.away`);
  await notice.waitFor();
  expect(await notice.innerText()).toContain('store: the file of the store was deleted or replaced');
  renameSync(`${file}.away`, file);
  await notice.waitFor({ state: 'detached' });
});

test('a page says how far FTL is behind, and gives no verdict until it has caught up', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  const store = await openStore(ftl.store);
  onTestFinished(() => store.close());
  const mark = (value: string) => store.append([], new Map([[unreadMarkKey('test'), value]]));
  // The marker has a future time, so that it does not expire on a slow machine.
  const at = Date.now() + 600_000;
  await mark(JSON.stringify({ at, behindSince: at - 45_000, bytes: 1.2e9 }));
  await page.goto(ftl.url);
  const notice = page.getByRole('note').filter({ hasText: 'FTL is behind' });
  expect(await notice.innerText()).toMatch(/for 45.* 1,200 MB of logs are unread\. Lists and figures are behind\./);
  await page.getByText('FTL is behind, so the current state is unknown').first().waitFor();
  await mark('');
  await notice.waitFor({ state: 'detached' });
});

test('recovers a page that failed to load once the server responds', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.goto(ftl.url);
  await verdictOf(page).waitFor();
  await page.route('**/*', (request) => request.abort());
  await openEntry(page, 'Ledger');
  await page.getByRole('heading', { name: 'This page failed to load' }).waitFor();
  await page.unroute('**/*');
  await page.getByRole('heading', { name: 'Blocks', exact: true }).waitFor();
  expect(await page.getByRole('alert').count()).toBe(0);
});

// The last test, because it stops the server.
test('an open page says that the server no longer responds', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.goto(ftl.url);
  await verdictOf(page).waitFor();
  await ftl.stop();
  await page.getByRole('alert').filter({ hasText: 'The FTL server no longer responds.' }).waitFor();
  expect(await page.getByRole('heading', { name: 'Overview' }).count()).toBe(1);
  await verdictOf(page).getByRole('heading', { name: 'The state of the network is unknown' }).waitFor();
  await expect.poll(() => verdictOf(page).locator('[data-state="ok"]').count()).toBe(0);
});
