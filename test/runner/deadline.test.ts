import { expect, it, onTestFinished, vi } from 'vitest';
import { lateReport, rotated, runUntil } from './deadline.ts';
import { NOTHING } from './stageResult.ts';
import type { Stage } from './stages.ts';

const stageOf = (name: string): Stage => ({
  name,
  mode: 'foreground',
  files: [`${name}.test.ts`],
  async run() {
    vi.advanceTimersByTime(100);
    return { ...NOTHING, failures: [name] };
  },
});
const STAGES = ['a', 'b', 'c'].map(stageOf);
const namesOf = (stages: readonly { name: string }[]) => stages.map(({ name }) => name).join('');

it.each([
  [0, '', 'abc'],
  [150, 'ab', 'c'],
  [201, 'abc', ''],
])('with %i ms left, runs “%s” and names the files of “%s”', async (deadline, ran, leftOut) => {
  vi.useFakeTimers({ toFake: ['Date'], now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const { finished, late } = await runUntil({ stages: STAGES, deadline }, () => {});
  expect(finished.flatMap(({ failures }) => failures).join('')).toBe(ran);
  expect(
    lateReport(late)
      .match(/\w(?=\.test\.ts$)/gm)
      ?.join('') ?? '',
  ).toBe(leftOut);
});

it('lets each stage go first in turn', () => {
  expect([3n, 4n, 5n].map((turn) => namesOf(rotated(STAGES, turn)))).toEqual(['abc', 'bca', 'cab']);
  expect(rotated([], 1n)).toEqual([]);
});
