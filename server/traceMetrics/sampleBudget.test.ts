import { describe, expect, it } from 'vitest';
import { SampleBudget } from './sampleBudget.ts';

/** The number of traces read in each of 1,000 seconds, if 50 are due every second. */
function reads(edges: number): number[] {
  const budget = new SampleBudget();
  return Array.from({ length: 1000 }, (_, second) => {
    const count = Math.min(50, budget.available(second * 1000));
    for (let read = 0; read < count; read++) {
      budget.spend(edges);
    }
    return count;
  });
}

const lastHundred = (counts: readonly number[]) => counts.slice(-100).reduce((sum, count) => sum + count);

describe('the budget for measuring stages', () => {
  it('allows all traces of a short burst', () => {
    expect(reads(10).slice(0, 10)).toEqual(Array.from({ length: 10 }, () => 50));
  });

  it('samples fewer traces under sustained load the more edges they have, but never none', () => {
    expect([10, 350, 3950].map((edges) => lastHundred(reads(edges)))).toEqual([100, 15, 1]);
  });

  it('keeps the budget when the clock is set back', () => {
    const budget = new SampleBudget();
    expect(budget.available(3_600_000)).toBe(budget.available(0));
  });
});
