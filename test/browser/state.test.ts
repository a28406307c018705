import { expect, onTestFinished, test } from 'vitest';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openStore } from '#store/openStore.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const LEDGER = ledgerWithContents([
  {
    writes: {
      bus: { Owner: 'Zoe', Value: 1000 },
      car: { Owner: 'Zoe', Value: 300 },
      van: { Owner: '<b>Max', Value: 20 },
    },
  },
  { writes: { car: null } },
]);

test('says how to collect contents, and then sorts, filters and sums the state after a block', async () => {
  const [ftl, browser] = await Promise.all([startFtl({ imports: [], command: 'start' }), openChromium()]);
  onTestFinished(() => ftl.stop());
  onTestFinished(() => browser.close());
  await using opened = await openPage(browser, ftl.url, { locale: 'en-GB' });
  const { page, complaints } = opened;
  await page.goto(new URL('/state', ftl.url).href);
  await page.getByText('--contents NAME').waitFor();

  const store = await openStore(ftl.store);
  await store.append(LEDGER);
  await refreshAll(store);
  await store.close();
  await page.reload();
  const column = (n: number) => page.locator(`.state-table td:nth-child(${n})`).allTextContents();
  await expect.poll(() => column(2)).toEqual(['Zoe', '<b>Max']);
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.getByLabel('Block or time').fill('1');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Value' }).click();
  await expect.poll(() => column(1)).toEqual(['van', 'car', 'bus']);
  await page.getByLabel('Filter').fill('Owner:Zoe');
  await page.keyboard.press('Enter');
  await page.getByRole('combobox', { name: 'Sum' }).click();
  await page.getByTitle('Value', { exact: true }).click();
  await expect.poll(() => column(2)).toEqual(['1,300']);
  const file = await page.getByRole('link', { name: 'Export CSV' }).getAttribute('href');
  expect(await (await fetch(new URL(file!, ftl.url))).text()).toBe('count,"sum of Value"\r\n2,1300\r\n');
  expect(complaints).toEqual([]);
});
