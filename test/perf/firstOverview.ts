/**
 * How long the figures of the overview take just after a start, with all transactions of the network of 100 peers in the time range:
 * `node test/perf/firstOverview.ts [--transactions 250000] [--checkout DIR] [--elasticsearch http://…]`.
 *
 * The checkout summarises 1,200 transactions. All others are copies of their summaries with later times and other IDs, because statistics
 * read nothing else. In Elasticsearch, the copies lack the large fields that statistics don't read.
 */
import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import type { openStore } from '#store/openStore.ts';
import { largeNetworkRecords, TXS_PER_BLOCK } from './largeNetwork.ts';

/** After this many blocks, the network repeats its clients, endorsers and functions. */
const BLOCKS = 60;
const BLOCK_US = 2_000_000;
const START_US = Date.UTC(2026, 0, 1) * 1000;
const BUCKETS = 60;

export interface Timing {
  readonly wallMs: number;
  /** The CPU time of FTL's process, including its compiler and garbage collector threads. */
  readonly cpuMs: number;
  /** The CPU time of the thread that responds. For SQLite on an idle machine, this is about the response time. */
  readonly threadCpuMs: number;
  /** The CPU time of all Elasticsearch nodes, or 0 for SQLite. */
  readonly clusterCpuMs: number;
  /** The longest time for which other requests had to wait. */
  readonly longestStepMs: number;
}

export interface OverviewTimings {
  readonly transactions: number;
  readonly first: Timing;
  /** The same range shifted by one bar, so that the complete response is not cached. */
  readonly moved: Timing;
  readonly repeated: Timing;
}

interface Options {
  /** Folder of a checkout with its `node_modules`. */
  readonly checkout: string;
  readonly transactions: number;
  /** URL of a cluster. Without it, the store is SQLite. */
  readonly elasticsearch?: string | undefined;
}

/** Fills a new store, measures in a new process, and removes the store. */
export async function firstOverview({ checkout, transactions, elasticsearch }: Options): Promise<OverviewTimings> {
  const folder = mkdtempSync(join(tmpdir(), 'ftl-perf-overview-'));
  const prefix = `perf-overview-${Date.now()}`;
  const url =
    elasticsearch === undefined ? `sqlite:${join(folder, 'ftl.db')}` : `elasticsearch:${elasticsearch}/${prefix}`;
  try {
    await fill(checkout, url, transactions);
    if (elasticsearch !== undefined) {
      // Warm the cluster up, because a real cluster runs for months and has compiled its code. Only its caches are cleared.
      await measureInNewProcess(checkout, url, transactions);
      await measureInNewProcess(checkout, url, transactions);
    }
    return await measureInNewProcess(checkout, url, transactions);
  } finally {
    rmSync(folder, { recursive: true, force: true });
    if (elasticsearch !== undefined) {
      const indices = Object.keys(await ask<object>(`${elasticsearch}/${prefix}-*/_alias`, 'GET'));
      await ask(`${elasticsearch}/${indices.join()}`, 'DELETE');
    }
  }
}

async function open(checkout: string, url: string): ReturnType<typeof openStore> {
  const file = ['store', 'trace/store'].map((folder) => resolve(checkout, folder, 'openStore.ts')).find(existsSync);
  const module = (await import(pathToFileURL(file ?? checkout).href)) as { readonly openStore: typeof openStore };
  return module.openStore(url);
}

const copiesFor = (transactions: number) => Math.max(1, Math.round(transactions / (BLOCKS * TXS_PER_BLOCK)));

export async function fill(checkout: string, url: string, transactions: number): Promise<void> {
  const store = await open(checkout, url);
  await store.append([...largeNetworkRecords(BLOCKS, false)]);
  while ((await store.refresh()).remaining > 0) {}
  await store.close();
  const place = url.slice(url.indexOf(':') + 1);
  await (url.startsWith('sqlite:') ? copyRows : copyDocuments)(place, copiesFor(transactions));
  if (url.startsWith('sqlite:')) {
    const filled = await open(checkout, url);
    await filled.refresh();
    await filled.close();
  }
}

async function copyRows(path: string, copies: number): Promise<void> {
  const db = new DatabaseSync(path);
  const changed: Readonly<Record<string, string>> = {
    tx: 'tx + ?1 * 1000000',
    started: `started + ?1 * ${BLOCKS * BLOCK_US}`,
    tie: 'abs(random()) % (1 << 48)',
  };
  const columns = db.prepare(`SELECT name FROM pragma_table_info('summary')`).all();
  const values = columns.map(({ name }) => changed[name as string] ?? (name as string));
  db.exec('BEGIN; CREATE TEMP TABLE original AS SELECT * FROM summary');
  const insert = db.prepare(`INSERT INTO summary SELECT ${values.join()} FROM original`);
  for (let copy = 1; copy < copies; copy++) {
    insert.run(copy);
  }
  // As in a store of an earlier format, the next refresh then counts all summaries.
  for (const table of ['period_sum', 'unsummed', 'sampled', 'channel_total']) {
    db.exec(`DELETE FROM ${table}`);
  }
  db.exec(`INSERT OR REPLACE INTO backfill SELECT 'counts', max(tx) FROM summary`);
  db.exec('COMMIT');
  db.close();
}

