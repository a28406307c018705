import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { z } from 'zod';
import type { Statistics as StatisticsSchema } from '#server/statistics/schemas.ts';
import { type StartedFtl, startFtl } from '../kit/processes/startFtl.ts';
import { type Call, callsOf, participantsOf } from '../../web/src/shared/map/calls.ts';
import { mspOf } from '../../web/src/shared/model/names.ts';
import { openChromium } from './chromium.ts';
import { GoNode } from './goNode.ts';
import { openEntry } from './navigation.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

type Statistics = z.infer<typeof StatisticsSchema>;

interface GraphView {
  readonly rendered: boolean;
  getNodeData(): { id: string; data?: { tone?: string; caption?: string }; style?: { x?: number; y?: number } }[];
  getEdgeData(): {
    id?: string;
    source: string;
    target: string;
    data: { state: string; isBundle: boolean; parts: Call[] };
  }[];
  hasNode(id: string): boolean;
  hasEdge(id: string): boolean;
  getElementState(id: string): string[];
  getElementRenderBounds(id: string): { min: number[]; max: number[] };
  getClientByCanvas(at: number[]): number[];
}
declare const window: { __ftlGraph?: GraphView };
declare const document: { documentElement: { scrollWidth: number }; querySelector(selector: string): object | null };
declare const MutationObserver: new (changed: () => void) => { observe(target: unknown, options: object): void };

const RECORDING = fileURLToPath(new URL('../../localnet/recording', import.meta.url));
const PEER = 'Org1MSP/peer0.org1.example.com';
const ORDERER = 'OrdererMSP/orderer1.example.com';
const STRANGER = 'Org9MSP/peer0.org9.example.com';

const stack = new AsyncDisposableStack();
let browser: Browser;
let peer: GoNode;
let ftl: StartedFtl;
let opened: WatchedPage;
let page: Page;

const targetOf = ({ address }: Pick<GoNode, 'address'>, id: string, kind: string) => {
  const [msp, node] = id.split('/');
  return { targets: [address], labels: { node, msp, kind } };
};

beforeAll(async () => {
  peer = stack.use(await GoNode.start('peer'));
  const orderer = stack.use(await GoNode.start('orderer'));
  const folder = mkdtempSync(join(tmpdir(), 'ftl-targets-'));
  stack.defer(() => rmSync(folder, { recursive: true, force: true }));
  const operations = join(folder, 'targets.json');
  // Nothing listens at the last node's address, and no record mentions that node.
  const nobody = { address: '127.0.0.1:1' };
  writeFileSync(
    operations,
    JSON.stringify([
      targetOf(peer, PEER, 'peer'),
      targetOf(orderer, ORDERER, 'orderer'),
      targetOf(nobody, STRANGER, 'peer'),
    ]),
  );
  browser = await openChromium();
  stack.defer(() => browser.close());
  ftl = await startFtl({ imports: [RECORDING], arguments: ['--operations', operations] });
  stack.defer(() => ftl.stop());
});
afterAll(() => stack.disposeAsync());
afterEach(() => opened[Symbol.asyncDispose]());

const at = (path: string) => `${ftl.url.replace(/\/$/, '')}${path}`;

/** Waits until the graph has every node. The graph is redrawn if the health response is the first to name the node without records. */
async function drawnWithEveryNode(): Promise<void> {
  await page.waitForFunction((stranger) => {
    const view = window['__ftlGraph'];
    const isFitted = document.querySelector('.graph[data-fitted="true"]') !== null;
    return isFitted && view?.rendered === true && view.getNodeData().some(({ id }) => id === stranger);
  }, STRANGER);
}

/** Opens the graph with every node and call shown. */
async function open(query = '', options: BrowserContextOptions = {}): Promise<void> {
  opened = await openPage(browser, ftl.url, options);
  ({ page } = opened);
  await page.goto(at(`/network${query === '' ? '?' : `${query}&`}open=all`));
  await drawnWithEveryNode();
}

const graph = () =>
  page.evaluate(() => {
    const view = window['__ftlGraph'];
    return {
      nodes: view?.getNodeData().map(({ id, data }) => ({ id, tone: data?.tone, caption: data?.caption })) ?? [],
      edges: view?.getEdgeData().map(({ data }) => data) ?? [],
    };
  });
const nodeOf = async (id: string) => (await graph()).nodes.find((one) => one.id === id);
const stateOf = (id: string) =>
  page.evaluate(
    (one) =>
      window['__ftlGraph']?.hasNode(one) || window['__ftlGraph']?.hasEdge(one)
        ? window['__ftlGraph'].getElementState(one)
        : [],
    id,
  );

