import { expect, test } from 'vitest';
import { mvccConflict, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import type { Trace } from '../../shared/api/types.ts';
import { differs, durationOf, firstDifference, speedOf } from './comparison.ts';

const slower = (trace: Trace, stage: 'order' | 'commit', us: number): Trace => ({
  ...trace,
  txId: `${trace.txId}0`,
  block: trace.block === null ? null : { ...trace.block, number: trace.block.number + 1 },
  stages: { ...trace.stages, [stage]: { ...trace.stages[stage], durationUs: us } },
});

const latency = (p95: number) => ({ count: 20, p50: 600, p95, p99: p95 });

test('reports the earliest differing step as the first difference, ignoring block numbers and small delays', () => {
  const order = durationOf(validMissingPeer, 'order') ?? 0;
  expect(firstDifference([validMissingPeer])).toBeNull();
  expect(firstDifference([validMissingPeer, slower(validMissingPeer, 'order', order + 19_000)])).toBeNull();
  expect(firstDifference([validMissingPeer, slower(validMissingPeer, 'order', 2 * order + 20_000)])).toBe('order');
  expect(differs([validMissingPeer, mvccConflict], 'outcome')).toBe(true);
  expect(firstDifference([validMissingPeer, { ...validMissingPeer, creator: 'Org9MSP/somebody' }])).toBe('creator');
});

test('reports a rejection as the first difference, not the shorter duration that it caused', () => {
  const rejected: Trace = { ...validMissingPeer, txId: 'ab', state: 'rejected', code: null, durationUs: 3000 };
  expect(differs([validMissingPeer, rejected], 'total')).toBe(true);
  expect(firstDifference([validMissingPeer, rejected])).toBe('outcome');
});

test('does not report an unknown value as a difference', () => {
  const unknown: Trace = { ...validMissingPeer, txId: 'ab', function: null, creator: null, endorsers: [] };
  expect(firstDifference([validMissingPeer, unknown])).toBeNull();
  expect(firstDifference([validMissingPeer, { ...unknown, function: 'Another' }])).toBe('called');
});

test('marks a stage as slow if it is above the 95th percentile of its function, given enough transactions', () => {
  const figures = (count: number) => ({
    chaincode: validMissingPeer.chaincode,
    function: validMissingPeer.function,
    count,
    submitted: count,
    failed: 0,
    states: {},
    latency: {
      endorse: latency(1e9),
      order: latency(1000),
      deliver: latency(1e9),
      commit: latency(1e9),
      total: latency(1000),
    },
  });
  const trace = slower(validMissingPeer, 'order', 1001);
  expect(speedOf(trace, [{ ...figures(90), function: 'another' }, figures(20)])).toMatchObject({
    count: 20,
    slow: ['order'],
  });
  expect(speedOf(slower(validMissingPeer, 'order', 1000), [figures(20)]).slow).toEqual(['total']);
  const usual = { ...figures(20), latency: { ...figures(20).latency, order: { ...latency(1000), p50: 900 } } };
  expect(speedOf(trace, [usual]).slow).toEqual(['total']);
  expect(speedOf(trace, [figures(19)])).toMatchObject({ count: 19, slow: null });
  expect(speedOf(trace, [])).toMatchObject({ count: 0, slow: null });
});
