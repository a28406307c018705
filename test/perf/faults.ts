// Applies generated faults to a real network, and scores FTL against what its clients saw. See docs/internals/fault-benchmark.md.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { findProgram } from '../kit/processes/program.ts';
import { Draw } from './faults/draw.ts';
import { KINDS, planFaults, planHealthy, planInOrder, productionKinds, scenarioOf } from './faults/plan.ts';
import { partsOf } from './faults/production/episodes.ts';
import { isIsolated } from './faults/production/hosts.ts';
import { recordIsolated } from './faults/production/recordIsolated.ts';

const USAGE = `node test/perf/faults.ts record NEW_FOLDER [--seed N] [--count N] [--kinds KIND,…] [--healthy MINUTES]
node test/perf/faults.ts record NEW_FOLDER --production etcdraft|bft [--seed N] [--pause SECONDS] [--kinds KIND,KIND+OVERLAPPING_KIND,…]
                                [--watch NAME=CHECKOUT,…]
node test/perf/faults.ts truth FOLDER…
node test/perf/faults.ts score FOLDER… [--views Org1MSP,all,sent] [--kinds KIND,…] [--replay SECONDS] [--pages] [--without all|CHECK,…] [--verbose]`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string' },
    kinds: { type: 'string' },
    healthy: { type: 'string' },
    production: { type: 'string' },
    pause: { type: 'string' },
    watch: { type: 'string' },
    views: { type: 'string' },
    replay: { type: 'string' },
    without: { type: 'string' },
    pages: { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
  },
});
const [command, ...folders] = positionals;
const [folder] = folders;

function integer(name: 'seed' | 'count' | 'healthy' | 'pause' | 'replay'): number | null {
  const text = values[name];
  if (text !== undefined && !/^[1-9]\d*$/.test(text)) {
    throw new Error(`--${name} must be a positive integer`);
  }
  return text === undefined ? null : Number(text);
}

function checkoutsToWatch(): Map<string, string> {
  const entries = values.watch?.split(',') ?? [];
  const checkouts = new Map<string, string>();
  for (const entry of entries) {
    const [, name, path] = /^([\w-]+)=(.+)$/.exec(entry) ?? [];
    if (name === undefined || path === undefined || checkouts.has(name) || !existsSync(join(path, 'bin/ftl.js'))) {
      throw new Error(
        `--watch takes NAME=CHECKOUT, with a new name and a folder that has bin/ftl.js, but got ${entry}`,
      );
    }
    checkouts.set(name, resolve(path));
  }
  return checkouts;
}

function isAvailable(kind: string): boolean {
  const { program } = scenarioOf(kind);
  const isMissing = program !== undefined && findProgram(program) === null;
  if (isMissing) {
    console.log(`${kind} is left out, because ${program} is not on PATH`);
  }
  return !isMissing;
}

const { production } = values;
const isNewRecording = command === 'record' && folder !== undefined && !existsSync(folder);

if (isNewRecording && (production === 'etcdraft' || production === 'bft')) {
  const [seed, kinds] = [integer('seed') as number, values.kinds?.split(',') ?? productionKinds(production)];
  if (!process.env['FABRIC_BIN'] || kinds.flatMap(partsOf).some((kind) => scenarioOf(kind).consensus === undefined)) {
    throw new Error('--production needs FABRIC_BIN, and takes only the kinds of test/perf/faults/production');
  }
  const [pauseSeconds, checkouts] = [integer('pause'), checkoutsToWatch()];
  if (isIsolated()) {
    const { record } = await import('./faults/recorder.ts');
    const { writeTruth } = await import('./faults/truth.ts');
    process.stdin.on('end', () => process.exit(1)).resume();
    await record(folder, seed, planInOrder(new Draw(seed), kinds, (pauseSeconds ?? 0) * 1000), production, checkouts);
    writeTruth(folder);
    process.exit();
  }
  const pause = pauseSeconds === null ? [] : ['--pause', String(pauseSeconds)];
  const watch = values.watch === undefined ? [] : ['--watch', values.watch];
  await recordIsolated(folder, kinds, ['--production', production, '--seed', values.seed, ...pause, ...watch]);
} else if (isNewRecording && production === undefined && values.watch === undefined) {
  const { record } = await import('./faults/recorder.ts');
  const { writeTruth } = await import('./faults/truth.ts');
  const [seed, minutes] = [integer('seed') as number, integer('healthy')];
  const kinds = (values.kinds?.split(',') ?? KINDS).filter(isAvailable);
  const draw = new Draw(seed);
  await record(
    folder,
    seed,
    minutes === null ? planFaults(draw, kinds, integer('count') ?? kinds.length) : planHealthy(draw, minutes),
    null,
  );
  writeTruth(folder);
} else if (command === 'truth' && folder !== undefined) {
  const { writeTruth } = await import('./faults/truth.ts');
  folders.forEach((one) => writeTruth(one));
} else if (command === 'score' && folder !== undefined) {
  const { printScores } = await import('./faults/score/printScores.ts');
  await printScores(folders, {
    views: values.views?.split(',') ?? null,
    replaySeconds: integer('replay'),
    without: values.without?.split(',') ?? [],
    kinds: values.kinds?.split(',') ?? null,
    pages: values.pages,
    verbose: values.verbose,
  });
} else {
  console.error(USAGE);
  process.exitCode = 2;
}
