import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { monthlyLedger } from '#test/kit/ledger/monthlyLedger.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const UNKNOWN = /Retention has deleted the transactions before .+\. Their number is unknown/;

test('the overview shows no zero for a period that retention has deleted without its counts', async () => {
  await using stack = new AsyncDisposableStack();
  const file = resolve('deleted-period.db');
  await (await monthlyLedger(file, true)).close();
  const ftl = spawnServing(['serve', '--store', `sqlite:${file}`]);
  stack.defer(async () => void (await ftl.end()));
  const url = await ftl.url;
  const { page } = stack.use(await openPage(stack.use(await openChromium()), url, { baseURL: url }));

  await page.goto('/?from=2026-01-01T00:00:00Z&to=2026-02-01T00:00:00Z');
  await page.getByText(UNKNOWN).waitFor();
  expect(await page.locator('.tiles').count()).toBe(0);
  expect(await page.locator('body').innerText()).not.toContain('No transactions in this time range');

  await page.goto('/?from=2026-01-01T00:00:00Z&to=2026-04-01T00:00:00Z');
  await page.locator('.tiles').waitFor();
  expect(await page.getByText(UNKNOWN).count()).toBe(1);
});
