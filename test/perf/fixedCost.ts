/**
 * What `ftl start` costs beside seven Go nodes that are idle or lightly loaded, as a share of their CPU time:
 *
 *     FABRIC_BIN=FOLDER node test/perf/fixedCost.ts [--before CHECKOUT] [--rate 2] [--seconds 120]
 *
 * All checkouts follow the logs and blocks of the same network at the same time, so that other load on the machine affects them equally.
 */
import { loadavg } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { NODES } from '../interop/probedNetwork.ts';
import { checkoutsOf, SteadyNetwork } from './cost/steadyNetwork.ts';
import { processUse, residentMb, totalOf } from './processUse.ts';

/** Longer than FTL keeps saving its read position after the last record. */
const SETTLE_SECONDS = 45;

const { values } = parseArgs({
  options: {
    before: { type: 'string' },
    rate: { type: 'string', default: '2' },
    seconds: { type: 'string', default: '120' },
  },
});
const seconds = Number(values.seconds);
const checkouts = checkoutsOf(values.before);

await using stack = new AsyncDisposableStack();
const steady = await SteadyNetwork.start(stack);
const { context, processes } = steady.network;
const ftls = await Promise.all(
  checkouts.map(([, folder]) => steady.follow(folder, ['--deliver', context.folder.deliver])),
);
const nodes = await Promise.all(NODES.map(async (host) => (await processes.pid(host))!));
const cpuMs = (pids: readonly number[]): number => pids.reduce((sum, pid) => sum + totalOf(processUse(pid)), 0);
const read = (): number[] => [nodes, ...ftls.map(({ pid }) => [pid])].map(cpuMs);

console.log(`| CPU time per second | nodes | ${checkouts.map(([name]) => name).join(' | ')} | load average |`);
for (const rate of [Number(values.rate), 0]) {
  steady.rate = rate;
  await delay(1000 * SETTLE_SECONDS);
  const before = read();
  await delay(1000 * seconds);
  const [ofNodes = 0, ...ofFtls] = read().map((ms, at) => (ms - before[at]!) / seconds);
  const cells = ofFtls.map(
    (ms, at) => `${ms.toFixed(1)} ms, ${Math.round((100 * ms) / ofNodes)} %, ${residentMb(ftls[at]!.pid).toFixed()} MB`,
  );
  console.log(`| ${rate} transactions/s | ${ofNodes.toFixed(1)} ms | ${cells.join(' | ')} | ${loadavg()[0]} |`);
}
