/**
 * Measures the only step of summarising in Elasticsearch that processes do not share: the leader finds the IDs of a batch and offers them.
 * Run: `node test/perf/elasticsearchPlanning.ts [--processes 4] [--runs 7]`. It starts a node, or uses the cluster of ELASTICSEARCH_URL,
 * where it leaves the indices `perf-planning-*`. Each run plans the same batch, which is sized for `--processes` processes. The figures are
 * medians.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import { parseElasticsearchUrl } from '#store/elasticsearch/database/address.ts';
import { Batch } from '#store/elasticsearch/refresh/batch.ts';
import { Connection } from '#store/elasticsearch/database/connection.ts';
import type { RefreshStateDocument } from '#store/elasticsearch/database/documents.ts';
import { headsOf } from '#store/elasticsearch/database/readShards.ts';
import { REFRESH_STATE_ID } from '#store/elasticsearch/database/indices.ts';
import { Lease } from '#store/elasticsearch/database/lease.ts';
import { Parts } from '#store/elasticsearch/parts.ts';
import { SHARE, ShareWorker } from '#store/elasticsearch/refresh/shares.ts';
import { Workload } from '#store/elasticsearch/refresh/workload.ts';
import { openStore } from '#store/openStore.ts';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { storeRecords } from './storeRecords.ts';

const RECORDS_PER_PROCESS = 30_000;
const APPEND = 5000;
const OFFERED = new Error('offered');

/** Ends a run where the leader would begin with the first share. */
class NoWorker extends ShareWorker {
  override async work(): Promise<never> {
    throw OFFERED;
  }
}

const { values } = parseArgs({
  options: { processes: { type: 'string', default: '4' }, runs: { type: 'string', default: '7' } },
});
const workers = Number(values.processes);
const given = process.env['ELASTICSEARCH_URL'];
const node = given === undefined ? await ElasticsearchNode.start({ heapMiB: 1024, optimising: true }) : null;
const cluster = given ?? node!.url;
const prefix = `perf-planning-${Date.now()}`;
const parts = new Parts(new Connection(parseElasticsearchUrl(`${cluster}/${prefix}`)));
try {
  await fill();
  const runs: Awaited<ReturnType<typeof plan>>[] = [];
  for (let left = Number(values.runs); left > 0; left--) {
    runs.push(await plan());
  }
  const each = (name: 'wallUs' | 'leaderUs' | 'clusterUs') =>
    `${median(runs.map((run) => Math.round(run[name] / run.ids)))} µs`;
  console.log(
    `planning ${runs[0]?.ids} transactions takes ${each('wallUs')} for each,`,
    `with ${each('leaderUs')} of CPU in the leader's thread and ${each('clusterUs')} in Elasticsearch`,
  );
} finally {
  await parts.cluster.connection.close();
  await node?.stop();
}

async function fill(): Promise<void> {
  const store = await openStore(`elasticsearch:${cluster}/${prefix}`);
  const records = [...storeRecords(workers * RECORDS_PER_PROCESS)];
  for (let at = 0; at < records.length; at += APPEND) {
    await store.append(records.slice(at, at + APPEND));
  }
  await store.close();
}

async function plan() {
  const lease = new Lease<RefreshStateDocument>(parts.cluster, REFRESH_STATE_ID);
  await lease.reload();
  await lease.take();
  await parts.cluster.send({ method: 'POST', path: `/${prefix}-*/_cache/clear`, query: { request: true } });
  const before = await clusterCpuUs();
  const [begin, cpu] = [performance.now(), process.threadCpuUsage()];
  const work = new Workload(parts, lease.document, await headsOf(parts.cluster), { workers, failedUpTo: new Map() });
  await new Batch(parts, lease, new NoWorker(parts), work, false)
    .step(SHARE, false, async () => {})
    .catch((error: unknown) => {
      if (error !== OFFERED) {
        throw error;
      }
    });
  const [wallUs, { user, system }] = [(performance.now() - begin) * 1000, process.threadCpuUsage(cpu)];
  const clusterUs = (await clusterCpuUs()) - before;
  await lease.change({ holder: null, unclean: false });
  return { ids: work.taken, wallUs, leaderUs: user + system, clusterUs };
}

async function clusterCpuUs(): Promise<number> {
  // The cluster updates its figures once a second.
  await delay(1100);
  const { body } = await parts.cluster.send<{
    readonly nodes: Record<string, { process: { cpu: { total_in_millis: number } } }>;
  }>({ method: 'GET', path: '/_nodes/stats/process' });
  return Object.values(body.nodes).reduce((sum, { process: { cpu } }) => sum + cpu.total_in_millis * 1000, 0);
}
