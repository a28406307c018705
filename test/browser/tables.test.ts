import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { at } from '#store/conformance/exampleRecords.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { accessibilityProblems } from './accessibility.ts';
import { textProblems } from './readableText.ts';
import { startWithBrowser, tablesControls } from './tablesPage.ts';
import { settled } from './settledPage.ts';
import { openPage } from './watchedPage.ts';

const LEDGER = ledgerWithContents([
  {
    writes: {
      'order-1': { buyer: 'Harbour', price: 900 },
      'order-2': { buyer: 'Harbour', price: 300 },
      'order-3': { buyer: '<b>Mill', price: 41 },
      'order-4': { buyer: '<b>Mill', price: 7 },
      'licence-1': { order: 'order-1', officer: 'Ann' },
      'licence-2': { order: 'order-2', officer: 'Ann' },
      'licence-3': { order: 'order-4', officer: 'Bob' },
      'crate-1': { parts: Array.from({ length: 100 }, (_, n) => n + 1) },
      'crate-2': { parts: [500] },
    },
  },
  { writes: { 'order-2': { buyer: 'Harbour', price: 350 } } },
]);

test('builds joins, formulas and totals by clicking, opens the rows of a figure, and turns pages', async () => {
  const { ftl, browser, append } = await startWithBrowser();
  await append(LEDGER);
  await using opened = await openPage(browser, ftl.url, { locale: 'en-GB' });
  const { page, complaints } = opened;
  const { step, choose, press, enter, column } = tablesControls(page);

  await page.goto(new URL('/tables?question={', ftl.url).href);
  await page.getByText('The question in this address cannot be read').waitFor();
  await page.getByRole('link', { name: 'order', exact: true }).first().click();
  await expect.poll(() => column(2)).toHaveLength(4);

  await page.getByRole('button', { name: 'Join a table' }).click();
  await page.getByRole('menuitem', { name: /licence.*3 of 4 rows match/ }).click();
  await choose('With', 'Rows to keep', 'keep rows without a match');
  await expect.poll(() => column(2)).toEqual(['order-3']);
  await page.goBack();
  await expect.poll(() => column(2)).toHaveLength(3);
  await step('With').getByTitle('keep rows with a match').waitFor();
  await step('With').getByRole('button', { name: 'Remove' }).click();
  await expect.poll(() => column(2)).toHaveLength(4);

  await settled(page);
  const address = page.url();
  await press('Group');
  await step('Group by').getByText('Unfinished').waitFor();
  expect(page.url()).toBe(address);
  await choose('Group by', 'Column', 'buyer');
  await press('Total');
  await choose('Totals', 'Kind of total', 'sum');
  await choose('Totals', 'Column', 'price');
  // One order has two versions, so the page shows both sums.
  await expect.poll(() => column(2)).toEqual(['48', '1,250', '48', '1,550']);
  expect((await column(1)).slice(0, 2)).toEqual(['<b>Mill', 'Harbour']);
  expect([...(await accessibilityProblems(page)), ...(await textProblems(page))]).toEqual([]);

  const file = await page.getByRole('link', { name: 'Export CSV' }).getAttribute('href');
  expect(await (await fetch(new URL(file!, ftl.url))).text()).toContain('Harbour,1250');

  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('link', { name: 'All tables' }).click();
  await page.getByRole('link', { name: /grouped by buyer/ }).click();
  await page.getByRole('link', { name: '1,250' }).click();
  await expect.poll(() => column(2)).toEqual(['order-1', 'order-2']);
  expect(await page.getByLabel('Block or time').inputValue()).toBe('2');
  await step('Where').getByRole('combobox', { name: 'Value', exact: true }).click();
  await page.locator('.ant-select-dropdown:visible .ant-select-item').getByText('<b>Mill').click();
  await expect.poll(() => column(2)).toEqual(['order-3', 'order-4']);
  await page.locator('.answer-table').getByRole('link').first().click();
  await page.waitForURL(/\/trace\/mychannel\//);

  // No buyer's name can be compared with a number.
  const from = { chaincode: 'basic', of: 'records', name: 'order' };
  const open = (question: object) => page.goto(new URL(questionPath({ from, ...question }), ftl.url).href);
  await open({ where: [{ column: 'buyer', is: 'above', value: 1 }] });
  await page.getByText('that does not prove').waitFor();
  expect(await page.getByText('Nothing matches').count()).toBe(0);
  await page.getByRole('link', { name: 'Show the 4 rows that FTL cannot judge' }).click();
  await expect.poll(() => column(2)).toHaveLength(4);

  // Only the second version of order-2 has an order before it.
  await open({ from: { ...from, of: 'versions' } });
  await press('Join a table');
  await page.getByRole('menuitem', { name: 'Choose a table and its columns' }).click();
  await choose('With', 'Joined table', '“order” records');
  await choose('With', 'Column of the rows', 'key');
  await choose('With', 'Column of the joined table', 'key of order');
  await page.getByLabel('as it was then').click();
  await expect.poll(() => column(2)).toEqual(['order-2']);
  await press('Computed column');
  await choose('Compute', 'Other column', 'price of order');
  await step('Compute').getByRole('combobox', { name: 'Value or column' }).first().click();
  await page.locator('.ant-select-dropdown:visible').getByTitle('the value').click();
  await enter('Compute', '1000');
  await choose('Columns', 'Columns', 'result');
  await expect.poll(() => column(2)).toEqual(['700']);

  await open({ groupBy: [{ column: 'buyer' }], totals: [{ as: 'count', total: 'count' }] });
  await press('Only some rows');
  await choose('Totals', 'Column', 'price');
  await enter('Totals', '900');
  await expect.poll(() => column(2)).toEqual(['0', '1']);
  await press('Condition on totals');
  await choose('Only groups', 'Column', 'count');
  await enter('Only groups', '1');
  await expect.poll(() => column(1)).toEqual(['Harbour']);
  await choose('Group by', 'Column', 'client’s timestamp');
  await expect.poll(() => column(1)).toEqual([at(0).slice(0, 10)]);
  await choose('Group by', 'Period', 'by month (UTC)');
  await expect.poll(() => column(1)).toEqual([at(0).slice(0, 7)]);

  await open({ from: { ...from, name: 'crate' } });
  await choose('Rows', 'List whose elements are the rows', 'a row for each element of parts');
  await choose('Sort by', 'Sort by', 'element');
  await expect.poll(async () => (await column(3)).slice(0, 2)).toEqual(['500', '100']);
  await press('Next');
  await expect.poll(() => column(3)).toEqual(['1']);
  expect(await page.getByLabel('Block or time').inputValue()).toBe('2');
  await press('Previous');
  await expect.poll(() => column(3)).toHaveLength(100);

  await page.getByRole('link', { name: 'All tables' }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Export for SQLite' }).click(),
  ]);
  expect(await text(await download.createReadStream())).toMatch(/^SQLite format 3/);
  expect(complaints).toEqual([]);

  await open({ where: [{ column: 'seller', is: 'empty' }] });
  await page.getByRole('alert').getByText('seller').waitFor();
  await choose('Where', 'Column', 'buyer');
  await page.getByText('Nothing matches').waitFor();
});

