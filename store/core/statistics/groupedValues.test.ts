import { expect, it } from 'vitest';
import { GroupedValues } from './groupedValues.ts';

it('merges values by key across chunks, regardless of the order in which the keys were added', () => {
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
  // Percentiles reorder the result, which must not change the slices that are cached for later questions.
  GroupedValues.merge(all).forEach((values) => values.fill(0));
  expect(merged()).toEqual(expected);
});
