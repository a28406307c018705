import { afterEach, expect, it, vi } from 'vitest';
import { workClock } from './workClock.ts';

afterEach(() => vi.restoreAllMocks());

it('counts the time in which the thread computes, but not the time in which it cannot run', () => {
  const usage = vi.spyOn(process, 'threadCpuUsage').mockReturnValue({ user: 0, system: 0 });
  const began = workClock();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  usage.mockReturnValue({ user: 3000, system: 1000 });
  expect(workClock() - began).toBeCloseTo(4);
});
