import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { LocalFiles } from './localFiles.ts';

const TYPES: Readonly<Record<string, number>> = { ext4: 0xef53, nfs: 0x6969, fuse: 0x6573_5546 };

it('takes a file for local only once its file system is known to be, and asks once for each file', async () => {
  const asked: string[] = [];
  const files = new LocalFiles(async (path) => {
    asked.push(path);
    return { type: TYPES[path] ?? (await Promise.reject(new Error('ENOENT'))) };
  });
  const paths = [...Object.keys(TYPES), 'missing'];
  expect(paths.filter((path) => files.has(path))).toEqual([]);
  await setImmediate();
  const isLinux = process.platform === 'linux';
  expect(paths.filter((path) => files.has(path))).toEqual(isLinux ? ['ext4'] : []);
  expect(asked).toEqual(isLinux ? paths : []);
});
