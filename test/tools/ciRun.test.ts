import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { requireProgram } from '#test/kit/setup/needs.ts';
import { inCheckout } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder, type TemporaryFolder } from '#test/kit/temporaryFolder.ts';
import { thirdOfCheckout } from '#test/runner/thirdOfCheckout.ts';
import { THIRDS } from '#test/runner/thirds.ts';

let checkout: TemporaryFolder;
beforeEach(() => {
  checkout = temporaryFolder();
});
afterEach(() => checkout.remove());

function write(file: string, text: string): void {
  const path = join(checkout.path, file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode: 0o755 });
}

/** Runs `.ci/run` with an npm that only prints its arguments, and fails if they are `failing`. */
function ciRun(args: readonly string[], failing = '') {
  write('bin/npm', `#!/bin/sh\necho "npm $*"\n[ "$*" != "${failing}" ]\n`);
  write('.ci/install', '#!/bin/sh\n');
  write('node_modules/pkcs11js/index.js', '');
  const script = join(checkout.path, '.ci/run');
  cpSync(inCheckout('.ci/run'), script);
  const env = { ...process.env, PATH: `${join(checkout.path, 'bin')}${delimiter}${process.env['PATH'] ?? ''}` };
  const { status, stdout, stderr } = spawnSync(script, args, { env, encoding: 'utf8' });
  return { status, stderr, commands: stdout.match(/^npm .*/gm) ?? [] };
}

const FIRST = ['npm ci', 'npm run test:start', 'npm test'];
const UNTIL_DEADLINE = expect.stringMatching(/^npm run test:third -- --seconds (?:14\d\d|1500)$/);

it.each([
  [[], [...FIRST, UNTIL_DEADLINE]],
  [
    ['--third', '2'],
    [...FIRST, 'npm run test:third -- 2'],
  ],
  [['--all'], [...FIRST, 'npm run test:all']],
  [
    ['--all', 'e2e'],
    ['npm ci', 'npm run test:all -- e2e'],
  ],
])('runs the commands for the arguments %j', (args, commands) => {
  expect(ciRun(args)).toEqual({ status: 0, stderr: '', commands });
});

it('runs the remaining tests after `npm test` has failed, and then fails', () => {
  expect(ciRun([], 'test')).toMatchObject({ status: 1, commands: [...FIRST, UNTIL_DEADLINE] });
});

it.each(['--al', 'e2e', '--third', '--third 4', '--all --third 1'])('refuses `%s` before it installs', (args) => {
  expect(ciRun(args.split(' '))).toEqual({ status: 2, stderr: expect.stringContaining('Usage:'), commands: [] });
});

it('chooses the third from the hash of the commit', () => {
  execFileSync(requireProgram('git'), ['init', '--quiet', '--object-format=sha1', checkout.path]);
  const chosen = ['3', '4', '5'].map((digit) => {
    write('.git/HEAD', `${digit.padStart(40, '0')}\n`);
    return thirdOfCheckout(checkout.path);
  });
  expect(chosen).toEqual(THIRDS);
});

it('chooses the third from the sources in a checkout without .git', () => {
  const chosen = Array.from({ length: 12 }, (_, version) => {
    write('base/version.ts', String(version));
    return thirdOfCheckout(checkout.path);
  });
  expect(new Set(chosen)).toEqual(new Set(THIRDS));
  expect(thirdOfCheckout(checkout.path)).toBe(chosen.at(-1));
});
