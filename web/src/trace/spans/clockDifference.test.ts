import { expect, test } from 'vitest';
import { spanOf } from '../../../../trace/spans/spansOf.ts';
import { spanTree } from '../../../../trace/spans/spanTree.ts';
import { exampleSpan, traceId } from '../../../../store/conformance/exampleSpans.ts';
import { clockDifference } from './clockDifference.ts';

/** The clock difference of a span that begins at `ms`. Its parent lasts from 100 ms to 101.5 ms. */
function difference(ms: number, service?: string) {
  const trace = traceId('a');
  const records = [
    exampleSpan({ trace, id: 1, ms: 100 }),
    exampleSpan({ trace, id: 2, parent: 1, ms, ...(service !== undefined && { service }) }),
  ];
  const [parent, child] = spanTree(records.map((record) => spanOf(record)!));
  expect(clockDifference(parent!)).toBeNull();
  return clockDifference(child!);
}

test('a span that begins outside its parent shows that clocks differ', () => {
  expect(difference(100)).toBeNull();
  expect(difference(70)).toEqual({ side: 'before', us: 30_000 });
  expect(difference(200, 'mail')).toEqual({ side: 'after', us: 98_500 });
  // A service may continue after it has answered.
  expect(difference(200)).toBeNull();
});
