import { expect, test } from 'vitest';
import type { Harm } from '../harm/harm.ts';
import type { Outage } from './outage.ts';
import { isTooBriefForHarm } from './restarts.ts';

test.for([
  [true, 101, 130, false],
  [true, 101, 132, true],
  [false, 101, 132, false],
  [true, 131, 170, false],
  [true, 60, 100, true],
  [true, 60, 94, false],
] as const)(
  'a restart at second 100 (brief: %s) is too short for a harm from %i to %i: %s',
  ([isBrief, first, last, expected]) => {
    const [from, to] = [first * 1000, last * 1000];
    const harm = { from, to, transactions: [{ at: from }, { at: to }] } as unknown as Harm;
    expect(isTooBriefForHarm({ isBrief, from: 100_000, starts: [101_000] } as unknown as Outage, [harm])).toBe(
      expected,
    );
  },
);
