/**
 * What following a network costs in a warm Elasticsearch node, as a fixed cost and a cost per transaction, and the sizing table:
 *
 *     node test/perf/elasticsearchCpu.ts [--before CHECKOUT] [--go] [--rate 300,50] [--warm-up 120] [--settle 15] [--seconds 60] [--json]
 *
 * `ftl start` follows generated records of FTL's own nodes, or with `--go` seven Go nodes from FABRIC_BIN. All checkouts follow the same
 * network at the same time, each into a node of its own, and this checkout also into SQLite. The warm-up runs at the first rate. Each rate
 * is measured after `--settle` seconds. Java's compilers are counted apart, because their work ends, but only after many minutes.
 */
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { Follower } from './cost/follower.ts';
import { linearCost, sizingTable } from './cost/sizing.ts';
import { generatedNetwork } from './cost/sources.ts';
import { checkoutsOf, SteadyNetwork } from './cost/steadyNetwork.ts';
import { BLOCK_SIZE, generatedBlock } from './generateRecords.ts';
import type { SizingFigures, WarmCost } from './headline/results.ts';
import { kilobytes, milliseconds } from './headline/units.ts';
import { javaCpuMs } from './processUse.ts';

const { values } = parseArgs({
  options: {
    before: { type: 'string' },
    go: { type: 'boolean', default: false },
    rate: { type: 'string', default: '300,50' },
    'warm-up': { type: 'string', default: '120' },
    settle: { type: 'string', default: '15' },
    seconds: { type: 'string', default: '60' },
    json: { type: 'boolean', default: false },
  },
});
const rates = values.rate.split(',').map(Number);
if (new Set(rates).size < 2 || !rates.every((rate) => rate >= 0)) {
  console.error('--rate needs at least two different numbers of transactions per second, such as 300,50');
  process.exit(2);
}

await using stack = new AsyncDisposableStack();
const folder = stack.use(temporaryFolder()).path;

interface Network {
  readonly flags: readonly string[];
  carry(rate: number, seconds: number): Promise<unknown>;
}

async function startNetwork(): Promise<Network> {
  if (values.go) {
    const steady = await SteadyNetwork.start(stack);
    const { nodes, deliver } = steady.network.context.folder;
    return {
      flags: ['--logs', steady.network.logOf('*'), '--nodes', nodes, '--deliver', deliver],
      async carry(rate, seconds) {
        steady.rate = rate;
        await delay(1000 * seconds);
      },
    };
  }
  const generated = { recordsOf: generatedBlock, blockSize: BLOCK_SIZE, rate: 0 };
  const source = generatedNetwork(generated, join(folder, 'logs'));
  return {
    flags: source.flags,
    async carry(rate, seconds) {
      generated.rate = rate;
      await (rate === 0 ? delay(1000 * seconds) : source.run(rate * seconds));
    },
  };
}

/** Counters since the start, or their growth per second. CPU times are in milliseconds. */
const COUNTERS = ['transactions', 'ftl', 'cluster', 'compilers', 'refreshes', 'searches'] as const;
type Counters = Readonly<Record<(typeof COUNTERS)[number], number>>;

interface Subject {
  readonly name: string;
  readonly follower: Follower;
  readonly cluster: string | undefined;
  /** One entry for each rate. */
  readonly perSecond: Counters[];
}

function follow(name: string, checkout: string, network: Network, cluster?: string): Subject {
  const store = cluster === undefined ? {} : { elasticsearch: `${cluster}/ftl` };
  const follower = new Follower({ checkout, folder: join(folder, name), ...store }, network);
  stack.defer(async () => follower.end());
  return { name, follower, cluster, perSecond: [] };
}

async function readCluster(cluster: string) {
  const ask = async <T>(path: string) => (await (await fetch(`${cluster}/${path}`)).json()) as T;
  const { nodes } = await ask<{ nodes: Record<string, { process: { id: number } }> }>('_nodes/process');
  const { work, compilers } = javaCpuMs(Object.values(nodes)[0]!.process.id);
  type Stats = { primaries: { refresh: { total: number }; search: { query_total: number } } };
  const { refresh, search } = (await ask<{ _all: Stats }>('_stats/refresh,search'))['_all'].primaries;
  return { cluster: work, compilers, refreshes: refresh.total, searches: search.query_total };
}

