import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { storeIn } from '#test/kit/processes/importedStore.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { consortiumChannel, consortiumRecords, consortiumTxId } from '#test/kit/web/consortium.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy } from './downloads.ts';
import { clickBox, drawnGraph, placeOfBox } from './drawnGraph.ts';
import { misplacedTexts } from './misplacedTexts.ts';
import { openTraceMenu } from './navigation.ts';
import { openPage } from './watchedPage.ts';

const LAPTOP = { width: 1280, height: 800 };
/** The width of A4 between margins of 15 mm, in CSS pixels. */
const PRINTED_WIDTH = 680;
const POINTS_A_PIXEL = 0.75;
/** Screenshots are saved here for visual checks. */
const PICTURES = fileURLToPath(new URL('../../dist/pictures', import.meta.url));

const CASES = [
  {
    organisations: 6,
    locale: 'en-GB',
    creator: 'created by User1@org1.example.com (Org1)',
    bar: '1 endorse 8 ms',
    boxes: ['peer0.org4: ', '▸ Org1: ✔ 3 peers: valid', '▸ Org5: ✔ 2 peers: valid', 'peer2.org5: ⚠ late +7 s'],
  },
  {
    organisations: 20,
    locale: 'zh-CN',
    creator: '创建者 User1@org1.example.com（Org1）',
    bar: '1 背书 8 ms',
    boxes: ['▸ 10 个背书节点: 10 个组织', '20 个组织: ✔ 59 节点：有效', 'peer2.org5: ⚠ 延迟 +7 s'],
  },
] as const;

const stack = new AsyncDisposableStack();
let browser: Browser;
let url: string;

beforeAll(async () => {
  mkdirSync(PICTURES, { recursive: true });
  const folder = mkdtempSync(join(tmpdir(), 'ftl-graphs-'));
  stack.defer(() => rmSync(folder, { recursive: true, force: true }));
  const store = await openStore(storeIn(folder));
  await store.append(CASES.flatMap(({ organisations }) => consortiumRecords(organisations)));
  await store.refresh({ limit: 100 });
  await store.close();
  const ftl = spawnServing(['serve', '--store', storeIn(folder)]);
  stack.defer(async () => void (await ftl.end()));
  browser = await openChromium();
  stack.defer(() => browser.close());
  url = await ftl.url;
});
afterAll(() => stack.disposeAsync());

/** Waits for a graph with this box, and checks the size of its texts on the screen. */
async function readableWith(page: Page, box: string, picture: string) {
  await expect.poll(async () => (await drawnGraph(page)).boxes.join('\n')).toContain(box);
  await expect.poll(async () => (await drawnGraph(page)).smallestText).toBeGreaterThanOrEqual(12);
  await page.locator('.graph').screenshot({ path: `${PICTURES}/${picture}.png` });
  return drawnGraph(page);
}

/** The size of the smallest text of an SVG document that is printed at this width, in points. */
function printedPoints(svg: string, width: number): number {
  const sizes = Array.from(svg.matchAll(/font-size="([\d.]+)"/g), ([, size]) => Number(size));
  expect(sizes).not.toEqual([]);
  return Math.min(...sizes) * Math.min(1, width / Number(/width="(\d+)"/.exec(svg)?.[1])) * POINTS_A_PIXEL;
}

test.for(CASES)(
  'shows the differences in a trace of $organisations organisations, with 12 px text on a laptop and 8 pt on A4 ($locale)',
  async ({ organisations, locale, creator, bar, boxes }) => {
    await using opened = await openPage(browser, url, { viewport: LAPTOP, locale });
    const { page, complaints } = opened;
    const path = `${consortiumChannel(organisations)}/${consortiumTxId(organisations, 0)}`;
    await page.goto(`${url}/trace/${path}`);
    const graph = await readableWith(page, boxes[0], `trace-${organisations}`);
    expect(graph.boxes).toEqual(expect.arrayContaining([...boxes]));
    expect(await misplacedTexts(page)).toEqual([]);
    expect(await page.locator('.trace-header + section h2').textContent()).toMatch(/Trajectory|轨迹/);
    expect(await page.locator('.trace-header .actions').locator('a, button').count()).toBeLessThanOrEqual(3);
    expect(await page.locator('.trace-header time').textContent()).toContain('2026-01-01 00:00:00.000');
    expect(await page.locator('.trace-header .creator').textContent()).toBe(creator);
    expect(await page.locator('.bar[data-seq="1"] text').textContent()).toBe(bar);

    await openTraceMenu(page);
    const saved = await downloadedBy(page.getByRole('button', { name: 'SVG' }));
    expect(printedPoints(readFileSync(saved, 'utf8'), PRINTED_WIDTH)).toBeGreaterThanOrEqual(8);

    await page.keyboard.press('Escape');
    await clickBox(page, organisations === 6 ? '▸ Org2' : '20 个组织');
    await readableWith(page, organisations === 6 ? 'peer1.org2: ✔ valid' : '▸ Org20', `trace-${organisations}-open`);

    await page.setViewportSize({ width: PRINTED_WIDTH, height: 1000 });
    await page.emulateMedia({ media: 'print' });
    await page.goto(`${url}/report/${path}`);
    const picture = page.locator('.report-picture');
    const svg = decodeURIComponent((await picture.getAttribute('src')) ?? '');
    expect(printedPoints(svg, (await picture.boundingBox())?.width ?? 0)).toBeGreaterThanOrEqual(8);
    expect(complaints).toEqual([]);
  },
);

test('a graph that is too large for the window opens cropped with 12 px text, pans when a box is dragged, and "fit" shows all of it', async () => {
  await using opened = await openPage(browser, url, { viewport: { ...LAPTOP, width: 500 } });
  const { page, complaints } = opened;
  const path = `/trace/${consortiumChannel(6)}/${consortiumTxId(6, 0)}`;
  await page.goto(`${url}${path}`);
  const hint = page.getByText('Only part of the graph is shown');
  await hint.waitFor();
  await expect.poll(async () => (await drawnGraph(page)).smallestText).toBe(12);

  const canvas = page.locator('.graph [role="img"]');
  const start = await placeOfBox(page, 'peer0.org1');
  await canvas.hover({ position: start });
  const corner = (await canvas.boundingBox())!;
  await page.mouse.down();
  // oxlint-disable-next-line no-restricted-properties -- G6 ignores what the pointer does in the first 100 ms.
  await page.waitForTimeout(200);
  await page.mouse.move(corner.x + start.x - 100, corner.y + start.y, { steps: 4 });
  await page.mouse.up();
  await expect.poll(async () => (await placeOfBox(page, 'peer0.org1')).x).toBeLessThan(start.x - 20);
  expect(new URL(page.url()).pathname).toBe(path);

  await page.getByRole('button', { name: 'Fit to view' }).click();
  await hint.waitFor({ state: 'detached' });
  await expect.poll(async () => (await drawnGraph(page)).smallestText).toBeLessThan(9);
  expect(complaints).toEqual([]);
});
