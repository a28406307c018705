import { lateReport, runUntil } from './runner/deadline.ts';
import { planOf } from './runner/plan.ts';
import { runStages } from './runner/runStages.ts';
import { scratchFolder } from './runner/scratchFolder.ts';
import { summary } from './runner/summary.ts';

/**
 * `node test/run.ts quick|all [STAGE…] [ARGUMENT OF VITEST…]` runs the named stages, or else those of `npm test` or `npm run test:all`.
 * `node test/run.ts third [1|2|3]` runs the checks, the essential files, and a third of the other files of `all`, touched ones first.
 * `node test/run.ts third --seconds N` runs the essential and touched files, and starts other stages of the third only for N seconds.
 */
const plan = await planOf(process.argv.slice(2));
if ('error' in plan) {
  process.stderr.write(`${plan.error}\n`);
  process.exit(2);
}
const { stages, spare = { stages: [], deadline: 0 }, vitestArguments = [], heading = '', leftOut = '' } = plan;

// All suites share the stores that `fillOnce` imports.
using filled = scratchFolder();
process.env['TEST_FILLED'] = filled.path;

const print = (text: string): void => void process.stdout.write(text);
print(heading);
const required = await runStages(stages, vitestArguments, print);
const { finished: others, late } = await runUntil(spare, print);
const finished = [...required, ...others];
print(lateReport(late));
print(leftOut);
print(summary(finished, performance.now()));
process.exitCode = finished.some(({ failures }) => failures.length > 0) ? 1 : 0;
