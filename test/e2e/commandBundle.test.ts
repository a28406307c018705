import {
  appendFileSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { bundledRecording } from '#app/bundledRecording.ts';
import { isCurrent } from '#bin/commandBundle.js';
import { OPERATIONS } from '#server/operations.ts';
import { bundleCommands } from '../../build/bundleCommands.ts';
import { BACKEND_FOLDERS } from '../../build/lint/architecture.ts';
import { ownLines } from '../kit/collector/collectorRig.ts';
import { grpcReceiver } from '../kit/opentelemetry/otlpReceiver.ts';
import { type Finished, runFtl, type RunOptions } from '../kit/processes/ftlProcess.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const CHECKOUT = join(import.meta.dirname, '../..');
const MARK = 'This is the bundle.\n';
const BLOCKS = join(bundledRecording()!, 'blocks');
const FILES = [join(bundledRecording()!, 'logs/orderer1.log.gz'), BLOCKS];
const LIST = '.cache/bundle/service/sources.json';
const folder = temporaryFolder();
afterAll(folder.remove);

const copy = join(folder.path, 'a checkout #1');
const inCopy = (path: string) => join(copy, path);
const BUNDLED = { cwd: folder.path, command: inCopy('bin/ftl.js') };
/** A preloaded module switches the bundle off. */
const FROM_SOURCES = { ...BUNDLED, environment: { NODE_OPTIONS: '--import=node:os' } };

const defectOf = (name: string, statement: string) =>
  `\nif (process.env.DEFECT === '${name}') {\n  const planted = (): never => {\n    throw new RangeError('planted');\n  };\n  ${statement}\n}\n`;

/** The copy starts its threads without waiting for a heavy load, and has defects that the variable DEFECT selects. */
const ADDITIONS = {
  'app/threads/loadMeter.ts': "LoadMeter.prototype.sample = () => 'high';",
  'server/http/limits.ts': 'Object.assign(LIMITS, { longReadMs: 0 });',
  'app/log/logger.ts':
    defectOf('crash', 'planted();') +
    defectOf('log', "try { planted(); } catch (err) { createLogger('info').error({ err }, 'failed'); }"),
  'app/opentelemetry/openTraceExporter.ts': defectOf('thread', 'planted();'),
};

let imported: Finished;
let txId: string;

beforeAll(async () => {
  for (const path of [...BACKEND_FOLDERS, 'bin', 'package.json']) {
    cpSync(join(CHECKOUT, path), inCopy(path), { recursive: true });
  }
  symlinkSync(join(CHECKOUT, 'node_modules'), inCopy('node_modules'));
  for (const [path, code] of Object.entries(ADDITIONS)) {
    appendFileSync(inCopy(path), code);
  }
  // Nor does it need a second core for them.
  const threads = inCopy('app/threads/threads.ts');
  writeFileSync(threads, readFileSync(threads, 'utf8').replace('availableParallelism() > 1', 'true'));
  await bundleCommands(pathToFileURL(inCopy('app/cli/main.ts')));
  for (const name of ['lookups', 'service']) {
    appendFileSync(inCopy(`.cache/bundle/${name}/main.js`), `process.stderr.write(${JSON.stringify(MARK)});`);
  }
  imported = await runFtl(['import', '--contents', '*', ...FILES], BUNDLED);
  ({ txId } = JSON.parse((await runFtl(['traces', '--json', '--limit', '1'], BUNDLED)).stdout) as { txId: string });
});

function serving(args: readonly string[], options: RunOptions) {
  const ftl = spawnServing([...args, '--log-level', 'info'], options);
  onTestFinished(async () => void (await ftl.end()));
  return ftl;
}

test('the other tests run the service of this checkout from its bundle', () => {
  expect(isCurrent(pathToFileURL(join(CHECKOUT, 'app/cli/main.ts')), 'service')).toBe(true);
});

test('the bundles print the same results and errors as the sources', async () => {
  expect(imported).toMatchObject({ status: 0, stderr: MARK });
  for (const args of [
    ['trace', txId],
    ['status'],
    ['incidents'],
    ['key', 'basic', 'item22'],
    ['status', '--store', 'x'],
    ['start', '--help'],
    ['collect'],
    ['serve', '--store', 'x'],
  ]) {
    const { status, stdout, stderr } = await runFtl(args, FROM_SOURCES);
    expect(await runFtl(args, BUNDLED)).toMatchObject({ status, stdout, stderr: MARK + stderr });
  }
});

test('each address that a bundle derives from import.meta exists', () => {
  // A path from the bundle, perhaps inside a path from the module that is found there.
  const ADDRESS = /(?:new URL\("(?<path>[^"]*)", )?new URL\("(?<base>[^"]*)", import\.meta\.url\)/g;
  const found = globSync('.cache/bundle/*/*.js', { cwd: copy })
    .map(inCopy)
    .flatMap((file) =>
      Array.from(readFileSync(file, 'utf8').matchAll(ADDRESS), ({ groups }) => ({
        isOfService: file.includes('service', copy.length),
        url: new URL(groups!['path'] ?? '', new URL(groups!['base']!, pathToFileURL(file))),
      })),
    );
  expect(found.map(({ url }) => url.href)).toContain(pathToFileURL(inCopy('localnet/recording')).href);
  expect(found.filter(({ url }) => !existsSync(url)).map(({ url }) => url.href)).toEqual([]);
  // The service would run these from the sources.
  expect(found.filter(({ isOfService, url }) => isOfService && /(?:Worker|Process)\.ts$/.test(url.href))).toEqual([]);
});

test('a bundle names the licences of its libraries, and of those that they depend on', () => {
  const licences = readFileSync(inCopy('.cache/bundle/service/licenses.md'), 'utf8');
  for (const name of ['express', 'qs']) {
    expect(licences).toContain(`\n## ${name} `);
  }
  expect(licences).toContain(readFileSync(join(CHECKOUT, 'node_modules/express/LICENSE'), 'utf8').trim());
});

async function stderrWith(defect: string): Promise<string> {
  const args = [
    'start',
    '--store',
    `sqlite:${defect}.db`,
    '--logs',
    'none.log',
    '--otlp-export',
    (await receiver()).url,
  ];
  const ftl = serving(args, { ...BUNDLED, environment: { DEFECT: defect } });
  await ftl.url.catch(() => {});
  return (await ftl.end()).stderr;
}

describe('a stack names the file, line and column of the source', () => {
  test.each([
    ['crash', 'app/log/logger.ts'],
    ['log', 'app/log/logger.ts'],
    ['thread', 'app/opentelemetry/openTraceExporter.ts'],
  ])('of a defect in the case "%s"', async (defect, path) => {
    const start = readFileSync(inCopy(path), 'utf8').split('\n').indexOf(`if (process.env.DEFECT === '${defect}') {`);
    const stderr = await stderrWith(defect);
    expect(stderr).toContain(`at planted (${pathToFileURL(inCopy(path)).href}:${start + 3}:11)`);
    expect(stderr).not.toMatch(/ at [^\n\\]*\.cache\/bundle/);
  });
});

async function receiver() {
  const one = await grpcReceiver();
  onTestFinished(() => one[Symbol.asyncDispose]());
  return one;
}

/** Leaves the copy only its bundles, until the test ends. As in a package, they are not compared with their sources. */
function withoutSources(): void {
  const aside = join(folder.path, 'aside');
  const files = [...globSync('*/**/*.ts', { cwd: copy, exclude: ['node_modules', 'app/cli/main.ts'] }), LIST];
  const move = (from: string, to: string) =>
    files.forEach((path) => {
      mkdirSync(dirname(join(to, path)), { recursive: true });
      renameSync(join(from, path), join(to, path));
    });
  move(copy, aside);
  writeFileSync(inCopy(LIST), '[]');
  onTestFinished(() => move(aside, copy));
}

test('the threads for long reads, the process for questions and evidence files need no sources', async () => {
  const question = JSON.stringify({ from: { chaincode: 'basic', of: 'calls', name: 'CreateAsset' } });
  const examples = OPERATIONS.filter(({ long, path }) => long !== undefined && !path.includes('{')).map(
    ({ path, exampleQuery = '' }) => `${path}?${exampleQuery}`,
  );
  const known = [
    `/api/v1/query?question=${encodeURIComponent(question)}`,
    `/api/v1/evidence.zip?txId=${txId}`,
    '/api/v1/evidence.zip?case=item22',
  ];
  async function statusesFrom(options: RunOptions) {
    const ftl = serving(['serve', '--blocks', BLOCKS], options);
    const statuses: Record<string, number> = {};
    for (const path of [...known, ...examples]) {
      const response = await fetch((await ftl.url) + path);
      await response.arrayBuffer();
      statuses[path] = response.status;
    }
    const { stderr } = await ftl.end();
    expect(stderr).toContain('starting worker threads for long reads');
    expect(stderr).not.toMatch(/"level":[56]0/);
    return statuses;
  }
  const expected = await statusesFrom(FROM_SOURCES);
  expect(known.map((path) => expected[path])).toEqual([200, 200, 200]);
  // A refusal keeps its status only if the thread and the handler share the class of the error.
  expect(Object.values(expected).some((status) => status >= 400)).toBe(true);
  withoutSources();
  expect(await statusesFrom(BUNDLED)).toEqual(expected);
});

test('the threads that collect, summarise and send spans need no sources', async () => {
  withoutSources();
  const log = join(folder.path, 'peer0.log');
  writeFileSync(log, '');
  const args = ['start', '--store', 'sqlite:live.db', '--logs', log, '--blocks', BLOCKS];
  const spans = await receiver();
  const ftl = serving([...args, '--otlp-export', spans.url, '--otlp-export-protocol', 'grpc'], BUNDLED);
  const url = await ftl.url;
  let lines = 0;
  const write = () => appendFileSync(log, ownLines(lines, (lines += 10)));
  await expect.poll(() => (write(), ftl.logged())).toContain('starting worker threads because of high load');
  write();
  const collected = async () => /^ftl_collector_lines_total (\d+)$/m.exec(await (await fetch(`${url}/metrics`)).text());
  await expect.poll(async () => Number((await collected())?.[1])).toBe(lines);
  await expect.poll(() => spans.spans.length).toBeGreaterThan(0);
  const { status, stderr } = await ftl.end();
  expect(stderr).not.toMatch(/"level":[56]0/);
  expect(status).toBe(0);
});

test('a checkout runs its sources once one of them has changed', async () => {
  appendFileSync(inCopy('app/cli/main.ts'), "process.stderr.write('This is the changed source.');");
  for (const command of ['trace', 'start']) {
    const { stderr } = await runFtl([command, '--unknown'], BUNDLED);
    expect(stderr).toContain('This is the changed source.');
    expect(stderr).not.toContain(MARK);
  }
});
