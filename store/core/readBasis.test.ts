import { expect, test } from 'vitest';
import { outdatedBases, readBasisOf } from './readBasis.ts';

const T = 1_800_000_000_000_000;
const marks = [-1, 0, T - 1, T, T + 1].flatMap((until) =>
  [true, false].flatMap((hasLiveBlocks) =>
    [undefined, T + 5, T + 50].map((backlogUntil) => ({ until, hasLiveBlocks, backlogUntil })),
  ),
);
const moments = [null, ...marks].flatMap((read) => [T, T + 60_000_000].map((now) => [read, now] as const));

test.for(['absence', 'commits'] as const)(
  'treats a read basis for %s as outdated if and only if computing it again would change it',
  (subject) => {
    for (const needed of [-5, 999, T - 0.5, T, T + 1, Infinity]) {
      const bases = moments.map((then) => readBasisOf(subject, needed, ...then));
      for (const moment of moments) {
        const ranges = outdatedBases(...moment);
        expect(bases.filter((basis) => ranges.some(([after, before]) => basis > after && basis < before))).toEqual(
          bases.filter((basis) => basis !== readBasisOf(subject, needed, ...moment)),
        );
      }
    }
  },
);
