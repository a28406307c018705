import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { combinedRange } from './combinedRange.ts';

/** The last two keys are in UTF-8 byte order, which differs from JavaScript's string order. */
const KEYS = ['a', 'b', 'c', 'd', 'e', '\uff5e', '\u{1f600}'];
const committed = { block: 1, tx: 0 };
const updated = { block: 2, tx: 3 };
const some = new Uint8Array(1);
const byBytes = (one: string, other: string): number => Buffer.compare(Buffer.from(one), Buffer.from(other));

it("returns the keys that a range would contain if the block's updates were committed", async () => {
  const write = fc.constantFrom('none', 'put', 'delete');
  const bound = fc.constantFrom(...KEYS, 'bb', 'z');
  await fc.assert(
    fc.asyncProperty(
      fc.subarray(KEYS),
      fc.tuple(...KEYS.map(() => write)),
      fc.oneof(fc.constant(''), bound),
      fc.oneof(fc.constant(''), bound),
      fc.boolean(),
      async (there, writes, start, end, wantsEnd) => {
        const includeEnd = wantsEnd && end !== '';
        const state = new MemoryStateDatabase();
        const first = new StateUpdates();
        for (const key of there) {
          first.putPublic('ns', key, { value: some, metadata: null, version: committed });
        }
        await state.apply(first, committed);
        const updates = new StateUpdates();
        for (const [index, key] of KEYS.entries()) {
          const value = writes[index] === 'put' ? some : null;
          if (writes[index] !== 'none') {
            updates.putPublic('ns', key, { value, metadata: null, version: updated });
          }
        }
        const expected = KEYS.flatMap((key, index) => {
          const version = { put: updated, delete: null, none: there.includes(key) ? committed : null }[writes[index]!];
          return version === null ? [] : [{ key, version }];
        });
        const inside = expected.filter(({ key }) => byBytes(key, start) >= 0 && (end === '' || byBytes(key, end) < 0));
        const last = expected.filter(({ key }) => includeEnd && key === end);

        const found = await Array.fromAsync(combinedRange(state, updates, 'ns', start, end, includeEnd));
        expect(found).toEqual([...inside, ...last]);
      },
    ),
    { numRuns: 300 },
  );
});
