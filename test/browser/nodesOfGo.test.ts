import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, Page, Response } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { z } from 'zod';
import type { NodeMetrics as NodeMetricsSchema } from '#server/monitoring/schemas.ts';
import type { TraceList as TraceListSchema } from '#server/traces/schemas.ts';
import { nodeTargets } from '#server/monitoring/nodes/nodeTarget.ts';
import { testServer } from '../kit/server/runningServer.ts';
import { RunningPrometheus } from '../kit/monitoring/prometheus.ts';
import { type StartedFtl, startFtl } from '../kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { GoNode } from './goNode.ts';
import { scraped } from './scraped.ts';
import { openEntry, pickRange } from './navigation.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

type NodeMetrics = z.infer<typeof NodeMetricsSchema>;
type TraceList = z.infer<typeof TraceListSchema>;

// Loaded without its types, because React's types would change those of this folder.
const CHARTS = new URL('../../web/src/shared/metrics/panel.ts', import.meta.url).href;
const { describe: sentenceOf } = (await import(CHARTS)) as {
  readonly describe: (panel: NodeMetrics['panels'][number]) => string;
};

const RECORDING = fileURLToPath(new URL('../../localnet/recording', import.meta.url));
const PEER = 'Org1MSP/peer0.org1.example.com';
const ORDERER = 'OrdererMSP/orderer1.example.com';
/** The panels for the metrics that a Go peer exports in each scrape, and for the rates between two scrapes. */
const PANELS = ['cpu', 'memory', 'height', 'commit', 'endorse', 'transactions'];

const stack = new AsyncDisposableStack();
let browser: Browser;
let peer: GoNode;
let orderer: GoNode;
let operations: string;
let opened: WatchedPage;
let page: Page;

/** An alert that identifies its node only by address, as third-party rules do. */
const BY_ADDRESS = `groups:
  - name: others
    rules:
      - alert: OrdererWatched
        expr: sum by (instance) (up{kind="orderer"}) == 1
        labels: { severity: info }
        annotations: { summary: 'somebody watches it' }
`;

const targets = () =>
  [
    { node: peer, id: PEER, kind: 'peer' },
    { node: orderer, id: ORDERER, kind: 'orderer' },
  ].map(({ node, id, kind }) => {
    const [msp = '', name = ''] = id.split('/');
    return { targets: [node.address], labels: { node: name, msp, kind } };
  });

beforeAll(async () => {
  peer = stack.use(await GoNode.start('peer'));
  orderer = stack.use(await GoNode.start('orderer'));
  const folder = mkdtempSync(join(tmpdir(), 'ftl-targets-'));
  stack.defer(() => rmSync(folder, { recursive: true, force: true }));
  operations = join(folder, 'targets.json');
  writeFileSync(operations, JSON.stringify(targets()));
  browser = await openChromium();
  stack.defer(() => browser.close());
});
afterAll(() => stack.disposeAsync());

const at = (ftl: StartedFtl, path: string) => `${ftl.url.replace(/\/$/, '')}${path}`;
const tag = (id: string) => page.locator(`[data-node="${id}"] [data-health]`);

/**
 * Waits until the given panels show one of the API's responses from now on. A slow machine may still be drawing a response when the next
 * arrives.
 */
async function panelsShowTheAnswers(id: string, panels: readonly string[]): Promise<NodeMetrics> {
  const answers: NodeMetrics[] = [];
  const keep = (response: Response): void => {
    if (!response.url().includes(`/nodes/${id}/metrics`) || !response.ok()) {
      return;
    }
    // The body of a response cannot be read after the page has navigated away.
    void response.json().then(
      (answer) => answers.push(answer as NodeMetrics),
      () => undefined,
    );
  };
  page.on('response', keep);
  try {
    for (;;) {
      for (const answer of answers.slice(-3)) {
        if (await showsAll(answer, panels)) {
          return answer;
        }
      }
      // oxlint-disable-next-line no-restricted-properties -- The charts follow refreshes in the background.
      await page.waitForTimeout(50);
    }
  } finally {
    page.off('response', keep);
  }
}

async function showsAll(answer: NodeMetrics, panels: readonly string[]): Promise<boolean> {
  const told = answer.panels.filter(({ lines }) =>
    lines.some(({ points }) => points.some(([, value]) => value !== null)),
  );
  if (!panels.every((panel) => told.some((one) => one.id === panel))) {
    return false;
  }
  const charts = told.map((panel) =>
    page.locator(`[data-panel="${panel.id}"]`).getByRole('img', { name: sentenceOf(panel) }),
  );
  return (await Promise.all(charts.map((chart) => chart.isVisible()))).every(Boolean);
}

