import { globSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { IncidentJson } from '#server/incidents/describeIncident.ts';
import { openStore } from '#store/openStore.ts';
import { storeIn } from '#test/kit/processes/importedStore.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { probeCheckpoint } from '#test/kit/server/probeCheckpoint.ts';
import { IS_LONG } from '#test/kit/setup/testRuns.ts';
import { VECTORS, vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { consortiumChannel, consortiumRecords, consortiumStarts } from '#test/kit/web/consortium.ts';
import { openChromium } from './chromium.ts';
import { drawnMap, mapProblems } from './drawnMap.ts';
import { openPage } from './watchedPage.ts';

const LAPTOP = { width: 1280, height: 800 };
const FAULTS = 'fabric-production-faults';
const RECORDINGS = IS_LONG
  ? globSync('*/logs', { cwd: VECTORS }).map((path) => path.slice(0, -'/logs'.length))
  : ['field-two-channels'];

const stack = new AsyncDisposableStack();
let browser: Browser;
let generated: string;

beforeAll(async () => {
  const { path } = stack.adopt(temporaryFolder(), ({ remove }) => remove());
  const store = await openStore(storeIn(path));
  const probes = probeCheckpoint(Date.UTC(2026, 0, 1), {
    'Org1MSP/peer0.org1.example.com': [{ question: 'respond', outcome: 'ok' }],
    'Org2MSP/peer0.org2.example.com': [{ question: 'connect', outcome: 'failed', reason: 'refused' }],
  });
  await store.append([...consortiumStarts(20), ...[6, 12, 20].flatMap(consortiumRecords)], probes);
  await store.refresh({ limit: 100 });
  await store.close();
  const ftl = stack.adopt(spawnServing(['serve', '--store', storeIn(path)]), async (one) => void (await one.end()));
  browser = stack.use(await openChromium());
  generated = await ftl.url;
});
afterAll(() => stack.disposeAsync());

const serving = (name: string) =>
  startFtl({ imports: globSync(vectorPath(name, '{logs,blocks}')).toSorted().toReversed(), command: 'serve' });

/** Waits for a map with this text, and checks its geometry. */
async function readableWith(page: Page, text: RegExp) {
  await expect.poll(async () => (await drawnMap(page)).boxes.map(({ caption }) => caption).join('\n')).toMatch(text);
  const map = await drawnMap(page);
  expect(mapProblems(map)).toEqual([]);
  return map;
}

test('divides the rates of calls by the observed time, not by the whole time range', async () => {
  await using opened = await openPage(browser, generated);
  const ratesIn = async (range: string) => {
    await opened.page.goto(`${generated}/network?channel=${consortiumChannel(6)}&range=${range}`);
    await opened.page.locator('.graph[data-fitted="true"]').waitFor();
    return opened.page.locator('.call-table td:nth-child(5)').allTextContents();
  };
  const rates = await ratesIn('1h');
  expect(rates[0]).toMatch(/^[\d.]+\/s$/);
  expect(await ratesIn('24h')).toEqual(rates);
});

test.for([
  { organisations: 6, query: '', width: 1280, locale: 'en-GB' },
  { organisations: 6, query: '', width: 390, locale: 'zh-CN' },
  { organisations: 12, query: '&open=all', width: 1280, locale: 'zh-CN' },
])(
  'draws each peer of $organisations organisations readably at $width px',
  async ({ organisations, query, width, locale }) => {
    await using opened = await openPage(browser, generated, { viewport: { ...LAPTOP, width }, locale });
    await opened.page.goto(`${generated}/network?channel=${consortiumChannel(organisations)}${query}`);
    const { boxes, canvas } = await readableWith(opened.page, /peer0\.org1 .*basic/);
    expect(boxes.filter(({ kind }) => kind === 'peer')).toHaveLength(3 * organisations);
    expect(canvas.max[0]).toBeLessThan(width);
    expect(opened.complaints).toEqual([]);
  },
);

test('folds 20 organisations, and opens one on click', async () => {
  await using opened = await openPage(browser, generated, { viewport: LAPTOP });
  const { page, complaints } = opened;
  await page.goto(`${generated}/network?channel=${consortiumChannel(20)}`);
  const { boxes } = await readableWith(page, /▸ Org20 3 peers/);
  expect(boxes).toHaveLength(21);
  const [x, y] = boxes.find(({ caption }) => caption.includes('Org2 '))!.min;
  await page.locator('.graph [role="img"]').click({ position: { x: x + 40, y: y + 10 } });
  await readableWith(page, /peer2\.org2/);
  expect(complaints).toEqual([]);
});

test('shows the answers to probes in the matrix', async () => {
  await using opened = await openPage(browser, generated, { viewport: LAPTOP });
  await opened.page.goto(`${generated}/network?channel=${consortiumChannel(6)}&view=matrix`);
  const cell = (node: string) => opened.page.getByTitle(`FTL’s probes → ${node}:`).textContent();
  expect(await Promise.all(['peer0.org1', 'peer0.org2', 'peer0.org3'].map(cell))).toEqual([
    '✔',
    '✘connect: refused',
    '?',
  ]);
});

test('shows a partition in the map and the matrix, and the earlier state when the slider moves back', async () => {
  await using own = new AsyncDisposableStack();
  const { url } = own.adopt(await serving(FAULTS), (ftl) => ftl.stop());
  const { page, complaints } = own.use(await openPage(browser, url, { viewport: LAPTOP }));
  await page.goto(`${url}/network?until=2026-12-31T01:48:30Z`);
  const { lines } = await readableWith(page, /✘ peer0\.maker cut off orders LevelDB height: trade 107/);
  const broken = lines.filter(({ state }) => state === 'broken');
  expect(broken.map(({ id }) => id.includes('peer0.maker'))).toEqual([true, true, true]);

  await page.getByText('Who reaches whom').click();
  await page.getByTitle('peer0.maker → peer0.bank: failed in an open incident').getByRole('link').waitFor();
  await page.getByText('Map', { exact: true }).last().click();
  await drawnMap(page);
  const slider = page.getByRole('slider', { name: 'Shown until' });
  for (const step of ['59', '58', '57']) {
    await slider.press('ArrowLeft');
    await expect.poll(() => slider.getAttribute('aria-valuenow')).toBe(step);
  }
  const before = await readableWith(page, /✔ peer0\.maker .*height: trade \d\d\b/);
  expect(before.lines.filter(({ state }) => state === 'broken')).toEqual([]);

  // Calls failed earlier in this range, but the network is healthy at its end.
  await page.goto(`${url}/network?until=2026-12-31T01:47:45Z`);
  const after = await readableWith(page, /✔ peer0\.carrier/);
  expect(after.lines.map(({ id }) => id.split(' ')[0])).toEqual(Array.from({ length: 6 }, () => 'bundle'));
  expect(after.boxes.filter(({ caption }) => caption.includes('⚠'))).toEqual([]);
  expect(await page.locator('.call-table tbody tr').count()).toBeLessThanOrEqual(9);

  await page.goto(url);
  await page.locator('.incident-list').getByText('Most likely').first().waitFor();
  expect(await page.locator('.incident-list li', { hasText: 'Most likely' }).first().innerText()).not.toContain(
    'suspected',
  );
  expect(complaints).toEqual([]);
});

test.for(RECORDINGS)('draws %s readably at its end and during incidents', async (name) => {
  await using own = new AsyncDisposableStack();
  const { url } = own.adopt(await serving(name), (ftl) => ftl.stop());
  const { page, complaints } = own.use(await openPage(browser, url, { viewport: LAPTOP }));
  const { items } = (await (await fetch(`${url}/api/v1/incidents`)).json()) as { items: IncidentJson[] };
  for (const query of ['', ...items.slice(0, 2).map(({ from }) => `?until=${from}`)]) {
    await page.goto(`${url}/network${query}`);
    await readableWith(page, /./);
  }
  expect(complaints).toEqual([]);
});
