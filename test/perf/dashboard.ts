/**
 * How long the pages' questions take with many transactions of a large network, and how long the first page takes to load:
 *
 *     node test/perf/dashboard.ts [--traces 250000] [--folder DIR]
 *     node test/perf/dashboard.ts --elasticsearch [--traces 250000]
 *
 * Filling a store takes long, so the folder keeps an SQLite store for the next run, and the cluster of ELASTICSEARCH_URL keeps its indices
 * `dashboard-*`. Without that variable, a node is started and removed. The figures are of a real `ftl serve`, asked one request at a time.
 * The baselines are `/healthz`, which asks the store's tables nothing, and a page without data.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Browser } from 'playwright-core';
import { median } from '#base/quantile.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { openStore } from '#store/openStore.ts';
import { openChromium } from '../browser/chromium.ts';
import { withoutWaiting } from '../browser/settledPage.ts';
import { openPage } from '../browser/watchedPage.ts';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { elasticsearchPlace } from '../kit/elasticsearch/elasticsearchDistribution.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { LARGE_CHANNEL, largeNetworkRecords, largeTxId, TXS_PER_BLOCK } from './largeNetwork.ts';
import { processUse, totalOf } from './processUse.ts';
import { untilShown } from './untilShown.ts';

declare const performance: {
  now(): number;
  getEntriesByType(type: string): readonly { readonly encodedBodySize: number }[];
};

const { values } = parseArgs({
  options: {
    traces: { type: 'string' },
    folder: { type: 'string' },
    elasticsearch: { type: 'boolean', default: false },
  },
});
const TIMES = 20;
const LOADS = 5;
const REST_MS = 1000;
const traces = Number(values.traces ?? 250_000);
const folder = values.folder ?? mkdtempSync(join(tmpdir(), 'ftl-perf-dashboard-'));
const place = values.elasticsearch ? elasticsearchPlace() : null;
const elasticsearch =
  place === null || 'url' in place ? null : await ElasticsearchNode.start({ optimising: true, heapMiB: 4096 });
const cluster = place !== null && 'url' in place ? place.url : elasticsearch?.url;
const location = cluster === undefined ? `sqlite:${join(folder, 'store.db')}` : `elasticsearch:${cluster}/dashboard`;

const seconds = (from: number, to: number): string => ((to - from) / 1000).toFixed(0);

async function fill(): Promise<string> {
  const store = await openStore(location);
  const isFilled = (await store.info()).records > 0;
  const begin = performance.now();
  let batch: StoredRecord[] = [];
  for (const record of isFilled ? [] : largeNetworkRecords(traces / TXS_PER_BLOCK, false)) {
    batch.push(record);
    if (batch.length === 5000) {
      await store.append(batch);
      batch = [];
    }
  }
  await store.append(batch);
  const written = performance.now();
  while ((await store.refresh({ limit: 5000 })).remaining > 0) {}
  const { records, traces: summaries, bytes } = await store.info();
  await store.close();
  return `${records} records written in ${seconds(begin, written)} s, ${summaries} traces summarised in ${seconds(written, performance.now())} s, ${(bytes / 1e6).toFixed(0)} MB`;
}

/** After its start, the server reads recent traces for its metrics, which would slow the first questions down. @returns seconds */
async function untilAtRest(pid: number): Promise<string> {
  const begin = performance.now();
  for (let before = -Infinity; totalOf(processUse(pid)) - before > REST_MS / 10; await delay(REST_MS)) {
    before = totalOf(processUse(pid));
  }
  return seconds(begin, performance.now());
}

