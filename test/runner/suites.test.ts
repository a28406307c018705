import { expect, it } from 'vitest';
import { BACKEND_FOLDERS } from '../../build/lint/architecture.ts';
import { HEAVY, SLOW } from './costlyFiles.ts';
import { ESSENTIAL } from './essentialFiles.ts';
import { OTHER_SUITES, QUICK_SUITES, SUITES } from './suites.ts';
import { filesOf } from './testFiles.ts';
import { REAL_TIMERS } from './timerFiles.ts';

it('runs every test file in exactly one suite, apart from the repetition on the oldest Node', () => {
  const all = filesOf({ include: [`{${BACKEND_FOLDERS.join(',')},bin,build,elk,grafana,test,web}/**/*.test.ts`] });
  const run = SUITES.filter(({ program }) => program === undefined).flatMap(filesOf);
  expect(run.toSorted()).toEqual(all.toSorted());
});

it('has no path that contains another path of its suite, because Vitest would select both files', () => {
  for (const suite of OTHER_SUITES) {
    const files = filesOf(suite).map((file) => file.toLowerCase());
    expect(files.filter((file) => files.some((other) => other !== file && file.includes(other)))).toEqual([]);
  }
});

it('lists only files that exist', () => {
  const listed = [...new Set([...HEAVY, ...SLOW, ...ESSENTIAL, ...REAL_TIMERS])].flatMap((pattern) => {
    const [, folder, names] = /^([^{*]*)\{([^{]*)\}\.test\.ts$/.exec(pattern) ?? [];
    return names?.split(',').map((name) => `${folder}${name}.test.ts`) ?? pattern;
  });
  expect(listed.filter((pattern) => filesOf({ include: [pattern] }).length === 0)).toEqual([]);
});

it('keeps tests of every folder in `npm test`', () => {
  const folders = new Set(QUICK_SUITES.flatMap(filesOf).map((file) => file.split('/')[0]));
  expect([...BACKEND_FOLDERS, 'web'].filter((folder) => !folders.has(folder))).toEqual([]);
});