async function copyDocuments(place: string, copies: number): Promise<void> {
  const index = `${place}-traces`;
  await ask(`${index}/_refresh`, 'POST');
  const { hits } = await ask<{ hits: { hits: { _source: { traceId: string; started: number } }[] } }>(
    `${index}/_search?size=${BLOCKS * TXS_PER_BLOCK}&sort=started&_source_excludes=words,summary,participants`,
    'GET',
  );
  for (let copy = 1; copy < copies; copy++) {
    const lines = hits.hits.map(({ _source: source }) => {
      const traceId = hash('sha256', `${source.traceId} ${copy}`).slice(0, 32);
      return `{"index":{}}\n${JSON.stringify({ ...source, traceId, started: source.started + copy * BLOCKS * BLOCK_US })}\n`;
    });
    await ask(`${index}/_bulk?filter_path=errors`, 'POST', lines.join(''));
  }
  await ask(`${index}/_refresh`, 'POST');
}

async function ask<T>(url: string, method: string, body?: string): Promise<T> {
  const answer = await fetch(url, { method, ...(body && { body, headers: { 'content-type': 'application/json' } }) });
  if (!answer.ok) {
    throw new Error(`${method} ${url}: ${await answer.text()}`);
  }
  return (await answer.json()) as T;
}

async function measureInNewProcess(checkout: string, url: string, transactions: number): Promise<OverviewTimings> {
  const args = [import.meta.filename, '--checkout', checkout, '--transactions', `${transactions}`, '--filled', url];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as OverviewTimings;
}

async function measure(checkout: string, url: string, transactions: number): Promise<OverviewTimings> {
  const place = url.startsWith('sqlite:') ? null : url.slice(url.indexOf(':') + 1);
  if (place !== null) {
    await ask(`${place}-traces/_cache/clear`, 'POST');
  }
  const store = await open(checkout, url);
  const bucketUs = Math.ceil(((copiesFor(transactions) * BLOCKS + 2) * BLOCK_US) / (BUCKETS - 1) / 1e6) * 1e6;
  const timeOf = (bucket: number) =>
    new Date(((Math.floor(START_US / bucketUs) + bucket) * bucketUs) / 1000).toISOString();
  let counted = 0;
  const overview = (shift: number) =>
    timed(place, async () => {
      const range = { from: timeOf(shift), to: timeOf(BUCKETS + shift), bucketUs };
      const { states } = await store.statistics({ ...range, by: ['function', 'organization', 'node'] });
      counted ||= Object.values(states).reduce((sum, count) => sum + count, 0);
    });
  const timings = { first: await overview(0), moved: await overview(1), repeated: await overview(1) };
  await store.close();
  return { transactions: counted, ...timings };
}

async function timed(place: string | null, work: () => Promise<void>): Promise<Timing> {
  const clusterCpuMs = async () => {
    if (place === null) {
      return 0;
    }
    const { nodes } = await ask<{ nodes: Record<string, { process: { cpu: { total_in_millis: number } } }> }>(
      new URL('/_nodes/stats/process', place).href,
      'GET',
    );
    return Object.values(nodes).reduce((sum, node) => sum + node.process.cpu.total_in_millis, 0);
  };
  const cluster = await clusterCpuMs();
  const [begin, cpu] = [performance.now(), process.cpuUsage()];
  const thread = threadCpuMs();
  let [turn, longestStepMs] = [thread, 0];
  const onTurn = () => {
    longestStepMs = Math.max(longestStepMs, threadCpuMs() - turn);
    turn = threadCpuMs();
  };
  const timer = setInterval(onTurn, 1);
  await work();
  clearInterval(timer);
  onTurn();
  const [wallMs, { user, system }] = [performance.now() - begin, process.cpuUsage(cpu)];
  if (place !== null) {
    // The cluster updates its figures once a second.
    await new Promise((done) => void setTimeout(done, 1100));
  }
  return {
    wallMs,
    cpuMs: (user + system) / 1000,
    threadCpuMs: turn - thread,
    clusterCpuMs: (await clusterCpuMs()) - cluster,
    longestStepMs,
  };
}

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

if (import.meta.main) {
  const { values } = parseArgs({
    options: {
      transactions: { type: 'string', default: '250000' },
      checkout: { type: 'string', default: resolve(import.meta.dirname, '../..') },
      elasticsearch: { type: 'string' },
      filled: { type: 'string' },
    },
  });
  const transactions = Number(values.transactions);
  const timings = await (values.filled === undefined
    ? firstOverview({ ...values, transactions })
    : measure(values.checkout, values.filled, transactions));
  console.log(
    JSON.stringify(timings, (_name, value: unknown) => (typeof value === 'number' ? Math.round(value) : value)),
  );
}