/** The middle of an element, in the window's pixels. */
const middleOf = (id: string) =>
  page.evaluate((one) => {
    const view = window['__ftlGraph'];
    const { min, max } = view?.getElementRenderBounds(one) ?? { min: [0, 0], max: [0, 0] };
    const [x = 0, y = 0] =
      view?.getClientByCanvas([((min[0] ?? 0) + (max[0] ?? 0)) / 2, ((min[1] ?? 0) + (max[1] ?? 0)) / 2]) ?? [];
    return { x, y };
  }, id);

/** The time that the page says it shows, milliseconds since 1970. */
const shownTime = () =>
  page.locator('.shown-time').evaluate((shown) => ({
    from: Number(shown.getAttribute('data-from')),
    to: Number(shown.getAttribute('data-to')),
  }));

const iso = (millis: number) => new Date(millis).toISOString();

async function callsByApi({ from, to }: { from: number; to: number }): Promise<Call[]> {
  const answer = await fetch(at(`/api/v1/statistics?from=${iso(from)}&to=${iso(to)}`));
  const { edges } = (await answer.json()) as Statistics;
  return callsOf(edges, participantsOf([], edges));
}

const totalOf = (calls: readonly Call[]) =>
  (['count', 'errors'] as const).map((name) => calls.reduce((sum, call) => sum + call[name], 0));
const isBetweenOrganisations = ({ from, to }: Pick<Call, 'from' | 'to'>) => mspOf(from) !== mspOf(to);

/** Waits until the lines have the API's calls between organisations for the time range shown, and the table has all its calls. */
async function drawsWhatTheApiTells(): Promise<void> {
  await expect
    .poll(async () => {
      const told = await callsByApi(await shownTime());
      const drawn = (await graph()).edges.flatMap(({ isBundle, parts }) =>
        isBundle ? parts : parts.filter(isBetweenOrganisations),
      );
      const cells = await page.locator('.call-table tr:has([aria-expanded]) td:nth-child(4)').allTextContents();
      const listed = cells.reduce((sum, cell) => sum + Number(cell.replace(',', '')), 0);
      const expected = [totalOf(told.filter(isBetweenOrganisations)), totalOf(told)[0]];
      return isDeepStrictEqual([totalOf(drawn), listed], expected);
    })
    .toBe(true);
}

/** Opens each group of the table. */
async function showPairs(): Promise<void> {
  for (const group of await page.locator('.call-table [aria-expanded]').all()) {
    await group.click();
  }
}

const leaderMarks = async () =>
  Object.fromEntries(
    (await graph()).nodes.map(({ id, caption }) => [id.split('/')[1], /★ leads \w+|☆/.exec(caption ?? '')?.[0] ?? '']),
  );

async function drawsOnly(kind: string): Promise<void> {
  await expect
    .poll(async () => [...new Set((await graph()).edges.flatMap(({ parts }) => parts.map((call) => call.kind)))])
    .toEqual([kind]);
}

