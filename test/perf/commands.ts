/** The CPU time of an import and of the commands that read its store, against `ftl --version`: `node test/perf/commands.ts FILE…`. */
import { resolve } from 'node:path';
import { median } from '#base/quantile.ts';
import { bundleCommands } from '../../build/bundleCommands.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { endedChildrenMs } from './processUse.ts';

const RUNS = 15;
const files = process.argv.slice(2).map((path) => resolve(path));
using stack = new DisposableStack();
const folder = stack.adopt(temporaryFolder(), ({ remove }) => remove());

async function run(...args: string[]) {
  const before = endedChildrenMs();
  const { stdout, stderr } = await runFtl(args, { cwd: folder.path });
  if (stdout === '') {
    throw new Error(stderr);
  }
  return { stdout, ms: endedChildrenMs() - before };
}

// As `npm ci` does. The baseline is not bundled, so it still costs what it did in earlier releases.
await bundleCommands(new URL('../../app/cli/main.ts', import.meta.url));
// The first import also fills the cache of compiled code.
await run('import', ...files);
const imports: number[] = [];
const { txId } = JSON.parse((await run('traces', '--json', '--limit', '1')).stdout) as { txId: string };

const commands = [['--version'], ['trace', txId], ['status'], ['incidents']].map((args) => ({
  args,
  all: [] as number[],
}));
// The commands take turns, so that a drift of the machine affects all alike.
for (let round = 0; round < RUNS; round++) {
  for (const { args, all } of commands) {
    all.push((await run(...args)).ms);
  }
  if (round % 5 === 0) {
    imports.push((await run('import', ...files, '--store', `sqlite:${round}.db`)).ms);
  }
}
const baseline = median(commands[0]!.all)!;
for (const { args, all } of [...commands, { args: ['import'], all: imports }]) {
  console.log(`ftl ${args[0]}: ${median(all)} ms of CPU, ${(median(all)! / baseline).toFixed(1)} ×`);
}
