import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { HABITS, recordsOfAll, SURPRISES } from '#test/kit/behaviour/habitRecords.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

let server: TestServer;
let browser: Browser;

beforeAll(async () => {
  const webRoot = join(import.meta.dirname, '../../dist/web');
  [server, browser] = await Promise.all([
    testServer({ webRoot }, recordsOfAll([...HABITS, ...SURPRISES])),
    openChromium(),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await server?.stop();
});

test.for([
  {
    locale: 'en-GB',
    did: [
      'Called basic.DeleteAsset for the first time',
      'Active at 03:00, with 1 transaction in that hour',
      'Called basic.TransferAsset for the first time',
    ],
    before: 'Its 36 earlier calls all went to one other function.',
    counterparts: 'Counterparts',
  },
  {
    locale: 'zh-CN',
    did: ['首次调用 basic.DeleteAsset', '在 03:00 活动，该小时内有 1 笔交易', '首次调用 basic.TransferAsset'],
    before: '此前的 36 次调用属于另外 1 个函数。',
    counterparts: '交易对手',
  },
])("shows a client's unprecedented behaviour one click from a list, in $locale", async (words) => {
  await using opened = await openPage(browser, server.url, { locale: words.locale });
  const { page, complaints } = opened;
  await page.goto(`${server.url}/transactions`);
  await page.getByRole('link', { name: 'Admin@org1' }).first().click();
  await page.getByText(words.before).waitFor();
  await expect.poll(() => page.locator('[data-unusual] b').allTextContents()).toEqual(words.did);
  await page
    .getByRole('region', { name: words.counterparts })
    .getByRole('link', { name: /Trader/ })
    .waitFor();
  expect(complaints).toEqual([]);
});
