import { mkdirSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, afterEach, expect, test } from 'vitest';
import type { TraceList as TraceListSchema, Trace as TraceSchema } from '#server/traces/schemas.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { START } from '#store/conformance/exampleRecords.ts';
import { exampleSpan, traceId } from '#store/conformance/exampleSpans.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { z } from 'zod';
import { inCheckout } from '../kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { openEntry, openTraceMenu } from './navigation.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

/** The page's globals that the test uses. They are declared here to keep the DOM's types out of the backend code. */
interface GraphView {
  readonly rendered: boolean;
  readonly destroyed: boolean;
  getNodeData(): { id: string; data?: { members?: string[] } }[];
  getEdgeData(): { id?: string; source: string; target: string; data?: Record<string, unknown> }[];
  getElementRenderBounds(id: string): { min: number[]; max: number[] };
  getClientByCanvas(point: [number, number]): [number, number];
  getElementState(id: string): string[];
}
declare const window: { __ftlGraph?: GraphView; kept?: GraphView | undefined };

type Trace = z.infer<typeof TraceSchema>;
type TraceList = z.infer<typeof TraceListSchema>;

const RECORDING = inCheckout('localnet/recording');
/** Screenshots for the README and for debugging the test. */
const PICTURES = inCheckout('dist/pictures');

let ftl: StartedFtl;
let browser: Browser;
let opened: WatchedPage;
let page: Page;
/** The errors that the browser reports: script errors, CSP violations and requests to other hosts. */
let complaints: string[];

