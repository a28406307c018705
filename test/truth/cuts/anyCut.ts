import * as fc from 'fast-check';
import { type Cut, END, type LogCut, type Range } from './cut.ts';
import type { CutLevel, Recording } from './recording.ts';

/** Generates a range from a start and a length. It shrinks towards an empty range at the beginning. */
const anyRange: fc.Arbitrary<Range> = fc.oneof(
  { weight: 2, arbitrary: fc.constant<Range>([0, END]) },
  { weight: 1, arbitrary: fc.integer({ min: 1, max: END }).map((to): Range => [0, to]) },
  { weight: 2, arbitrary: fc.integer({ min: 1, max: END - 1 }).map((from): Range => [from, END]) },
  {
    weight: 2,
    arbitrary: fc
      .tuple(fc.integer({ min: 0, max: END - 100 }), fc.integer({ min: 1, max: END }))
      .map(([from, length]): Range => [from, Math.min(END, from + length)]),
  },
);

const someBlocks = fc.oneof({ weight: 2, arbitrary: fc.constant(null) }, { weight: 3, arbitrary: anyRange });

/** Generates any part of a recording that a user might have. */
export function anyCut({ name, logs }: Recording): fc.Arbitrary<Cut> {
  const anyLog = (log: string): fc.Arbitrary<LogCut> =>
    fc.record({
      log: fc.constant(log),
      level: fc.oneof(
        { weight: 3, arbitrary: fc.constantFrom<CutLevel>('info', 'all') },
        { weight: 1, arbitrary: fc.constantFrom<CutLevel>('warnings', 'calm') },
      ),
      range: anyRange,
      hole: fc.option(
        fc
          .tuple(fc.integer({ min: 0, max: END - 1 }), fc.integer({ min: 1, max: END / 2 }))
          .map(([from, length]): Range => [from, Math.min(END, from + length)]),
        { freq: 3 },
      ),
    });
  return fc
    .record({
      // Users mostly fetch the same time range from all nodes, so usually one range applies to all logs.
      common: fc.option(anyRange, { freq: 2 }),
      logs: fc
        .subarray(
          logs.map(({ name: log }) => log),
          { minLength: 0 },
        )
        .chain((some) => fc.tuple(...some.map(anyLog))),
      blocks: fc.record({ peer: someBlocks, orderer: someBlocks }),
    })
    .map(({ common, logs: some, blocks }) => ({
      recording: name,
      logs: common === null ? some : some.map((one) => ({ ...one, range: common, hole: null })),
      blocks,
    }));
}
