import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildInto } from './buildFolder.ts';

it('removes the leftovers of a killed build of the same package, but not the running build of another package', async () => {
  const builds = await mkdtemp(join(tmpdir(), 'ftl-builds-'));
  onTestFinished(() => rm(builds, { recursive: true }));
  await mkdir(join(builds, 'basic_1-ab.part-killed', 'node_modules'), { recursive: true });
  await mkdir(join(builds, 'basic_1-cd.part-active'));
  await buildInto(join(builds, 'basic_1-ab'), 'ftl node', () => Promise.resolve(true));
  expect((await readdir(builds)).toSorted()).toEqual(['basic_1-ab', 'basic_1-cd.part-active']);
});
