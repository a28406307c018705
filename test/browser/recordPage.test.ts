import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { keyPath } from '#trace/pagePaths.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const SPICE = 'fabric-workflows/spice.blocks.gz';

const stack = new AsyncDisposableStack();
let ftl: StartedFtl;
let browser: Browser;

beforeAll(async () => {
  const blocks = stack.use(temporaryFolder()).path;
  for (const name of ['pharma', 'tradechannel', 'shippingchannel']) {
    mkdirSync(join(blocks, name));
    const packed = gunzipSync(readFileSync(vectorPath('fabric-regulated', `${name}.blocks.gz`)));
    unpackBlocks(packed).forEach((block, number) => writeFileSync(join(blocks, name, `${number}.block`), block));
  }
  // This channel lacks every tenth block.
  mkdirSync(join(blocks, 'spice'));
  for (const [number, block] of unpackBlocks(gunzipSync(readFileSync(vectorPath(SPICE)))).entries()) {
    if (number % 10 !== 9) {
      writeFileSync(join(blocks, 'spice', `${number}.block`), block);
    }
  }
  ftl = await startFtl({ imports: [blocks, '--contents', '*'], command: 'serve' });
  stack.defer(() => ftl.stop());
  browser = stack.use(await openChromium());
});
afterAll(() => stack.disposeAsync());

const open = (options = {}) => openPage(browser, ftl.url, { baseURL: ftl.url, ...options });

test('leads from a trade to its bill of lading on another channel, and back', async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await page.goto(keyPath({ channel: 'tradechannel', namespace: 'trade', key: 'trade-1' }));
  expect(await page.locator('.record-fields').innerText()).toMatch(/descriptionOfGoods\s+Pine planks/);
  const bill = page.locator('.related-group', { hasText: '1 × BillOfLading' });
  expect(await bill.innerText()).toContain('in the chaincode shipment, on the channel shippingchannel');
  expect(await accessibilityProblems(page)).toEqual([]);
  await bill.getByRole('link').click();
  await page.locator('.record-fields').getByText('Woodport').waitFor();
  await page.locator('.related-group', { hasText: '1 × trade' }).getByRole('link').click();
  await page.getByRole('heading', { name: 'trade / trade-1' }).waitFor();
  expect(complaints).toEqual([]);
});

test('shows the composite keys in values as keys, on a narrow screen', async () => {
  await using opened = await open({ viewport: { width: 390, height: 800 } });
  const { page, complaints } = opened;
  const key = compositeKey('org.pharma-network.pharmanet.drug', ['Amoxaren', '007']);
  await page.goto(keyPath({ channel: 'pharma', namespace: 'pharmanet', key }));
  await page.locator('.related-group').first().waitFor();
  await page.locator('.key-history').waitFor();
  expect(await page.locator('.record-fields').innerText()).toMatch(/manufacturer\s+…company \/ MAN001 \/ Aster Labs/);
  expect(await page.locator('main').innerText()).not.toMatch(/\uFFFD|\\u0000/);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  await page.getByRole('button', { name: 'Show as stored' }).click();
  expect(await page.locator('.record-fields').innerText()).toContain(String.raw`\u0000MAN001\u0000`);
  expect(complaints).toEqual([]);
});

test('has one line for all doubts about a key with gaps, and marks their places in the history', async () => {
  await using opened = await open();
  const { page, complaints } = opened;
  await page.goto(keyPath({ channel: 'spice', namespace: 'spice', key: compositeKey('lot', ['L1']) }));
  await expect.poll(() => page.locator('.key-gap').first().innerText()).toBe('gap');
  const doubts = page.locator('.key-head .doubts');
  expect(await doubts.innerText()).toMatch(/^\d+ things may be missing ▸$/);
  // The lineage has a line of its own, for its questions about fields.
  expect(
    await page
      .locator('.doubts, .warn-text')
      .filter({ hasText: /missing|gap/ })
      .count(),
  ).toBe(1);
  expect(await page.locator('main').innerText()).not.toContain('not collected');
  await doubts.getByRole('button').click();
  expect(await doubts.innerText()).toContain('Block 9 was not collected, and may have changed the key');
  expect(await accessibilityProblems(page)).toEqual([]);
  expect(complaints).toEqual([]);
});
