import { expect, it } from 'vitest';
import { THREADS_FROM_PER_SECOND, ThreadsOnDemand } from './threadsOnDemand.ts';

function arrive(perSecond: number, seconds: number): { starts: number; byThreads: number } {
  const seen = { starts: 0, byThreads: 0 };
  let now = 0;
  const threads = new ThreadsOnDemand(
    () => ++seen.starts,
    () => now,
  );
  for (let index = 0; index < perSecond * seconds; index++) {
    now = (1000 * index) / perSecond;
    seen.byThreads += threads.take() === null ? 0 : 1;
  }
  return seen;
}

it('starts no verification threads under a sustained load of half the threshold', () => {
  expect(arrive(THREADS_FROM_PER_SECOND / 2, 60)).toEqual({ starts: 0, byThreads: 0 });
});

it('starts verification threads once under high load, and begins to use them one second later', () => {
  const perSecond = 2 * THREADS_FROM_PER_SECOND;
  expect(arrive(perSecond, 10)).toEqual({ starts: 1, byThreads: 8.5 * perSecond + 1 });
});
