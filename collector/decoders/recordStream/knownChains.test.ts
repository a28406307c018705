import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KnownChains } from './knownChains.ts';

it('remembers the latest 1024 records of a stream, except lost ones', () => {
  const step = fc.oneof(
    { weight: 6, arbitrary: fc.record({ read: fc.integer({ min: 1, max: 600 }) }) },
    fc.record({ lost: fc.integer({ min: 1, max: 1500 }) }),
  );
  fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 8 }), (steps) => {
      const chains = new KnownChains(undefined, -1);
      const model = new Map<number, string>();
      let last = -1;
      for (const one of steps) {
        if ('lost' in one) {
          chains.forget(last + 1, last + one.lost);
          last += one.lost;
        } else {
          for (let count = 0; count < one.read; count++) {
            last++;
            chains.set(last, `c${last}`);
            model.set(last, `c${last}`);
          }
        }
      }
      const expected = (seq: number): string | null => (last - seq < 1024 ? (model.get(seq) ?? null) : null);
      for (const seq of [0, last - 1025, last - 1024, last - 1023, last - 600, last - 1, last]) {
        expect([seq, chains.get(seq, last)]).toEqual([seq, seq < 0 ? null : expected(seq)]);
      }
      expect([chains.get(-1, last), chains.get(last + 1, last)]).toEqual([null, null]);

      const kept = chains.snapshot(last);
      const first = Math.max(0, last - 31);
      expect(kept).toEqual(Array.from({ length: last - first + 1 }, (_, index) => expected(first + index)));
      const again = new KnownChains(kept, last);
      expect([chains.since, again.since]).toEqual([0, first]);
      expect([first - 1, first, last].map((seq) => again.get(seq, last))).toEqual([
        null,
        expected(first),
        expected(last),
      ]);
    }),
    { numRuns: 60 },
  );
});
