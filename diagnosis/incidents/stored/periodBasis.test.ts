import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { containerOf } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from '../../signals/time.ts';
import { basisReader, changeOf } from './periodBasis.ts';

const BASIS = { amounts: { blocks: 1, facts: 1 }, transactions: 1, hasTransactions: true, since: 0 };

test.for<[object, string]>([
  [{ since: 10_000 }, 'same'],
  [{ since: 10_001 }, 'reduced'],
  [{ amounts: { blocks: 0 } }, 'reduced'],
  [{ amounts: { blocks: 1, facts: 2 } }, 'grown'],
  [{ amounts: { facts: 0, other: 9 } }, 'same'],
  [{ hasTransactions: false }, 'reduced'],
  [{ hasTransactions: false, transactions: 0 }, 'grown'],
])('a basis with %j is %s', ([fields, expected]) => {
  expect(changeOf(BASIS, { ...BASIS, ...fields })).toBe(expected);
});

test('measures the evidence within a minute of an incident', () => {
  const facts = [40_000, 40_001, 260_000, 260_001].map((at) => containerOf(at, 'p', 'started'));
  const blocks = [
    { steps: [{ at: 260_000 }, { at: 260_001 }], headers: [1] },
    { steps: [], headers: [1], requestedAt: 50_000 },
  ];
  const read = basisReader(
    stub({
      at: 1e6,
      network: { facts, factsAt: (point: string) => facts.slice(0, point === 'probe.event' ? 0 : 1) },
      nodes: [{ id: 'p', firstSeenAt: isoOf(0) }],
      blocks: new Map([['c', blocks]]),
      transactions: [],
    }),
    0,
  );
  expect(read(stub({ from: isoOf(100_000), to: isoOf(200_000), nodes: ['p', 'q', 'r'] }))).toEqual({
    amounts: { until: 260_000, facts: 2, settings: 1, logs: 1, blocks: 4, metrics: 0, renamed: 2 },
    hasTransactions: false,
    transactions: 0,
    since: 40_000,
  });
});
