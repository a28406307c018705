import { execFileSync } from 'node:child_process';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

const script = join(folder.path, 'ftl.mjs');
writeFileSync(
  script,
  `import { readFileSync } from 'node:fs';
import { restartWithFlags } from '${new URL('../../bin/startFlags.js', import.meta.url).href}';
restartWithFlags();
console.log(JSON.stringify([process.execArgv, process.argv.slice(2), readFileSync(0, 'utf8')]));`,
);

const cores = availableParallelism();
const HELPERS = cores > 4 ? [] : [`--v8-pool-size=${Math.max(1, cores - 1)}`];

test.for<[string, string[], string, string[]]>([
  ['limits the young generation of a service', ['start', '--logs', '-'], '', ['--max-semi-space-size=8']],
  ['limits the young generation of an orderer', ['orderer', 'start'], '', ['--max-semi-space-size=4', ...HELPERS]],
  ['gives a peer no more helper threads than free cores', ['peer'], '', HELPERS],
  ['keeps the helper threads that the user has chosen', ['peer'], '--v8-pool-size=8', []],
  ['keeps the young generation that the user has chosen', ['serve'], '--max-semi-space-size=32', []],
  ['does not replace a process with a preloaded module', ['serve'], '--import node:os', []],
  ['does not replace a process that needs a further file descriptor', ['start', '--config', '/dev/fd/3'], '', []],
])('%s, and keeps arguments and input', ([, args, NODE_OPTIONS, flags]) => {
  const printed = execFileSync(process.execPath, [script, ...args], { env: { NODE_OPTIONS }, input: 'line' });
  expect(JSON.parse(printed.toString())).toEqual([process.platform === 'win32' ? [] : flags, args, 'line']);
});

test('does not replace a process that has inherited an open file, which may be a lock', () => {
  const lock = openSync(join(folder.path, 'lock'), 'w', 0o600);
  const printed = execFileSync(process.execPath, [script, 'serve'], {
    env: {},
    input: '',
    stdio: ['pipe', 'pipe', 'pipe', lock],
  });
  closeSync(lock);
  expect(JSON.parse(printed.toString())).toEqual([[], ['serve'], '']);
});
