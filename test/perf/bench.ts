/**
 * Runs the headline benchmarks one after the other (Linux): `npm run bench -- [PART…] [--quick]`. Without a name it runs all parts.
 *
 * It saves each part's result in headline/results.json, and writes the figures of the manual and the READMEs from that file. `--quick` only
 * shows that the parts work: it prints tiny runs, and writes nothing.
 */
import { writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { textTable } from '#app/cli/terminal/textTable.ts';
import { startablePlace } from '../kit/elasticsearch/elasticsearchDistribution.ts';
import { busyShare, currentCommit } from './headline/conditions.ts';
import { HEADLINE_PAGES } from './headline/pages.ts';
import { PART_NAMES, PARTS } from './headline/parts.ts';
import { type PartName, readResults, type Results, saveResults } from './headline/results.ts';
import { headlineTable } from './headline/table.ts';
import { interruption, MACHINE, outputOf, rounded } from './isolatedRun.ts';

/** A machine counts as idle while other programs use at most this share of its CPU time. */
const MAX_IDLE_SHARE = 0.1;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { quick: { type: 'boolean', default: false } },
});
const unknown = positionals.find((name) => !Object.hasOwn(PARTS, name));
if (unknown !== undefined) {
  console.error(`There is no part ${unknown}. Choose from: ${PART_NAMES.join(', ')}`);
  process.exit(2);
}
if (process.platform !== 'linux') {
  console.error('The benchmarks need Linux, because they read CPU times from /proc');
  process.exit(2);
}
// All figures must come from this machine, so the benchmark starts its own Elasticsearch.
delete process.env['ELASTICSEARCH_URL'];

const names = positionals.length === 0 ? PART_NAMES : (positionals as PartName[]);
const interrupted = interruption();
// The load average is read only once, because each part raises it for minutes.
const [commit, load, began] = [currentCommit(), Number(loadavg()[0]!.toFixed(1)), performance.now()];
const secondsSince = (start: number): number => Math.round((performance.now() - start) / 1000);
const warnings: string[] = [];

function warn(message: string): void {
  warnings.push(message);
  console.error(message);
}

function commandOf(name: PartName): string {
  const { command, full, quick } = PARTS[name];
  return `${command} ${values.quick ? quick : full}`;
}

async function runPart(name: PartName): Promise<void> {
  const busy = await busyShare();
  if (busy > MAX_IDLE_SHARE) {
    warn(`The machine was not idle before ${name}: other programs used ${Math.round(100 * busy)} % of its CPU time`);
  }
  const [command, started] = [commandOf(name), performance.now()];
  const output = await outputOf(`${command} --json`, interrupted);
  if (output === null) {
    warn(`${name} ${interrupted.aborted ? 'was interrupted' : 'failed'}. Its saved result is unchanged`);
    process.exitCode = 1;
    return;
  }
  const date = new Date().toISOString().slice(0, 10);
  // The scripts print their figures as the last line, after their tables.
  const figures: unknown = JSON.parse(output.trimEnd().split('\n').at(-1)!, rounded);
  const conditions = { machine: MACHINE, commit, date, load, busy: Number(busy.toFixed(2)) };
  const results = { ...readResults(), [name]: { method: `\`${command}\``, conditions, figures } } as Results;
  console.log(`${textTable(headlineTable(results, [name]))}\n${name} took ${secondsSince(started)} s`);
  if (!values.quick) {
    saveResults(results);
    for (const [path, make] of Object.entries(HEADLINE_PAGES)) {
      writeFileSync(new URL(`../../${path}`, import.meta.url), make());
    }
  }
}

console.error(`${MACHINE}, commit ${commit ?? 'unknown'}, load average ${load}`);
for (const [at, name] of names.entries()) {
  console.error(`\n== ${at + 1} of ${names.length}: ${name}, ${PARTS[name].question}`);
  if (PARTS[name].needsGo && !process.env['FABRIC_BIN']) {
    warn(`Skipped ${name}: set FABRIC_BIN to the folder of Go Fabric's programs`);
  } else if (PARTS[name].needsElasticsearch && 'notThere' in startablePlace()) {
    warn(`Skipped ${name}: Elasticsearch needs a JDK and Maven`);
  } else {
    await runPart(name);
  }
  if (interrupted.aborted) {
    process.exit(130);
  }
}
console.error(['', `Finished after ${secondsSince(began)} s`, ...warnings].join('\n'));
