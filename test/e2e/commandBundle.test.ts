import { appendFileSync, cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bundledRecording } from '#app/bundledRecording.ts';
import { bundleCommands } from '../../build/bundleCommands.ts';
import { BACKEND_FOLDERS } from '../../build/lint/architecture.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const CHECKOUT = join(import.meta.dirname, '../..');
const MARK = 'This is the bundle.\n';
const FILES = ['logs/orderer1.log.gz', 'blocks'].map((path) => join(bundledRecording()!, path));
const folder = temporaryFolder();
afterAll(folder.remove);

const copy = join(folder.path, 'a checkout #1');
const inCopy = (...args: string[]) => runFtl(args, { cwd: folder.path, command: join(copy, 'bin/ftl.js') });
/** A preloaded module switches the bundle off. */
const fromSources = (...args: string[]) =>
  runFtl(args, { cwd: folder.path, environment: { NODE_OPTIONS: '--import=node:os' } });

beforeAll(async () => {
  for (const path of [...BACKEND_FOLDERS, 'bin', 'package.json']) {
    cpSync(join(CHECKOUT, path), join(copy, path), { recursive: true });
  }
  symlinkSync(join(CHECKOUT, 'node_modules'), join(copy, 'node_modules'));
  await bundleCommands(pathToFileURL(join(copy, 'app/cli/main.ts')));
  appendFileSync(join(copy, '.cache/bundle/main.js'), `process.stderr.write(${JSON.stringify(MARK)});`);
});

test('the bundle prints the same results and errors as the sources', async () => {
  expect(await inCopy('import', ...FILES)).toMatchObject({ status: 0, stderr: MARK });
  const { txId } = JSON.parse((await inCopy('traces', '--json', '--limit', '1')).stdout) as { txId: string };
  for (const args of [
    ['trace', txId],
    ['status'],
    ['incidents'],
    ['key', 'basic', 'item22'],
    ['status', '--store', 'x'],
  ]) {
    const { status, stdout, stderr } = await fromSources(...args);
    expect(await inCopy(...args)).toMatchObject({ status, stdout, stderr: MARK + stderr });
  }
});

test('a checkout runs its sources once one of them has changed', async () => {
  const source = join(copy, 'app/cli/commands/trace.ts');
  writeFileSync(source, readFileSync(source, 'utf8').replace('Show the trace', 'Draw the trace'));
  expect(await inCopy('trace', '--help')).toMatchObject({
    stdout: expect.stringContaining('Draw the trace'),
    stderr: '',
  });
});
