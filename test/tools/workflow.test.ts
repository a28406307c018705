import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { requireProgram } from '#test/kit/setup/needs.ts';
import { SUITES } from '#test/runner/suites.ts';

const WORKFLOW = fileURLToPath(new URL('../../.github/workflows/test.yml', import.meta.url));

it('actionlint accepts the GitHub Actions workflow', () => {
  const { status, stdout, stderr } = spawnSync(requireProgram('actionlint'), [WORKFLOW], { encoding: 'utf8' });
  expect({ status, stdout, stderr }).toEqual({ status: 0, stdout: '', stderr: '' });
});

it('the GitHub Actions workflow has a job for each suite', () => {
  const { jobs } = parse(readFileSync(WORKFLOW, 'utf8'));
  expect(jobs.suite.strategy.matrix.suite.toSorted()).toEqual(SUITES.map(({ name }) => name).toSorted());
  expect(jobs.suite.steps.at(-1).run).toMatch(/^\.ci\/run --all \$\{\{ matrix\.suite \}\}$/);
});