/** @returns the paths to request. If a repeated request would be answered from a cache, the path is a function of the request's number. */
function questions(): readonly (readonly [name: string, path: string | ((n: number) => string)])[] {
  const blocks = traces / TXS_PER_BLOCK;
  const range = 'from=2026-01-01T00:00:00Z&to=2026-01-02T00:00:00Z';
  return [
    ['baseline', '/healthz'],
    ['search: newest first', '/api/v1/traces?limit=50'],
    ['search: failed', '/api/v1/traces?limit=50&code=MVCC_READ_CONFLICT'],
    ['search: an organisation and a function', '/api/v1/traces?limit=50&startedBy=Org7MSP&function=DeleteAsset'],
    ['search: a peer', '/api/v1/traces?limit=50&participant=peer3.org9.example.com'],
    ['search: the slowest', '/api/v1/traces?limit=50&sort=durationUs&order=desc'],
    ['search: text', '/api/v1/traces?limit=50&text=User7'],
    ['search: text that is nowhere', (n) => `/api/v1/traces?limit=50&text=f0f0f0f0${10 + n}`],
    ['search: number of matches', '/api/v1/traces?limit=1&count=true&code=MVCC_READ_CONFLICT'],
    ['a trace', `/api/v1/traces/${largeTxId(Math.ceil(blocks / 2), 7)}`],
    ['a block', `/api/v1/blocks/${LARGE_CHANNEL}/${Math.ceil(blocks / 2)}`],
    ['overview: figures', `/api/v1/statistics?${range}&by=function&by=organization&by=node`],
    [
      'overview: figures of another range',
      (n) =>
        `/api/v1/statistics?from=2026-01-01T00:00:00Z&to=2026-01-02T00:00:${10 + n}Z&by=function&by=organization&by=node`,
    ],
    ['overview: ledgers', '/api/v1/ledgers'],
    ['network: calls', `/api/v1/statistics?${range}`],
    ['network: nodes', '/api/v1/nodes'],
    ['audit: who took part', '/api/v1/register'],
    ['findings about the network', '/api/v1/network-findings'],
  ];
}

async function ask(url: string, question: string | ((n: number) => string)): Promise<string> {
  const times: number[] = [];
  for (let n = 0; n < TIMES; n++) {
    const path = typeof question === 'string' ? question : question(n);
    const begin = performance.now();
    const answer = await fetch(url + path);
    await answer.arrayBuffer();
    if (!answer.ok) {
      throw new Error(`${path}: ${answer.status}`);
    }
    times.push(performance.now() - begin);
  }
  return columns(times);
}

/** Times how long a page takes to show its main content, each time with an empty cache. */
async function load(browser: Browser, url: string, [path, shown]: readonly [string, string]): Promise<string> {
  const times: number[] = [];
  let bytes = 0;
  for (let n = 0; n < LOADS; n++) {
    await using opened = await openPage(browser, url);
    using _ = withoutWaiting(opened.page);
    await delay(REST_MS);
    await opened.page.goto(url + path, { waitUntil: 'commit' });
    times.push(await untilShown(opened.page, shown));
    bytes = await opened.page.evaluate(() =>
      [...performance.getEntriesByType('resource'), ...performance.getEntriesByType('navigation')].reduce(
        (sum, { encodedBodySize }) => sum + encodedBodySize,
        0,
      ),
    );
  }
  return `${columns(times)}  ${(bytes / 1000).toFixed(0)} kB compressed`;
}

/** Formats the first, the median and the longest time. */
function columns(times: readonly number[]): string {
  return [times[0], median(times) ?? undefined, Math.max(...times)]
    .map((ms = Number.NaN) => ms.toFixed(1).padStart(8))
    .join('  ');
}

const PAGES: Readonly<Record<string, readonly [path: string, shown: string]>> = {
  'baseline: page that has nothing to show': ['/no/such/page', 'main h1, main h2'],
  overview: ['/', 'main canvas'],
  search: ['/transactions', 'main a.mono[title]'],
  'network of 100 peers': ['/network', '.graph[data-fitted="true"]'],
};

try {
  console.log(await fill());
  const ftl = spawnServing(['serve', '--store', location]);
  try {
    const url = await ftl.url;
    console.log(`the server was at rest after ${await untilAtRest(ftl.pid)} s`);
    console.log(`\n${'milliseconds'.padEnd(42)}   first    median   longest`);
    for (const [name, path] of questions()) {
      console.log(name.padEnd(40) + (await ask(url, path)));
    }
    console.log('\nin a browser with an empty cache');
    const browser = await openChromium();
    try {
      for (const [name, page] of Object.entries(PAGES)) {
        console.log(name.padEnd(40) + (await load(browser, url, page)));
      }
    } finally {
      await browser.close();
    }
  } finally {
    await ftl.end();
  }
} finally {
  await elasticsearch?.stop();
  if (values.folder === undefined) {
    rmSync(folder, { recursive: true, force: true });
  }
}
