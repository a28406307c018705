/**
 * What a transaction costs until it is searchable, in this checkout and in another one:
 *
 *     node test/perf/cost.ts [--before CHECKOUT] [--go 10000] [--own 20000] [--large 5000] [--overview 250000] [--times 10]
 *                            [--rate 1000] [--elasticsearch] [--json]
 *                            [--logs GLOB… --deliver FILE --load COMMAND --pids PID,…  |  --recording FOLDER]
 *
 * The real `ftl start` processes of both checkouts follow the same network at the same time. The kernel counts the CPU of all their
 * threads, from before the first transaction until they are idle with all transactions summarised. Each network first carries the given
 * number of transactions as a warm-up, then the same number again, and then `--times` as many. A number of 0 leaves a row out.
 *
 * `--go` needs a new Go Fabric network that runs: its logs, a file for `ftl start --deliver`, a shell command that sends `$TRANSACTIONS`
 * transactions and waits for their commit, and the process IDs of its peers and orderers. Without one, `--recording` replays `logs/` and
 * `blocks/` once at their pace, without a warm-up. The other networks are generated at `--rate` transactions per second. With
 * `--elasticsearch`, this checkout also follows the first network into the cluster of ELASTICSEARCH_URL, or into a node that is started.
 * `--json` adds a last line with the first network's figures, for bench.ts.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { type Cost, measureRuns } from './cost/follower.ts';
import { parsingCost } from './cost/parsingCost.ts';
import { generatedNetwork, liveNetwork, replayedNetwork, type Source } from './cost/sources.ts';
import { firstOverview } from './firstOverview.ts';
import { BLOCK_SIZE, generatedBlock } from './generateRecords.ts';
import type { CostFigures, UnitCost } from './headline/results.ts';
import { largeBlock } from './largeNetwork.ts';

const { values } = parseArgs({
  options: {
    before: { type: 'string' },
    go: { type: 'string', default: '10000' },
    own: { type: 'string', default: '20000' },
    large: { type: 'string', default: '5000' },
    overview: { type: 'string', default: '250000' },
    times: { type: 'string', default: '10' },
    rate: { type: 'string', default: '1000' },
    elasticsearch: { type: 'boolean', default: false },
    logs: { type: 'string', multiple: true },
    deliver: { type: 'string' },
    load: { type: 'string' },
    pids: { type: 'string', default: '' },
    recording: { type: 'string' },
    json: { type: 'boolean', default: false },
  },
});
const CHECKOUT = fileURLToPath(new URL('../..', import.meta.url));
const checkouts = [...(values.before === undefined ? [] : [resolve(values.before)]), CHECKOUT];
const [times, rate] = [Number(values.times), Number(values.rate)];
const folder = mkdtempSync(join(tmpdir(), 'ftl-perf-cost-'));

interface Network {
  readonly title: string;
  readonly source: (into: string) => Source;
  /** The number of transactions in each run. */
  readonly sizes: readonly number[];
  /** Whether the source writes its records as JSON lines, which have a baseline. */
  readonly isGenerated?: boolean;
}

function sizesOf(option: string): number[] {
  const size = Number(option);
  return size === 0 ? [] : [size, size, ...(times > 1 ? [times * size] : [])];
}

function goNetwork(): Network {
  const { logs, deliver, load, pids, recording } = values;
  if (logs !== undefined && deliver !== undefined && load !== undefined) {
    const network = {
      logs: logs.map((glob) => resolve(glob)),
      deliver: resolve(deliver),
      load,
      pids: (pids.match(/\d+/g) ?? []).map(Number),
    };
    return {
      title: 'Go network, logs and blocks, live',
      source: () => liveNetwork(network),
      sizes: sizesOf(values.go),
    };
  }
  if (recording === undefined) {
    console.log('Go network: skipped. Give --logs, --deliver and --load of a running one, or --recording.\n');
  }
  return {
    title: 'Go network, logs and blocks, replayed',
    source: (into) => replayedNetwork(recording!, into),
    sizes: recording === undefined ? [] : sizesOf(values.go).slice(0, 1),
  };
}

const networks: readonly Network[] = [
  goNetwork(),
  {
    title: "own nodes' records, 4 peers, blocks of 10",
    source: (into: string) => generatedNetwork({ recordsOf: generatedBlock, blockSize: BLOCK_SIZE, rate }, into),
    sizes: sizesOf(values.own),
    isGenerated: true,
  },
  {
    title: "own nodes' records, 100 peers, blocks of 100",
    source: (into: string) =>
      generatedNetwork({ recordsOf: (block) => largeBlock(block, false, 100), blockSize: 100, rate }, into),
    sizes: sizesOf(values.large),
    isGenerated: true,
  },
].filter(({ sizes }) => sizes.length > 0);

