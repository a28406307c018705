import { expect, it } from 'vitest';
import { GroupedValues } from './groupedValues.ts';

it('merges grouped values by key, across chunks and whatever order the keys first came in', () => {
  const expected = new Map<string, number[]>();
  const all = [20_000, 0, 1, 65].map((count, slice) => {
    const grouped = new GroupedValues();
    for (let n = 0; n < count; n++) {
      const key = `${(n + slice) % (3 + slice)}`;
      grouped.add(grouped.groupOf(key), n + 0.5);
      (expected.get(key) ?? expected.set(key, []).get(key)!).push(n + 0.5);
    }
    return grouped;
  });
  const merged = () => new Map(Array.from(GroupedValues.merge(all), ([key, values]) => [key, [...values]]));
  // Percentiles reorder the result, while the slices are kept for later questions.
  GroupedValues.merge(all).forEach((values) => values.fill(0));
  expect(merged()).toEqual(expected);
});
