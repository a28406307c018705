/**
 * The slowest requests about a ledger of three years in Elasticsearch, and `/healthz` meanwhile (Linux):
 *
 *     node test/perf/elasticsearchHistory.ts [--transactions 1000000] [--before CHECKOUT] [--rounds 3] [--elasticsearch URL/PREFIX]
 *
 * Each round starts `ftl serve` of each checkout in turn, after clearing the cluster's caches. The table has the medians of the rounds
 * after one warm-up. Its baseline is a search with which Elasticsearch alone counts all summaries by month and function.
 *
 * With `--elasticsearch`, the store `PREFIX-TRANSACTIONS` is kept and reused. Nothing else should use that local cluster meanwhile.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import { DAY_US } from '#base/timeUnits.ts';
import { LONG_LEDGER_END, writeLongLedger } from '#test/kit/longLedger/writeLongLedger.ts';
import { spawnFtl } from '#test/kit/processes/ftlProcess.ts';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { costOf, get, type Server, withServer } from './history/measuredProcesses.ts';
import { elasticsearchStores } from './history/stores.ts';
import { treeCpuMs } from './processUse.ts';

const { values } = parseArgs({
  options: {
    transactions: { type: 'string', default: '1000000' },
    before: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    elasticsearch: { type: 'string' },
  },
});
const YEARS = 3;
/** The width of the overview's bars for this time range. */
const BUCKET_US = 30 * DAY_US;
const HEALTH_EVERY_MS = 500;

const isoOf = (us: number) => new Date(us / 1000).toISOString();
const RANGE = `from=${isoOf(LONG_LEDGER_END * 1000 - YEARS * 365 * DAY_US)}&to=${isoOf(LONG_LEDGER_END * 1000 + DAY_US)}`;
const REQUESTS = {
  'first verdict': '/api/v1/status',
  overview: `/api/v1/statistics?${RANGE}&bucketUs=${BUCKET_US}&by=function&by=organization&by=node`,
  conflicts: `/api/v1/conflicts?${RANGE}`,
};

interface Timing {
  readonly wallMs: number;
  readonly ftlMs: number;
  readonly clusterMs: number;
  readonly hasFailed: boolean;
}

interface Round {
  /** In the order of `REQUESTS`. */
  readonly timings: readonly Timing[];
  readonly health: readonly { readonly ms: number; readonly status: number }[];
}

const node =
  values.elasticsearch === undefined ? await ElasticsearchNode.start({ heapMiB: 2048, optimising: true }) : null;
const stores = elasticsearchStores(values.elasticsearch ?? node!.url);
const ledger = { transactions: Number(values.transactions), folder: mkdtempSync(join(tmpdir(), 'ftl-history-')) };
const url = stores.url(ledger, 'store');

async function timed(work: () => Promise<{ readonly status: number }>, ftlCpuMs = () => 0): Promise<Timing> {
  const [clusterMs, ftlMs, began] = [await stores.serverCpuMs(), ftlCpuMs(), performance.now()];
  // The server closes the connection of a request that takes two minutes.
  const answer = await work().catch(() => null);
  return {
    hasFailed: answer?.status !== 200,
    wallMs: performance.now() - began,
    ftlMs: ftlCpuMs() - ftlMs,
    clusterMs: (await stores.serverCpuMs()) - clusterMs,
  };
}

async function measureBaseline(): Promise<Timing> {
  await stores.clearCaches(ledger);
  const byFunction = { functions: { terms: { field: 'function' } } };
  const aggs = { months: { histogram: { field: 'started', interval: BUCKET_US }, aggs: byFunction } };
  const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ aggs }) };
  return timed(async () => fetch(`${url.replace('elasticsearch:', '')}-traces/_search?size=0`, request));
}

async function askAll(server: Server): Promise<Timing[]> {
  const ftlCpuMs = () => treeCpuMs(server.pid);
  const timings: Timing[] = [];
  for (const path of Object.values(REQUESTS)) {
    timings.push(await timed(async () => get(server, path), ftlCpuMs));
  }
  return timings;
}

async function measureRound(checkout: string): Promise<Round> {
  await stores.clearCaches(ledger);
  const options = { cwd: ledger.folder, command: resolve(checkout, 'bin/ftl.js') };
  return withServer(['serve', '--store', url], options, async (server) => {
    const timings = askAll(server);
    const ended = timings.then(() => true);
    const health: Round['health'][number][] = [];
    do {
      const began = performance.now();
      const { status } = await get(server, '/healthz');
      health.push({ ms: performance.now() - began, status });
    } while (!(await Promise.race([ended, pause(HEALTH_EVERY_MS, false)])));
    return { timings: await timings, health };
  });
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;
const printRow = (...cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`);

function timingCell(timings: readonly Timing[]): string {
  const of = (name: Exclude<keyof Timing, 'hasFailed'>) => seconds(median(timings.map((timing) => timing[name]))!);
  const failed = timings.filter(({ hasFailed }) => hasFailed).length;
  const note = failed === 0 ? '' : `, ${failed} of ${timings.length} failed`;
  return `${of('wallMs')}${note} (CPU: FTL ${of('ftlMs')}, Elasticsearch ${of('clusterMs')})`;
}

function healthCell(rounds: readonly Round[]): string {
  const checks = rounds.flatMap(({ health }) => health);
  const failed = checks.filter(({ status }) => status !== 200);
  return `at most ${seconds(Math.max(...checks.map(({ ms }) => ms)))}, ${failed.length} of ${checks.length} failed`;
}

try {
  if ((await stores.bytes(ledger)) === 0) {
    writeLongLedger(ledger.folder, { transactions: ledger.transactions, years: YEARS });
    await costOf(spawnFtl(['import', '--store', url, 'ledger'], { cwd: ledger.folder }));
  }
  const checkouts = [...(values.before === undefined ? [] : [values.before]), join(import.meta.dirname, '../..')];
  const [baselines, measured] = [[] as Timing[], checkouts.map((): Round[] => [])];
  for (let round = 0; round <= Number(values.rounds); round++) {
    baselines.push(await measureBaseline());
    for (const [at, checkout] of checkouts.entries()) {
      measured[at]!.push(await measureRound(checkout));
    }
  }
  const warm = measured.map((rounds) => rounds.slice(1));
  const title = `${ledger.transactions.toLocaleString('en')} transactions, load ${loadavg()[1]!.toFixed(1)}`;
  printRow(title, ...(values.before === undefined ? [] : ['before']), 'this checkout');
  printRow('---', ...checkouts.map(() => '---'));
  for (const [at, name] of Object.keys(REQUESTS).entries()) {
    printRow(name, ...warm.map((rounds) => timingCell(rounds.map(({ timings }) => timings[at]!))));
  }
  printRow('/healthz meanwhile', ...warm.map(healthCell));
  console.log(`\nBaseline, one aggregation of all summaries: ${timingCell(baselines.slice(1))}`);
} finally {
  await node?.stop();
  rmSync(ledger.folder, { recursive: true, force: true });
}
