/**
 * Whether keeping ended incidents changes any answer, and what it saves:
 *
 *     node test/perf/keptIncidents.ts [RECORDING…] [--view MSP_ID] [--overlaps 20] [--step 2]
 *
 * Replays recordings of faults.ts and generated overlapping faults. At every step, the answer of the reader is compared with a derivation
 * from all evidence. Exits with 1 if any answer differs.
 */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { recordsIn } from '#test/kit/overlaps/score.ts';
import { simulateOverlap } from '#test/kit/overlaps/simulation.ts';
import { besideFullDerivation } from './faults/score/besideFullDerivation.ts';
import { diagnose, type Imported } from './faults/score/diagnose.ts';
import { type Expected, readJson } from './faults/recording.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    view: { type: 'string' },
    overlaps: { type: 'string', default: '0' },
    step: { type: 'string', default: '2' },
  },
});

async function compare(name: string, recording: Pick<Imported, 'records' | 'metrics'>, since: number): Promise<void> {
  const sums = { steps: 0, kept: 0, different: 0, cpuMs: 0, fullCpuMs: 0 };
  const times = { since, from: since, to: Infinity, stepMs: 1000 * Number(values.step) };
  for await (const { at, isSame, isKept, cpuMs, fullCpuMs } of besideFullDerivation(recording, times)) {
    sums.steps++;
    if (isKept) {
      sums.kept++;
      sums.cpuMs += cpuMs;
      sums.fullCpuMs += fullCpuMs;
    }
    if (!isSame && sums.different++ === 0) {
      console.log(`${name}: the answers differ at ${new Date(at).toISOString()}`);
      process.exitCode = 1;
    }
  }
  const each = (ms: number) => (sums.kept === 0 ? '' : `${(ms / sums.kept).toFixed(1)} ms`);
  console.log(
    `| ${[name, sums.steps, sums.different, sums.kept, each(sums.cpuMs), each(sums.fullCpuMs)].join(' | ')} |`,
  );
}

console.log('| recording | steps | different | kept | CPU time of a kept step | with all evidence |');
for (const folder of positionals) {
  const { nodes, loadFrom } = readJson(folder, 'expected.json') as Partial<Expected>;
  if (nodes === undefined || loadFrom === undefined) {
    throw new Error(`${folder} is not a recording of faults.ts, because its expected.json lacks nodes or loadFrom`);
  }
  const logs = nodes.filter(({ mspId }) => mspId === (values.view ?? mspId)).map(({ log }) => log);
  const others = globSync(['blocks{,.tar.gz}', ...(values.view ? [] : ['metrics.om.gz'])], { cwd: folder });
  await compare(folder, await diagnose([...logs, ...others].map((path) => join(folder, path))), Date.parse(loadFrom));
}
for (let seed = 1; seed <= Number(values.overlaps); seed++) {
  const records = recordsIn(simulateOverlap(seed), 'all');
  const since = records.reduce((first, { record }) => Math.min(first, Date.parse(record['@timestamp'])), Infinity);
  await compare(`seed ${seed}`, { records: [...records], metrics: [] }, since);
}
