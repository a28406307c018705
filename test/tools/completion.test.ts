import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { requireProgram } from '#test/kit/setup/needs.ts';

let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-completion-'));
  for (const shell of ['bash', 'zsh', 'fish']) {
    const { stdout, stderr } = await runFtl(['completion', shell]);
    writeFileSync(join(folder, shell), stdout + stderr);
  }
  mkdirSync(join(folder, 'ledgers'));
  writeFileSync(join(folder, 'peer.log'), '');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The completions expected for each line's last word. Null means file names. */
const CASES: readonly (readonly [line: string, offered: readonly string[] | null])[] = [
  ['ftl ne', ['network']],
  ['ftl ledger s', ['show', 'snapshot']],
  ['ftl ledger show --ledger block ', ['info', 'block', 'tx', 'state', 'history', 'config', 'help']],
  ['ftl ledger show block --le', ['--ledger']],
  ['ftl traces --min-', ['--min-severity']],
  ['ftl traces --finding ', FINDING_CODES],
  ['ftl traces --state invalid,rej', ['invalid,rejected']],
  ['ftl traces --json --code BAD_CR', ['BAD_CREATOR_SIGNATURE']],
  ['ftl traces endo', ['endorsedby:']],
  ['ftl traces state:fa', ['failed']],
  ['ftl traces severity:', ['info', 'warning', 'error', 'critical']],
  ['ftl traces is:wrong -code:MVCC', ['MVCC_READ_CONFLICT']],
  ['ftl traces state:invalid,rej', ['invalid,rejected']],
  ['ftl traces channel:my', []],
  ['ftl start --from ', ['beginning', 'end']],
  ['ftl start --log-level=war', ['warn']],
  ['ftl start --beats-versions 1 ', ['1', '2']],
  ['ftl network load --rate ', []],
  ['ftl help net', ['network']],
  ['ftl completion ', ['bash', 'zsh', 'fish']],
  ['ftl import ', null],
  ['ftl traces --store sqlite:pe', null],
];

test.each(CASES)('bash completes %j', (line, offered) => {
  // Split the line into words as bash does for a completion function.
  const words = line
    .split(/\s+|([=:])/)
    .filter((word, at, all) => word !== undefined && (word !== '' || at === all.length - 1));
  const script = `source ./bash
    compopt() { [[ $1 == +o && $2 == default ]] && echo no files; }
    COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _ftl ftl "\${COMP_WORDS[COMP_CWORD]}"
    printf '%s\\n' "\${COMPREPLY[@]}"`;
  const { stdout, stderr } = spawnSync(requireProgram('bash'), ['-c', script, 'bash', ...words], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  const lines = stdout.split('\n').filter((text) => text !== '');
  expect(lines).toEqual(offered === null ? [] : ['no files', ...offered]);
});

test('generates a zsh script without syntax errors', () => {
  expect(spawnSync(requireProgram('zsh'), ['-n', join(folder, 'zsh')], { encoding: 'utf8' })).toMatchObject({
    status: 0,
    stderr: '',
  });
});

test.each(CASES)('fish completes %j', (line, offered) => {
  const { stdout, stderr } = spawnSync(
    requireProgram('fish'),
    ['--no-config', '-c', 'source fish; complete -C $argv', line],
    {
      cwd: folder,
      encoding: 'utf8',
    },
  );
  expect(stderr).toBe('');
  const words = stdout.match(/^[^\t\n]+/gm)?.map((text) => text.replace(/^.*[=:](?=.)/, '')) ?? [];
  // This shell completes only one value for an option, even if the option takes several.
  const expected = offered === null ? ['peer.log'] : line.endsWith(' 1 ') ? [] : offered;
  expect(words.filter((word) => offered !== null || word === 'peer.log').toSorted()).toEqual(expected.toSorted());
});
