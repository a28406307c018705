import { globSync } from 'node:fs';
import { expect, it } from 'vitest';
import { BACKEND_FOLDERS } from '../../build/lint/architecture.ts';
import { HEAVY, SLOW } from './costlyFiles.ts';
import { ROOT } from './launch.ts';
import { QUICK_SUITES, type Suite, SUITES } from './suites.ts';

const filesOf = ({ include, exclude = [] }: Pick<Suite, 'include' | 'exclude'>): string[] =>
  globSync([...include], { cwd: ROOT, exclude: ['**/node_modules/**', ...exclude] });

it('runs every test file in exactly one suite, apart from the repetition on the oldest Node', () => {
  const all = filesOf({ include: [`{${BACKEND_FOLDERS.join(',')},bin,build,elk,grafana,test,web}/**/*.test.ts`] });
  const run = SUITES.filter(({ program }) => program === undefined).flatMap(filesOf);
  expect(run.toSorted()).toEqual(all.toSorted());
});

it('lists only costly files that exist', () => {
  const listed = [...HEAVY, ...SLOW].flatMap((pattern) => {
    const [, folder, names] = /^([^{*]*)\{([^{]*)\}\.test\.ts$/.exec(pattern) ?? [];
    return names?.split(',').map((name) => `${folder}${name}.test.ts`) ?? pattern;
  });
  expect(listed.filter((pattern) => filesOf({ include: [pattern] }).length === 0)).toEqual([]);
});

it('keeps tests of every folder in `npm test`', () => {
  const folders = new Set(QUICK_SUITES.flatMap(filesOf).map((file) => file.split(/[/\\]/)[0]));
  expect([...BACKEND_FOLDERS, 'web'].filter((folder) => !folders.has(folder))).toEqual([]);
});
