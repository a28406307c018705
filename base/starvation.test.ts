import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { StarvationWatch } from './starvation.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Each step is the time in which the thread runs, and then the time in which it does not. */
it.for<[string, boolean, number, [number, number]]>([
  ['runs all the time', false, 1, [5000, 0]],
  ['is stopped right after the request', true, 1, [10, 5000]],
  ['is suspended for hours', true, 1, [4000, 8 * 3_600_000]],
  ['stalls for less than half of the time', false, 1, [3000, 2000]],
  ['stalls only after it has waited for most of the timeout', false, 1, [4900, 1500]],
  ['stalls again and again', true, 8, [100, 600]],
  ['is often delayed, but only briefly', false, 17, [100, 200]],
  ['stalls during most of a very short attempt', false, 1, [10, 800]],
  ['sees the clock being set back', false, 1, [5000, -60_000]],
])('judges a thread that %s (starved: %s)', ([, isStarved, steps, [runMs, stallMs]]) => {
  using watch = new StarvationWatch();
  for (let step = 0; step < steps; step++) {
    vi.advanceTimersByTime(runMs);
    vi.setSystemTime(Date.now() + stallMs);
  }
  expect(watch.isStarved).toBe(isStarved);
});

it('leaves no timer behind', () => {
  new StarvationWatch()[Symbol.dispose]();
  expect(vi.getTimerCount()).toBe(0);
});
