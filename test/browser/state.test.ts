import { expect, test } from 'vitest';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { accessibilityProblems } from './accessibility.ts';
import { startWithBrowser, tablesControls } from './tablesPage.ts';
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

test('says how to collect contents, and then opens the state after a block with its order, filter and sum', async () => {
  const { ftl, browser, append } = await startWithBrowser();
  await using opened = await openPage(browser, ftl.url, { locale: 'en-GB' });
  const { page, complaints } = opened;
  const { column, fromHeading, csv, differences } = tablesControls(page);
  const open = (search: string) => page.goto(new URL(`/state?${search}`, ftl.url).href);
  for (const search of ['', 'view=changes']) {
    await open(search);
    await page.getByText('--contents NAME').waitFor();
  }

  await append(LEDGER);
  await open('chaincode=basic');
  await expect.poll(() => column(3)).toEqual(['Zoe', '<b>Max']);
  expect(await accessibilityProblems(page)).toEqual([]);
  for (const [search, keys] of Object.entries({
    'sort=Value': ['van', 'car', 'bus'],
    'sort=value&order=desc&q=owner:zoe': ['bus', 'car'],
    'q=NOT Value>=300': ['van'],
    'q=Value:20..300 -Owner:Zoe OR key:bu*': ['bus', 'van'],
    'q=max': ['van'],
  })) {
    await open(`chaincode=basic&block=1&${search}`);
    await expect.poll(() => column(2), { message: search }).toEqual(keys);
    expect(await differences.count(), search).toBe(0);
  }

  await open('chaincode=basic&block=1&q=Owner:Zoe&sum=Value');
  await expect.poll(() => column(2)).toEqual(['1,300']);
  expect(await csv()).toEqual([expect.stringContaining('count,"sum of Value"'), '2,1300,,']);
  await page.getByRole('link', { name: '1,300' }).click();
  // The heading of the sum contains "Value" too, and is there until the rows replace it.
  await expect.poll(() => column(2)).toEqual(['bus', 'car']);
  await fromHeading('Value', 'Sort, lowest first');
  await expect.poll(() => column(2)).toEqual(['car', 'bus']);

  await open('chaincode=basic&q=NOT key:bu*');
  await differences.getByText('These parts are not applied: NOT key:bu*').waitFor();
  await differences.getByText('Records that the link selects: 1. Selected here: 2.').waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);
  expect((await csv('exact answer')).map((line) => line.split(',')[0])).toEqual([
    expect.stringContaining('key'),
    'van',
  ]);
  await fromHeading('Value', 'Sort, lowest first');
  await differences.waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);

  await open('chaincode=basic&q=(Owner:Zoe');
  await page.getByRole('alert').waitFor();
  expect(await column(2)).toEqual([]);
});

const GOODS = ledgerWithContents([
  {
    writes: {
      'lot-1': { kg: 5, holder: 'ann', test: { by: '<b>lena', notes: ['dry', 'clean'] } },
      'lot-2': { kg: 7, holder: 'bob', remark: 'A long remark. '.repeat(40) },
      'lot-3': { kg: 1, holder: 'bob' },
      'van-1': { plate: 'X1', driver: 'cy', kg: 900 },
      'van-2': { plate: 'X2', driver: 'ann', kg: 800 },
    },
  },
]);

test('opens one kind of record, sums it in one click, and lists the kinds that a filter matches', async () => {
  const { ftl, browser, append } = await startWithBrowser();
  await append(GOODS);
  await using opened = await openPage(browser, ftl.url, { locale: 'en-GB' });
  const { page, complaints } = opened;
  const { step, press, column, csv, rows, differences } = tablesControls(page);
  const open = (search: string) => page.goto(new URL(`/state?chaincode=basic&${search}`, ftl.url).href);
  await open('');
  await expect.poll(() => column(2)).toEqual(['lot-1', 'lot-2', 'lot-3']);
  expect(await rows.first().innerText()).toMatch(/<b>lena.*dry; clean/s);
  expect(await rows.nth(1).innerText()).not.toContain('A long remark. '.repeat(10));
  await press('Show all');
  expect(await rows.nth(1).innerText()).toContain('A long remark. '.repeat(10));
  expect((await csv()).slice(1).map((line) => line.split(',')[0])).toEqual(['lot-1', 'lot-2', 'lot-3']);

  await step('Count and sum kg by').getByRole('button', { name: 'holder' }).click();
  await expect.poll(() => column(3)).toEqual(['8', '5']);
  await page.getByRole('link', { name: '2', exact: true }).click();
  await expect.poll(() => column(2)).toEqual(['lot-2', 'lot-3']);

  await open('q=driver:cy OR kg>1000');
  await expect.poll(() => column(2)).toEqual(['van-1']);
  await open('kind=van&groupBy=driver&sum=kg');
  await expect.poll(() => column(3)).toEqual(['900', '800']);
  await open('q=ann');
  await expect
    .poll(() => page.locator('.former-offers li').allInnerTexts())
    .toEqual([expect.stringMatching(/“lot” records.* 1 record$/), expect.stringMatching(/“van” records.* 1 record$/)]);
  expect([await differences.count(), await accessibilityProblems(page)]).toEqual([0, []]);
  expect(complaints).toEqual([]);
});
