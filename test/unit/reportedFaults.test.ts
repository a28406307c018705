import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, test, vi } from 'vitest';
import { explainCommand } from '#app/cli/commands/explain.ts';
import { statusCommand } from '#app/cli/commands/status.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';

interface Case {
  readonly args: readonly ['status' | 'explain', ...string[]];
  readonly stdin?: string;
  readonly holds: readonly string[];
  readonly lacks: readonly string[];
}

const COMMANDS = { status: statusCommand, explain: explainCommand };
const NAMES = readdirSync(vectorPath('reported-faults')).filter((name) => name !== 'README.md');

/** Standard output, then standard error. The command runs in this process, because starting one takes longer than a case. */
async function outputOf(folder: string, { args: [command, ...files], stdin }: Case): Promise<string> {
  const args =
    stdin === undefined ? files.map((file) => join(folder, file)) : [readFileSync(join(folder, stdin), 'utf8')];
  const { exitCode } = process;
  const writes = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    await COMMANDS[command]().parseAsync(args, { from: 'user' });
    const output = writes.flatMap(({ mock }) => mock.calls.map(([part]) => String(part))).join('');
    return stripVTControlCharacters(output)
      .replaceAll(folder + sep, '')
      .replaceAll(/\s+/g, ' ')
      .trim();
  } finally {
    process.exitCode = exitCode;
    for (const write of writes) {
      write.mockRestore();
    }
  }
}

test.each(NAMES)('diagnoses the reported fault %s correctly', async (name) => {
  const folder = vectorPath('reported-faults', name);
  const expected = JSON.parse(readFileSync(join(folder, 'case.json'), 'utf8')) as Case;
  const output = await outputOf(folder, expected);
  const matches = (pattern: string) => new RegExp(pattern, 'i').test(output);
  expect(expected.holds.filter(matches), output).toEqual(expected.holds);
  expect(expected.lacks.filter(matches), output).toEqual([]);
});
