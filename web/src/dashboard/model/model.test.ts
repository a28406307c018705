import { expect, test } from 'vitest';
import { layoutFlows, MAX_ARROWS } from './flowLayout.ts';
import { parseVisits, VISIT_PAUSE_MS, visitedAt } from './visits.ts';

test('a visit lasts until the page has not been seen for a while', () => {
  const first = visitedAt(null, 1000);
  expect(visitedAt(first, 2000)).toEqual({ previous: null, seen: 2000 });
  const second = visitedAt(first, 2000 + VISIT_PAUSE_MS);
  expect(second.previous).toBe(1000);
  expect(visitedAt(parseVisits(JSON.stringify(second)), 3000 + VISIT_PAUSE_MS).previous).toBe(1000);
});

test.each([null, '', '{', '[]', '{"previous":1,"seen":"x"}', '{"previous":1e99,"seen":1}'])(
  'takes the stored visits %s for a first visit',
  (stored) => {
    expect(parseVisits(stored)).toBeNull();
  },
);

test('draws only the largest flows, each from a place of its own', () => {
  const flows = Array.from({ length: 30 }, (_, n) => ({ from: `A${n % 5}`, to: `B${n % 6}`, count: 30 - n }));
  const { arrows } = layoutFlows(flows);
  expect(arrows.map(({ flow }) => flow)).toEqual(flows.slice(0, MAX_ARROWS));
  const starts = arrows.map(({ start }) => start.y).toSorted((a, b) => a - b);
  expect(Math.min(...starts.slice(1).map((y, n) => y - starts[n]!))).toBeGreaterThanOrEqual(20);
});
