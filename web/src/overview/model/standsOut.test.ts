import { expect, test } from 'vitest';
import { changeOf, failsMore, isSlower, type Latency } from './standsOut.ts';

test.each([
  ['does not mark a group with few transactions', { count: 5, failed: 5 }, { count: 500, failed: 10 }, false],
  [
    'does not mark a group with slightly more failures than the others',
    { count: 60, failed: 4 },
    { count: 240, failed: 10 },
    false,
  ],
  [
    'marks a group with clearly more failures than the others',
    { count: 60, failed: 15 },
    { count: 240, failed: 20 },
    true,
  ],
  ['marks the only group with failures', { count: 100, failed: 10 }, { count: 400, failed: 10 }, true],
  ['does not mark a group if there is no other group', { count: 100, failed: 50 }, { count: 100, failed: 50 }, false],
  ['marks no group if nothing failed', { count: 100, failed: 0 }, { count: 400, failed: 0 }, false],
])('%s', (_, group, all, stands) => {
  expect(failsMore(group, all)).toBe(stands);
});

test('marks a group as slow relative to the median of the other groups', () => {
  const slow = { count: 30, p50: 90_000 };
  const usual = { count: 100, p50: 50_000 };
  const rare = { count: 3, p50: 500_000 };
  const groups = [slow, usual, rare, { count: 0, p50: null }];
  expect(groups.map((one) => isSlower(one, groups))).toEqual([true, false, false, false]);
  expect(isSlower(slow, [slow, rare])).toBe(false);
});

test('does not mark a group as slow for a difference of a few milliseconds', () => {
  const slower = { count: 59, p50: 6000 };
  expect(isSlower(slower, [slower, { count: 59, p50: 4000 }, { count: 59, p50: 4000 }])).toBe(false);
});

const latency = (count: number, total: number, order: number): Latency => {
  const of = (p50: number) => ({ count, p50, p95: p50, p99: p50 });
  return { endorse: of(10), order: of(order), deliver: of(10), commit: of(10), total: of(total) };
};

test('a change of the median is explained by the stage that changed most', () => {
  expect(changeOf(latency(50, 800, 750), latency(50, 530, 490))).toEqual({
    isSlower: true,
    from: 530,
    to: 800,
    stage: 'order',
    stageUs: 260,
  });
  expect(changeOf(latency(50, 530, 490), latency(50, 800, 750))).toMatchObject({ isSlower: false, stageUs: -260 });
  // No stage explains it.
  expect(changeOf(latency(50, 800, 500), latency(50, 530, 490))).toMatchObject({ stage: null });
  expect(changeOf(latency(50, 560, 500), latency(50, 530, 490))).toBeNull();
  expect(changeOf(latency(5, 800, 750), latency(50, 530, 490))).toBeNull();
});

test('marks no group of a network without failures', () => {
  const counts = Array.from({ length: 500 }, (_, n) => n + 20);
  expect(counts.filter((count) => failsMore({ count, failed: 0 }, { count: 1000, failed: 0 }))).toEqual([]);
});
