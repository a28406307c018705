import { describe, expect, it } from 'vitest';
import { StepLimit } from './stepLimit.ts';

function limitAfter(...steps: (readonly [traces: number, wallMs: number])[]): number {
  const limit = new StepLimit();
  steps.forEach((step) => limit.noteStep(...step));
  return limit.traces;
}

describe('the limit of a summary step', () => {
  it('allows full steps on a free core, also after a step with few traces', () => {
    expect(limitAfter([500, 100], [1, 20], [0, 5000])).toBeGreaterThan(500);
  });

  it('shrinks with the share of a core, but not below a size that is still efficient', () => {
    expect([limitAfter([500, 2000]), limitAfter([500, 20_000]), limitAfter([3, 1000])]).toEqual([125, 50, 50]);
  });

  it('grows again after one fast step', () => {
    expect(limitAfter([500, 20_000], [50, 10])).toBeGreaterThan(500);
  });
});
