import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { SetupFinding } from '../findings.ts';
import { foldFindings } from './foldFindings.ts';

const folded = (severity: SetupFinding['severity'], ...problems: string[]) =>
  foldFindings(
    problems.map((problem, index) => ({ severity, code: 'some', file: `f${index}`, problem, fix: '', related: [] })),
  ).map(({ problem, related }) => [problem].concat(related));

describe('one statement about several things', () => {
  it('names the other nodes', () => {
    expect(folded('warning', 'a: X is file.', 'b: X is file.', 'c: Y is file.')).toEqual([
      ['a: X is file. The same is true for b.', 'f1'],
      ['c: Y is file.'],
    ]);
  });

  it('names the other channels and profiles', () => {
    expect(folded('note', 'Channel a is old.', 'Channel b is old.', 'The channel of profile C is old.')).toEqual([
      ['Channel a is old. The same is true for b, profile C.', 'f1', 'f2'],
    ]);
  });

  it('counts the copies of a file', () => {
    expect(folded('warning', 'X is unknown.', 'X is unknown.')).toEqual([
      ['X is unknown. The same is true in 1 more place.', 'f1'],
    ]);
  });

  it('keeps each error', () => {
    expect(folded('error', 'a: X is file.', 'b: X is file.')).toHaveLength(2);
  });
});

it.each([
  [true, ["Refused. 2 more checks of this organisation's certificates fail in this way."]],
  [false, ['Refused.', 'Refused.', 'Refused.']],
])('folds the refused certificates of an organisation only if they are left over: %s', (isLeftOver, problems) => {
  using folder = temporaryFolder();
  const findings = ['peer0', 'peer1', 'peer2'].map((peer) => {
    const file = join(folder.path, 'peers', peer, 'tls', 'server.crt');
    mkdirSync(dirname(file), { recursive: true });
    return {
      severity: 'error',
      code: 'tls_untrusted',
      file,
      problem: 'Refused.',
      fix: '',
      related: [],
      isLeftOver,
    } as const;
  });
  const shown = foldFindings(findings);
  expect(shown.map(({ problem }) => problem)).toEqual(problems);
  expect(shown[0]).not.toHaveProperty('isLeftOver');
});
