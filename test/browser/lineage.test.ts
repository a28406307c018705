import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy } from './downloads.ts';
import { clickArrow, clickBox, drawnGraph } from './drawnGraph.ts';
import { withoutWaiting } from './settledPage.ts';
import { openPage } from './watchedPage.ts';

const QUESTIONS = JSON.parse(readFileSync(vectorPath('fabric-workflows', 'questions.json'), 'utf8')) as {
  id: string;
  answer: unknown;
}[];
const truth = (id: string) => QUESTIONS.find((one) => one.id === id)?.answer as Record<string, string>;

const stack = new AsyncDisposableStack();
let ftl: StartedFtl;
let browser: Browser;

beforeAll(async () => {
  const blocks = stack.use(temporaryFolder()).path;
  for (const name of ['textile', 'spice', 'paper', 'pharma']) {
    mkdirSync(join(blocks, name));
    const packed = gunzipSync(
      readFileSync(vectorPath(name === 'pharma' ? 'fabric-regulated' : 'fabric-workflows', `${name}.blocks.gz`)),
    );
    unpackBlocks(packed).forEach((block, number) => writeFileSync(join(blocks, name, `${number}.block`), block));
  }
  ftl = await startFtl({ imports: [blocks, '--contents', '*'], command: 'serve' });
  stack.defer(() => ftl.stop());
  browser = stack.use(await openChromium());
});
afterAll(() => stack.disposeAsync());

const open = (options = {}) => openPage(browser, ftl.url, { baseURL: ftl.url, ...options });
const openKey = (page: Page, chaincode: string, key: string) =>
  page.goto(`/keys/${chaincode}/${chaincode}?${new URLSearchParams({ key }).toString()}`);
const lot = (id: string) => String.raw`\u0000lot\u0000${id}\u0000`;
const boxesOf = async (page: Page) => (await drawnGraph(page)).boxes;
const recalledIn = async (page: Page) =>
  Promise.all((await page.locator('.recall-items tbody tr').all()).map((row) => row.locator('td').allInnerTexts()));

test("shows a shirt's raw batches with their suppliers without a click, through deleted records", async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await openKey(page, 'textile', 'b-shirt2');
  const origins = page.locator('.lineage-table tbody').filter({ has: page.getByText('origin', { exact: true }) });
  const expected = Object.entries(truth('textile-origin')).map(([key, farm]) =>
    expect.stringMatching(new RegExp(`^${key} .*${farm}`, 's')),
  );
  await expect.poll(async () => (await origins.allInnerTexts()).toSorted()).toEqual(expected);
  expect(await boxesOf(page)).toContain('b-yarn2: deleted');
  expect(await accessibilityProblems(page)).toEqual([]);
  expect(complaints).toEqual([]);
});

test('says that it is loading, and then shows that a batch was created with more than went into it', async () => {
  await using opened = await open();
  const { page } = opened;
  const loading = page.getByText('Loading the lineage…');
  {
    using _ = withoutWaiting(page);
    const isShown = loading.waitFor();
    await page.route('**/api/v1/lineage?*', (route) => isShown.then(() => route.continue()));
    await Promise.all([openKey(page, 'textile', 'b-shirt2'), isShown]);
  }
  await expect.poll(() => boxesOf(page)).toContain('b-fab2: created with quantity 900, deleted');
  const rows = await page.locator('.lineage-table tbody').allInnerTexts();
  expect(rows).toContainEqual(expect.stringMatching(/^b-cot3 .*700 before deletion\s+created with 1,?200/s));
  expect(rows).toContainEqual(expect.stringMatching(/^b-cot1 .*600 into b-m1 through rc-1/s));
});

test('gives the evidence of an arrow, and opens a record, by a click in the graph', async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await openKey(page, 'textile', 'b-fab2');
  await expect.poll(() => boxesOf(page)).toContain('b-yarn2: deleted');
  await clickArrow(page, `quantity ${truth('textile-inputs')['b-yarn2']}`);
  const evidence = page.locator('.lineage-note');
  expect(await evidence.innerText()).toMatch(
    /names b-yarn2 in \S+\. Transaction a9ee9613.* block 11, and read b-yarn2/,
  );
  await clickBox(page, 'b-yarn2');
  await page.getByRole('heading', { name: 'textile / b-yarn2' }).waitFor();
  expect(complaints).toEqual([]);
});

