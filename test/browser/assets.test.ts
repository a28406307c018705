import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy } from './downloads.ts';
import { clickBox, drawnGraph } from './drawnGraph.ts';
import { openPage } from './watchedPage.ts';

/** This mapping is wrong on purpose: it takes an asset's colour for its first owner. */
const CONFIG = `assets:
  - chaincode: events
    kind: items
    transfers: [{ event: CreateAsset, to: event.Color, asset: event.ID }]
    holdings: { account: value.Owner, asset: key }
`;

const QUESTIONS = JSON.parse(readFileSync(vectorPath('fabric-applications', 'questions.json'), 'utf8')) as {
  id: string;
  answer: unknown;
}[];
const truth = (id: string) => QUESTIONS.find((one) => one.id === id)?.answer;
const trueIds = (id: string) => (truth(id) as { txId: string }[]).map(({ txId }) => txId);

const stack = new AsyncDisposableStack();
let page: Page;
let complaints: string[];

beforeAll(async () => {
  const blocks = resolve('blocks');
  mkdirSync(blocks);
  const packed = gunzipSync(readFileSync(vectorPath('fabric-applications', 'blocks.gz')));
  unpackBlocks(packed).forEach((block, number) => writeFileSync(resolve(blocks, `${number}.block`), block));
  writeFileSync('assets.yaml', CONFIG);
  const ftl = await startFtl({
    imports: [blocks, '--contents', 'token_erc20,token_erc721,events'],
    command: 'serve',
    arguments: ['--blocks', blocks, '--config', resolve('assets.yaml')],
  });
  stack.defer(() => ftl.stop());
  ({ page, complaints } = stack.use(await openPage(stack.use(await openChromium()), ftl.url, { baseURL: ftl.url })));
});
afterAll(() => stack.disposeAsync());

const region = (name: string) => page.getByRole('region', { name });
const link = (name: string) => page.getByRole('link', { name, exact: true });
const wordsIn = async (elements: Locator) =>
  (await elements.allInnerTexts()).map((text) =>
    text
      .replaceAll(/ \(Org\dMSP\)/g, '')
      .replaceAll(/\s+/g, ' ')
      .trim(),
  );
const idsIn = (part: Locator) =>
  part.locator('a[href^="/trace/"]').evaluateAll((links: { title: string }[]) => links.map(({ title }) => title));

/** The amounts of one column, by the name that begins each row. */
async function amountsIn(rows: Locator, column = 1) {
  const cells = (await wordsIn(rows)).map((row) => row.replace(/^"(\w+)"/, 'literal:$1').split(' '));
  return Object.fromEntries(cells.map((row) => [row[0]!, Number(row[column]?.replaceAll(',', ''))]));
}

async function enter(label: string, value: string): Promise<void> {
  await page.getByRole('textbox', { name: label, exact: true }).fill(value);
  await page.keyboard.press('Enter');
}

async function download(button: Locator): Promise<string> {
  const file = await downloadedBy(button);
  return readFileSync(file, 'utf8');
}

test('shows the supply, holders and filtered transfers of a token, once the ledger is read', async () => {
  const indexing = { items: [], unmapped: [], hasContents: true, isIndexing: true };
  // With `times: 1`, Playwright would stop intercepting while the page loads, which can leave another request waiting for ever.
  let asked = 0;
  await page.route('**/api/v1/assets', (route) =>
    asked++ === 0 ? route.fulfill({ json: indexing }) : route.fallback(),
  );
  await page.goto('/assets');
  await link('token_erc20').click();
  const holders = region('Holders').locator('tbody tr');
  await expect.poll(() => amountsIn(holders)).toEqual(truth('holdings-end'));
  expect(await amountsIn(holders, 2)).toMatchObject(truth('senders') as object);
  expect((await wordsIn(page.locator('.asset-sums'))).join()).toMatch(
    /Supply 707,345 .* 750,000 by minter 12,345 by carol Burnt 55,000/,
  );

  const transfers = region('Transfers');
  expect((await download(transfers.getByRole('link', { name: 'CSV' }))).match(/\b[\da-f]{64}\b/g)).toHaveLength(257);
  await transfers.getByText('Not signed by the payer').click();
  await expect.poll(() => idsIn(transfers)).toEqual(trueIds('delegated').toReversed());
  await transfers.getByText('To no known client').click();
  await expect.poll(() => idsIn(transfers)).toEqual(trueIds('unknown-account'));
  await transfers.getByText('Between accounts').click();
  await enter('Amount at least', '10,001');
  await expect.poll(() => idsIn(transfers)).toEqual(trueIds('large').toReversed());
  await enter('Account', 'judy');
  await expect.poll(() => idsIn(transfers)).toEqual(trueIds('large').slice(-1));

  await enter('Up to block', '100');
  await expect.poll(() => amountsIn(holders)).toEqual(truth('holdings'));
  await enter('Statement of', 'bob');
  await expect.poll(() => page.locator('.account-choice a').allInnerTexts()).toEqual(['"bob"', 'bob (Org1MSP)']);
  expect(await accessibilityProblems(page)).toEqual([]);
  expect(complaints).toEqual([]);
});

