import { expect, test } from 'vitest';
import { findingKinds } from './findingKinds.ts';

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

test('merges the statistics of a finding code, and uses the highest severity', () => {
  expect(findingKinds(figures, [])).toMatchObject([
    {
      code: 'endorsement_failed',
      severity: 'error',
      count: 5,
      organizations: [
        { msp: 'Org2MSP', count: 3 },
        { msp: 'Org1MSP', count: 2 },
      ],
      identities: [
        { id: 'Org1MSP/peer0', count: 4 },
        { id: 'Org2MSP/peer0', count: 3 },
      ],
    },
    { code: 'records_altered', severity: 'critical' },
  ]);
});

test('counts all findings of a code as open until somebody acknowledges them', () => {
  const review = { code: 'records_altered' as const, open: 0, acknowledgedUntil: at(2000), latest: [] };
  expect(findingKinds(figures, [review]).map(({ code, open }) => [code, open])).toEqual([
    ['endorsement_failed', 5],
    ['records_altered', 0],
  ]);
});
