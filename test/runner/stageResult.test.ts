import { expect, it } from 'vitest';
import { type FileOutcome, NOTHING, suiteResult, type TestOutcome } from './stageResult.ts';
import { summary } from './summary.ts';

const file = (tests: readonly TestOutcome[], hasFailed = false): FileOutcome => ({
  path: '/repository/a.test.ts',
  ms: 5,
  hasFailed,
  tests,
});
const resultOf = (...files: readonly FileOutcome[]) => suiteResult('/repository', { files, unhandled: [] }, false);

it('names a test that is skipped for a declared need, with the reason', () => {
  expect(resultOf(file([{ name: 'sends', state: 'skipped', skipReason: 'JAEGER_BIN is not set' }]))).toMatchObject({
    failures: [],
    skips: ['a.test.ts > sends: JAEGER_BIN is not set'],
  });
});

it('fails a test that is skipped in any other way', () => {
  expect(resultOf(file([{ name: 'sends', state: 'skipped' }])).failures).toEqual([
    expect.stringMatching(/^a\.test\.ts > sends: did not run/),
  ]);
});

it('does not fail the tests that a filter of titles leaves out', () => {
  const tests = [
    { name: 'sends', state: 'skipped' },
    { name: 'receives', state: 'passed' },
  ] as const;
  expect(suiteResult('/repository', { files: [file(tests)], unhandled: [] }, true)).toMatchObject({
    passed: 1,
    failures: [],
    skips: [],
  });
});

it('reports a failed hook once, instead of reporting each test that it prevented', () => {
  expect(resultOf(file([{ name: 'sends', state: 'skipped' }], true)).failures).toEqual([
    'a.test.ts: failed to load, or in a hook',
  ]);
});

it('gives the cause of a failed hook and of a failed test in one line each', () => {
  const hook = { ...file([], true), errors: ['port 20001\n  is in use'] };
  expect(resultOf(hook, file([{ name: 'sends', state: 'failed', errors: ['timed out'] }], true)).failures).toEqual([
    'a.test.ts: failed to load, or in a hook\n    port 20001 is in use',
    'a.test.ts > sends\n    timed out',
  ]);
});

it('names an error that no test received, with its file and cause', () => {
  const unhandled = [{ path: '/repository/a.test.ts', text: 'Error: write EPIPE' }, { text: 'Error: a worker died' }];
  const files = [file([{ name: 'sends', state: 'passed' }])];
  expect(suiteResult('/repository', { files, unhandled }, false).failures).toEqual([
    'a.test.ts: unhandled error\n    Error: write EPIPE',
    'Vitest: unhandled error\n    Error: a worker died',
  ]);
});

it('fails a suite without tests', () => {
  expect(resultOf().failures).toEqual(['no test ran']);
});

it('prints the time of each stage, the ten slowest files, and the counts last', () => {
  const files = Array.from({ length: 12 }, (_, index) => ({ name: `file${index}`, ms: index * 1000 }));
  const text = summary(
    [
      { ...NOTHING, name: 'lint', ms: 2000, failures: ['see its output'] },
      { ...NOTHING, name: 'unit', ms: 60_000, passed: 7, files, skips: ['one: why'] },
    ],
    62_000,
  );
  expect(text).toMatch(/^ +2 s {2}lint\n +60 s {2}unit\n +62 s {2}total$/m);
  expect(text.match(/file\d+/g)).toEqual([11, 10, 9, 8, 7, 6, 5, 4, 3, 2].map((index) => `file${index}`));
  expect(text).toMatch(/skipped: unit: one: why\nfailed: lint: see its output\n\n7 passed, 1 failed, 1 skipped\n$/);
});
