/**
 * Finds the mutants of decision-making code that no unit test detects: `npm run test:mutations -- [--count 300] [--seed 1] [--room
 * node/commit] [--only ID,ID] [--jobs 1]`. Each mutant is applied in a copy of the checkout. The tests of its room (folder) that import the
 * file then run, nearest first. Survivors are listed, and equivalent mutants are listed with their reason (equivalent.ts). Stryker would do
 * most of this, but it does not mutate numbers and cannot read a TypeScript 7 configuration. With `--deliberate`, the mutants come from
 * deliberate.ts, and the run fails if one survives.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { elasticsearchPlace } from '../kit/elasticsearch/elasticsearchDistribution.ts';
import { deliberateMutants } from './deliberate.ts';
import { EQUIVALENT } from './equivalent.ts';
import { chosen, type Mutant, mutantsOf } from './mutants.ts';
import { ROOMS, TestsOf } from './testsOf.ts';

/** How many of the nearest test files run first, because they detect most mutants. */
const NEAREST = 4;
const LIMIT_MS = 10 * 60_000;

/** The tests of the Elasticsearch store need a real cluster. */
const withoutElasticsearch = 'notThere' in elasticsearchPlace();
const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '300' },
    seed: { type: 'string', default: '1' },
    room: {
      type: 'string',
      multiple: true,
      default: ROOMS.filter((room) => !(withoutElasticsearch && room.endsWith('/elasticsearch'))),
    },
    deliberate: { type: 'boolean', default: false },
    only: { type: 'string' },
    jobs: { type: 'string', default: '1' },
  },
});

const root = fileURLToPath(new URL('../..', import.meta.url));
const listed = spawnSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: root,
  encoding: 'utf8',
});
const files = listed.stdout.split('\n').filter((file) => file !== '');
const code = files.filter((file) => file.endsWith('.ts'));
const tests = new TestsOf(root, code);

/** These files of the diagnosis hold wording and layout instead of rules. */
const WORDING = /^diagnosis\/(?:causes\/subjects\/|report\/|metricPanels|.*[tT]exts\.ts$)/;
const isProduct = (file: string): boolean => !file.endsWith('.test.ts') && !WORDING.test(file);
const ids = values.only?.split(',');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const all = values.deliberate
  ? deliberateMutants(read)
  : code
      .filter((file) => isProduct(file) && values.room.some((room) => file.startsWith(`${room}/`)))
      .flatMap((file) => mutantsOf(file, read(file)));
const mutants =
  ids === undefined ? chosen(all, Number(values.count), values.seed) : all.filter(({ id }) => ids.includes(id));

interface Report {
  readonly testResults: readonly {
    readonly name: string;
    readonly message: string;
    readonly assertionResults: readonly { readonly status: string }[];
  }[];
}

/** Returns the file whose test failed, or that could not be loaded. Files that never ran are also marked as failed, but have no message. */
const failedIn = ({ testResults }: Report): string | undefined =>
  testResults.find(
    ({ message, assertionResults }) => message !== '' || assertionResults.some(({ status }) => status === 'failed'),
  )?.name;

/** A copy of the checkout in which one mutant at a time is applied. */
class Place {
  readonly root = mkdtempSync(join(tmpdir(), 'ftl-mutations-'));
  #tests: ChildProcess | null = null;
  /** The test files that fail even without a mutant. */
  readonly #failing = new Set<string>();
  readonly #sound = new Set<string>();

  constructor() {
    for (const file of files) {
      cpSync(join(root, file), join(this.root, file), { recursive: true, verbatimSymlinks: true });
    }
    symlinkSync(join(root, 'node_modules'), join(this.root, 'node_modules'));
    mkdirSync(join(this.root, 'temporary'));
  }

