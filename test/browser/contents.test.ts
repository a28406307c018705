import type { Browser, Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { storeIn } from '#test/kit/processes/importedStore.ts';
import { type ServingFtl, spawnServing } from '#test/kit/processes/servingFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

/** In the recording, block 81 transfers item22 from Ann to Zoe, and block 40 has a transfer that lost a conflict. */
const TRANSFER = '71695a8e74d0d9b753422750867e64730952b5ab2a9bf524b153f47e3f11acf0';
const CONFLICT = '265e2f398553';
const PASSWORD = 'kiwi garden lamp';

const folder = temporaryFolder();
const store = ['--store', storeIn(folder.path)];
let ftl: ServingFtl;
let url: string;
let browser: Browser;

beforeAll(async () => {
  const imported = runFtl(['import', ...store, '--contents', 'basic', vectorPath('fabric-v3.1.5/blocks')]);
  [browser] = await Promise.all([openChromium(), imported]);
  ftl = spawnServing(['serve', ...store]);
  url = await ftl.url;
});
afterAll(async () => {
  await browser?.close();
  await ftl?.end();
  folder.remove();
});

const cellsOf = (panel: Locator, field: string) =>
  panel.getByRole('row').filter({ hasText: field }).getByRole('cell').allInnerTexts();

test.for([
  { locale: 'en-GB', did: 'What it did', changed: 'Changed item22', would: 'What it would have done' },
  { locale: 'zh-CN', did: '交易做了什么', changed: '更改了 item22', would: '交易本来会做什么' },
])("pasting a transaction's ID shows what it changed, in $locale", async ({ locale, did, changed, would }) => {
  await using watched = await openPage(browser, url, { locale });
  const { page, complaints } = watched;
  await page.goto(url);
  await page.locator('.find-box input').fill(TRANSFER);
  await page.keyboard.press('Enter');
  await page.locator(`a[title="${TRANSFER}"]`).click();

  const panel = page.getByRole('region', { name: did });
  await panel.getByText(changed).waitFor();
  expect(await cellsOf(panel, 'Owner')).toEqual(['Ann', 'Zoe']);
  expect(await panel.getByRole('listitem').allInnerTexts()).toEqual(['item22', 'Zoe']);
  const { y = 0, height = Infinity } = (await panel.boundingBox()) ?? {};
  expect(y + height).toBeLessThan(page.viewportSize()?.height ?? 0);
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.goto(`${url}/trace/${CONFLICT}`);
  await page.getByRole('region', { name: would }).getByRole('table').waitFor();
  expect(complaints).toEqual([]);
});

test('ftl trace prints what the transaction changed', async () => {
  const { stdout } = await runFtl(['trace', TRANSFER, ...store]);
  expect(stdout).toMatch(
    /What it did\n.*item22\n.*Zoe\n +write +basic\/item22 {2}Owner: Ann → Zoe\n +return value +Ann\n/,
  );
});

test('the only administrator sees contents after granting themselves the right, and the audit trail records the view', async () => {
  await runFtl(['user', 'add', 'ann', ...store], { input: `${PASSWORD}\n` });
  await using watched = await openPage(browser, url);
  const { page } = watched;
  const signIn = () => page.request.post(`${url}/api/v1/session`, { data: { name: 'ann', password: PASSWORD } });
  await signIn();
  await page.goto(`${url}/trace/mychannel/${TRANSFER}`);
  await page.getByText('You do not have the right to see contents').waitFor();
  expect(await page.content()).not.toContain('Zoe');
  const question = questionPath({ from: { chaincode: 'basic', of: 'records', name: 'item' } });
  for (const path of ['/tables', question, '/state?chaincode=basic', '/events']) {
    await page.goto(url + path);
    await page.getByText('You do not have the right to see contents').waitFor();
  }

  await page.goto(`${url}/accounts`);
  await page.getByRole('button', { name: 'Change ann' }).click();
  await page.getByLabel('May see contents').check();
  await page.getByRole('button', { name: 'Save' }).click();

  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await signIn();
  await page.goto(`${url}/trace/mychannel/${TRANSFER}`);
  await page.getByText('Changed item22').waitFor();
  await page.goto(`${url}/audit-trail?by=ann`);
  await page
    .getByRole('row', { name: new RegExp(`Contents viewed The contents of a transaction · transaction ${TRANSFER}`) })
    .first()
    .waitFor();
});