describe('the network', () => {
  test('opens from the menu and unfolds to every node, with edges that match the API’s counts', async () => {
    opened = await openPage(browser, ftl.url);
    ({ page } = opened);
    await page.goto(ftl.url);
    await openEntry(page, 'Network');
    await page.locator('.graph[data-fitted="true"]').waitFor();
    await expect.poll(() => nodeOf(STRANGER)).toMatchObject({ tone: 'bad' });
    await page.getByRole('button', { name: 'unfold all' }).click();
    await drawsWhatTheApiTells();
    await drawnWithEveryNode();
    const { nodes } = await graph();
    const known = (await (await fetch(at('/api/v1/nodes'))).json()) as { items: { id: string; kind: string }[] };
    // The node at the unreachable address is listed too, once FTL has recorded it.
    const everybody = known.items.filter(({ id, kind }) => kind !== 'client' && id !== STRANGER).map(({ id }) => id);
    expect(everybody).toHaveLength(8);
    expect(nodes.map(({ id }) => id)).toEqual(expect.arrayContaining([...everybody, 'Org1MSP/User1@org1.example.com']));

    // The graph's label and the table give the same information as text.
    await expect
      .poll(() => page.locator('.graph').getByRole('img').getAttribute('aria-label'))
      .toMatch(/^Map of the network: Org1; .* peer0\.org1 [^;]*basic[^;]* height: mychannel \d+/);
    const [busiest] = await callsByApi(await shownTime());
    await showPairs();
    const row = page.locator(`tr:has([data-call="${busiest?.key}"])`);
    expect(await row.locator('.number').first().textContent()).toBe(String(busiest?.count));
    expect(opened.complaints).toEqual([]);
  });

  test('colours nodes by their health, and updates the colour when it changes', async () => {
    peer.failed = [];
    await open();
    await expect.poll(() => nodeOf(PEER)).toMatchObject({ tone: 'good' });
    await expect.poll(() => nodeOf(ORDERER)).toMatchObject({ tone: 'good' });
    await expect.poll(() => nodeOf(STRANGER)).toMatchObject({ tone: 'bad', caption: '✘ peer0.org9 unreachable' });
    peer.failed = [{ component: 'couchdb', reason: 'no route to host' }];
    await expect.poll(() => nodeOf(PEER)).toMatchObject({ tone: 'bad' });
    expect(await page.locator('.graph').getByRole('img').getAttribute('aria-label')).toContain('peer0.org1 unhealthy');

    // Clicking a node in the graph shows its problems, leadership, alerts and calls, and a link to its page.
    await drawnWithEveryNode();
    const { x, y } = await middleOf(PEER);
    await page.mouse.click(x, y);
    await page.waitForURL((url) => url.searchParams.get('node') === PEER);
    const side = page.locator('.network-side');
    await side.getByText('couchdb: no route to host').first().waitFor();
    await side.getByText('leads Org1’s peers on mychannel').waitFor();
    await side.locator('[data-alert="FtlNodeUnhealthy"]').waitFor();
    await expect.poll(() => stateOf(PEER)).toContain('selected');
    await expect
      .poll(async () => (await graph()).edges.some(({ isBundle, state }) => !isBundle && state === 'used'))
      .toBe(true);
    const all = await callsByApi(await shownTime());
    const own = all.filter(({ from, to }) => from === PEER || to === PEER);
    expect(own.length).toBeLessThan(all.length);
    await page.getByRole('heading', { name: `Calls of peer0.org1 ${own.length} in this time range` }).waitFor();
    await side.getByRole('link', { name: 'Health, metrics and log levels' }).click();
    await page.waitForURL((url) => url.pathname === `/nodes/${PEER}`);
    peer.failed = [];
    expect(opened.complaints).toEqual([]);
  });

  test('marks the nodes that were leaders in the selected time range', async () => {
    // The recording's orderer2 led first, then it was stopped, and orderer3 took over.
    await open('?until=2026-11-21T00:23:15.000Z&from=2026-11-21T00:20:30.000Z&to=2026-11-21T00:21:15.000Z');
    await expect.poll(leaderMarks).toMatchObject({
      'orderer2.example.com': '★ leads mychannel',
      'orderer3.example.com': '',
      'peer1.org1.example.com': '☆',
      'peer0.org1.example.com': '',
    });
    await page.goto(
      at('/network?open=all&until=2026-11-21T00:23:15.000Z&from=2026-11-21T00:22:45.000Z&to=2026-11-21T00:23:15.000Z'),
    );
    await expect.poll(leaderMarks).toMatchObject({
      'orderer2.example.com': '',
      'orderer3.example.com': '★ leads mychannel',
      'peer1.org1.example.com': '',
      'peer0.org1.example.com': '☆',
    });
  });
});

