/**
 * What `ftl start` costs beside seven Go nodes, as a share of their CPU time and as a ratio to another checkout:
 *
 *     FABRIC_BIN=FOLDER node test/perf/fixedCost.ts [--before CHECKOUT] [--rate 20,2] [--overview] [--incidents] [--tape TRANSACTIONS]
 *                                                   [--warm-up 120] [--settle 45] [--seconds 60] [--json]
 *
 * All checkouts follow the same network at the same time, so that other load on the machine affects them equally. They read its logs,
 * blocks and operations services, and have a receiver of alerts. After the warm-up at the first rate, each rate is measured, and then the
 * idle network. Each later case begins `--settle` seconds before it is measured.
 *
 * `--overview` adds a process for each checkout whose overview is open in a browser. `--incidents` measures while a peer is down, and
 * after four faults have ended. `--tape` ends with a run of the load generator, which must be in FABRIC_BIN.
 */
import { loadavg } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { NODES } from '../interop/probedNetwork.ts';
import { checkoutsOf, SteadyNetwork } from './cost/steadyNetwork.ts';
import { startWatchers } from './cost/watchers.ts';
import { PEERS } from './faults/topology.ts';
import type { BesideFigures } from './headline/results.ts';
import { situationOf } from './headline/situations.ts';
import { percent } from './headline/units.ts';
import { treeCpuMs } from './processUse.ts';

/** The rate during and after the faults. A fault without calls would harm nobody. */
const FAULT_RATE = 2;

const { values } = parseArgs({
  options: {
    before: { type: 'string' },
    rate: { type: 'string', default: '2' },
    overview: { type: 'boolean', default: false },
    incidents: { type: 'boolean', default: false },
    tape: { type: 'string' },
    'warm-up': { type: 'string', default: '120' },
    // The default is longer than FTL keeps saving its read position after the last record.
    settle: { type: 'string', default: '45' },
    seconds: { type: 'string', default: '60' },
    json: { type: 'boolean', default: false },
  },
});
const wait = (option: 'warm-up' | 'settle' | 'seconds'): Promise<void> => delay(1000 * Number(values[option]));
const checkouts = checkoutsOf(values.before);

await using stack = new AsyncDisposableStack();
const steady = await SteadyNetwork.start(stack);
const { network } = steady;
const { processes } = network;
const watchers = await startWatchers(steady, checkouts, values.overview, stack);
const figures: BesideFigures[] = [];

/** Prints the CPU time per second that the nodes and the watchers use while `during` runs. */
async function measure(state: BesideFigures['state'], during: () => Promise<number | void>): Promise<void> {
  const nodes = (await Promise.all(NODES.map((host) => processes.pid(host)))).filter((pid) => pid !== null);
  const read = () => [nodes.reduce((sum, pid) => sum + treeCpuMs(pid), 0), ...watchers.map(({ cpuMs }) => cpuMs())];
  const [before, began] = [read(), performance.now()];
  const rate = (await during()) ?? steady.rate;
  const seconds = (performance.now() - began) / 1000;
  const [nodesMs = 0, ...ofWatchers] = read().map((ms, at) => (ms - before[at]!) / seconds);
  const uses = watchers.map(({ hasOverview, megabytes }, at) => ({
    hasOverview,
    ms: ofWatchers[at]!,
    megabytes: megabytes(),
  }));
  for (const [hasOverview, ofCheckouts] of Map.groupBy(uses, (use) => use.hasOverview)) {
    const [first, own] = [ofCheckouts[0]!, ofCheckouts.at(-1)!];
    const row = { rate, state, hasOverview, share: own.ms / nodesMs, nodesMs, megabytes: own.megabytes };
    const cells = ofCheckouts.map(
      ({ ms, megabytes }) => `${ms.toFixed(1)} ms, ${percent(ms / nodesMs)}, ${megabytes.toFixed()} MB`,
    );
    const ratios = `${(own.ms / first.ms).toFixed(2)}, ${(own.megabytes / first.megabytes).toFixed(2)}`;
    printRow([situationOf(row).en, `${nodesMs.toFixed(1)} ms`, ...cells, ratios, String(loadavg()[0])]);
    figures.push(row);
  }
}

function printRow(cells: readonly string[]): void {
  console.log(`| ${cells.join(' | ')} |`);
}

async function measureRate(state: BesideFigures['state'], rate: number, pause: 'warm-up' | 'settle'): Promise<void> {
  steady.rate = rate;
  await wait(pause);
  await measure(state, () => wait('seconds'));
}

/** Shows whether the case is what its name says. It asks only between two measurements, because the question costs CPU time. */
async function printIncidents(): Promise<void> {
  const counts = watchers.map(async ({ checkout, incidents }) => {
    const areOpen = await incidents();
    return `${checkout} ${areOpen.filter(Boolean).length} of ${areOpen.length}`;
  });
  console.log(`Open incidents: ${(await Promise.all(counts)).join(', ')}`);
}

async function measureIncidents(): Promise<void> {
  const [, killed, frozen] = PEERS as [string, string, string];
  await processes.kill(killed);
  await measureRate('open incident', FAULT_RATE, 'settle');
  await printIncidents();
  await processes.start(killed);

  await network.withDefect({ error: 'the price list is missing' }, () => wait('settle'));
  const leader = await network.leader();
  await processes.kill(leader);
  await wait('settle');
  await processes.start(leader);
  await processes.signal(frozen, 'SIGSTOP');
  await wait('settle');
  await processes.signal(frozen, 'SIGCONT');

  await measureRate('ended incidents', FAULT_RATE, 'warm-up');
  await measureRate('ended incidents', 0, 'settle');
  await printIncidents();
}

const names = checkouts.map(([name]) => name);
printRow(['CPU time per second', 'nodes', ...names, 'ratio of CPU time, of memory', 'load average']);
for (const [at, rate] of [...values.rate.split(',').map(Number), 0].entries()) {
  await measureRate('healthy', rate, at === 0 ? 'warm-up' : 'settle');
}
if (values.incidents) {
  await measureIncidents();
}
if (values.tape !== undefined) {
  const transactions = Number(values.tape);
  await steady.runTape(transactions);
  await measure('tape', () => steady.runTape(transactions));
}
if (values.json) {
  console.log(JSON.stringify(figures));
}
