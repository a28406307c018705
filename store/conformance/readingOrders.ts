import * as fc from 'fast-check';
import { expect } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import { openStore } from '../openStore.ts';
import type { TraceStore } from '../traceStore.ts';
import { arbitraryLedger, type LedgerBlock } from './arbitraryLedger.ts';
import { at, START } from './exampleRecords.ts';
import { refreshAll } from './readEverything.ts';
import { assertCases, expectSameAnswers, questionsAbout } from './sameAnswers.ts';
import type { StoreFactory } from './storeUnderTest.ts';

/** A range of blocks or of their logs: its size, when it is read, and what happens after it is read. */
const step = fc.record({
  size: fc.integer({ min: 1, max: 4 }),
  turn: fc.nat(),
  /** The process is killed after so many records, and its successor reads the range again. */
  killedAfter: fc.option(fc.nat(12), { freq: 2 }),
  refreshed: fc.constantFrom(0, 1, 3, Infinity, Infinity),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

function rangesOf(blocks: readonly LedgerBlock[], steps: readonly Step[]) {
  const ranges: (Step & { readonly records: StoredRecord[] })[] = [];
  for (const rest of [blocks.map(({ records }) => records), blocks.map(({ logs }) => logs)]) {
    while (rest.length > 0) {
      const next = steps[ranges.length]!;
      ranges.push({ ...next, records: rest.splice(0, next.size).flat() });
    }
  }
  return ranges.toSorted((a, b) => a.turn - b.turn);
}

const cases = arbitraryLedger.chain((blocks) => {
  const time = fc
    .tuple(fc.constantFrom(...blocks), fc.constantFrom(-1000, 0, 50, 1000))
    .map(([{ ms }, offset]) => at(ms + offset));
  return fc.record({
    blocks: fc.constant(blocks),
    steps: fc.array(step, { minLength: 2 * blocks.length, maxLength: 2 * blocks.length }),
    asked: questionsAbout(time),
    now: fc.constantFrom(1000, 86_400_000).map((ms) => START + blocks.at(-1)!.ms + ms),
    dropBefore: time,
  });
});

/**
 * Checks that a store which gets ranges of a ledger in any order answers like an SQLite store that gets it oldest first. In between, it is
 * reopened with a part of a range stored and a part of the summaries written, as a kill between two writes leaves it.
 */
export async function compareReadingOrders(numRuns: number, newPlace: StoreFactory): Promise<void> {
  await assertCases(numRuns, cases, async ({ blocks, steps, asked, now, dropBefore }) => {
    const options = { clock: () => now };
    const reference = await openStore('sqlite::memory:', options);
    const place = await newPlace();
    try {
      for (const { records, logs } of blocks) {
        await reference.append([...logs, ...records]);
        await refreshAll(reference);
      }
      let store: TraceStore = await place.open(options);
      for (const { records, killedAfter, refreshed: limit } of rangesOf(blocks, steps)) {
        if (killedAfter !== null) {
          await store.append(records.slice(0, killedAfter));
          await store.refresh({ limit });
          await store.close();
          store = await place.open(options);
        }
        await store.append(records);
        await store.refresh({ limit });
        // Anything that a store caches for this answer must be invalidated by the next range.
        await store.statistics({});
      }
      expect(await reference.countTraces({}, 1)).toBe(1);
      await expectSameAnswers(store, reference, asked, dropBefore);
    } finally {
      await reference.close();
      await place.destroy();
    }
  });
}