async function read({ follower, cluster }: Subject): Promise<Counters & { readonly at: number }> {
  const transactions = await follower.countTraces();
  const ofCluster =
    cluster === undefined ? { cluster: 0, compilers: 0, refreshes: 0, searches: 0 } : await readCluster(cluster);
  return { ...ofCluster, transactions, ftl: follower.cpuMs, at: performance.now() };
}

async function measure(network: Network, subjects: readonly Subject[], rate: number): Promise<void> {
  await network.carry(rate, Number(values.settle));
  const [from] = await Promise.all([Promise.all(subjects.map(read)), network.carry(rate, Number(values.seconds))]);
  const until = await Promise.all(subjects.map(read));
  for (const [n, { name, perSecond }] of subjects.entries()) {
    const seconds = (until[n]!.at - from[n]!.at) / 1000;
    const growth = COUNTERS.map((counter) => [counter, (until[n]![counter] - from[n]![counter]) / seconds] as const);
    perSecond.push(Object.fromEntries(growth) as Counters);
    const cells = growth.map(([, value]) => value.toFixed(1));
    console.log(`| ${rate} transactions/s, ${name} | ${cells.join(' | ')} | ${loadavg()[0]} |`);
  }
}

/** Uses the rates at which transactions became searchable, which are lower than the network's if the machine cannot keep up. */
async function warmCostOf({ follower, perSecond }: Subject): Promise<WarmCost> {
  const costIn = (counter: 'ftl' | 'cluster') =>
    linearCost(perSecond.map((one) => ({ rate: one.transactions, ms: one[counter] })));
  const bytes = (await follower.storeBytes()) / (await follower.countTraces());
  return { ftl: costIn('ftl'), cluster: costIn('cluster'), bytes };
}

const checkouts = checkoutsOf(values.before);
const clusters: string[] = [];
for (const _ of checkouts) {
  const node = await ElasticsearchNode.start({ optimising: true, heapMiB: 2048 });
  stack.defer(async () => node.stop());
  clusters.push(node.url);
}
const network = await startNetwork();
const subjects = [
  ...checkouts.map(([name, checkout], n) => follow(name, checkout, network, clusters[n])),
  follow('SQLite', checkouts.at(-1)![1], network),
];
await Promise.all(subjects.map(read));
await network.carry(rates[0]!, Number(values['warm-up']));
console.log(
  '| per second | summarised | FTL, ms | node, ms | its compilers, ms | refreshes | searches | load average |',
);
for (const rate of rates) {
  await measure(network, subjects, rate);
}

const costs = await Promise.all(subjects.map(warmCostOf));
console.log('\n| | FTL, fixed | FTL, each | node, fixed | node, each | disk, each |');
for (const [n, { ftl, cluster, bytes }] of costs.entries()) {
  const cells = [ftl, cluster].flatMap(({ fixedMs, ms }) => [`${fixedMs.toFixed(1)} ms/s`, milliseconds(ms)]);
  console.log(`| ${subjects[n]!.name} | ${cells.join(' | ')} | ${kilobytes(bytes)} |`);
}
if (values.before !== undefined) {
  const [before, own] = subjects as [Subject, Subject];
  const ratios = rates.map(
    (rate, n) => `${(own.perSecond[n]!.cluster / before.perSecond[n]!.cluster).toFixed(2)} at ${rate}/s`,
  );
  console.log(`\nRatio to before: node ${ratios.join(', ')}, disk ${(costs[1]!.bytes / costs[0]!.bytes).toFixed(2)}`);
}
const figures: SizingFigures = { sqlite: costs.at(-1)!, elasticsearch: costs.at(-2)! };
// At low rates FTL summarises more often, so the lower rate may cost more. A table from that would show transactions as free.
const isRising = [figures.sqlite.ftl, figures.elasticsearch.ftl, figures.elasticsearch.cluster].every(
  ({ ms }) => ms > 0,
);
console.log(
  isRising
    ? `\n${sizingTable(figures).join('\n')}`
    : '\nNo sizing table: the higher rate did not cost more. Choose higher rates.',
);
if (values.json) {
  console.log(JSON.stringify(figures));
}