  /** Returns the test file that detects the mutant, or undefined. */
  async try({ file, start, end, replacement, test: only }: Mutant): Promise<string | undefined> {
    const path = join(this.root, file);
    const source = readFileSync(path, 'utf8');
    const related = only === undefined ? tests.of(file) : [only];
    // Vitest chooses its own order within a run, so the nearest file gets a run of its own.
    for (const some of [related.slice(0, 1), related.slice(1, NEAREST), related.slice(NEAREST)]) {
      for (;;) {
        const left = some.filter((test) => !this.#failing.has(test));
        if (left.length === 0) {
          break;
        }
        writeFileSync(path, source.slice(0, start) + replacement + source.slice(end));
        const failed = await this.#failed(left).finally(() => writeFileSync(path, source));
        if (failed === undefined) {
          break;
        }
        if (failed === HANGS || this.#sound.has(failed)) {
          return failed;
        }
        if ((await this.#failed([failed])) === undefined) {
          this.#sound.add(failed);
          return failed;
        }
        this.#failing.add(failed);
        process.stdout.write(`left out, since it fails without a mistake: ${failed}\n`);
      }
    }
    return undefined;
  }

  #failed(some: readonly string[]): Promise<string | undefined> {
    const output = join(this.root, 'mutation-report.json');
    rmSync(output, { force: true });
    const needsCluster = some.some((file) => file.startsWith('test/elasticsearch/'));
    const projects = ['unit', 'heavy', 'slow', ...(needsCluster ? ['elasticsearch'] : [])];
    const args = [
      'run',
      ...projects.flatMap((name) => ['--project', name]),
      '--bail',
      '1',
      '--maxWorkers',
      '1',
      // A timeout on a busy machine must not count as detecting the mutant.
      '--testTimeout',
      '30000',
      '--reporter',
      'json',
      '--outputFile',
      output,
    ];
    const child = spawn(process.execPath, [join(root, 'node_modules/vitest/vitest.mjs'), ...args, ...some], {
      cwd: this.root,
      env: {
        ...process.env,
        // Keep temporary files inside the copy, because tests that are cut off leave their files behind.
        TMPDIR: join(this.root, 'temporary'),
        // Without this cache, each run spends most of its time on stripping types. Node notices when a file has changed.
        NODE_COMPILE_CACHE: join(this.root, '.cache/compiled'),
      },
      stdio: 'ignore',
      detached: true,
    });
    this.#tests = child;
    let isLate = false;
    const limit = setTimeout(() => {
      isLate = true;
      this.#end();
    }, LIMIT_MS);
    return new Promise((resolve) => {
      child.once('exit', (status) => {
        this.#tests = null;
        clearTimeout(limit);
        if (isLate) {
          resolve(HANGS);
        } else if (status === 0) {
          resolve(undefined);
        } else {
          const name = failedIn(JSON.parse(readFileSync(output, 'utf8')) as Report);
          resolve(name === undefined ? HANGS : name.slice(this.root.length + 1));
        }
      });
    });
  }

  /** Kills the test run with all its workers, because a mutant may send them into an endless loop. */
  #end(): void {
    if (this.#tests?.pid !== undefined) {
      process.kill(-this.#tests.pid, 'SIGKILL');
    }
  }

  remove(): void {
    this.#end();
    rmSync(this.root, { recursive: true, force: true });
  }
}

const HANGS = 'the tests do not end';
const survivors: Mutant[] = [];
const queue = [...mutants];
const places: Place[] = [];
let tried = 0;

async function work(): Promise<void> {
  const place = new Place();
  places.push(place);
  try {
    for (let mutant = queue.shift(); mutant !== undefined; mutant = queue.shift()) {
      const by = EQUIVALENT[mutant.id] === undefined ? await place.try(mutant) : undefined;
      tried++;
      if (by === undefined) {
        survivors.push(mutant);
      }
      const result = by === undefined ? 'SURVIVES' : `noticed by ${by}`;
      process.stdout.write(
        `${tried}/${mutants.length} ${mutant.id} ${mutant.file}:${mutant.line} ${mutant.shown}\n    ${result}\n`,
      );
    }
  } finally {
    place.remove();
  }
}

function report(): void {
  const unnoticed = survivors.filter(({ id }) => EQUIVALENT[id] === undefined);
  process.stdout.write(
    `\n${tried - survivors.length} of ${tried} noticed; ${survivors.length - unnoticed.length} change nothing\n`,
  );
  for (const { id, file, line, shown } of unnoticed) {
    process.stdout.write(`${id} ${file}:${line} ${shown}\n`);
  }
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) {
  process.once(signal, () => {
    for (const place of places) {
      place.remove();
    }
    report();
    process.exit(1);
  });
}
process.stdout.write(`${mutants.length} of ${all.length} mistakes, seed ${values.seed}\n`);
await Promise.all(Array.from({ length: Number(values.jobs) }, work));
report();
if (values.deliberate && survivors.length > 0) {
  process.exitCode = 1;
}