const scrapesIn = ({ panels }: NodeMetrics) =>
  panels.find((panel) => panel.id === 'memory')?.lines[0]?.points.filter(([, value]) => value !== null).length ?? 0;

/** Counts the pixels in the colour of a chart's first series, to tell whether more than the grid was drawn. */
function drawnPixels(panel: string): Promise<number> {
  return page.locator(`[data-panel="${panel}"] canvas`).evaluate((element) => {
    const canvas = element as unknown as {
      width: number;
      height: number;
      getContext(kind: '2d'): { getImageData(...box: number[]): { data: Uint8ClampedArray } };
    };
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    let blue = 0;
    for (let index = 0; index < data.length; index += 4) {
      const [red = 0, green = 0, value = 0, alpha = 0] = data.subarray(index, index + 4);
      if (alpha > 200 && value > 150 && red < 90 && green < 130) {
        blue++;
      }
    }
    return blue;
  });
}

describe('Go nodes that FTL scrapes itself', () => {
  let ftl: StartedFtl;

  beforeAll(async () => {
    ftl = await startFtl({ imports: [RECORDING], arguments: ['--operations', operations] });
    stack.defer(() => ftl.stop());
  });
  beforeEach(async () => {
    opened = await openPage(browser, ftl.url);
    ({ page } = opened);
  });
  afterEach(() => opened[Symbol.asyncDispose]());

  test('shows the health of each node, and an alert until a failed check recovers', async () => {
    peer.failed = [{ component: 'couchdb', reason: 'no route to host' }];
    await page.goto(at(ftl, '/nodes'));
    await expect.poll(() => tag(PEER).getAttribute('data-health')).toBe('failing');
    expect(await tag(PEER).textContent()).toContain('unhealthy');
    await expect.poll(() => page.locator(`[data-node="${PEER}"]`).textContent()).toContain('couchdb: no route to host');
    await expect.poll(() => page.locator(`[data-node="${PEER}"]`).textContent()).toContain('version 3.1.5');
    await expect.poll(() => tag(ORDERER).getAttribute('data-health')).toBe('ok');
    // This node is known only from the records.
    expect(await tag('Org3MSP/peer0.org3.example.com').getAttribute('data-health')).toBe('unwatched');
    await expect.poll(() => page.locator(`[data-node="${PEER}"] .node-heights`).textContent()).toMatch(/mychannel \d+/);

    await page.goto(at(ftl, '/alerts'));
    await page.locator('.alert-badge.critical').waitFor();
    const alert = page.locator('[data-alert="FtlNodeUnhealthy"]');
    await alert.getByText('couchdb: no route to host').waitFor();
    expect(await alert.textContent()).toMatch(/critical.*since \d{4}-/s);
    await alert.getByRole('link', { name: 'peer0.org1' }).click();
    await page.getByRole('heading', { name: 'peer0.org1.example.com' }).waitFor();
    await page.getByLabel('Problems').getByText('couchdb: no route to host', { exact: true }).waitFor();
    await page.locator('[data-alert="FtlNodeUnhealthy"]').waitFor();

    peer.failed = [];
    await page.locator('.page-head [data-health="ok"]').waitFor();
    await expect.poll(() => page.locator('[data-alert]').count()).toBe(0);
    await openEntry(page, 'Incidents');
    await page.getByText('Nothing that FTL can see needs attention.').waitFor();
    await page.locator('.alert-badge').waitFor({ state: 'detached' });
    expect(opened.complaints).toEqual([]);
  });

  test('shows the heights of peers and orderers, and an unknown height as unknown', async () => {
    const heights = (id: string) => page.locator(`[data-node="${id}"] .node-heights`);
    await page.goto(at(ftl, '/nodes'));
    for (const id of [PEER, ORDERER]) {
      await heights(id)
        .getByText(/^mychannel 82$/)
        .waitFor();
    }
    // This orderer is not monitored, and an orderer's records do not include its height.
    expect(await heights('OrdererMSP/orderer2.example.com').textContent()).toBe('height unknown');
    await page.locator(`[data-node="${ORDERER}"]`).locator('.node-link').click();
    const ledgers = page.getByRole('region', { name: 'Heights' });
    await ledgers.getByText('82 blocks').waitFor();
    await expect.poll(() => ledgers.locator('dd').first().getAttribute('title')).toMatch(/^from its metrics at \d{4}-/);
    expect(opened.complaints).toEqual([]);
    await page.goto(at(ftl, '/nodes/OrdererMSP/orderer2.example.com'));
    await ledgers.getByText(/^Height unknown: neither records nor metrics show a block of this node\.$/).waitFor();
  });

  test('shows scraped metrics in the panels, and updates them', async () => {
    await page.goto(at(ftl, `/nodes/${PEER}`));
    const first = await panelsShowTheAnswers(PEER, PANELS);
    expect(first.source).toBe('scraper');
    let later = first;
    while (scrapesIn(later) <= scrapesIn(first)) {
      later = await panelsShowTheAnswers(PEER, PANELS);
    }
    await expect.poll(() => drawnPixels('memory')).toBeGreaterThan(0);
    await page.getByText('scraped by FTL, last hour only').waitFor();

    // All charts share one cursor, which the keyboard can move.
    const slider = page.getByRole('slider', { name: 'Time of the displayed values' });
    await slider.focus();
    await slider.press('ArrowLeft');
    await page.getByText(/^values at \d\d:\d\d:\d\d$/).waitFor();
    // Pointing at a chart also moves the cursor.
    const chart = page.locator('[data-panel="memory"] .u-over');
    // Other parts of the page may move the chart away from under the mouse.
    const cursorPoints = async () => {
      const { x, y, width } = (await chart.boundingBox())!;
      await page.mouse.move(x + width - 30, y + 20);
      return page.locator('.u-cursor-pt:not(.u-off)').count();
    };
    await expect.poll(cursorPoints).toBeGreaterThanOrEqual(PANELS.length);

    await pickRange(page, '1 hour');
    await page.waitForURL((url) => url.searchParams.get('range') === '1h');
    // A response for the previous range may still arrive and be shown.
    const shownMs = async () => {
      const { from, to } = await panelsShowTheAnswers(PEER, PANELS);
      return Date.parse(to) - Date.parse(from);
    };
    await expect.poll(shownMs).toBe(3_600_000);
    await page.goto(at(ftl, `/nodes/${PEER}?at=2026-01-01T00:00:00Z`));
    await page.getByText(/FTL itself keeps only the last hour/).waitFor();
    expect(opened.complaints).toEqual([]);
  });

  test('charts a metric that has no panel, and keeps the choice in the address', async () => {
    await page.goto(at(ftl, `/nodes/${PEER}`));
    const choice = page.getByRole('combobox', { name: 'Metric' });
    await choice.fill('go_goroutines');
    await choice.press('Enter');
    await page.waitForURL((url) => url.searchParams.get('metric') === 'go_goroutines');
    await page.getByRole('img', { name: /^go_goroutines.*peer0\.org1/ }).waitFor();
    await page.getByText('Number of goroutines that currently exist.').waitFor();
    expect(opened.complaints).toEqual([]);
  });

  test('explains that an old transaction has no metrics, and suggests --prometheus-url', async () => {
    const list = (await (await fetch(at(ftl, '/api/v1/traces?code=VALID&limit=1'))).json()) as TraceList;
    const [row] = list.items;
    await page.goto(at(ftl, `/trace/${row?.channel}/${row?.txId}`));
    await page.getByRole('tab', { name: 'node metrics around this time' }).click();
    await page.getByRole('heading', { name: 'No metrics for this time range' }).waitFor();
    await page.getByText(/start FTL with --prometheus-url/).waitFor();
    expect(new URL(page.url()).searchParams.get('tab')).toBe('metrics');
    expect(opened.complaints).toEqual([]);
  });

  test('shows the log specification to a reader, without controls to change it', async () => {
    const server = await testServer({
      webRoot: fileURLToPath(new URL('../../dist/web', import.meta.url)),
      authorize: () => ({ name: 'anybody', role: 'reader' }),
      monitoring: { targets: () => nodeTargets(targets()) },
    });
    try {
      await using looking = await openPage(browser, server.url);
      await looking.page.goto(`${server.url}/nodes/${ORDERER}`);
      await looking.page.getByText('Only operators can change it.').waitFor();
      await looking.page.locator('[data-log-spec="info"]').waitFor();
      expect(await looking.page.getByRole('textbox', { name: 'Log specification' }).count()).toBe(0);
      expect(looking.complaints).toEqual([]);
    } finally {
      await server.stop();
    }
  });

  test('fits the node, alert and runbook pages on a 320 px screen in dark mode', async () => {
    await opened[Symbol.asyncDispose]();
    opened = await openPage(browser, ftl.url, { viewport: { width: 320, height: 700 }, colorScheme: 'dark' });
    ({ page } = opened);
    for (const path of [`/nodes/${PEER}`, '/nodes', '/alerts', '/runbooks/FtlPeerDown']) {
      await page.goto(at(ftl, path));
      await page.locator('h1').waitFor();
      if (path.includes(PEER)) {
        await page.locator('[data-panel="memory"] canvas').waitFor();
      }
      await expect.poll(() => page.evaluate('document.documentElement.scrollWidth'), { message: path }).toBe(320);
    }
    expect(opened.complaints).toEqual([]);
  });
});

