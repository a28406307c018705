import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { OWNER_INDEX_FILE, QUERY_TX, queryRecords } from '#test/kit/queries/queryRecords.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { launchChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const inVectors = (path: string) => fileURLToPath(new URL(`../vectors/${path}`, import.meta.url));

let ftl: StartedFtl;
let browser: Browser;

beforeAll(async () => {
  const imports = [inVectors('fabric-incidents/logs'), inVectors('fabric-incidents/blocks')];
  [ftl, browser] = await Promise.all([startFtl({ imports, command: 'serve' }), launchChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

test.each([
  {
    locale: 'en-GB',
    links: ['Transactions', 'Conflicts', 'What would avoid them?'],
    answer: /^The key hot of basic causes \d+ of \d+ conflicts$/,
    pairs: 'Which function beats which',
    advice: 'If the key hot of basic is a counter, write it as deltas',
  },
  {
    locale: 'zh-CN',
    links: ['交易', '冲突', '如何避免？'],
    answer: /^basic 的键 hot 导致了 \d+ 次冲突中的 \d+ 次$/,
    pairs: '哪个函数胜过哪个函数',
    advice: '如果 basic 的键 hot 是计数器，请改为增量写入',
  },
])('names the key that causes the conflicts after two clicks, and advice after three, in $locale', async (words) => {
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

test('a storm of conflicts leads to the conflicts of its own time range', async () => {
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

test('the advice gives the index file for a rich query, and its transaction lists the queries', async () => {
  using folder = temporaryFolder();
  const file = join(folder.path, 'records.ndjson');
  writeFileSync(
    file,
    queryRecords().reduce((text, { record }) => `${text}${JSON.stringify(record)}\n`, ''),
  );
  const own = await startFtl({ imports: [file], command: 'serve' });
  onTestFinished(() => own.stop());
  await using opened = await openPage(browser, own.url);
  const { page, complaints } = opened;
  await page.goto(`${own.url}/advice`);
  const advice = page.getByRole('article', { name: 'Add a CouchDB index on owner' });
  expect(await advice.textContent()).toContain(`${OWNER_INDEX_FILE.content} Save it as ${OWNER_INDEX_FILE.path}`);
  expect(await advice.textContent()).toContain('Documents examined: 5,000, returned: 3');
  await advice.locator(`a[href*="${QUERY_TX}"]`).click();
  await page.getByRole('tab', { name: 'rich queries (3)' }).click();
  const row = page.getByRole('row', { name: /basic\/prices/ });
  expect((await row.getByRole('cell').allTextContents()).slice(1)).toEqual(['no index', '5,000', '3', '12 ms']);
  expect(complaints).toEqual([]);
});
