import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { orAborted, orTimeout } from './race.ts';

const NEVER = new Promise<never>(() => {});

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('cancels the timeout when the promise settles first', async () => {
  expect(await orTimeout(Promise.resolve('done'), 100, () => 'late')).toBe('done');
  await expect(orTimeout(Promise.reject(new Error('failed')), 100, () => 'late')).rejects.toThrow('failed');
  expect(vi.getTimerCount()).toBe(0);
});

it('returns the result of onTimeout when the timeout expires', async () => {
  const result = orTimeout(NEVER, 100, () => 'late');
  vi.advanceTimersByTime(100);
  expect(await result).toBe('late');
});

it('rejects with the reason of a signal that aborts during or before the wait', async () => {
  const stop = new AbortController();
  const result = orAborted(NEVER, stop.signal);
  stop.abort(new Error('stopped'));
  await expect(result).rejects.toThrow('stopped');
  await expect(orAborted(NEVER, stop.signal)).rejects.toThrow('stopped');
});
