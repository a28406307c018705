import { cp, mkdir, readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ChaincodeBed } from '../chaincode/chaincodeBed.ts';
import { npmEnvironment, npmWith } from '../kit/processes/npm.ts';
import { type PackageRegistry, startPackageRegistry } from '../kit/processes/packageRegistry.ts';

const LOCKED = fileURLToPath(new URL('../chaincode/locked', import.meta.url));

let registry: PackageRegistry;
let bed: ChaincodeBed;

beforeEach(async () => {
  registry = await startPackageRegistry();
});

afterEach(async () => {
  await bed[Symbol.asyncDispose]();
  await registry.close();
});

/** The test installs about sixty packages twice. */

test('a peer started with npx builds chaincode as another user, with the versions in the lock file', async () => {
  const isRoot = process.getuid?.() === 0;
  const environment: NodeJS.ProcessEnv = {};
  bed = await ChaincodeBed.start({ runtime: { environment, user: isRoot ? { uid: 65_534, gid: 65_534 } : null } });
  const home = join(bed.folder, 'home');
  await mkdir(home, { mode: 0o700 });
  Object.assign(environment, npmEnvironment(registry.url, join(home, '.npm')), {
    HOME: home,
    TMPDIR: home,
    npm_config_userconfig: join(home, '.npmrc'),
    npm_config_local_prefix: home,
    npm_config_prefix: home,
    npm_config_package: 'fabric-ftl',
    npm_config_workspace: 'ftl',
  });
  const path = join(bed.folder, 'project');
  await cp(LOCKED, path, { recursive: true });
  const npm = npmWith(registry.url, join(bed.folder, 'cache'));
  await npm(path, 'install', '--package-lock-only', '--omit-lockfile-registry-resolved', 'ms@2.0.0');
  await rename(join(path, 'package-lock.json'), join(path, 'npm-shrinkwrap.json'));

  const packageId = await bed.install({ label: 'locked', type: 'node', path });
  expect(await bed.invoke('versions', [])).toMatchObject({
    status: 200,
    payload: `{"ms":"2.0.0","node":"${process.version}"}`,
  });
  expect(await readdir(join(bed.folder, 'builds', packageId.replace(':', '-')))).not.toContainEqual(
    expect.stringMatching(/^home-/),
  );
});
