import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const FTL = fileURLToPath(new URL('../../bin/ftl.js', import.meta.url));

const versionWith = (variables: Record<string, string>) =>
  spawnSync(process.execPath, [FTL, '--version'], { encoding: 'utf8', env: variables, timeout: 25_000 });

test('a command keeps its compiled code in the user’s cache folder', () => {
  const home = mkdtempSync(join(tmpdir(), 'ftl-home-'));
  try {
    expect(versionWith({ HOME: home, XDG_CACHE_HOME: home })).toMatchObject({ status: 0, stderr: '' });
    expect(readdirSync(join(home, 'fabric-ftl/compiled'))).not.toEqual([]);
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
});

test('commands with different V8 flags keep separate caches, because V8 rejects code compiled with other flags', () => {
  using home = temporaryFolder();
  for (const command of ['peer', 'orderer']) {
    spawnSync(process.execPath, [FTL, command, '--help'], { env: { XDG_CACHE_HOME: home.path } });
  }
  expect(readdirSync(join(home.path, 'fabric-ftl/compiled'))).toHaveLength(2);
});

test.each(['/proc', '/proc/none', '/dev/null'])('a command runs when the home folder is %s', (home) => {
  expect(versionWith({ HOME: home })).toMatchObject({ status: 0, stderr: '' });
});
