/**
 * Elasticsearch's CPU and Lucene documents for an imported transaction, with this checkout and another one on the same node:
 *
 *     node test/perf/elasticsearchImport.ts FOLDER [--before CHECKOUT] [--rounds 2]
 *
 * It imports the block files of the folder. The first round warms Java up. It uses the node of ELASTICSEARCH_URL, which must be idle and on
 * this machine, or starts one. The CPU of Java's compilers is counted apart, because they need many minutes to finish.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { javaCpuMs } from './processUse.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { before: { type: 'string' }, rounds: { type: 'string', default: '2' } },
});
const [ledger] = positionals;
if (ledger === undefined) {
  console.error('Give a folder with block files');
  process.exit(2);
}
const blocks = resolve(ledger);
const CHECKOUT = fileURLToPath(new URL('../..', import.meta.url));
const given = process.env['ELASTICSEARCH_URL'];
const node = given === undefined ? await ElasticsearchNode.start({ optimising: true, heapMiB: 2048 }) : undefined;
const cluster = given ?? node!.url;

async function ask<T>(path: string, method = 'GET'): Promise<T> {
  return (await (await fetch(`${cluster}/${path}`, { method })).json()) as T;
}

/** Milliseconds. */
async function readCpu(): Promise<{ readonly work: number; readonly compilers: number }> {
  const { nodes } = await ask<{ nodes: Record<string, { process: { id: number } }> }>('_nodes/process');
  return javaCpuMs(Object.values(nodes)[0]!.process.id);
}

type Counters = Record<'docs' | 'indexing' | 'refresh' | 'merges' | 'search', Record<string, number>>;

/** Prints a row, and returns the milliseconds for a transaction. */
async function measure(title: string, checkout: string): Promise<number> {
  const [prefix, cwd] = [`cpu${Date.now()}`, mkdtempSync(join(tmpdir(), 'ftl-perf-cpu-'))];
  const countTraces = async () => (await ask<{ count: number }>(`${prefix}-traces/_count?q=NOT+_exists_:until`)).count;
  const from = await readCpu();
  try {
    const args = ['import', '--store', `elasticsearch:${cluster}/${prefix}`, blocks];
    await promisify(execFile)(process.execPath, [join(checkout, 'bin/ftl.js'), ...args], { cwd });
    const [until, traces] = [await readCpu(), await countTraces()];
    const { _all: all } = await ask<{ _all: { primaries: Counters } }>(`${prefix}-*/_stats`);
    const { docs, indexing, refresh, merges, search } = all.primaries;
    const [ms, compilers] = [until.work - from.work, until.compilers - from.compilers];
    const each = [ms, compilers, docs['count'], indexing['index_total'], merges['total_docs']];
    const cells = [...each.map((sum = 0) => (sum / traces).toFixed(2)), refresh['total'], search['query_total']];
    console.log(`| ${title} | ${cells.join(' | ')} |`);
    return ms / traces;
  } finally {
    const indices = Object.keys(await ask<object>(`${prefix}-*/_alias`));
    for (const path of [...indices, `_index_template/${prefix}-*`, `_component_template/${prefix}-*`]) {
      await ask(path, 'DELETE');
    }
    rmSync(cwd, { recursive: true, force: true });
  }
}

try {
  console.log('| per transaction | ms | compilers | documents | writes | merged | all refreshes | all searches |');
  for (let round = 1; round <= Number(values.rounds); round++) {
    // Measure this checkout first, so that the other checkout gets the warmer node.
    const own = await measure(`round ${round}, this checkout`, CHECKOUT);
    if (values.before !== undefined) {
      const before = await measure(`round ${round}, before`, resolve(values.before));
      console.log(`| round ${round}, ratio | ${(own / before).toFixed(2)} |`);
    }
  }
} finally {
  await node?.stop();
}