test('gives the recall list in one click, to print and as CSV', async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  const recalled = Object.values(truth('textile-recall'));
  await openKey(page, 'textile', 'b-cot3');
  await page.getByRole('link', { name: `Recall list (${recalled.length})` }).click();
  await expect.poll(async () => (await recalledIn(page)).map(([key]) => key!).toSorted()).toEqual(recalled);
  expect(await accessibilityProblems(page)).toEqual([]);
  const file = await downloadedBy(page.getByRole('link', { name: 'CSV' }));
  const csv = readFileSync(file, 'utf8');
  expect(recalled.filter((key) => !csv.includes(key))).toEqual([]);
  await page.emulateMedia({ media: 'print' });
  const printed = await page.locator('body').innerText();
  expect(printed).toMatch(/\d{4}-\d\d-\d\d .*up to block \d+.*6 existing records probably descend from it/s);
  expect(printed).not.toContain('Back to the key');
  expect(complaints).toEqual([]);
});

test('folds the packets of a lot, and names their buyers, on a narrow screen in Chinese', async () => {
  await using opened = await open({ locale: 'zh-CN', viewport: { width: 390, height: 800 } });
  const { page, complaints } = opened;
  await openKey(page, 'spice', lot('L1'));
  await expect.poll(() => boxesOf(page)).toContainEqual(expect.stringMatching(/^114 /));
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  await openKey(page, 'spice', lot('L3'));
  await page.getByRole('link', { name: /召回清单/ }).click();
  const holders = async () =>
    (await recalledIn(page)).map(([key, holder]) => [key?.split(' / ').at(-1), /\w+/.exec(holder ?? '')?.[0]]);
  await expect.poll(holders).toEqual(expect.arrayContaining(Object.entries(truth('spice-recall'))));
  expect(complaints).toEqual([]);
});

test('keeps a choice of fields in the address, also for the recall list', async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await openKey(page, 'spice', lot('L3'));
  await page.getByRole('link', { name: 'Recall list (16)' }).waitFor();
  await page.getByRole('button', { name: 'Choose fields' }).click();
  await page.getByRole('row').filter({ hasText: 'FTL: made from' }).getByRole('combobox').click();
  await page.getByTitle('refers to', { exact: true }).click();
  await page.waitForURL(({ searchParams }) => searchParams.has('references'));
  await page.reload();
  await page.getByText('FTL knows of no record that this one was made from or went into.').waitFor();
  await page
    .getByRole('region', { name: 'Related records' })
    .getByRole('link', { name: /L3-PKT-/ })
    .first()
    .waitFor();
  await page.getByRole('button', { name: 'Discard this choice' }).click();
  await page.getByRole('link', { name: 'Recall list (16)' }).waitFor();
  await page.getByRole('button', { name: 'Choose fields' }).click();
  await page.getByRole('combobox', { name: 'Holder' }).fill('lotRef');
  await page.getByTitle('lotRef', { exact: true }).click();
  await page.keyboard.press('Escape');
  await page.getByText('This choice applies to this page only.').waitFor();
  await page.getByRole('link', { name: 'Recall list (16)' }).click();
  await expect.poll(async () => (await recalledIn(page)).map(([, holder]) => holder)).toEqual(Array(16).fill('L3'));
  expect(complaints).toEqual([]);
});

test('saves a choice of fields for all records of the chaincode, and removes it again', async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await page.goto(`/keys/spice/spice?key=${lot('L3')}&holder=lotRef`);
  await page.getByRole('region', { name: 'Lineage' }).getByRole('textbox').fill('Ann');
  await page.getByRole('button', { name: 'Save this choice' }).click();
  await page.waitForURL(({ searchParams }) => !searchParams.has('holder'));
  await page.goto(`/reports/keys/spice/spice?key=${lot('L7')}&view=recall`);
  await page.getByText('This saved choice applies. Ann saved it').waitFor();
  expect((await recalledIn(page))[0]?.[1]).toBe('L7');
  expect(await page.locator('.recall-report').innerText()).toMatch(/Holder: lotRef\s+FTL guessed these fields/);
  await page.getByRole('link', { name: 'Back to the key' }).click();
  await page.getByRole('button', { name: 'Choose fields' }).click();
  await page.getByRole('button', { name: 'Remove the saved choice' }).click();
  await page.getByText('FTL judged which fields to follow.').waitFor();
  expect(complaints).toEqual([]);
});

