import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { requireProgram } from '#test/kit/setup/needs.ts';
import { temporaryFolder, type TemporaryFolder } from '#test/kit/temporaryFolder.ts';
import { changedFiles } from '#test/runner/changedFiles.ts';
import { touchedTests } from '#test/runner/touchedTests.ts';

let checkout: TemporaryFolder;
beforeEach(() => {
  checkout = temporaryFolder();
  vi.stubEnv('TEST_SINCE', '');
});
afterEach(() => {
  vi.unstubAllEnvs();
  checkout.remove();
});

const git = (...args: string[]) => execFileSync(requireProgram('git'), args, { cwd: checkout.path, stdio: 'pipe' });

function write(file: string, text = ''): void {
  const path = join(checkout.path, file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function commit(file: string, time: string): void {
  write(file);
  vi.stubEnv('GIT_COMMITTER_DATE', `2026-03-02T${time}:00Z`);
  git('add', '.');
  git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--message', file);
}

function history(): void {
  git('init', '--initial-branch=main');
  commit('first.ts', '01:00');
  git('branch', 'pushed');
  commit('morning.ts', '08:00');
  commit('noon.ts', '12:00');
  commit('größe.ts', '14:30');
}

it('takes the commits of the last three hours of work, and what is not committed', () => {
  history();
  expect(changedFiles(checkout.path)).toEqual(['größe.ts', 'noon.ts']);
  write('first.ts', 'edited');
  write('new.ts');
  expect(changedFiles(checkout.path)).toEqual(['first.ts', 'größe.ts', 'noon.ts', 'new.ts']);
});

it('takes older commits that are not pushed', () => {
  history();
  git('branch', '--set-upstream-to=pushed');
  expect(changedFiles(checkout.path)).toEqual(['größe.ts', 'morning.ts', 'noon.ts']);
});

it('takes the commits after TEST_SINCE, and refuses an unknown commit', () => {
  history();
  vi.stubEnv('TEST_SINCE', 'HEAD~1');
  expect(changedFiles(checkout.path)).toEqual(['größe.ts']);
  vi.stubEnv('TEST_SINCE', 'nowhere');
  expect(() => changedFiles(checkout.path)).toThrow('TEST_SINCE is nowhere');
});

it('finds no change without Git', () => {
  write('new.ts');
  expect(changedFiles(checkout.path)).toEqual([]);
});

it('finds the tests that changed, that are named after a changed file, or that import one that few tests use', () => {
  const tests: Record<string, string> = {
    'test/e2e/changed.test.ts': '',
    'store/sums.property.test.ts': '',
    'store/sumsOfKeys.test.ts': '',
    'test/e2e/byName.test.ts': "import { sum } from '#store/sums.ts';",
    'test/e2e/byPath.test.ts': "import {\n  rare,\n} from '../kit/rare.ts';",
    ...Object.fromEntries(
      Array.from({ length: 9 }, (_, n) => [`test/e2e/t${n}.test.ts`, "import { run } from '../kit/common.ts';"]),
    ),
  };
  Object.entries(tests).forEach(([file, text]) => write(file, text));
  const changed = [
    'test/e2e/changed.test.ts',
    'store/sums.ts',
    'test/kit/rare.ts',
    'test/kit/common.ts',
    'gone.test.ts',
  ];
  expect([...touchedTests(checkout.path, Object.keys(tests), changed)].toSorted()).toEqual([
    'store/sums.property.test.ts',
    'test/e2e/byName.test.ts',
    'test/e2e/byPath.test.ts',
    'test/e2e/changed.test.ts',
  ]);
});
