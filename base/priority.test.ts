import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { giveWay, withLowPriority, withNormalPriority } from './priority.ts';

it('runs other work between any two steps of queries with low priority', async () => {
  let steps = '';
  async function repeat(name: string, times: number, pause: () => Promise<void>): Promise<void> {
    for (let left = times; left > 0; left--) {
      await pause();
      steps += name;
    }
  }
  const queries = ['a', 'b', 'c'].map((name) => withLowPriority(() => repeat(name, 2, giveWay)));
  await Promise.all([...queries, repeat('.', 10, () => setImmediate())]);
  expect(steps.replaceAll('.', '')).toBe('abcabc');
  expect(steps).not.toMatch(/\w\w/);
});

it('ends a query whose client has gone, but not the shared work that it started', async () => {
  const gone = AbortSignal.abort('gone');
  await expect(withLowPriority(giveWay, gone)).rejects.toBe('gone');
  await expect(withLowPriority(() => withNormalPriority(giveWay), gone)).resolves.toBeUndefined();
});
