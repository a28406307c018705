/**
 * Measures the pages with graphs in a real Chromium, with a network of 20 organisations, 100 peers, 600 clients and 5 orderers.
 *
 *     node build/web.ts && node test/perf/browser.ts [--runs N] [--traces N]
 *
 * Prints the median and the longest of N (5) runs: until the graph of `/network` is drawn, until a trace of 1,000 records is shown, frames
 * per second while its records scroll, and the memory after N (200) traces were opened and left. All times include the server's. Goals on a
 * machine at rest: 1,000 ms, 500 ms, 50 frames/s, no growth.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { CDPSession, Page } from 'playwright-core';
import pino from 'pino';
import { startServer } from '#server/httpServer.ts';
import { webBundle } from '#server/page/webBundle.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { openStore } from '#store/openStore.ts';
import { openChromium } from '../browser/chromium.ts';
import { LARGE_CHANNEL, largeNetworkRecords, largeTxId } from './largeNetwork.ts';
import { untilShown } from './untilShown.ts';

declare const window: {
  __ftlGraph?: object;
  graphs: WeakRef<object>[];
  readonly history: { pushState(state: unknown, unused: string, url: string): void };
  scrollBy(x: number, y: number): void;
  dispatchEvent(event: object): void;
};
declare const PopStateEvent: new (type: string) => object;
declare const document: { querySelector(selector: string): { scrollIntoView(): void } | null };
declare function requestAnimationFrame(next: (time: number) => void): void;

const BLOCKS = 60;
const TXS_PER_BLOCK = 20;
const BATCH = 5000;
const FRAMES = 120;
const REST_MS = 1000;

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '5' }, traces: { type: 'string', default: '200' } },
});
const [runs, traces] = [Number(values.runs), Number(values.traces)];

const folder = mkdtempSync(join(tmpdir(), 'ftl-perf-browser-'));
const store = await openStore(`sqlite:${join(folder, 'ftl.db')}`);
let batch: StoredRecord[] = [];
for (const record of largeNetworkRecords(BLOCKS)) {
  batch.push(record);
  if (batch.length === BATCH) {
    await store.append(batch);
    batch = [];
  }
}
await store.append(batch);
await store.refresh({ limit: BLOCKS * TXS_PER_BLOCK });
const webRoot = webBundle();
if (webRoot === null) {
  throw new Error('build the page first: node build/web.ts');
}
const server = await startServer({ port: 0, version: 'perf', webRoot }, { store, logger: pino({ level: 'silent' }) });
const browser = await openChromium();
try {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const at = (path: string) => `${server.url.replace(/\/$/, '')}${path}`;
  const traceAt = (number: number) =>
    `/trace/${LARGE_CHANNEL}/${largeTxId(1 + (Math.floor(number / TXS_PER_BLOCK) % BLOCKS), number % TXS_PER_BLOCK)}`;
  // Each measurement starts on a fully loaded, idle list, before the scripts of the other pages have run.
  const openList = async () => {
    await page.goto(at('/transactions'));
    await untilShown(page, 'main a.mono[title]');
    await delay(REST_MS);
  };
  print(`load of the machine: ${loadavg()[0]?.toFixed(1)}`);

  // The first visit also reads and compiles the scripts.
  await page.goto(at('/network'));
  await drawn(page);
  await measure('network of 100 peers, drawn', async () => {
    await openList();
    return timed(session, async () => {
      await visit(page, '/network');
      await drawn(page);
    });
  });
  await measure('trace of 1,000 records, shown', async (run) => {
    await openList();
    return timed(session, async () => {
      await visit(page, traceAt(run * 7));
      await untilShown(page, '.sentence');
    });
  });
  await measure('the same, with its graph', async (run) => {
    await openList();
    return timed(session, async () => {
      await visit(page, traceAt(run * 7 + 3));
      await drawn(page);
    });
  });

  await page.goto(at(`${traceAt(1)}?tab=records`));
  await page.locator('.record').nth(900).waitFor({ state: 'attached' });
  await drawn(page);
  const scrollStart = await cpuOf(session);
  const fps = await page.evaluate(async (frames) => {
    document.querySelector('.records')?.scrollIntoView();
    const times: number[] = [];
    await new Promise<void>((resolve) => {
      const next = (time: number) => {
        times.push(time);
        window.scrollBy(0, 100);
        if (times.length > frames) {
          resolve();
        } else {
          requestAnimationFrame(next);
        }
      };
      requestAnimationFrame(next);
    });
    return (frames * 1000) / ((times.at(-1) ?? 0) - (times[0] ?? 0));
  }, FRAMES);
  const perFrame = ((await cpuOf(session)) - scrollStart) / FRAMES;
  print(`scrolling 1,000 records: ${fps.toFixed(0)} frames/s; CPU ${perFrame.toFixed(1)} ms a frame`);

  await page.goto(at('/transactions'));
  await page.evaluate(() => {
    window.graphs = [];
  });
  for (let number = 0; number <= traces; number++) {
    await visit(page, traceAt(number));
    await drawn(page);
    await page.evaluate(() => {
      const graph = window['__ftlGraph'];
      if (graph !== undefined) {
        window.graphs.push(new WeakRef(graph));
      }
    });
    await visit(page, '/alerts');
    await page.waitForFunction(() => window['__ftlGraph'] === undefined);
    if (number % Math.max(1, Math.floor(traces / 4)) === 0) {
      print(`after ${number} traces: ${await memory(page, session)}`);
    }
  }
  print(`load of the machine: ${loadavg()[0]?.toFixed(1)}`);
} finally {
  await browser.close();
  await server.close();
  await store.close();
  rmSync(folder, { recursive: true, force: true });
}

async function drawn(page: Page): Promise<void> {
  await untilShown(page, '.graph[data-fitted="true"]');
}

/** Goes to another page as a link does, without loading the scripts again. */
async function visit(page: Page, path: string): Promise<void> {
  await page.evaluate((to) => {
    window.history.pushState({ idx: 0 }, '', to);
    window.dispatchEvent(new PopStateEvent('popstate'));
  }, path);
}

