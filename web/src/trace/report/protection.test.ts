import { expect, test } from 'vitest';
import { protectionOf } from './protection.ts';

const trace = { startedAt: '2026-11-21T00:20:43.000000Z', endedAt: '2026-11-21T00:20:44.000000Z' };
const gap = (since: string, until: string) => ({
  kind: 'missing' as const,
  stream: 's',
  from: 4,
  to: 5,
  since,
  until,
  told: false,
  fault: null,
  record: '0',
});

test('counts chained records, and names the nodes whose records have gaps during the transaction', () => {
  const records = [
    { record: { ftl: { chain: 'ab', seq: 4 } } },
    { record: { ftl: { source: 'log' } } },
    { record: {} },
  ];
  const nodes = [
    { id: 'during', streamBreaks: [gap('2026-11-21T00:20:43.900Z', '2026-11-21T00:21:00Z')] },
    { id: 'before', streamBreaks: [gap('2026-11-21T00:10:00Z', '2026-11-21T00:20:42.9Z')] },
    { id: 'none', streamBreaks: [] },
  ];
  expect(protectionOf(trace, records, nodes)).toEqual({ records: 3, chained: 1, broken: ['during'] });
});
