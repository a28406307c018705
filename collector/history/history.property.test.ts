import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { range } from '#test/kit/collector/collectorRig.ts';
import { comparable, HistoryRig, oldestFirst, recordedLedger, SMALL_LIMITS } from '#test/kit/collector/historyRig.ts';
import { timeOf } from './ledger.ts';
import { simulationRuns } from '#test/kit/setup/testRuns.ts';

it.each([
  ['fabric-incidents', 'folder'],
  ['fabric-incidents-bft', 'container'],
] as const)(
  'stores the same records as reading oldest first does, after any kills, outages and cutoffs: %s in a %s',
  async (network, place) => {
    const blocks = recordedLedger(network);
    const expected = oldestFirst(blocks);
    const run = fc.record({
      growth: fc.integer({ min: 0, max: 70 }),
      batches: fc.integer({ min: 0, max: 25 }),
      batchRecords: fc.constantFrom(1, 7, 5000),
      sliceTransactions: fc.integer({ min: 1, max: 20 }),
      since: fc.option(fc.nat(blocks.length - 1), { freq: 2 }),
    });
    await fc.assert(
      fc.asyncProperty(
        fc.array(run, { minLength: 2, maxLength: 4 }),
        fc.integer({ min: 3, max: 200 }),
        async (runs, perFile) => {
          await using rig = new HistoryRig(place);
          const { store } = rig;
          let height = 30;
          for (const { growth, batches, batchRecords, sliceTransactions, since } of runs) {
            height += growth;
            rig.write(blocks.slice(0, height), perFile);
            // To the store, a killed process looks like a run whose later batches never arrive.
            let left = batches;
            store.before = () => (left-- > 0 ? undefined : Promise.reject(new Error('killed')));
            const history = {
              ...SMALL_LIMITS,
              sliceTransactions,
              ...(since !== null && { since: timeOf(blocks[since]!) }),
            };
            const collector = await rig.start({ batchRecords, history });
            await rig.until(() => left < 0 || collector.status().caughtUp);
            await Promise.allSettled([collector.stop({ signal: AbortSignal.abort() }), rig.stop()]);
            const stored = rig.blocksWith();
            const explained = new Set([...stored, ...rig.unread]);
            expect(range(0, stored.at(-1) ?? 0).filter((number) => !explained.has(number))).toEqual([]);
          }
          store.before = () => undefined;
          rig.write(blocks, perFile);
          expect(await rig.run()).toBe(0);
          expect(rig.history).toBeUndefined();
          expect(comparable(store.records.values())).toEqual(expected);
        },
      ),
      { numRuns: simulationRuns(2), endOnFailure: true },
    );
  },
);
