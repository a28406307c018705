import { fileURLToPath } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const inVectors = (path: string) => fileURLToPath(new URL(`../vectors/${path}`, import.meta.url));

let ftl: StartedFtl;
let browser: Browser;

beforeAll(async () => {
  const imports = [inVectors('fabric-incidents/logs'), inVectors('fabric-incidents/blocks')];
  [ftl, browser] = await Promise.all([startFtl({ imports, command: 'serve' }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

test.each([
  {
    locale: 'en-GB',
    links: ['Transactions', 'Performance', 'How to avoid these conflicts'],
    answer: /^The key hot of basic causes \d+ of \d+ conflicts$/,
    pairs: 'Conflicts between functions',
    advice: 'If the key hot of basic is a counter, write it as deltas',
  },
  {
    locale: 'zh-CN',
    links: ['交易', '性能', '如何避免？'],
    answer: /^basic 的键 hot 导致了 \d+ 次冲突中的 \d+ 次$/,
    pairs: '函数之间的冲突',
    advice: '如果 basic 的键 hot 是计数器，请改为增量写入',
  },
])('reaches the key that causes the conflicts in two clicks, and the advice in three, in $locale', async (words) => {
  await using opened = await openPage(browser, ftl.url, { locale: words.locale });
  const { page, complaints } = opened;
  const click = (n: number) => page.getByRole('link', { name: words.links[n]!, exact: true }).first().click();
  await page.goto(ftl.url);
  await click(0);
  await click(1);
  const key = page.getByRole('heading', { name: words.answer }).getByRole('link');
  expect(await key.getAttribute('href')).toBe('/keys/trade/basic?key=hot');
  const pair = page.getByRole('region', { name: words.pairs }).getByRole('row').nth(1);
  expect(await pair.textContent()).toMatch(/^basic\.TransferAssetbasic\.TransferAsset\d+/);
  await click(2);
  await page.getByRole('article', { name: words.advice }).waitFor();
  await page
    .getByRole('article', { name: /BatchTimeout/ })
    .getByRole('table')
    .waitFor();
  expect(complaints).toEqual([]);
});

test('links from a storm of conflicts to the conflicts in its time range', async () => {
  const { items } = (await (await fetch(`${ftl.url}/api/v1/incidents`)).json()) as {
    items: { id: string; kind: string; transactions: { invalid: number } }[];
  };
  const { id, transactions } = items.find(({ kind }) => kind === 'conflict_storm')!;
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.goto(`${ftl.url}/incidents/${encodeURIComponent(id)}`);
  await page.getByRole('link', { name: 'Which keys and functions conflict' }).click();
  const { invalid } = transactions;
  const answer = await page.getByRole('heading', { name: /^The key/ }).textContent();
  expect(answer).toBe(`The key hot of basic causes ${invalid} of ${invalid} conflicts`);
});