beforeAll(async () => {
  mkdirSync(PICTURES, { recursive: true });
  [ftl, browser] = await Promise.all([startFtl({ imports: [RECORDING] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

beforeEach(async () => {
  opened = await openPage(browser, ftl.url);
  ({ page, complaints } = opened);
});
afterEach(async () => {
  await opened[Symbol.asyncDispose]();
});

async function api<T>(path: string): Promise<T> {
  const response = await fetch(`${ftl.url.replace(/\/$/, '')}/api/v1/${path}`);
  expect(response.status).toBe(200);
  return (await response.json()) as T;
}

/** The graph's own model, once it is drawn. */
async function graphModel() {
  await page.locator('.graph[data-fitted="true"]').waitFor();
  return page.evaluate(() => {
    const graph = window['__ftlGraph'];
    if (graph === undefined) {
      throw new Error('no graph');
    }
    // A peer that endorses and commits has two nodes.
    const members = new Map(graph.getNodeData().map(({ id, data }) => [id, data?.members ?? []]));
    return {
      nodes: [...new Set([...members.values()].flat())],
      edges: graph
        .getEdgeData()
        .map((edge) =>
          Object.assign(
            { source: members.get(edge.source)?.join(), target: members.get(edge.target)?.join() },
            edge.data,
          ),
        ),
      // The positions are in window pixels, so that the test can click them.
      places: graph.getEdgeData().map((edge) => {
        const { min, max } = graph.getElementRenderBounds(edge.id ?? '');
        const middle = (axis: number) => ((min[axis] ?? 0) + (max[axis] ?? 0)) / 2;
        const [x, y] = graph.getClientByCanvas([middle(0), middle(1)]);
        return { id: edge.id, x, y };
      }),
    };
  });
}

/** Finds a transaction with every kind of call and with its commits, so that the screenshot shows a complete graph. */
async function richTrace(): Promise<Trace> {
  const list = await api<TraceList>('traces?code=VALID&limit=200');
  let best: Trace | undefined;
  for (const row of list.items
    .filter((item) => item.chaincode !== null && !item.chaincode.startsWith('_'))
    .slice(0, 40)) {
    const trace = await api<Trace>(`traces/${row.txId}?channel=${row.channel}`);
    if (best === undefined || trace.edges.length > best.edges.length) {
      best = trace;
    }
  }
  if (best === undefined) {
    throw new Error('the recording holds no valid transaction');
  }
  // The page does not show copies of the block that a peer did not need.
  return { ...best, edges: best.edges.filter(({ redundant }) => redundant !== true) };
}

test('opens a trace from the search box, draws the API’s nodes and edges, and keeps the selection in sync', async () => {
  const trace = await richTrace();

  // A prefix of the ID finds the transaction.
  await page.goto(ftl.url);
  const box = page.getByLabel('Transaction ID or search');
  await box.fill(trace.txId.slice(0, 12));
  await box.press('Enter');
  await page.waitForURL((url) => url.searchParams.has('q'));
  await page.screenshot({ path: `${PICTURES}/search.png` });
  const link = page.locator(`a[title="${trace.txId}"]`);
  await link.click();
  await page.waitForURL(new RegExp(`/trace/${trace.channel}/${trace.txId}`));

  // Compare the graph's model with the API's response.
  const { nodes, edges } = await graphModel();
  const expectedNodes = new Set([
    ...trace.participants.map((participant) => participant.id),
    ...trace.edges.flatMap((edge) => (edge.from === null ? [edge.to] : [edge.from, edge.to])),
    ...trace.missing,
    ...trace.unobserved,
  ]);
  expect(nodes.toSorted()).toEqual([...expectedNodes].toSorted());
  expect(edges).toHaveLength(trace.edges.length);
  expect(edges).toEqual(
    trace.edges.map(({ seq, point, from, to, status, source }) =>
      expect.objectContaining({ seq, point, from, to, status, source: from ?? to, target: to, evidence: source }),
    ),
  );
  await page.screenshot({ path: `${PICTURES}/trace.png`, fullPage: true });

  // An edge that the URL selects is also selected in the sentences, the timeline and the graph.
  const chosen = trace.edges.find((edge) => edge.point === 'endorse' && edge.at !== null) ?? trace.edges[0];
  if (chosen === undefined) {
    throw new Error('the trace has no edges');
  }
  await page.goto(`${page.url().split('?')[0]}?edge=${chosen.seq}`);
  await graphModel();
  await expectSelected(chosen.seq);

  // Escape clears the selection. Pressing Enter on the sentence selects it again.
  await page.keyboard.press('Escape');
  await page.waitForURL((url) => !url.searchParams.has('edge'));
  // The URL changes before the page renders. Enter on a sentence that is still drawn as open would close it.
  await page.locator('.sentence.selected').waitFor({ state: 'detached' });
  await page.locator(`.sentence[data-seq="${chosen.seq}"] button`).first().press('Enter');
  await page.waitForURL((url) => url.searchParams.get('edge') === String(chosen.seq));
  await expectSelected(chosen.seq);
  await page.locator('.edge-details .record-json').or(page.locator('.edge-details p.muted')).first().waitFor();

  // Leaving destroys the graph.
  await page.evaluate(() => {
    window.kept = window['__ftlGraph'];
  });
  await page.getByRole('link', { name: 'FTL, home' }).click();
  await page.waitForURL((url) => !url.pathname.startsWith('/trace'));
  await page.waitForFunction(() => window['__ftlGraph'] === undefined);
  expect(await page.evaluate(() => window.kept?.destroyed)).toBe(true);
  expect(complaints).toEqual([]);
});

test('selects a step by a click on its edge, and clears the selection by a click on the background', async () => {
  const trace = await richTrace();
  await page.goto(`${ftl.url.replace(/\/$/, '')}/trace/${trace.txId}`);
  await page.waitForURL(new RegExp(`/trace/${trace.channel}/${trace.txId}`));
  // A commit is a label without a line of its own, so the centre of its bounds lies on it.
  const commit = trace.edges.find((edge) => edge.point === 'commit');
  if (commit === undefined) {
    throw new Error('there is no commit');
  }
  // Parts of the page that load later may move the graph away from under the mouse.
  await expect
    .poll(
      async () => {
        await page.locator('.graph[data-fitted="true"]').scrollIntoViewIfNeeded();
        const place = (await graphModel()).places.find((one) => one.id === `edge-${commit.seq}`);
        if (place?.x === undefined || place.y === undefined) {
          throw new Error('no commit is drawn');
        }
        await page.mouse.click(place.x, place.y);
        return new URL(page.url()).searchParams.get('edge');
      },
      { interval: 1000 },
    )
    .toBe(String(commit.seq));
  await expectSelected(commit.seq);
  await page.locator('.graph [role="img"]').click({ position: { x: 2, y: 2 } });
  await page.waitForURL((url) => !url.searchParams.has('edge'));
  expect(complaints).toEqual([]);
});

test('selects an edge from a record or a timeline bar, and keeps the tab in the URL', async () => {
  const trace = await richTrace();
  await page.goto(`${ftl.url.replace(/\/$/, '')}/trace/${trace.channel}/${trace.txId}?tab=records`);
  await graphModel();
  await page.locator('.record-main:enabled').first().click();
  await page.waitForURL((url) => url.searchParams.has('edge') && url.searchParams.get('tab') === 'records');
  const first = Number(new URL(page.url()).searchParams.get('edge'));
  await expectSelected(first);
  const timed = trace.edges.find((edge) => edge.at !== null && edge.seq !== first);
  await page.locator(`.bar[data-seq="${timed?.seq}"]`).focus();
  await page.keyboard.press('Enter');
  await page.waitForURL((url) => url.searchParams.get('edge') === String(timed?.seq));
  await expectSelected(timed?.seq ?? 0);
  expect(complaints).toEqual([]);
});

test('shows application spans together with the timeline of the network', async () => {
  const trace = await richTrace();
  const ms = Date.parse(trace.startedAt ?? '') - START - 1;
  const request = { trace: traceId('a'), id: 1, ms, name: 'POST /orders' };
  const store = await openSqliteStore(ftl.store.slice('sqlite:'.length));
  await store.append([
    exampleSpan(request),
    exampleSpan({ ...request, id: 2, parent: 1, name: 'Submit', txId: trace.txId, channel: trace.channel }),
  ]);
  await store.close();
  await page.goto(`${ftl.url.replace(/\/$/, '')}/trace/${trace.txId}`);
  const applications = page.getByRole('region', { name: 'Applications' });
  await applications.getByRole('button', { name: /^shop POST \/orders/ }).waitFor();
  await applications.getByRole('button', { name: 'shop Submit · 1.5 ms' }).press('Enter');
  await applications.getByText('http.route: /orders').waitFor();
  const last = trace.edges.findLast((edge) => edge.point === 'commit' && edge.at !== null);
  await page.getByRole('region', { name: 'Timeline' }).locator(`.bar[data-seq="${last?.seq}"]`).waitFor();
  expect(complaints).toEqual([]);
});

test('links from an MVCC conflict to the winning transaction', async () => {
  const { items } = await api<TraceList>('traces?code=MVCC_READ_CONFLICT&limit=1');
  const loser = items[0]?.txId;
  await page.goto(`${ftl.url.replace(/\/$/, '')}/trace/${loser}`);
  await page.locator('.findings a').first().click();
  await page.waitForURL((url) => url.pathname.startsWith('/trace/mychannel/') && !url.pathname.endsWith(`/${loser}`));
  await page.getByRole('heading', { name: 'What happened' }).waitFor();
  expect(complaints).toEqual([]);
});

test('offers a replay command to copy, which fits a narrow screen', async () => {
  const { channel, chaincode, txId } = await richTrace();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(new URL(`trace/${channel}/${txId}`, ftl.url).href);
  const offer = page.getByRole('region', { name: 'Replay' });
  await offer.getByRole('button', { name: 'Copy' }).click();
  await offer.getByText('Copied').waitFor();
  expect(await page.evaluate('navigator.clipboard.readText()')).toBe(
    `ftl replay ${chaincode} --channel ${channel} --tx ${txId} --blocks LEDGER --path ./chaincode`,
  );
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => offer.boundingBox().then((box) => box!.x + box!.width)).toBeLessThanOrEqual(390);
  expect(complaints).toEqual([]);
});

test('compares two transactions side by side', async () => {
  const trace = await richTrace();
  await page.goto(`${ftl.url.replace(/\/$/, '')}/trace/${trace.txId}`);
  await openTraceMenu(page);
  await page.getByRole('link', { name: 'Compare' }).click();
  await page.getByRole('button', { name: /^Add the latest valid transaction of/ }).click();
  await page.getByText(/^First difference: |^No difference is known/).waitFor();
  expect(new URL(page.url()).searchParams.getAll('tx')).toHaveLength(2);
  await page
    .getByRole('button', { name: /^Remove / })
    .first()
    .click();
  await page.getByText(/^First difference: |^No difference is known/).waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
});

test('opens a printable report of a transaction', async () => {
  const trace = await richTrace();
  await page.goto(`${ftl.url.replace(/\/$/, '')}/trace/${trace.txId}`);
  await openTraceMenu(page);
  await page.getByRole('link', { name: 'Report' }).click();
  await page.getByRole('heading', { name: 'Transaction report' }).waitFor();
  await page.getByRole('heading', { name: 'Integrity of the records' }).waitFor();
  await page.getByText(trace.txId).waitFor();
  await page.emulateMedia({ media: 'print' });
  await page.getByRole('navigation').waitFor({ state: 'hidden' });
  expect((await page.pdf({ format: 'A4' })).length).toBeGreaterThan(20_000);
  await page.emulateMedia({ media: null });
  expect(complaints).toEqual([]);
});

test('offers the search for an unknown transaction, and says when no nodes are monitored', async () => {
  await page.goto(`${ftl.url.replace(/\/$/, '')}/trace/${'0123456789abcdef'.repeat(4)}`);
  await page.getByRole('heading', { name: 'Transaction not found' }).waitFor();
  await page.getByRole('link', { name: 'Search all transactions' }).click();
  await page.waitForURL((url) => url.pathname === '/transactions');
  // If no node is monitored, the page must not present zero alerts as good news.
  await openEntry(page, 'Incidents');
  await page.getByRole('heading', { name: 'No nodes are monitored' }).waitFor();
  // The browser itself reports the 404 of the API; nothing else may be wrong.
  expect(complaints.filter((text) => !text.includes('404'))).toEqual([]);
});

async function expectSelected(seq: number): Promise<void> {
  await page.locator(`.sentence.selected[data-seq="${seq}"]`).waitFor();
  await page.waitForFunction(
    (id) => window['__ftlGraph']?.rendered === true && window['__ftlGraph'].getElementState(id).includes('selected'),
    `edge-${seq}`,
  );
  const bar = page.locator(`.bar[data-seq="${seq}"]`);
  // The timeline is drawn after the texts.
  await expect
    .poll(() => bar.evaluateAll((bars) => bars.map((one) => one.getAttribute('aria-pressed'))))
    .toEqual(['true']);
}
