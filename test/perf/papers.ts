/**
 * Repeats the experiments of the Fabric and FastFabric papers: `node test/perf/papers.ts [NAME…] [--quick]`. Without a name it runs all.
 *
 * It stores each result in papers/results/, and writes the tables and charts of docs/nodes/experiments.md from them. `--quick` only shows
 * that the experiments work: it prints tiny runs, and writes nothing.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { textTable } from '#app/cli/terminal/textTable.ts';
import { interruption, MACHINE, outputOf, rounded } from './isolatedRun.ts';
import { EXPERIMENTS } from './papers/experiments.ts';
import { experimentFiles, PAGE, type Result, resultFile } from './papers/page.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { quick: { type: 'boolean', default: false } },
});
const unknown = positionals.find((name) => !Object.hasOwn(EXPERIMENTS, name));
if (unknown !== undefined) {
  console.error(`There is no experiment ${unknown}. Choose from: ${Object.keys(EXPERIMENTS).join(', ')}`);
  process.exit(2);
}

const interrupted = interruption();

for (const name of positionals.length === 0 ? Object.keys(EXPERIMENTS) : positionals) {
  const { command, full, quick, section } = EXPERIMENTS[name]!;
  const started = performance.now();
  console.error(`== ${name}`);
  const scale = values.quick ? quick : full;
  const output = await outputOf(`${command} ${scale}`, interrupted);
  if (output === null || interrupted.aborted) {
    console.error(`${name} ${interrupted.aborted ? 'was interrupted' : 'failed'}. Its stored result is unchanged`);
    process.exit(interrupted.aborted ? 130 : 1);
  }
  const result: Result = { machine: MACHINE, scale, rows: JSON.parse(output, rounded) };
  const { tables } = section(result.rows as never);
  console.log(`\n${tables.map(textTable).join('\n')}`);
  if (!values.quick) {
    writeFileSync(resultFile(name), `${JSON.stringify(result, null, 2)}\n`);
    for (const [path, make] of Object.entries(experimentFiles())) {
      writeFileSync(new URL(`../../${path}`, import.meta.url), make());
    }
  }
  console.error(`${name} took ${Math.round((performance.now() - started) / 1000)} s`);
}
if (!values.quick) {
  console.error(`Wrote the tables and charts of ${PAGE}. Check that its text is still true of them`);
}
