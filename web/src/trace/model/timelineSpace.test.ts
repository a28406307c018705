import { expect, test } from 'vitest';
import { timelineSpace } from './timelineSpace.ts';

test.each([320, 366, 559])('shows the whole time axis on a phone with a panel of %i px', (panel) => {
  const { width, left, right, isNarrow } = timelineSpace(panel, 31);
  expect(width).toBe(panel);
  expect(isNarrow).toBe(true);
  expect(right - left).toBeGreaterThan(panel * 0.8);
});

test('on a wide screen, the names are beside the bars', () => {
  expect(timelineSpace(822.6, 10)).toMatchObject({ width: 822, left: 150, right: 782, isNarrow: false });
});

test('long names get more room, and still leave most of it to the bars', () => {
  expect(timelineSpace(822, 'peer0-nordfracht@commit-timeout'.length).letters).toBeGreaterThanOrEqual(31);
  const { left, letters } = timelineSpace(822, 10_000);
  expect(left).toBeLessThan(822 / 3);
  expect(letters).toBeLessThan(40);
});