describe(`Go nodes that a real Prometheus scrapes`, () => {
  let ftl: StartedFtl;
  let prometheus: RunningPrometheus;

  beforeAll(async () => {
    prometheus = stack.use(await RunningPrometheus.start({ jobs: { fabric: targets() }, rules: BY_ADDRESS }));
    await scraped(prometheus, 2);
    ftl = await startFtl({
      imports: [],
      arguments: ['--operations', operations, '--prometheus-url', prometheus.url],
    });
    stack.defer(() => ftl.stop());
    opened = await openPage(browser, ftl.url);
    ({ page } = opened);
  });
  afterAll(() => opened[Symbol.asyncDispose]());

  test('shows metrics from Prometheus in the panels', async () => {
    await page.goto(at(ftl, `/nodes/${PEER}`));
    const answer = await panelsShowTheAnswers(PEER, PANELS);
    expect(answer.source).toBe('prometheus');
    await page.getByText('from Prometheus', { exact: true }).waitFor();
    await expect.poll(() => drawnPixels('memory')).toBeGreaterThan(0);
    await page.goto(at(ftl, `/nodes/${ORDERER}`));
    await panelsShowTheAnswers(ORDERER, ['cpu', 'memory', 'enqueue', 'broadcasts', 'blockWrite']);
    expect(opened.complaints).toEqual([]);
  });

  test('charts any histogram from Prometheus, split by a label of the node', async () => {
    await page.goto(at(ftl, `/nodes/${PEER}?metric=endorser_proposal_duration&by=success&statistic=rate`));
    await page.getByRole('img', { name: /^success="true".*peer0\.org1/ }).waitFor();
    await page.getByText('observations per second').waitFor();
    expect(opened.complaints).toEqual([]);
  });

  test('shows heights, and assigns an alert that names an address to its node', async () => {
    await page.goto(at(ftl, '/nodes'));
    const row = page.locator(`[data-node="${ORDERER}"]`);
    await row
      .locator('.node-heights')
      .getByText(/^mychannel 82$/)
      .waitFor();
    await row.locator('.alert-count.info').getByText('1 alert').waitFor();
    await page.locator(`[data-node="${PEER}"]`).getByText('no alerts').waitFor();
    await row.locator('.node-link').click();
    await page.locator('[data-alert="OrdererWatched"]').getByText('somebody watches it').waitFor();
    await page.goto(at(ftl, '/alerts'));
    await page.locator('[data-alert="OrdererWatched"]').getByRole('link', { name: 'orderer1' }).click();
    await page.waitForURL((url) => url.pathname === `/nodes/${ORDERER}`);
    expect(opened.complaints).toEqual([]);
  });

  test('reports that Prometheus is unreachable, offers a retry and keeps the rest of the page', async () => {
    await page.goto(at(ftl, `/nodes/${PEER}`));
    await panelsShowTheAnswers(PEER, PANELS);
    await prometheus[Symbol.asyncDispose]();
    const notice = page.locator('.metrics [role="alert"]');
    await notice.getByText(/Prometheus is unreachable/).waitFor();
    await notice.getByRole('button', { name: 'Try again' }).click();
    await notice.getByText(/Prometheus is unreachable/).waitFor();
    // The earlier metrics, the health and the log specification are still shown.
    expect(await page.locator('[data-panel="memory"]').count()).toBe(1);
    await page.locator('.page-head [data-health="ok"]').waitFor();
    await page.locator('[data-log-spec="info"]').waitFor();
    await page.goto(at(ftl, '/alerts'));
    await page.locator('.alert-badge.unknown').waitFor();
    await page.getByText(/Prometheus is unreachable/).waitFor();
  });
});
