/**
 * The CPU time of imports and of the commands that read a store, against `ftl --version`: `node test/perf/commands.ts [FILE… BLOCK]`.
 * The files fill the store, and the block is imported alone. The default is a recording of 370 transactions, dense with faults.
 */
import { copyFileSync, globSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { median } from '#base/quantile.ts';
import { bundleCommands } from '../../build/bundleCommands.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { endedChildrenMs, treeCpuMs } from './processUse.ts';

const RUNS = 9;
const given = process.argv.slice(2).map((path) => resolve(path));
const block = given.pop() ?? vectorPath('fabric-incidents/blocks/trade_126.block');
const files =
  given.length > 0 ? given : globSync(vectorPath('fabric-incidents/{logs,blocks}/*')).filter((path) => path !== block);
await using stack = new AsyncDisposableStack();
const folder = stack.adopt(temporaryFolder(), ({ remove }) => remove());

async function run(store: string | null, ...args: string[]) {
  const before = endedChildrenMs();
  const flags = store === null ? [] : ['--store', `sqlite:${store}.db`];
  const { stdout, stderr } = await runFtl([...args, ...flags], { cwd: folder.path });
  if (stdout === '') {
    throw new Error(stderr);
  }
  return { stdout, ms: endedChildrenMs() - before };
}

function copyOfFilled(store: string): string {
  copyFileSync(join(folder.path, 'filled.db'), join(folder.path, `${store}.db`));
  return store;
}

// As `npm ci` does. The baseline is not bundled, so it still costs what it did in earlier releases.
await bundleCommands();
// The first import fills the cache of compiled code.
await run('first', 'import', block);
const { ms: importMs } = await run('filled', 'import', ...files);
const { txId } = JSON.parse((await run('filled', 'traces', '--json', '--limit', '1')).stdout) as { txId: string };

writeFileSync(join(folder.path, 'peer.log'), '');
const service = stack.adopt(
  spawnServing(['start', '--store', `sqlite:${copyOfFilled('live')}.db`, '--logs', 'peer.log'], { cwd: folder.path }),
  async ({ end }) => void (await end()),
);
await service.url;
while (!(await run('live', 'status', '--json')).stdout.includes('"about":"now"')) {
  await sleep(500);
}

/** Includes the CPU time that the service uses meanwhile, so that work which only moves there is not counted as saved. */
async function runBeside(command: string) {
  const before = treeCpuMs(service.pid);
  const { ms } = await run('live', command);
  return { ms: ms + treeCpuMs(service.pid) - before };
}

const cases = Object.entries<(round: number) => Promise<{ ms: number }>>({
  '--version': () => run(null, '--version'),
  trace: () => run('filled', 'trace', txId),
  status: () => run('filled', 'status'),
  incidents: () => run('filled', 'incidents'),
  'status beside ftl start': () => runBeside('status'),
  'incidents beside ftl start': () => runBeside('incidents'),
  'import of one block into a new store': (round) => run(`new${round}`, 'import', block),
  'import of one block into the filled store': (round) => run(copyOfFilled(`filled${round}`), 'import', block),
}).map(([name, measure]) => ({ name, measure, all: [] as number[] }));
// The commands take turns, so that a drift of the machine affects all alike.
for (let round = 0; round < RUNS; round++) {
  for (const { measure, all } of cases) {
    all.push((await measure(round)).ms);
  }
}
const baseline = median(cases[0]!.all)!;
for (const { name, all } of [...cases, { name: 'import of the files, one run', all: [importMs] }]) {
  console.log(`ftl ${name}: ${median(all)} ms of CPU, ${(median(all)! / baseline).toFixed(1)} ×`);
}
console.log(`load average: ${loadavg()[0]!.toFixed(1)}`);