/** The run after the warm-up. */
const mainRun = (costs: readonly Cost[]): Cost => costs[1] ?? costs[0]!;
const count = (value: number): string => Math.round(value).toLocaleString('en');

function printRow(title: string, cells: readonly string[]): void {
  console.log(`| ${title} | ${cells.join(' | ')} |`);
}

function cpuCell({ ms, nodesMs }: Cost): string {
  const share =
    nodesMs === null ? '' : `, ${((100 * ms) / nodesMs).toFixed(1)} % of the nodes' ${nodesMs.toFixed(2)} ms`;
  return `${ms.toFixed(3)} ms${share}`;
}

const unitCost = ({ ms, bytes }: Cost): UnitCost => ({ ms, bytes });

/** Prints the rows of a network. @returns the figures of this checkout's last run */
async function measure({ title, source, sizes, isGenerated }: Network): Promise<CostFigures> {
  const into = mkdtempSync(join(folder, 'network-'));
  const followers = checkouts.map((checkout, at) => ({ checkout, folder: join(into, `ftl${at}`) }));
  const costs = await measureRuns(source(join(into, 'source')), followers, sizes);
  const own = costs.at(-1)!;
  const total = own.reduce((sum, run) => sum + run.transactions, 0);
  const baseline = isGenerated ? parsingCost(join(into, 'source'), total) : null;
  rmSync(into, { recursive: true });
  const { transactions, rate: carried } = mainRun(own);
  printRow(
    `${title}: ${count(transactions)} transactions at ${count(carried)}/s`,
    costs.map((runs) => cpuCell(mainRun(runs))),
  );
  if (own[2] !== undefined) {
    printRow(
      `the same, ${count(own[2].transactions)} more at ${count(own[2].rate)}/s`,
      costs.map(([, few, many]) => {
        const growth = Math.round(100 * (many!.ms / few!.ms - 1));
        return `${cpuCell(many!)} (${growth < 0 ? '' : '+'}${growth} %)`;
      }),
    );
  }
  printRow(
    `the same, highest memory of \`ftl start\`${own.length > 2 ? ' in each of the two' : ''}`,
    costs.map((runs) => `${(runs.length > 1 ? runs.slice(1) : runs).map((run) => count(run.megabytes)).join(', ')} MB`),
  );
  return { sqlite: unitCost(own.at(-1)!), baseline };
}

async function measureInCluster({ source, sizes }: Network, cluster: string): Promise<Cost> {
  const into = mkdtempSync(join(folder, 'cluster-'));
  const follower = { checkout: CHECKOUT, folder: into, elasticsearch: `${cluster}/cost${Date.now()}` };
  const [runs] = await measureRuns(source(join(into, 'source')), [follower], sizes.slice(0, 2));
  return mainRun(runs!);
}

async function measureOverview(elasticsearch?: string): Promise<void> {
  const transactions = Number(values.overview);
  const cells: string[] = [];
  for (const checkout of transactions === 0 ? [] : checkouts) {
    const { first } = await firstOverview({ checkout, transactions, elasticsearch });
    cells.push(
      `${(first.wallMs / 1000).toFixed(2)} s (${((first.cpuMs + first.clusterCpuMs) / 1000).toFixed(2)} s of CPU)`,
    );
  }
  if (cells.length > 0) {
    const store = elasticsearch === undefined ? 'SQLite' : 'Elasticsearch';
    printRow(`first answer of the overview, ${count(transactions)} transactions in ${store}`, cells);
  }
}

let node: ElasticsearchNode | undefined;
try {
  console.log(`Node ${process.version}, ${cpus().length} cores (${cpus()[0]?.model}), load ${loadavg()[0]}\n`);
  printRow('CPU per transaction until it is searchable', [
    ...(checkouts.length > 1 ? ['before'] : []),
    'this checkout',
  ]);
  printRow(
    '---',
    checkouts.map(() => '---:'),
  );
  const measured: CostFigures[] = [];
  for (const network of networks) {
    measured.push(await measure(network));
  }
  await measureOverview();
  let cluster = values.elasticsearch ? process.env['ELASTICSEARCH_URL'] : undefined;
  if (values.elasticsearch && cluster === undefined) {
    node = await ElasticsearchNode.start({ optimising: true, heapMiB: 4096 });
    cluster = node.url;
  }
  if (cluster !== undefined) {
    await measureOverview(cluster);
  }
  const [first] = networks;
  if (first !== undefined) {
    if (cluster !== undefined) {
      const { ms, clusterMs } = await measureInCluster(first, cluster);
      printRow(`${first.title}, in Elasticsearch`, [
        `${ms.toFixed(3)} ms, and ${clusterMs.toFixed(3)} ms of the cluster`,
      ]);
    }
    if (values.json) {
      console.log(JSON.stringify(measured[0]));
    }
  }
} finally {
  await node?.stop();
  rmSync(folder, { recursive: true, force: true });
}