test("shows the packs of an overwritten shipment, and keeps a group's place in the recall", async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  const key = String.raw`\u0000org.pharma-network.pharmanet.shipment\u0000DIST001\u0000Amoxaren\u0000`;
  await page.goto(`/keys/pharma/pharmanet?${new URLSearchParams({ key }).toString()}`);
  await page.getByRole('link', { name: 'Recall list' }).click();
  await page.getByRole('button', { name: 'Recall the earlier value' }).click();
  const packs = page.getByRole('group', { name: /^6 records .*:assets/ });
  await expect.poll(() => packs.locator('tbody tr:visible').count()).toBe(6);
  expect(await page.locator('.report-conclusion').innerText()).toContain('other records are connected');
  await page.getByRole('button', { name: 'Open the next step' }).click();
  await page.getByRole('heading', { name: 'Step 2' }).waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);

  // Without a name, the choice is in the address. Once it has been saved under a name, one click saves the next.
  await packs.getByRole('button', { name: 'Belongs' }).click();
  await page.getByText('6 connected records were added to the recall.').waitFor();
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ann');
  await page.getByRole('button', { name: 'Save this choice' }).click();
  await page.getByText('This saved choice applies.').waitFor();
  await page
    .getByRole('group', { name: /:creator/ })
    .getByRole('button', { name: 'Does not belong' })
    .click();
  await page.getByRole('group', { name: /:creator.*does not belong/ }).waitFor();
  expect(page.url()).not.toMatch(/recalled=/i);
  await page.reload();
  await page.getByRole('group', { name: /:creator.*does not belong/ }).waitFor();
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('body').innerText()).toMatch(
    /Added to the recall.*6 records.*Also connected.*Gale Freight/s,
  );
  expect(complaints).toEqual([]);
});

test('heads a guessed holder with the name of its field until one click confirms it', async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await page.goto('/reports/keys/textile/textile?key=b-cot3&view=recall');
  const headings = async () => (await page.locator('.recall-items th').allTextContents()).slice(1, 3);
  await expect.poll(headings).toEqual(['latestOwner', 'quantity']);
  await page.getByRole('button', { name: /open questions/ }).click();
  await page.getByRole('button', { name: 'Confirm latestOwner as the holder' }).click();
  await expect.poll(headings).toEqual(['Holder', 'quantity']);
  await page.getByRole('combobox', { name: 'Another field instead of quantity' }).click();
  await page.getByTitle('No field').click();
  await expect.poll(headings).not.toContain('quantity');
  expect(complaints).toEqual([]);
});

test('says in one line that a key has no links', async () => {
  await using opened = await open();
  const { page } = opened;
  await page.goto('/keys?channel=paper&namespace=paper');
  await page.locator('.key-list td:first-child a').first().click();
  await expect
    .poll(() => page.getByRole('region', { name: 'Lineage' }).innerText())
    .toBe('FTL knows of no record that this one was made from or went into. Recall list');
});

// This test comes last, because the first account ends the access without signing in.
test('sends no refused request for a user without the right to see contents', async () => {
  const password = 'kiwi garden lamp';
  await runFtl(['user', 'add', 'ann', '--store', ftl.store], { input: `${password}\n` });
  await using opened = await open();
  const { page, complaints } = opened;
  await page.request.post('/api/v1/session', { data: { name: 'ann', password } });
  const asked: string[] = [];
  page.on('request', (request) => asked.push(new URL(request.url()).pathname));
  await openKey(page, 'spice', lot('L3'));
  await page.locator('.key-history').waitFor();
  await page.goto(`/reports/keys/spice/spice?key=${lot('L3')}&view=recall`);
  await page.getByText('You do not have the right to see contents').waitFor();
  expect(asked.filter((path) => path.startsWith('/api/v1/lineage'))).toEqual([]);
  expect(complaints).toEqual([]);
});
