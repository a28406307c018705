import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { type ServingFtl, spawnServing } from '#test/kit/processes/servingFtl.ts';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { expectFigure } from './listed.ts';
import { pickRange } from './navigation.ts';
import { openPage } from './watchedPage.ts';

declare const window: { readonly axe: typeof axe };
interface Measured {
  querySelector(selector: string): Measured;
  getBoundingClientRect(): { toJSON(): { readonly right: number; readonly bottom: number } };
}

const RECORDING = fileURLToPath(new URL('../../localnet/recording', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'ftl-networks-'));
let ftl: ServingFtl;
let browser: Browser;
let url: string;

/** Both networks have a channel `mychannel`. */
beforeAll(async () => {
  const file = join(folder, 'food.jsonl');
  const records = exampleRecords().map(({ record }) => `${JSON.stringify(record)}\n`.replaceAll('Org2MSP', 'FoodMSP'));
  writeFileSync(file, records.join(''));
  const stores = { trade: `sqlite:${folder}/trade.db`, food: `sqlite:${folder}/food.db` };
  await Promise.all([
    runFtl(['import', '--quiet', '--store', stores.trade, RECORDING]),
    runFtl(['import', '--quiet', '--store', stores.food, file]),
  ]);
  const config = join(folder, 'ftl.yaml');
  const networks = { trade: { title: '贸易联盟', store: stores.trade }, food: { store: stores.food } };
  writeFileSync(config, JSON.stringify({ networks }));
  ftl = spawnServing(['serve', '--config', config]);
  [browser, url] = await Promise.all([openChromium(), ftl.url]);
  url = url.replace(/\/networks$/, '');
});
afterAll(async () => {
  await browser?.close();
  await ftl?.end();
  rmSync(folder, { recursive: true, force: true });
});

async function accessibilityProblems(page: Page): Promise<string[]> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => window.axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag22aa'] }));
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}

test('lists and searches networks with the same channel names, and keeps their data separate', async () => {
  await using opened = await openPage(browser, url);
  const { page, complaints } = opened;
  await page.goto(url);
  await page.waitForURL(/\/networks$/);
  await pickRange(page, 'Any time');
  const trade = page.getByRole('row', { name: /^贸易联盟/ });
  await trade.getByRole('link', { name: 'agree' }).waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);
  await expectFigure(trade.locator('[data-figure]', { hasText: '%' }));
  await expectFigure(trade.locator('[data-figure]').last());

  // The search result names its network.
  await page.getByLabel('Find in all networks').fill('FoodMSP');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'organisation FoodMSP' }).click();
  await page.waitForURL(/\/networks\/food\/organizations\/FoodMSP$/);
  await expect.poll(() => page.title()).toMatch(/FoodMSP – food$/);

  // Switch to the same page of the other network, which does not have this organisation.
  await page.getByRole('button', { name: /^Network: food/ }).click();
  await page.getByRole('link', { name: '贸易联盟' }).click();
  await page.waitForURL(/\/networks\/trade\/organizations$/);
  await page
    .getByRole('link', { name: /Org1MSP/ })
    .first()
    .waitFor();
  expect(await page.locator('main').innerText()).not.toContain('FoodMSP');

  // A search without results points to the other networks that have matches.
  await page.goto(`${url}/networks/trade/transactions?q=org:FoodMSP`);
  await page.getByText('Found in other networks:').waitFor();
  await page.getByRole('link', { name: 'organisation FoodMSP' }).waitFor();
  expect(complaints).toEqual([]);
});

test('links to the same page in a network when the URL names no network', async () => {
  await using opened = await openPage(browser, url);
  const { page } = opened;
  await page.goto(`${url}/follow-up`);
  await page.getByRole('heading', { name: 'Network not found' }).waitFor();
  await page.getByRole('button', { name: /^Network: All networks/ }).waitFor();
  await page.getByRole('alert').getByRole('link', { name: '贸易联盟' }).click();
  await page.waitForURL(/\/networks\/trade\//);
  expect(new URL(page.url()).pathname).toBe('/networks/trade/follow-up');
});

test('cycles through the networks on the wall screen, and warns of old data', async () => {
  await using opened = await openPage(browser, url);
  const { page, complaints } = opened;
  // Each network is shown for longer than the test runs, so only the fake clock switches to the next network.
  await page.clock.install();
  await page.goto(`${url}/?wall=1&every=600`);
  await page.getByRole('heading', { name: '贸易联盟' }).waitFor();
  await page
    .getByRole('alert')
    .getByText(/^Stale data: newest record 2026-11-21/)
    .waitFor();
  await page.clock.fastForward(600_000);
  await page.getByRole('heading', { level: 1, name: 'food' }).waitFor();
  expect(new URL(page.url()).pathname).toBe('/networks/food/');
  await page.keyboard.press(' ');
  await page.getByText('Paused').waitFor();
  await page.keyboard.press('ArrowRight');
  await page.getByRole('heading', { name: '贸易联盟' }).waitFor();
  expect(complaints).toEqual([]);
});

test('keeps the first attention item visible below the warnings of the wall screen', async () => {
  await using opened = await openPage(browser, url, { viewport: { width: 1920, height: 1080 } });
  const { page } = opened;
  await page.goto(`${url}/networks/trade/?wall=1&every=0`);
  await page.getByText(/^Stale data: newest record/).waitFor();
  await page.locator('.attention-list li').first().waitFor();
  // Content that does not fit overflows to the right of the panel, out of sight.
  const { finding, panel } = await page.locator('.attention').evaluate((attention: Measured) => ({
    finding: attention.querySelector('.attention-list li').getBoundingClientRect().toJSON(),
    panel: attention.getBoundingClientRect().toJSON(),
  }));
  expect(finding.right).toBeLessThanOrEqual(panel.right);
  expect(finding.bottom).toBeLessThanOrEqual(Math.min(panel.bottom, 1080));
});

test('flags networks with a lagging peer or expired certificates, and reports the expiry', async () => {
  const cases = { stuck: 'peer-stuck-behind', expired: 'expired-certificates' };
  const stores = await Promise.all(
    Object.entries(cases).map(async ([name, vectors]) => {
      const logs = globSync(vectorPath('field-cases', vectors, '*.log'));
      await runFtl(['import', '--quiet', '--store', `sqlite:${folder}/${name}.db`, ...logs]);
      return `${name}=sqlite:${folder}/${name}.db`;
    }),
  );
  const troubled = spawnServing(['serve', '--networks', ...stores]);
  try {
    const own = new URL(await troubled.url).origin;
    await using opened = await openPage(browser, own);
    const { page } = opened;
    await page.goto(`${own}/networks?range=all`);
    await page.getByText('2 need attention').waitFor();
    await page.getByRole('row', { name: /^stuck.*1 peer behind/ }).waitFor();
    await page.getByRole('row', { name: /^expired.*unknown.*3 findings about the network/ }).waitFor();
    await page.goto(`${own}/networks/expired/reports/period?appendix=true`);
    for (const name of [
      /^Transactions with a known outcome none known /,
      /rejected or lost none known /,
      /^Outcome unknown ≥ 1 /,
      /^Incidents 2 /,
    ]) {
      await page.getByRole('row', { name }).waitFor();
    }
    await page
      .getByRole('row', { name: /peer0-nordfracht reported .*The server TLS certificate has expired/ })
      .waitFor();
    await page.goto(`${own}/networks/expired/`);
    await page.getByText('0 of 0 with a known outcome, 1 unknown').waitFor();
    expect(await page.getByRole('region', { name: 'Failed' }).locator('a.figure').textContent()).toBe('–');
  } finally {
    await troubled.end();
  }
});
