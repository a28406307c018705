import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { listFiles } from './listFiles.ts';

it('lets a wildcard in an absolute glob match the working folder', async () => {
  const name = `${randomUUID()}.log`;
  writeFileSync(name, '');
  onTestFinished(() => rmSync(name));
  expect(await listFiles([resolve('..', '*', name)])).toEqual([resolve(name)]);
});
