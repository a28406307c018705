import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const QUESTIONS = JSON.parse(readFileSync(vectorPath('fabric-workflows/questions.json'), 'utf8')) as {
  id: string;
  answer: unknown;
}[];
const truth = (id: string) => QUESTIONS.find((one) => one.id === id)!.answer;

const stack = new AsyncDisposableStack();
let page: Page;
let complaints: string[];

beforeAll(async () => {
  const folders = ['spice', 'textile'].map((name) => {
    const folder = resolve(name);
    mkdirSync(folder);
    const packed = gunzipSync(readFileSync(vectorPath(`fabric-workflows/${name}.blocks.gz`)));
    unpackBlocks(packed).forEach((block, number) => writeFileSync(resolve(folder, `${number}.block`), block));
    return folder;
  });
  const ftl = await startFtl({ imports: [...folders, '--contents', 'spice,textile'], command: 'serve' });
  stack.defer(() => ftl.stop());
  ({ page, complaints } = stack.use(await openPage(stack.use(await openChromium()), ftl.url, { baseURL: ftl.url })));
});
afterAll(() => stack.disposeAsync());

const link = (name: string) => page.getByRole('link', { name, exact: true });
const button = (name: string) => page.getByRole('button', { name, exact: true });

/** The first figure of each row of a table, by the quoted account that begins the row. */
async function figuresIn(region: string | RegExp) {
  const rows = await page.getByRole('region', { name: region }).locator('tbody tr').allInnerTexts();
  const found = rows.map((row) => /"(.+?)"\D*?(-?\d[\d,.]*)/s.exec(row) ?? []);
  return Object.fromEntries(found.map(([, name = '', figure = '']) => [name, Number(figure.replaceAll(',', ''))]));
}

test('previews the money of a journal, saves it as a further mapping, and keeps it in links', async () => {
  await page.goto('/assets');
  await link('spice').click();
  await link('walletTx_#').click();
  await expect.poll(() => figuresIn(/^Holders after/)).toEqual(truth('spice-balances'));
  expect(await page.getByRole('row', { name: /below zero/ }).innerText()).toContain('rosa');
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.getByRole('combobox', { name: 'Account' }).click();
  await page.getByRole('option', { name: /part 1 of the key.*farmers/s }).click();
  await expect.poll(() => figuresIn(/^Holders after/)).toMatchObject({ consumers: 869.5 + 3539 });
  await page.getByRole('combobox', { name: 'Account' }).click();
  await page.getByRole('option', { name: /part 2 of the key/ }).click();

  await page.getByLabel('Name of the mapping').fill('money');
  await page.getByLabel('Your name').fill('Ann');
  await button('Save').click();
  await page.getByRole('heading', { name: 'spice / money' }).waitFor();
  await page.getByText(/Mapping: money, saved by Ann/).waitFor();
  await expect.poll(() => figuresIn('Holders')).toEqual(truth('spice-balances'));
  await page.getByRole('region', { name: 'Holders' }).getByRole('link', { name: /rosa/ }).click();
  await page.getByText('Closing balance').waitFor();
  // The transfers follow from the journal, so nothing independent confirms the balance.
  expect(await page.getByText('equals the ledger’s balance').count()).toBe(0);
  expect(page.url()).toContain('mapping=money');

  await page.goto('/assets');
  await link('spice / money').click();
  await link('Check or correct the mapping').click();
  await button('Remove').click();
  await page.getByRole('tooltip').getByRole('button', { name: 'Remove' }).click();
  await link('spice').waitFor();
  await expect.poll(() => link('spice / money').count()).toBe(0);
});

test('confirms a guess, finds an item by its ID, and counts one kind of item', async () => {
  await page.goto('/assets/spice/spice');
  await link('Check or correct the mapping').click();
  await page.getByLabel('Your name').fill('Ann');
  await button('Confirm').click();
  await page.getByText(/Mapping: owner-field, saved by Ann/).waitFor();

  await page.getByRole('textbox', { name: 'Asset', exact: true }).fill('L1-PKT-99');
  await page.keyboard.press('Enter');
  const path = page.getByRole('region', { name: 'Path of packet / L1-PKT-99' });
  await expect.poll(() => path.innerText()).toMatch(new RegExp(`"${String(truth('spice-seller'))}".*"cy"`, 's'));

  await page.goto('/assets/spice/spice');
  await page.getByRole('region', { name: 'Items per owner' }).getByRole('link', { name: 'packet' }).click();
  await expect.poll(() => figuresIn(/^Holders after/)).toEqual(truth('spice-held'));
});

test('leads to the form from a chaincode that no mapping fits', async () => {
  await page.goto('/assets');
  await link('Add a mapping for textile on textile').click();
  await page.getByRole('radio', { name: /b-cot1/ }).click();
  await page.getByRole('radio', { name: 'an amount of an account' }).check();
  await expect.poll(() => figuresIn(/^Holders after/)).toEqual(truth('textile-stock-by-owner'));
  expect(await page.getByRole('checkbox', { name: /Make it the default/ }).isChecked()).toBe(true);
  expect(complaints).toEqual([]);
});