test('leads from a client to its statement, along the money, and to a trace that says what it moved', async () => {
  await page.goto('/identities/Org3MSP/oscar');
  await link('Statement in token_erc20 (mychannel)').click();
  await page.getByText('equals the ledger’s balance').waitFor();
  expect(await amountsIn(page.locator('[data-side=in] li'))).toEqual((truth('received') as { from: object }).from);
  expect(await amountsIn(page.locator('[data-side=out] li'))).toEqual((truth('paid') as { to: object }).to);
  await expect.poll(() => idsIn(region('Entries'))).toHaveLength(45);
  expect(await download(link('CSV'))).toContain('32631');
  await page.getByRole('button', { name: 'Evidence file' }).click();
  expect(await download(page.getByRole('dialog').getByRole('button', { name: /^Save/ }))).toMatch(/^PK/);
  await page.evaluate('void (window.print = () => { document.title = "printed"; })');
  await page.getByRole('button', { name: 'Print' }).click();
  await expect.poll(() => page.title()).toBe('printed');

  await link('31,322').click();
  await page.getByText('Step 2: paid by judy').waitFor();
  await drawnGraph(page);
  await page.goBack();
  await page.getByRole('row', { name: '73,000' }).getByRole('link', { name: 'Follow the money' }).click();
  await page.getByText('This is only a possible path').waitFor();
  expect((await drawnGraph(page)).boxes).toContain('frank: 73,000');
  await clickBox(page, 'frank');
  await expect.poll(async () => (await drawnGraph(page)).boxes).toContain('heidi: 73,500');
  await page.getByRole('button', { name: 'Follow the largest flow back' }).click();
  await expect.poll(() => idsIn(page.locator('tr[aria-current=true]'))).toEqual(trueIds('chain').toReversed());
  await drawnGraph(page);

  await page.locator(`a[title="${trueIds('delegated')[0]}"]`).click();
  await expect
    .poll(() => wordsIn(page.locator('.trace-transfer > span')))
    .toEqual(['erin moved 22,000 from oscar to grace']);
  expect(await page.locator('.trace-guess').innerText()).toBe('guessed mapping: erc-20-simple-keys');
  expect(complaints).toEqual([]);
});

test('shows the owners of items, the burnt items, and the path of an item', async () => {
  await page.goto('/assets/mychannel/token_erc721');
  const owned = Object.entries(truth('nft-owners') as Record<string, string>).filter(([, owner]) => owner !== '0x0');
  await expect.poll(() => wordsIn(region('Owners').locator('tbody tr'))).toEqual(owned.map((row) => row.join(' ')));
  await expect.poll(() => wordsIn(region('Burnt items').locator('td:first-child'))).toEqual(['102']);
  await region('Owners').getByRole('link', { name: '103' }).click();
  await expect.poll(() => idsIn(region('Path of 103'))).toEqual(trueIds('nft-path'));
  expect(complaints).toEqual([]);
});

test('shows a discrepancy on the page of the asset and in its trace', async () => {
  await page.goto('/assets/mychannel/events');
  await region('Findings').getByRole('listitem').filter({ hasText: '"blue"' }).first().getByRole('link').click();
  await page
    .locator('.trace-header')
    .getByText(/balance of "blue" .* by \+1, but the chaincode wrote a change of 0/)
    .waitFor();
  expect(complaints).toEqual([]);
});

test('lists the patterns of a token on the dashboard, each with the path of its transfers', async () => {
  await page.goto('/assets/mychannel/token_erc20');
  await page.getByRole('link', { name: /^Chains, rings and repeated payments/ }).click();
  for (const [question, words] of Object.entries({ chain: 'passed on', ring: 'in a circle', split: 'went 3 times' })) {
    const entry = page.locator('[data-source=payments]').filter({ hasText: words });
    await entry.getByRole('button', { name: /transactions/ }).click();
    await expect.poll(() => idsIn(entry.locator('.transfer-path'))).toEqual(trueIds(question));
  }
  expect(await page.locator('.entry').count()).toBe(3);
});
