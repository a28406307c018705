import { expect, test } from 'vitest';
import type { PageRange } from '../range/pageRange.ts';
import { barsOf, countOfCode, findingKinds } from './findingKinds.ts';

const range: PageRange = { from: 0, to: 3000, bucketMs: 1000, kind: 'own', span: null };
const at = (millis: number) => new Date(millis).toISOString();
const figures = [
  {
    code: 'endorsement_failed' as const,
    severity: 'warning' as const,
    count: 2,
    times: [{ at: at(0), count: 2 }],
    organizations: [{ msp: 'Org1MSP', count: 2 }],
    identities: [{ id: 'Org1MSP/peer0', count: 2 }],
  },
  {
    code: 'endorsement_failed' as const,
    severity: 'error' as const,
    count: 3,
    times: [
      { at: at(0), count: 1 },
      { at: at(2000), count: 2 },
    ],
    organizations: [{ msp: 'Org2MSP', count: 3 }],
    identities: [
      { id: 'Org2MSP/peer0', count: 3 },
      { id: 'Org1MSP/peer0', count: 2 },
    ],
  },
  {
    code: 'records_altered' as const,
    severity: 'critical' as const,
    count: 1,
    times: [{ at: at(1000), count: 1 }],
    organizations: [],
    identities: [],
  },
];

test('one kind has the figures of all its severities, and that of the gravest', () => {
  const [altered, failed] = findingKinds({ figures, reviews: undefined, range });
  expect(altered).toMatchObject({ code: 'records_altered', severity: 'critical', open: null });
  expect([altered, failed].map((one) => countOfCode(figures.slice(0, 1), one!.code))).toEqual([0, 2]);
  expect(failed).toMatchObject({
    code: 'endorsement_failed',
    severity: 'error',
    count: 5,
    bars: [3, 0, 2],
    organizations: [
      { msp: 'Org2MSP', count: 3 },
      { msp: 'Org1MSP', count: 2 },
    ],
    identities: [
      { id: 'Org1MSP/peer0', count: 4 },
      { id: 'Org2MSP/peer0', count: 3 },
    ],
  });
});

test('what is acknowledged comes last, however grave', () => {
  const review = { code: 'records_altered' as const, open: 0, acknowledgedUntil: at(2000), latest: [] };
  const kinds = findingKinds({ figures, reviews: [review], range });
  expect(kinds.map(({ code, open }) => [code, open])).toEqual([
    ['endorsement_failed', 5],
    ['records_altered', 0],
  ]);
});

test('bars cover the whole range, and nothing outside', () => {
  expect(barsOf(figures, { ...range, from: 1000 })).toEqual([1, 2]);
  expect(barsOf([], range)).toEqual([0, 0, 0]);
});

test('the bars of a range that begins within a bucket include that bucket', () => {
  expect(barsOf(figures, { ...range, from: 500 })).toEqual([3, 1, 2]);
});