const TRADES = [
  {
    writes: {
      'trade-1': { buyer: 'firm-1', price: 10, count: 4, sent: '2027-01-01', due: '2027-01-11' },
      'trade-2': { buyer: 'firm-1', price: 30, count: 2, sent: '2027-01-02', due: '2027-01-05', offer: 25 },
      'trade-3': { buyer: 'firm-2', price: 5, count: 'n/a', sent: '2027-01-02T10:00:00Z', due: '2027-02-01' },
      'trade-4': { buyer: 'firm-9', price: 8, count: 1, sent: '2027-01-03', due: '2027-01-04' },
      'firm-1': { title: 'Harbour Foods', seat: 'town-1' },
      'firm-2': { title: 'Mill', seat: 'town-2' },
      'town-1': { country: 'Chile' },
      'town-2': { country: 'Peru' },
    },
  },
  { writes: { 'firm-2': { title: 'Old Mill', seat: 'town-2' } } },
];

test('finds tables and columns by their values, and offers each join, condition, formula and total', async () => {
  const { ftl, browser, append } = await startWithBrowser();
  await append(ledgerWithContents(TRADES));
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  const { step, choose, press, enter, column, fromHeading } = tablesControls(page);
  const from = { chaincode: 'basic', of: 'records', name: 'trade' };
  const open = (question: object) => page.goto(new URL(questionPath({ from, ...question }), ftl.url).href);

  await page.goto(new URL('/tables', ftl.url).href);
  await page.getByRole('searchbox', { name: 'Find a table' }).fill('harbour');
  await expect.poll(() => page.locator('.table-name').allTextContents()).toEqual(['firm']);
  expect([...(await accessibilityProblems(page)), ...(await textProblems(page))]).toEqual([]);
  await page.getByRole('link', { name: 'history: 3 versions' }).click();
  await step('Only changes of').getByRole('button', { name: 'title' }).click();
  await expect.poll(() => column(6)).toEqual(['Mill → Old Mill']);
  expect([...(await accessibilityProblems(page)), ...(await textProblems(page))]).toEqual([]);
  await page.getByRole('link', { name: 'Existing records' }).click();
  await expect.poll(() => column(3)).toEqual(['Harbour Foods', 'Old Mill']);
  for (const [moment, titles] of [
    ['1', ['Harbour Foods', 'Mill']],
    ['2099-01-01 10:00', ['Harbour Foods', 'Old Mill']],
  ] as const) {
    await page.getByLabel('Block or time').fill(moment);
    await page.keyboard.press('Enter');
    await expect.poll(() => column(3)).toEqual(titles);
  }
  await fromHeading('title', 'Add a condition');
  await enter('Where', 'harbour');
  await step('Where').getByRole('button', { name: 'Harbour Foods' }).click();
  await expect.poll(() => column(2)).toEqual(['firm-1']);
  await press('or');
  await enter('Where', 'Old Mill');
  await expect.poll(() => column(2)).toEqual(['firm-1', 'firm-2']);
  await page.getByRole('link', { name: 'firm-2' }).click();
  await page.waitForURL(/\/keys\/mychannel\/basic\?key=firm-2/);

  await open({ show: ['key'] });
  await press('Join a table');
  await page.getByRole('menuitem', { name: /firm.*3 of 4 rows match/ }).click();
  await choose('With', 'Rows to keep', 'keep all rows');
  await press('Join a table');
  const further = page.getByRole('menuitem', { name: /town.*seat of firm.*in the whole table of firm/ });
  await further.waitFor();
  expect(await page.getByRole('menuitem', { name: /firm.*3 of 4 rows match$/ }).count()).toBe(0);
  await further.click();
  await choose('With', 'Rows to keep', 'keep all rows');
  await step('Columns').getByRole('combobox').fill('peru');
  await page.locator('.ant-select-dropdown:visible').getByTitle('country of town').click();
  await expect.poll(() => column(3)).toEqual(['Chile', 'Chile', 'Peru', '']);

  const operands = [{ column: 'price' }, { column: 'count' }];
  await open({ computed: [{ as: 'result', formula: 'subtract', of: operands }], show: ['result'] });
  await expect.poll(() => column(2)).toEqual(['6', '28', 'unknown', '7']);
  for (const [formula, results] of [
    ['plus', ['14', '32', 'unknown', '9']],
    ['times', ['40', '60', 'unknown', '8']],
    ['divided by', ['2.5', '15', 'unknown', '8']],
  ] as const) {
    await choose('Compute', 'Formula', formula);
    await expect.poll(() => column(2)).toEqual(results);
  }
  await choose('Compute', 'Formula', 'or, if that is empty,');
  await choose('Compute', 'Other column', 'offer', 0);
  await expect.poll(() => column(2)).toEqual(['4', '25', 'n/a', '1']);
  await choose('Compute', 'Formula', 'days until');
  await choose('Compute', 'Other column', 'sent', 0);
  await choose('Compute', 'Other column', 'due');
  await expect.poll(() => column(2)).toEqual(['10', '3', expect.stringMatching(/^29\.58/), '1']);

  await open({});
  await fromHeading('price', 'Sum');
  await expect.poll(() => column(2)).toEqual(['53']);
  for (const [total, figure] of Object.entries({
    average: '13.25',
    minimum: '5',
    maximum: '30',
    'different values': '4',
  })) {
    await choose('Totals', 'Kind of total', total);
    await expect.poll(() => column(2)).toEqual([figure]);
  }

  // The offered prices 10 and 30 begin with the typed texts.
  for (const [key, typed] of Object.entries({ Enter: '1', Tab: '3' })) {
    await open({ where: [{ column: 'price', is: 'above', value: '99' }] });
    const box = step('Where').getByRole('combobox', { name: 'Value', exact: true });
    await box.fill(typed);
    await page.locator('.ant-select-dropdown:visible .ant-select-item').getByText(`${typed}0`).waitFor();
    await box.press(key);
    await page.getByRole('heading', { name: `is above “${typed}”` }).waitFor();
    await expect.poll(() => column(2)).toHaveLength(4);
  }

  // The time of trade-3 is within the day of trade-2, but it is another group.
  await open({});
  await fromHeading('sent', 'Count by its values');
  await page.getByRole('row', { name: '2027-01-02 1', exact: true }).getByRole('link').click();
  await expect.poll(() => column(2)).toEqual(['trade-2']);

  await open({
    groupBy: [{ column: 'buyer' }],
    totals: [{ as: 'pieces', total: 'sum', column: 'count' }],
    having: [{ column: 'pieces', is: 'above', value: 1 }],
  });
  await expect.poll(() => column(1)).toEqual(['firm-1']);
  await page.getByRole('link', { name: 'Show the group that FTL cannot judge' }).click();
  await expect.poll(() => column(1)).toEqual(['firm-2']);
  await page.getByRole('link', { name: 'Show the answer' }).click();
  await expect.poll(() => column(1)).toEqual(['firm-1']);

  await open({ from: { ...from, name: 'town' } });
  await page.getByLabel('Keep up to date').click();
  await expect.poll(() => column(3)).toEqual(['Chile', 'Peru']);
  await append(ledgerWithContents([...TRADES, { writes: { 'town-3': { country: 'Cuba' } } }]));
  await expect.poll(() => column(3)).toEqual(['Chile', 'Peru', 'Cuba']);

  await page.getByRole('button', { name: '中文' }).click();
  await page.getByRole('button', { name: '所有行合计' }).click();
  await page.getByRole('heading', { name: /计算 ?行数（记为“计数”）/ }).waitFor();
  await expect.poll(() => column(1)).toEqual(['3']);
  expect(complaints).toEqual([]);
});
