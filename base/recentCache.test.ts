import { expect, test, vi } from 'vitest';
import { RecentCache } from './recentCache.ts';
import { HOUR_MS } from './timeUnits.ts';

test('drops the entries that were not used for two hours, and keeps the others', () => {
  using now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const cache = new RecentCache<string, number | null>(10);
  cache.set('used', null);
  cache.set('unused', 0);
  for (const hour of [1, 2]) {
    now.mockReturnValue(hour * HOUR_MS);
    cache.set(`hour ${hour}`, hour);
    expect(cache.get('used')).toBeNull();
  }
  expect([cache.get('unused'), cache.get('hour 1')]).toEqual([undefined, 1]);
});

test.for([0, HOUR_MS])('keeps its limit and can be cleared when its entries are %i ms apart', (ms) => {
  using now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const cache = new RecentCache<number, number>(2);
  cache.set(1, 1);
  now.mockReturnValue(ms);
  cache.set(2, 2);
  cache.set(3, 3);
  expect([1, 2, 3].map((key) => cache.get(key))).toEqual([undefined, 2, 3]);
  now.mockReturnValue(2 * ms);
  cache.set(3, 3);
  cache.clear();
  expect([2, 3].map((key) => cache.get(key))).toEqual([undefined, undefined]);
});
