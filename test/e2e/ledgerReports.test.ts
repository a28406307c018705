import { cpSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

interface Case {
  readonly name: string;
  readonly before: readonly (readonly string[])[];
  readonly args: readonly string[];
  readonly holds: readonly string[];
  readonly lacks: readonly string[];
}

const CASES = JSON.parse(readFileSync(vectorPath('ledger-reports', 'cases.json'), 'utf8')) as Case[];

test.each(CASES)('answers $name correctly', async ({ name, before, args, holds, lacks }) => {
  // The commands write their store into the folder in which they run.
  using folder = temporaryFolder();
  cpSync(vectorPath('ledger-reports', name), folder.path, { recursive: true });
  for (const earlier of before) {
    await runFtl(earlier, { cwd: folder.path });
  }
  const { stdout, stderr } = await runFtl(args, { cwd: folder.path });
  const output = (stdout + stderr).replaceAll(/\s+/g, ' ');
  const matches = (pattern: string) => new RegExp(pattern, 'i').test(output);
  expect(holds.filter(matches), output).toEqual(holds);
  expect(lacks.filter(matches), output).toEqual([]);
});
