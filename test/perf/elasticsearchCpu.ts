/**
 * Elasticsearch's CPU and Lucene documents for a transaction, with this checkout and another one on the same node:
 *
 *     node test/perf/elasticsearchCpu.ts [--before CHECKOUT] [--ledger FOLDER] [--follow 4000] [--rate 200] [--rounds 2]
 *
 * It imports the block files of `--ledger`, and follows generated records of `--follow` transactions. The first round warms Java up. It uses
 * the node of ELASTICSEARCH_URL, which must be idle and on this machine, or starts one. The CPU of Java's compilers is counted apart, because
 * they need many minutes to finish.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { javaCpuMs } from './processUse.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { generatedNetwork } from './cost/sources.ts';
import { BLOCK_SIZE, generatedBlock } from './generateRecords.ts';

const { values } = parseArgs({
  options: {
    before: { type: 'string' },
    ledger: { type: 'string' },
    follow: { type: 'string', default: '4000' },
    rate: { type: 'string', default: '200' },
    rounds: { type: 'string', default: '2' },
  },
});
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

interface Run {
  readonly command: string;
  readonly cwd: string;
  readonly store: readonly string[];
  readonly countTraces: () => Promise<number>;
  /** Excludes the CPU time used so far from the measurement. */
  readonly begin: () => Promise<void>;
}

async function importLedger({ command, cwd, store }: Run): Promise<void> {
  await promisify(execFile)(process.execPath, [command, 'import', ...store, resolve(values.ledger!)], { cwd });
}

async function follow({ command, cwd, store, countTraces, begin }: Run): Promise<void> {
  const network = { recordsOf: generatedBlock, blockSize: BLOCK_SIZE, rate: Number(values.rate) };
  const source = generatedNetwork(network, join(cwd, 'logs'));
  const ftl = spawnServing(['start', ...store, '--log-level', 'error', ...source.flags], { command, cwd });
  try {
    await ftl.url;
    await begin();
    const transactions = await source.run(Number(values.follow));
    do {
      await delay(1000);
    } while ((await countTraces()) < transactions);
  } finally {
    process.stderr.write((await ftl.end()).stderr);
  }
}

type Counters = Record<'docs' | 'indexing' | 'refresh' | 'merges' | 'search', Record<string, number>>;

/** Prints a row, and returns the milliseconds for a transaction. */
async function measure(title: string, checkout: string, work: (run: Run) => Promise<void>): Promise<number> {
  const [prefix, cwd] = [`cpu${Date.now()}`, mkdtempSync(join(tmpdir(), 'ftl-perf-cpu-'))];
  const countTraces = async () => (await ask<{ count: number }>(`${prefix}-traces/_count?q=NOT+_exists_:until`)).count;
  let from = await readCpu();
  try {
    await work({
      command: join(checkout, 'bin/ftl.js'),
      cwd,
      store: ['--store', `elasticsearch:${cluster}/${prefix}`],
      countTraces,
      begin: async () => void (from = await readCpu()),
    });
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

const workloads = Object.entries({
  ...(values.ledger !== undefined && { import: importLedger }),
  ...(values.follow !== '0' && { follow }),
});
try {
  console.log('| per transaction | ms | compilers | documents | writes | merged | all refreshes | all searches |');
  for (let round = 1; round <= Number(values.rounds); round++) {
    for (const [name, work] of workloads) {
      // Measure this checkout first, so that the other checkout gets the warmer node.
      const own = await measure(`${name} ${round}, this checkout`, CHECKOUT, work);
      if (values.before !== undefined) {
        const before = await measure(`${name} ${round}, before`, resolve(values.before), work);
        console.log(`| ${name} ${round}, ratio | ${(own / before).toFixed(2)} |`);
      }
    }
  }
} finally {
  await node?.stop();
}
