/**
 * What the start of the service and of each reading command and the first load of the page cost, in this checkout and in others:
 *
 *     node test/perf/start.ts [--runs 7] [--service-only] CHECKOUT…
 *
 * Each checkout needs `npm ci` and `npm run build:web`. It imports the same small recording, so that the start is most of the work. The
 * figures are medians of CPU time. The checkouts take turns, so that a drift of the machine affects all alike.
 */
import { globSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { bundledRecording } from '#app/bundledRecording.ts';
import { median } from '#base/quantile.ts';
import { bundleCommands } from '../../build/bundleCommands.ts';
import { openChromium } from '../browser/chromium.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { endedChildrenMs, treeCpuMs, treeResidentMb } from './processUse.ts';
import { untilShown } from './untilShown.ts';

declare const performance: { getEntriesByType(type: string): { readonly encodedBodySize: number }[] };

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '7' }, 'service-only': { type: 'boolean' } },
});
await using stack = new AsyncDisposableStack();
const checkouts = [...positionals.map((path) => resolve(path)), fileURLToPath(new URL('../..', import.meta.url))].map(
  (path) => ({ path, command: join(path, 'bin/ftl.js'), cwd: stack.use(temporaryFolder()).path }),
);
type Checkout = (typeof checkouts)[number];

async function run(checkout: Checkout, ...args: string[]) {
  const before = endedChildrenMs();
  const { stdout, stderr } = await runFtl(args, checkout);
  if (stdout === '' && stderr.startsWith('ftl:')) {
    throw new Error(stderr);
  }
  return { stdout, ms: endedChildrenMs() - before };
}

/** Prints a row for each figure that `measure` returns. The first round only fills the caches. */
async function compare(names: readonly string[], measure: (checkout: Checkout) => Promise<readonly number[]>) {
  const rounds = new Map(checkouts.map((checkout) => [checkout, [] as (readonly number[])[]]));
  for (let round = 0; round <= Number(values.runs); round++) {
    for (const [checkout, all] of rounds) {
      all.push(await measure(checkout));
    }
  }
  for (const [n, name] of names.entries()) {
    const medians = Array.from(rounds.values(), (all) => median(all.slice(1).map((figures) => figures[n]!))!);
    const ratio = medians.at(-1)! / medians[0]!;
    console.log(`| ${name} | ${medians.map((one) => one.toFixed(0)).join(' | ')} | ${ratio.toFixed(2)} |`);
  }
}

// As `npm ci` does.
await bundleCommands();
for (const checkout of checkouts) {
  writeFileSync(join(checkout.cwd, 'peer.log'), '');
  await run(checkout, 'import', ...globSync(join(bundledRecording()!, '{logs,blocks}/*')), '--contents', '*');
}
const { stdout: first } = await run(
  checkouts[0]!,
  'traces',
  '--json',
  '--chaincode',
  'basic',
  '--state',
  'valid',
  '--limit',
  '1',
);
const { txId } = JSON.parse(first) as { txId: string };

console.log(`| | ${checkouts.map(({ path }) => path).join(' | ')} | last ÷ first |`);
console.log(`| --- |${' ---: |'.repeat(checkouts.length + 1)}`);
await compare(['ftl start until it has answered a lookup, ms', 'its resident memory then, MB'], async (checkout) => {
  const ftl = spawnServing(['start', '--logs', 'peer.log'], checkout);
  try {
    const response = await fetch(`${await ftl.url}/api/v1/traces/${txId}`);
    const text = await response.text();
    if (!response.ok) {
      throw new Error(text);
    }
    return [treeCpuMs(ftl.pid), treeResidentMb(ftl.pid)];
  } finally {
    await ftl.end();
  }
});
if (values['service-only'] === true) {
  await stack.disposeAsync();
  process.exit();
}
for (const args of [
  ['status'],
  ['inbox'],
  ['incidents'],
  ['trace', txId],
  ['traces'],
  ['key', 'basic', 'item22'],
  ['state', 'basic'],
  ['events'],
  ['assets'],
  ['purges'],
  ['explain', 'MVCC_READ_CONFLICT'],
]) {
  await compare([`ftl ${args[0]}, ms`], async (checkout) => [(await run(checkout, ...args)).ms]);
}

const servers = new Map(
  checkouts.map((checkout) => [
    checkout,
    stack.adopt(spawnServing(['serve'], checkout), async ({ end }) => void (await end())),
  ]),
);
const browser = stack.adopt(await openChromium(), (one) => one.close());
await compare(
  ['the overview in a new browser, ms of its main thread', 'its files and answers, kB'],
  async (checkout) => {
    await using context = await browser.newContext();
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    await page.goto(await servers.get(checkout)!.url, { waitUntil: 'commit' });
    await untilShown(page, 'main canvas');
    const { metrics } = await session.send('Performance.getMetrics');
    const bytes = await page.evaluate(() =>
      performance.getEntriesByType('resource').reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0),
    );
    return [metrics.find(({ name }) => name === 'TaskDuration')!.value * 1000, bytes / 1000];
  },
);
console.log(`\nLoad average: ${loadavg()[0]!.toFixed(1)}`);
