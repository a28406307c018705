import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { ledgerWithContents, txIdAt } from '#test/kit/server/ledgerWithContents.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { accessibilityProblems } from './accessibility.ts';
import { textProblems } from './readableText.ts';
import { settled } from './settledPage.ts';
import { startWithBrowser, tablesControls } from './tablesPage.ts';
import { openPage } from './watchedPage.ts';

const FIRST = {
  word: 'Harbour',
  writes: {
    'order-1': { b: 'Harbour', price: 900, channel: 'web' },
    'order-2': { b: 'Harbour', price: 300, channel: 'shop', till: 4 },
    'order-30': { b: 'Mill', price: 41, channel: 'web' },
    'licence-1': { ref: 'order-1', officer: 'Ann' },
    'licence-2': { ref: 'order-2', officer: 'Bob' },
  },
};
const PLACE = { channel: 'mychannel', chaincode: 'basic' };
const ORDERS = { chaincode: 'basic', of: 'records', name: 'order' };
const REFUSED = expect.stringContaining('status of 400');

async function start() {
  const { ftl, browser, append } = await startWithBrowser();
  await append(ledgerWithContents([FIRST]));
  const opened = await openPage(browser, ftl.url, { baseURL: ftl.url });
  return { ftl, append, ...opened, ...tablesControls(opened.page), ...editingControls(opened.page) };
}

