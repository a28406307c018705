import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { ESSENTIAL } from './essentialFiles.ts';
import type { Launch } from './launch.ts';
import { type Plan, planOf } from './plan.ts';
import { CHECKS, stagesOfFiles } from './stages.ts';
import { OTHER_SUITES } from './suites.ts';
import { filesOf } from './testFiles.ts';
import { THIRDS } from './thirds.ts';
import { REAL_TIMERS } from './timerFiles.ts';

const planned = async (...args: readonly string[]) => (await planOf(args, () => [])) as Plan;
const filesIn = ({ stages }: Plan): string[] => stages.flatMap(({ files }) => files).toSorted();
const suiteNamed = (wanted: string) => OTHER_SUITES.find(({ name }) => name === wanted)!;

const everyFile = OTHER_SUITES.flatMap(filesOf).toSorted();
const essential = filesOf({ include: ESSENTIAL }).filter((file) => everyFile.includes(file));
const isOther = (file: string): boolean => !essential.includes(file);

let all: Plan;
let thirds: Plan[];
beforeAll(async () => {
  all = await planned('all');
  thirds = await Promise.all(THIRDS.map((third) => planned('third', String(third))));
});

it('covers every file with the three thirds, and repeats only the essential files', () => {
  expect(thirds.flatMap(filesIn).toSorted()).toEqual([...everyFile, ...essential, ...essential].toSorted());
});

it('runs every file once in a whole run', () => {
  expect(filesIn(all)).toEqual(everyFile);
});

it('runs the checks and the essential files in every run', () => {
  for (const plan of [all, ...thirds]) {
    expect(plan.stages).toEqual(expect.arrayContaining([...CHECKS]));
    expect(filesIn(plan)).toEqual(expect.arrayContaining(essential));
  }
});

it('runs the files that a change touches in every third, in place of as many others', async () => {
  const touched = ['test/browser/tables.test.ts', 'store/sqlite/sqliteStore.test.ts'];
  for (const [n, third] of THIRDS.entries()) {
    const files = filesIn((await planOf(['third', String(third)], () => ['README.md', ...touched])) as Plan);
    expect(files).toEqual(expect.arrayContaining([...touched, ...essential]));
    expect(files).toHaveLength(filesIn(thirds[n]!).length);
  }
});

it('runs all touched files even if they are more than a third', async () => {
  const touched = filesOf(suiteNamed('browser'));
  expect(filesIn((await planOf(['third', '1'], () => touched)) as Plan)).toEqual(expect.arrayContaining(touched));
});

it('lets a deadline end only the files of the third that are neither essential nor touched', async () => {
  const touched = ['test/browser/tables.test.ts', 'test/e2e/bftChaos.test.ts'];
  const plan = (await planOf(['third', '--seconds', '-5'], () => touched)) as Plan;
  expect(plan.stages).toEqual(expect.arrayContaining([...CHECKS]));
  expect(filesIn(plan)).toEqual([...essential, ...touched].toSorted());
  expect(plan.spare!.deadline).toBeLessThan(Date.now());
  const whole = (await planOf(['third'], () => touched)) as Plan;
  expect([...filesIn(plan), ...filesIn(plan.spare!)].toSorted()).toEqual(filesIn(whole));
});

it('counts every sweep and every test of released stores as essential', () => {
  expect(everyFile.filter((file) => /Sweep|releasedStores/.test(file)).filter(isOther)).toEqual([]);
});

it('divides the other files of each suite evenly', () => {
  for (const suite of OTHER_SUITES) {
    const others = new Set(filesOf(suite).filter(isOther));
    const counts = thirds.map((plan) => others.intersection(new Set(filesIn(plan))).size);
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
  }
});

it('names exactly the files that a third leaves out', () => {
  for (const plan of thirds) {
    const named = plan.leftOut?.match(/(?<=^left out: \S+ )\S+$/gm) ?? [];
    expect([...named, ...filesIn(plan)].toSorted()).toEqual(everyFile);
  }
});

it('runs the files that depend on real timers in stages that run alone', async () => {
  const timed = new Set(filesOf({ include: REAL_TIMERS }));
  expect(timed).toContain('test/e2e/bftChaos.test.ts');
  for (const plan of [all, ...thirds, await planned('all', 'heavy', 'e2e')]) {
    const stages = plan.stages.filter(({ mode }) => mode !== 'alone');
    expect(filesIn({ stages }).filter((file) => timed.has(file))).toEqual([]);
  }
});

it('has no stage for a suite whose third is empty', () => {
  expect(stagesOfFiles(suiteNamed('s3'), [])).toEqual([]);
});

it('passes only the selected files to Vitest', async () => {
  const launch = vi.fn<Launch>().mockResolvedValue(true);
  const files = ['test/tools/workflow.test.ts'];
  await stagesOfFiles(suiteNamed('tools'), files)[0]!.run([], launch);
  expect(launch.mock.lastCall?.[0].filter((argument) => argument.endsWith('.test.ts'))).toEqual(files);
});

it('reports only the selected files of a skipped suite, and starts nothing', async () => {
  vi.stubEnv('FABRIC_BIN', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const launch = vi.fn<Launch>();
  const file = 'test/interop/takeover.test.ts';
  const result = await stagesOfFiles(suiteNamed('interop'), [file])[0]!.run([], launch);
  expect(result).toMatchObject({ failures: [], skips: [expect.stringContaining(`${file}: FABRIC_BIN`)] });
  expect(launch).not.toHaveBeenCalled();
});

it('fails instead of skipping a suite whose need the run requires', async () => {
  vi.stubEnv('FABRIC_BIN', '');
  vi.stubEnv('TEST_REQUIRES', 'containers,FABRIC_BIN');
  onTestFinished(() => void vi.unstubAllEnvs());
  const [stage] = stagesOfFiles(suiteNamed('interop'), ['test/interop/takeover.test.ts']);
  await expect(stage!.run([], vi.fn<Launch>())).rejects.toThrow('TEST_REQUIRES lists FABRIC_BIN');
});

it.each([
  ['third 4', '4 is not a third'],
  ['third 1 e2e', '1 e2e is not a third'],
  ['third --seconds many', '--seconds many is not a third'],
  ['all e3e', 'e3e is not a suite'],
  ['half', 'must be quick, third or all'],
])('refuses the arguments `%s`', async (args, error) => {
  expect(await planOf(args.split(' '))).toEqual({ error: expect.stringContaining(error) });
});