/** Measures the page's memory after a garbage collection. */
async function memory(page: Page, session: CDPSession): Promise<string> {
  await session.send('HeapProfiler.collectGarbage');
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  const { nodes, jsEventListeners } = await session.send('Memory.getDOMCounters');
  const alive = await page.evaluate(() => window.graphs.filter((one) => one.deref() !== undefined).length);
  return `${(usedSize / 1e6).toFixed(1)} MB, ${nodes} DOM nodes, ${jsEventListeners} listeners, ${alive} graphs`;
}

async function measure(what: string, once: (run: number) => Promise<Measured>): Promise<void> {
  const all: Measured[] = [];
  for (let run = 0; run < runs; run++) {
    all.push(await once(run));
  }
  const [times, cpu] = [all.map(({ ms }) => ms), all.map((one) => one.cpu)].map((list) =>
    list.toSorted((a, b) => a - b),
  );
  const middle = Math.floor(runs / 2);
  print(
    `${what}: ${times?.[middle]?.toFixed(0)} ms, at most ${times?.at(-1)?.toFixed(0)} ms; CPU ${cpu?.[middle]?.toFixed(0)} ms`,
  );
}

/** Time that passed, and the CPU time of the page's main thread, which other load of the machine hardly changes. Milliseconds. */
interface Measured {
  readonly ms: number;
  readonly cpu: number;
}

async function timed(session: CDPSession, action: () => Promise<void>): Promise<Measured> {
  const [start, before] = [performance.now(), await cpuOf(session)];
  await action();
  return { ms: performance.now() - start, cpu: (await cpuOf(session)) - before };
}

async function cpuOf(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