function editingControls(page: Page) {
  const dialog = page.getByRole('dialog', { name: 'Edit table' });
  const edit = async (name: string, tab = 'Names') => {
    await page.getByRole('button', { name: `Edit table ${name}`, exact: true }).click();
    await dialog.getByRole('tab', { name: tab }).click();
    await dialog.getByLabel('Your name').fill('Ann');
  };
  const submit = async (name: string) => {
    await dialog.getByRole('button', { name, exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
  };
  const pick = async (label: string, option: string) => {
    await dialog.getByRole('combobox', { name: label }).click();
    await page.locator('.ant-select-dropdown:visible .ant-select-item').getByText(option, { exact: true }).click();
  };
  const entries = page.locator('.table-list', { hasText: 'Records' }).getByRole('listitem');
  /** Each kind of record as its name, its rows and its origin. */
  const records = async () =>
    (await entries.allTextContents())
      .map((entry) => /^(.*? \d+) rows?.*?(saved|suggested)/.exec(entry)!.slice(1).join(' '))
      .toSorted();
  const link = (name: string | RegExp) => page.getByRole('link', { name, exact: true });
  return { dialog, edit, submit, pick, records, link };
}

test('shows the names of a table and its columns everywhere, and keeps the ledger’s names in addresses', async () => {
  const { page, complaints, append, dialog, edit, submit, link, press, fromHeading, choose, column, step } =
    await start();
  await page.goto(questionPath({ from: ORDERS, where: [{ column: 'b', is: 'equals', value: 'Harbour' }] }));
  await press('Save');
  await page.getByRole('button', { name: 'Saved' }).waitFor();

  await fromHeading('b', 'Name this column…');
  await dialog.getByText('Harbour, Mill').waitFor();
  await dialog.getByLabel('Name for b', { exact: true }).and(page.locator(':focus')).waitFor();
  await page.keyboard.type('price');
  await dialog.getByLabel('Your name').fill('Ann');
  await press('Save names');
  const refused = dialog.locator('[aria-invalid="true"]');
  await dialog.getByRole('alert').getByText('another column is called “price”').waitFor();
  expect(await refused.getAttribute('aria-label')).toBe('Name for b');
  expect([...(await accessibilityProblems(page)), ...(await textProblems(page))]).toEqual([]);
  await refused.fill('<i>buyer');
  await dialog.getByLabel('Name of the table').fill('Sales');
  await submit('Save names');

  await page.getByRole('heading', { name: /“Sales” records.*<i>buyer equals/ }).waitFor();
  await page.getByRole('button', { name: 'Saved' }).waitFor();
  await expect
    .poll(() => page.locator('.answer-heading:focus').getAttribute('title'), { timeout: 20_000 })
    .toBe('In the ledger: b');
  await step('Where').getByTitle('<i>buyer').waitFor();
  await choose('Sort by', 'Sort by', '<i>buyer');
  await page.waitForURL(/sort/);
  expect(JSON.parse(new URL(page.url()).searchParams.get('question')!)).toMatchObject({
    from: { select: [{ prefix: 'order-' }] },
    sort: { column: 'b' },
  });
  await expect.poll(() => link('Life cycle').getAttribute('href'), { timeout: 20_000 }).not.toContain('kind=');

  await press('Alert me');
  await page.getByLabel('Name of the rule').fill('Harbour buys');
  await page.getByLabel('Your name').fill('Ann');
  await press('Save rule');
  const rule = page.getByRole('article', { name: 'Harbour buys' });
  await rule.getByRole('link', { name: /“Sales” records.*<i>buyer equals/ }).waitFor();
  await append(ledgerWithContents([FIRST, { writes: { 'order-4': { b: 'Harbour', price: 1, channel: 'web' } } }]));
  await rule.getByRole('row', { name: /key: order-4/ }).waitFor();
  for (const path of ['/dashboard', '/tables']) {
    await page.goto(path);
    await link(/“Sales” records.*<i>buyer equals/).waitFor();
  }

  await edit('TransferAsset');
  await dialog.getByLabel('Name for arg1').fill('customer');
  await submit('Save names');
  await page.getByRole('term').getByText('customer').waitFor();
  await link('licence').click();
  await expect.poll(() => link('Life cycle').getAttribute('href'), { timeout: 20_000 }).toContain('kind=licence');
  await press('Join a table');
  await page.getByRole('menuitem', { name: /“Sales” records.*2 of 2 rows match/ }).click();
  await page.getByRole('columnheader', { name: '<i>buyer of Sales' }).waitFor();
  await page.goto(`/trace/mychannel/${txIdAt(1)}`);
  await page.getByRole('listitem').filter({ hasText: 'customer: Harbour' }).waitFor();

  await page.goto('/state?chaincode=basic&kind=order');
  await page.getByRole('heading', { name: /“Sales” records/ }).waitFor();
  await expect.poll(() => column(2)).toHaveLength(4);
  expect(complaints).toEqual([REFUSED]);
});

test('splits, merges and removes tables, while a bookmark keeps its rows', async () => {
  const { page, complaints, dialog, edit, submit, pick, records, link, press, column } = await start();
  await page.goto('/tables');
  await link('order').click();
  await expect.poll(() => column(2)).toHaveLength(3);
  const bookmark = page.url();
  await link('All tables').click();
  await edit('order');
  await dialog.getByText('FTL suggested this table. “order” has the rows where the key begins with').waitFor();
  await dialog.getByLabel('Name for till').fill('cash desk');
  await submit('Save names');

  // No order from the web has the named column.
  await edit('order', 'Split');
  await dialog.getByText('Ann (not verified) saved this table').waitFor();
  await pick('Field', 'channel');
  await pick('Value of the rows that move', 'web');
  await dialog.getByLabel('Name of the new table').fill('order');
  await press('Split table');
  await dialog.getByRole('alert').getByText('another saved table has this name').waitFor();
  expect([...(await accessibilityProblems(page)), ...(await textProblems(page))]).toEqual([]);
  await dialog.getByLabel('Name of the new table').fill('online');
  await submit('Split table');
  await expect.poll(records).toEqual(['licence 2 suggested', 'online 2 saved', 'order 1 saved']);

  await page.goto(bookmark);
  await expect.poll(() => column(2)).toEqual(['order-1', 'order-2', 'order-30']);
  await page.getByText('No table in the list has this definition now').waitFor();
  await link('History of all these records').click();
  await page.getByRole('heading', { name: /versions of/ }).waitFor();
  await expect.poll(() => column(2)).toHaveLength(3);
  await page.goto(questionPath({ from: ORDERS }));
  await expect.poll(() => column(2)).toEqual(['order-2']);

  await link('All tables').click();
  await edit('online', 'Split');
  await dialog.getByLabel('the beginning of the key').check();
  await dialog.getByLabel('The keys that move begin with').fill('licence');
  await dialog.getByRole('alert').getByText('No key of this table can begin').waitFor();
  await dialog.getByLabel('The keys that move begin with').fill('order-9');
  await press('Split table');
  await dialog.getByRole('alert').getByText('would have no row').waitFor();
  await dialog.getByLabel('The keys that move begin with').fill('order-3');
  await submit('Split table');
  await expect.poll(records).toEqual(['licence 2 suggested', 'online 1 saved', 'order 1 saved', 'order-3 1 saved']);

  await edit('online', 'Merge');
  await pick('Merge with', '“order” records');
  await dialog.getByLabel('Name of the merged table').fill('early');
  await submit('Merge tables');
  await expect.poll(records).toEqual(['early 2 saved', 'licence 2 suggested', 'order-3 1 saved']);
  await page.getByRole('term').getByText('cash desk').waitFor();

  for (const name of ['early', 'order-3']) {
    await edit(name);
    await press('Remove saved definition');
    await submit('Remove');
  }
  await expect.poll(records).toEqual(['licence 2 suggested', 'order 3 suggested']);
  expect(complaints).toEqual([REFUSED, REFUSED]);
});

test('reports a change that somebody else saved meanwhile, and then keeps both changes', async () => {
  const { page, dialog, edit, submit, press } = await start();
  await page.goto('/tables');
  await edit('TransferAsset');
  await submit('Save names');
  await edit('TransferAsset');
  await dialog.getByLabel('Name of the table').fill('Sales');

  const table = { of: 'calls', name: 'TransferAsset' };
  const tables = [{ ...table, select: [{ name: table.name }], columns: [{ column: 'arg1', name: 'customer' }] }];
  await page.request.post('/api/v1/saved-tables', { data: { ...PLACE, tables, removes: [table], by: 'Bob' } });
  await press('Save names');
  await dialog.getByRole('alert').getByText('Nothing was saved').waitFor();
  await dialog.getByText('Bob (not verified) saved this table').waitFor();
  await submit('Save names');
  const sales = page.getByRole('listitem').filter({ hasText: 'Sales' });
  await expect.poll(() => sales.getByRole('term').allTextContents()).toEqual(['customer']);
});

test('shows given names to a reader, but no way to edit a table', async () => {
  const { ftl, page, complaints, edit, dialog, submit, link } = await start();
  await page.goto('/tables');
  await edit('order');
  await dialog.getByLabel('Name for b', { exact: true }).fill('buyer');
  await submit('Save names');
  await page.goto('about:blank');

  const password = 'kiwi garden lamp';
  for (const account of [['ann'], ['ben', '--role', 'reader', '--contents']]) {
    await runFtl(['user', 'add', ...account, '--store', ftl.store], { input: `${password}\n` });
  }
  await page.request.post('/api/v1/session', { data: { name: 'ben', password } });
  await page.goto('/tables');
  await page.getByRole('term').getByText('buyer').waitFor();
  await settled(page);
  expect(await page.getByRole('button', { name: 'Edit table' }).count()).toBe(0);
  await link('order').click();
  await page.getByRole('columnheader').getByRole('button', { name: 'buyer' }).click();
  await page.getByRole('menuitem', { name: 'Add a condition' }).waitFor();
  expect(await page.getByText(/Name this column|Edit table/).count()).toBe(0);
  expect(complaints).toEqual([]);
});
