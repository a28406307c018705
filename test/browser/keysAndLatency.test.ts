import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { SHIPPED_RECORDING } from '#test/kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy } from './downloads.ts';
import { openPage } from './watchedPage.ts';

declare const window: { readonly __ftlGraph?: { getNodeData(): unknown[] } };

let ftl: StartedFtl;
let browser: Browser;
beforeAll(async () => {
  [ftl, browser] = await Promise.all([
    startFtl({ imports: ['--contents', 'basic', SHIPPED_RECORDING], command: 'serve' }),
    openChromium(),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

const go = (page: Page, path: string) => page.goto(new URL(path, ftl.url).href);
const hasNodes = (page: Page, count: number) =>
  page.waitForFunction((wanted) => window['__ftlGraph']?.getNodeData().length === wanted, count);

describe.each([
  {
    locale: 'en-GB',
    find: 'Transaction ID or search',
    history: 'history of the key item22',
    more: 'More',
    provenance: 'Provenance',
    sources: 'Where it came from',
    back: 'One step back',
    whySlow: 'Why are the slowest 5 % slow?',
    stage: 'Delivery adds the most',
    block: 'block 29',
    nobody: 'No client, function, node, key or size differs significantly',
  },
  {
    locale: 'zh-CN',
    find: '交易 ID 或搜索',
    history: '键 item22 的历史',
    more: '更多',
    provenance: '溯源',
    sources: '来源',
    back: '向来源追踪一步',
    whySlow: '最慢的 5 % 为什么慢？',
    stage: '分发阶段增加最多',
    block: '区块 29',
    nobody: '均没有超出偶然范围的差异',
  },
])('in $locale', ({ locale, ...words }) => {
  test('shows who has owned an asset when its name is entered in the search box', async () => {
    await using opened = await openPage(browser, ftl.url, { locale });
    const { page, complaints } = opened;
    await go(page, '/checks');
    await page.getByLabel(words.find).fill('item22');
    await page.keyboard.press('Enter');
    await page.getByRole('link', { name: words.history }).click();
    expect(await page.locator('.key-trails div', { hasText: 'Owner' }).locator('dd').innerText()).toBe('Ann → Zoe');
    await page.getByRole('row', { name: /81.*TransferAsset.*Owner: Ann → Zoe/ }).waitFor();
    expect(complaints).toEqual([]);
  });

  test("traces the origin of a key's value step by step", async () => {
    await using opened = await openPage(browser, ftl.url, { locale });
    const { page, complaints } = opened;
    await go(page, '/keys/mychannel/basic?key=item22');
    await page.locator('.key-history').getByRole('link', { name: 'TransferAsset' }).first().click();
    await page
      .locator('main')
      .getByRole('button', { name: `${words.more} ▾` })
      .click();
    await page.getByRole('link', { name: words.provenance }).click();
    const sources = page.getByRole('region', { name: words.sources });
    await sources.getByRole('row', { name: /TransferAsset.*item22.*"Ann".*CreateAsset.*User1@org2/ }).waitFor();
    await hasNodes(page, 2);
    await page.getByRole('button', { name: words.back }).click();
    await sources.getByRole('row', { name: /^CreateAsset.*item22/ }).waitFor();
    expect(complaints).toEqual([]);
  });

  test('explains why the slowest 5 % are slow, and blames no node when there are only four blocks', async () => {
    await using opened = await openPage(browser, ftl.url, { locale });
    const { page, complaints } = opened;
    await go(page, '/transactions');
    await page.getByRole('link', { name: words.whySlow }).click();
    const answer = await page.locator('.difference-answer').innerText();
    expect([words.stage, words.block, words.nobody].filter((part) => !answer.includes(part))).toEqual([]);
    expect(complaints).toEqual([]);
  });
});

test('selects an area of the heat map by keyboard and by pointer, and lists as many transactions as it compares', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  await go(page, '/latency');
  const map = page.getByRole('application');
  for (const key of ['Shift+End', 'Shift+PageDown', 'Enter']) {
    await map.press(key);
  }
  const ofAll = page.getByText('The selection contains all transactions');
  await ofAll.waitFor();

  const { x, y, width, height } = (await map.boundingBox())!;
  await page.mouse.move(x + 5, y + 5);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height - 5);
  await page.mouse.up();
  await ofAll.waitFor({ state: 'detached' });
  const listed = page.getByRole('link', { name: /^\d+ transactions$/ });
  const count = await listed.innerText();
  await listed.click();
  await page.locator('.total', { hasText: count }).waitFor();
  expect(complaints).toEqual([]);
});

test('leads from the trace of a conflict to its key, with the winner, the value at a block, a CSV file and a report', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  const found = await fetch(new URL('/api/v1/traces?code=MVCC_READ_CONFLICT&limit=1', ftl.url));
  const [{ txId }] = ((await found.json()) as { items: [{ txId: string }] }).items;
  await go(page, `/trace/mychannel/${txId}`);
  await page.locator('p', { hasText: 'History of the key:' }).getByRole('link').first().click();
  await page
    .getByRole('row', { name: /would have written.*MVCC_READ_CONFLICT.*lost to/ })
    .first()
    .waitFor();

  const download = await downloadedBy(page.getByRole('link', { name: 'CSV' }));
  expect(readFileSync(download, 'utf8')).toContain(txId);

  await page.getByLabel('Value after block').fill('1');
  await page.keyboard.press('Enter');
  await page.getByText('After block 1: the key does not exist').waitFor();
  await page.getByRole('button', { name: 'Back to now' }).click();
  await page.getByText('Now:').waitFor();

  await page.getByRole('link', { name: 'Report' }).click();
  await page.getByRole('article').getByText(txId).waitFor();
  expect(complaints).toEqual([]);
});

test('finds keys by prefix under Ledger', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await go(page, '/keys');
  await page.getByLabel('Key prefix').fill('item2');
  await page.keyboard.press('Enter');
  const expected = ['item2', ...Array.from({ length: 10 }, (_, n) => `item2${n}`)];
  await expect.poll(() => page.locator('.key-list td:first-child').allInnerTexts()).toEqual(expected);
});
