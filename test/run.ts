import { runStages } from './runner/runStages.ts';
import { scratchFolder } from './runner/scratchFolder.ts';
import { CHECKS, type Stage, suiteStage } from './runner/stages.ts';
import { OTHER_SUITES, QUICK_SUITES } from './runner/suites.ts';
import { summary } from './runner/summary.ts';

/** `node test/run.ts quick|all [STAGE…] [ARGUMENT OF VITEST…]`: runs the named stages, or else those of `npm test` or `npm run test:all`. */
const quick = QUICK_SUITES.map(suiteStage);
const others = [...CHECKS, ...OTHER_SUITES.map(suiteStage)];
const known = new Map([...quick, ...others].map((stage) => [stage.name, stage]));

const [group, ...rest] = process.argv.slice(2);
const named: Stage[] = [];
while (known.has(rest[0] ?? '')) {
  named.push(known.get(rest.shift()!)!);
}
if (named.length === 0 && rest.length > 0) {
  process.stderr.write(`${rest[0]} is not a suite. Choose from: ${[...known.keys()].join(', ')}\n`);
  process.exit(2);
}

// All suites share the stores that `fillOnce` imports.
using filled = scratchFolder();
process.env['TEST_FILLED'] = filled.path;

const print = (text: string): void => void process.stdout.write(text);
const finished = await runStages(named.length > 0 ? named : group === 'all' ? others : quick, rest, print);
print(summary(finished, performance.now()));
process.exitCode = finished.some(({ failures }) => failures.length > 0) ? 1 : 0;
