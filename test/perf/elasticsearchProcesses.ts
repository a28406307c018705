/**
 * Summarising in Elasticsearch with one process and with four: `node test/perf/elasticsearchProcesses.ts [--backlog 30000] [--rate 500]
 * [--seconds 60] [--kills 9] [--url http://…]`. First they work off a backlog, then they follow `rate` transactions per second. At last one
 * of three is killed every 20 seconds under that load, and the summaries are compared with SQLite's. 0 leaves a part out.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { ChangesFollower, differences, summariesOf, Summarisers } from '../kit/elasticsearch/summarisers.ts';
import { storeRecords } from './storeRecords.ts';

const { values } = parseArgs({
  options: {
    backlog: { type: 'string', default: '30000' },
    rate: { type: 'string', default: '500' },
    seconds: { type: 'string', default: '60' },
    kills: { type: 'string', default: '9' },
    url: { type: 'string', default: '' },
  },
});
const [backlog, rate, seconds, kills] = [values.backlog, values.rate, values.seconds, values.kills].map(Number) as [
  number,
  number,
  number,
  number,
];
const RECORDS_PER_TX = 6.09;
/** Transactions per process before the measurement, so that its code is compiled. */
const WARM_UP = 2000;
const APPEND_EVERY_MS = 250;
const KILL_EVERY_MS = 20_000;

const node = values.url === '' ? await ElasticsearchNode.start({ heapMiB: 1024, optimising: true }) : null;
const cluster = node?.url ?? values.url;
try {
  for (const count of backlog + seconds > 0 ? [1, 4] : []) {
    await inNewStore(count, async (store, processes) => measure(count, store, processes));
  }
  if (kills > 0) {
    await inNewStore(3, killUnderLoad);
  }
} finally {
  await node?.stop();
}

async function inNewStore(count: number, run: (store: TraceStore, processes: Summarisers) => Promise<void>) {
  const url = `elasticsearch:${cluster}/perf-${Date.now()}`;
  const store = await openStore(url);
  await using processes = new Summarisers(url);
  await Promise.all(Array.from({ length: count }, async () => processes.add()));
  await run(store, processes);
  await store.close();
}

async function measure(count: number, store: TraceStore, processes: Summarisers): Promise<void> {
  const records = storeRecords(Infinity);
  const pileUp = async (transactions: number) => {
    processes.signal('SIGSTOP');
    for (let left = transactions; left > 0; left -= 1000) {
      await store.append(next(records, Math.min(left, 1000)));
    }
  };
  const report = async (title: string, transactions: number, work: () => Promise<unknown>) => {
    const [before, inCluster] = [new Map(processes.totals), await clusterCpuUs()];
    processes.signal('SIGCONT');
    await work();
    await untilSummarised(store);
    const used = [...processes.totals].map(([child, { refreshed, cpuUs }]) => ({
      refreshed: refreshed - before.get(child)!.refreshed,
      cpuUs: cpuUs - before.get(child)!.cpuUs,
    }));
    const sum = (name: 'refreshed' | 'cpuUs') => used.reduce((total, one) => total + one[name], 0);
    const each = (us: number) => `${(us / transactions / 1000).toFixed(3)} ms`;
    console.log(
      `${title}, ${count} of them: CPU per transaction ${each(sum('cpuUs'))} in FTL and ${each((await clusterCpuUs()) - inCluster)} in Elasticsearch;`,
      `summarised ${(sum('refreshed') / transactions).toFixed(2)} times;`,
      `shares ${used.map(({ refreshed }) => `${Math.round((refreshed / sum('refreshed')) * 100)} %`).join(', ')}`,
    );
  };
  await pileUp(WARM_UP * count);
  processes.signal('SIGCONT');
  await untilSummarised(store);
  if (backlog > 0) {
    await pileUp(backlog);
    await report('backlog', backlog, async () => {});
  }
  if (seconds > 0) {
    await report('live (Elasticsearch also appends)', rate * seconds, async () => load([store], records, seconds));
  }
}

async function killUnderLoad(store: TraceStore, processes: Summarisers): Promise<void> {
  const sqlite = await openStore('sqlite::memory:');
  const follower = new ChangesFollower(store);
  const takeOvers: string[] = [];
  const end = performance.now() + (kills + 1) * KILL_EVERY_MS;
  const kill = async () => {
    for (let n = kills; n > 0; n--) {
      await delay(end - n * KILL_EVERY_MS - performance.now());
      if (!(await Promise.race([processes.killOneAtWork().then(() => true), delay(KILL_EVERY_MS, false)]))) {
        return;
      }
      // This call also notes which records exist now.
      await store.backlog();
      const killedAt = Date.now();
      while (Date.parse((await store.backlog()).oldestAt ?? '') <= killedAt) {
        await delay(200);
      }
      takeOvers.push(((Date.now() - killedAt) / 1000).toFixed(1));
      await processes.add();
    }
  };
  const follow = async () => {
    for (; performance.now() < end; await delay(500)) {
      await follower.catchUp();
    }
  };
  await Promise.all([
    load([store, sqlite], storeRecords(Infinity), ((kills + 1) * KILL_EVERY_MS) / 1000),
    kill(),
    follow(),
  ]);
  await untilSummarised(store);
  await follower.catchUp();
  while ((await sqlite.refresh()).remaining > 0) {}
  const expected = await summariesOf(sqlite);
  console.log(`seconds from each kill until everything before it was summarised: ${takeOvers.join(', ')}`);
  console.log(
    `of ${expected.size} summaries, ${differences(await summariesOf(store), expected).length} differ from SQLite's,`,
    `and ${differences(follower.summaries, expected).length} of those that a reader of changes has`,
  );
  await sqlite.close();
}

function next(records: Iterator<StoredRecord, void>, transactions: number): StoredRecord[] {
  return Array.from({ length: Math.round(transactions * RECORDS_PER_TX) }, () => records.next().value!);
}

async function load(stores: readonly TraceStore[], records: Iterator<StoredRecord, void>, duration: number) {
  const start = performance.now();
  for (let at = 0; at < duration * 1000; at += APPEND_EVERY_MS) {
    await delay(Math.max(0, start + at - performance.now()));
    const some = next(records, (rate * APPEND_EVERY_MS) / 1000);
    await Promise.all(stores.map(async (store) => store.append(some)));
  }
}

/** Also waits for the last report of each process. */
async function untilSummarised(store: TraceStore): Promise<void> {
  while ((await store.backlog()).transactions > 0) {
    await delay(1000);
  }
  await delay(1200);
}

async function clusterCpuUs(): Promise<number> {
  const { nodes } = (await (await fetch(`${cluster}/_nodes/stats/process`)).json()) as {
    nodes: Record<string, { process: { cpu: { total_in_millis: number } } }>;
  };
  return Object.values(nodes).reduce((sum, { process: { cpu } }) => sum + cpu.total_in_millis * 1000, 0);
}