describe('time', () => {
  test('changes the time range with the slider, and plays it to the end', async () => {
    await open();
    await drawsWhatTheApiTells();
    const whole = await shownTime();
    await page.getByText('whole time range shown').waitFor();
    const before = (await graph()).nodes.length;

    // Use the keyboard to move the start forward by 56 of 60 steps.
    const from = page.getByRole('slider', { name: 'Shown from' });
    await from.focus();
    for (let step = 1; step <= 56; step++) {
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => from.getAttribute('aria-valuenow')).toBe(String(step));
    }
    await page.waitForURL((url) => url.searchParams.has('from'));
    await expect.poll(shownTime).toEqual({ from: whole.from + 56 * 15_000, to: whole.to });
    await drawsWhatTheApiTells();
    // Nodes without calls in this range stay in the graph.
    expect((await graph()).nodes).toHaveLength(before);
    expect((await graph()).edges.some(({ state }) => state === 'quiet')).toBe(true);

    // If the slider is at the end, playback starts at the first activity.
    await page.getByRole('button', { name: 'back to latest' }).click();
    await page.getByText('whole time range shown').waitFor();
    // The page notes each step itself, because a slow test would miss some.
    const played = await page.locator('.shown-time').evaluateHandle((shown) => {
      const ends: number[] = [];
      const observer = new MutationObserver(() => ends.push(Number(shown.getAttribute('data-to'))));
      observer.observe(shown, { attributeFilter: ['data-to'] });
      return ends;
    });
    await page.getByRole('button', { name: 'Play the time' }).click();
    await expect.poll(async () => (await played.jsonValue()).at(-1)).toBe(whole.to);
    const ends = await played.jsonValue();
    expect(ends[0]).toBeLessThan(whole.to);
    expect(new Set(ends).size).toBeGreaterThanOrEqual(5);
    await page.getByRole('button', { name: 'Play the time' }).waitFor();
    await drawsWhatTheApiTells();

    // Opening the URL again restores the same time range.
    const address = page.url();
    const shown = await shownTime();
    await page.goto('about:blank');
    await page.goto(address);
    await page.locator('.graph[data-fitted="true"]').waitFor();
    expect(await shownTime()).toEqual(shown);
    await drawsWhatTheApiTells();
    expect(opened.complaints).toEqual([]);
  });

  test('shows the end of an old recording, with the time of its last transaction', async () => {
    await open();
    await page.getByText(/^No transactions since 2026-11-21 00:23:07\.968/).waitFor();
    expect(new Date((await shownTime()).to).toISOString()).toBe('2026-11-21T00:23:15.000Z');
  });
});

describe('calls', () => {
  test('selects a call in the table, and links to its transactions', async () => {
    await open('?show=proposals');
    await drawsOnly('proposals');
    const key = 'proposals Org1MSP/client → Org1MSP/peer0.org1.example.com';
    const call = (await callsByApi(await shownTime())).find((one) => one.key === key);
    expect(call?.errors).toBeGreaterThan(0);
    await showPairs();
    await page.locator(`[data-call="${key}"]`).click();
    await page.waitForURL((url) => url.searchParams.get('call') === key);
    await expect.poll(() => stateOf(`pair Org1MSP/client ↔ ${PEER}`)).toEqual(['selected']);
    const side = page.locator('.network-side');
    await side.getByText(`✘ ${call?.errors} (21`).waitFor();
    await side.getByRole('link', { name: 'Transactions of client in this time range' }).click();
    await page.waitForURL((url) => url.pathname === '/transactions' && url.searchParams.has('q'));
    await page.locator('a.mono').first().waitFor();
    expect(opened.complaints).toEqual([]);
  });

  test('filters calls by kind without moving the nodes', async () => {
    await open();
    await drawsWhatTheApiTells();
    const places = () =>
      page.evaluate(() => window['__ftlGraph']?.getNodeData().map(({ id, style }) => [id, style?.x, style?.y]));
    const before = await places();
    await page.locator('.network-choices').getByText('blocks', { exact: true }).click();
    await drawsOnly('blocks');
    await page.locator('.graph[data-fitted="true"]').waitFor();
    await expect.poll(() => places()).toEqual(before);
  });

  test('fits a screen that is 320 px wide', async () => {
    await open('', { viewport: { width: 320, height: 700 } });
    await drawsWhatTheApiTells();
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  });
});

describe('empty states', () => {
  test('reports an unknown channel, and offers to show all channels', async () => {
    opened = await openPage(browser, ftl.url);
    ({ page } = opened);
    await page.goto(at('/network?channel=nochannel'));
    const notice = page.getByRole('alert');
    await notice
      .getByText(/no record contains the channel nochannel\..* Known: mychannel/)
      .first()
      .waitFor();
    expect(await notice.getByRole('heading').textContent()).toBe('No records of this channel');
    await expect.poll(() => notice.getByRole('button').allTextContents()).toEqual(['Show all channels']);
    await notice.getByRole('button', { name: 'Show all channels' }).click();
    await page.waitForURL((url) => !url.searchParams.has('channel'));
    await page.locator('.graph[data-fitted="true"]').waitFor();
    // The browser itself reports the refusal; nothing else may be wrong.
    expect(opened.complaints.filter((text) => !text.includes('400'))).toEqual([]);
  });

  test('shows “No transactions yet” for an empty store', async () => {
    const empty = await startFtl({ imports: [] });
    try {
      opened = await openPage(browser, empty.url);
      await opened.page.goto(`${empty.url.replace(/\/$/, '')}/network`);
      await opened.page.getByRole('heading', { name: 'No transactions yet' }).waitFor();
      expect(opened.complaints).toEqual([]);
    } finally {
      await empty.stop();
    }
  });
});
