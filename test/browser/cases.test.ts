import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const stack = new AsyncDisposableStack();
let ftl: StartedFtl;
let browser: Browser;

beforeAll(async () => {
  const blocks = stack.use(temporaryFolder()).path;
  for (const name of ['tradechannel', 'shippingchannel']) {
    mkdirSync(join(blocks, name));
    const packed = gunzipSync(readFileSync(vectorPath('fabric-regulated', `${name}.blocks.gz`)));
    unpackBlocks(packed).forEach((block, number) => writeFileSync(join(blocks, name, `${number}.block`), block));
  }
  ftl = await startFtl({ imports: [blocks, '--contents', '*'], command: 'serve' });
  stack.defer(() => ftl.stop());
  browser = stack.use(await openChromium());
});
afterAll(() => stack.disposeAsync());

test.for([1280, 390])('leads from the search to the file of a trade, at %i pixels', async (width) => {
  await using watched = await openPage(browser, ftl.url, { baseURL: ftl.url, viewport: { width, height: 900 } });
  const { page } = watched;
  await page.goto('/transactions?q=trade-1');
  await page.locator('.case-preview').getByText('14 steps in 4 chaincodes, by 4 organisations').waitFor();
  await page.locator('.match-cell').first().waitFor();
  // The last cell has the findings, or the whole card on a phone.
  const last = (await page.locator('.results .row').first().locator('.ant-table-cell').last().boundingBox())!;
  expect(last.x + last.width).toBeLessThanOrEqual(width);
  await page.getByRole('link', { name: 'Open the file' }).click();
  await expect.poll(() => page.locator('.case-steps tbody tr').count()).toBe(14);
  await expect.poll(() => page.locator('.case-step').count()).toBe(14);
  expect(new Set(await page.locator('.case-lane').allTextContents()).size).toBe(4);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
  expect(await accessibilityProblems(page)).toEqual([]);
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: /Evidence/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: /^Save/ }).click();
  expect((await saved).suggestedFilename()).toBe('evidence-trade_1.zip');
  await page.emulateMedia({ media: 'print' });
  expect(await page.getByRole('button', { name: 'Print' }).isVisible()).toBe(false);
});
