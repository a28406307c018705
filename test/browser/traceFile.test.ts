import { cpSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Browser, Download, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy, savedPath } from './downloads.ts';
import { openTraceMenu } from './navigation.ts';
import { withoutWaiting } from './settledPage.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

declare const window: { __ftlGraph?: { getElementState(id: string): string[] } };

const RECORDING = fileURLToPath(new URL('../../localnet/recording', import.meta.url));

let ftl: StartedFtl;
let browser: Browser;
let opened: WatchedPage;
let page: Page;
let txId: string;

beforeAll(async () => {
  // The copy is deleted after the import, so that evidence files lack their blocks.
  using copy = temporaryFolder();
  cpSync(RECORDING, copy.path, { recursive: true });
  [ftl, browser] = await Promise.all([startFtl({ imports: [copy.path] }), openChromium()]);
  const answer = await fetch(at('/api/v1/traces?code=VALID&chaincode=basic&limit=1'));
  txId = ((await answer.json()) as { items: { txId: string }[] }).items[0]?.txId ?? '';
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});
afterEach(() => opened[Symbol.asyncDispose]());
beforeEach(async () => {
  opened = await openPage(browser, ftl.url);
  ({ page } = opened);
});

const at = (path: string) => `${ftl.url.replace(/\/$/, '')}${path}`;
const sentence = (seq: number) => page.locator(`.sentence[data-seq="${seq}"]`);

async function save(name: string): Promise<Download> {
  const button = page.locator('.save-buttons').getByText(name, { exact: true });
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return download;
}

test('selects steps with the arrow keys in the list, the graph, the timeline and the URL', async () => {
  await page.goto(at(`/trace/${txId}`));
  await page.locator('.graph[data-fitted="true"]').waitFor();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await page.waitForURL((url) => url.searchParams.get('edge') === '2' && url.searchParams.get('steps') === '1');
  await page.locator('.sentence.selected[data-seq="2"]').waitFor();
  await page.locator('.sentence.later[data-seq="3"]').waitFor();
  await page.locator('.bar.later[data-seq="3"]').waitFor();
  await page.waitForFunction(() => window['__ftlGraph']?.getElementState('edge-3').includes('later'));
  expect(await sentence(1).getAttribute('class')).not.toContain('later');
  await page.locator('.edge-details .record-json').first().waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);
  // Space starts playback from this step, and playback stops at the last step.
  await page.keyboard.press('Space');
  {
    // On a slow machine, playback may be over before the page is no longer busy.
    using _ = withoutWaiting(page);
    await page.getByRole('button', { name: 'Pause' }).waitFor();
  }
  await page.getByRole('button', { name: 'Play' }).waitFor();
  await page.locator('.sentence.later').first().waitFor({ state: 'detached' });
  await page.keyboard.press('Escape');
  await page.waitForURL((url) => !url.searchParams.has('steps'));
  expect(opened.complaints).toEqual([]);
});

test('opens a saved trace file, without links if the store does not have the transaction', async () => {
  await page.goto(at(`/trace/${txId}`));
  await page.locator('.graph[data-fitted="true"]').waitFor();
  await openTraceMenu(page);
  const png = await save('PNG');
  expect(
    readFileSync(await savedPath(png))
      .subarray(1, 4)
      .toString(),
  ).toBe('PNG');
  const svg = readFileSync(await savedPath(await save('SVG')), 'utf8');
  expect(svg).toContain(`Transaction ${txId}`);
  const json = await savedPath(await save('JSON'));

  await page.goto(at('/transactions'));
  await page.getByRole('link', { name: 'open a trace file' }).click();
  const choose = page.locator('input[type="file"]');
  await choose.setInputFiles({ name: 'log.json', mimeType: 'application/json', buffer: Buffer.from('peer0 | panic') });
  await page.getByRole('heading', { name: 'This file cannot be shown: log.json' }).waitFor();
  await choose.setInputFiles(json);
  await page.getByRole('link', { name: 'Open the stored trace' }).waitFor();
  // Simulate a file from another network that an editor has saved again.
  const other = JSON.parse(readFileSync(json, 'utf8').replaceAll(txId, 'ab'.repeat(32))) as unknown;
  const buffer = Buffer.from(`\uFEFF${JSON.stringify(other, null, 2)}`, 'utf16le');
  await choose.setInputFiles({ name: 'sent.json', mimeType: 'application/json', buffer });
  await page.getByText('From the file sent.json: not checked against this FTL’s records').waitFor();
  await page.locator('.graph[data-fitted="true"]').waitFor();
  await sentence(1).getByRole('button').click();
  await page.locator('.edge-details .record-json').first().waitFor();
  expect(await page.locator('main a').count()).toBe(0);
  // The browser itself reports the 404 of the API for a transaction that this FTL does not have.
  expect(opened.complaints.filter((text) => !text.includes('404'))).toEqual([]);
});

test('says before the download that the evidence file lacks its block, and how to add it', async () => {
  let downloads = 0;
  page.on('download', () => downloads++);
  await page.goto(at(`/trace/${txId}`));
  await openTraceMenu(page);
  await page.getByRole('button', { name: 'Evidence file' }).click();
  const dialog = page.getByRole('dialog', { name: 'The evidence file would be incomplete' });
  await dialog.getByText('Blocks that the server cannot find: 1.').waitFor();
  await dialog.getByText('ftl serve --blocks blocks/').waitFor();
  expect(downloads).toBe(0);
  const download = await downloadedBy(dialog.getByRole('button', { name: 'Save incomplete file' }));
  expect((await verifyEvidence(download)).result).toBe('incomplete');
  expect(opened.complaints).toEqual([]);
});

test('asks first, and then saves an evidence file with its block if `ftl serve` has --blocks', async () => {
  const served = spawnServing(['serve', '--store', ftl.store, '--blocks', `${RECORDING}/blocks`]);
  try {
    await using other = await openPage(browser, await served.url);
    await other.page.goto(new URL(`/trace/${txId}`, await served.url).href);
    await openTraceMenu(other.page);
    await other.page.getByRole('button', { name: 'Evidence file' }).click();
    await other.page.getByRole('dialog').getByText('unmasked arguments and values').waitFor();
    const [download] = await Promise.all([
      other.page.waitForEvent('download'),
      other.page.getByRole('button', { name: 'Save file' }).click(),
    ]);
    const { result, statements } = await verifyEvidence(await savedPath(download));
    expect(result).toBe('correct');
    expect(statements).toContainEqual(expect.objectContaining({ verdict: 'proved', code: 'in_block' }));
  } finally {
    await served.end();
  }
});
