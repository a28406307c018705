import { expect, test } from 'vitest';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { REPORT_EXAMPLE } from './example.ts';
import { reportHtml } from './reportHtml.ts';

const wordsOf = (changes: Partial<PeriodReport>) =>
  reportHtml({ ...REPORT_EXAMPLE, ...changes }).replaceAll(/(<[^>]*>|\s)+/g, ' ');

test('marks the counts of an organisation as minimums if failures have no known creator', () => {
  const period = { ...REPORT_EXAMPLE.period, withoutCreator: { lost: 2 } };
  expect(wordsOf({})).toContain('Org1MSP 9,137 17 ');
  expect(wordsOf({ period })).toMatch(/Of these, lost 17 .*Org1MSP ≥ 9,137 ≥ 17 .*who started 2 of the failed/);
  expect(wordsOf({ period, organization: 'Org1MSP' })).toContain('Of these, lost ≥ 17 17 ');
});

test('marks the failures of a period without logs as a minimum', () => {
  const availability = { ...REPORT_EXAMPLE.period.availability, percent: null };
  const period = { ...REPORT_EXAMPLE.period, availability, states: { valid: 90, invalid: 10 } };
  expect(wordsOf({ period })).toContain('rejected or lost ≥ 10 ');
});

test('concludes with failures and open incidents, even if the target was met', () => {
  const period = { ...REPORT_EXAMPLE.period, states: { valid: 59, rejected: 41 } };
  const incidents = [{ ...REPORT_EXAMPLE.incidents[0]!, to: null }];
  expect(wordsOf({ period, incidents })).toMatch(
    /The network met.*41 % of the transactions with a known outcome failed. Open incidents: 1/,
  );
});

test.for(['behind', 'unknown'] as const)(
  'does not say that all ledgers agree if a peer’s progress is %s',
  (progress) => {
    const peers = [{ id: 'peer0', ledger: 'same', progress, lastBlock: 106 } as const];
    const words = wordsOf({ ledgers: [{ channel: 'supply', state: 'same', block: 106, height: 153, peers }] });
    expect(words).toMatch(/not every peer is known to have the latest blocks.*up to block 106 of 152/);
    expect(words).not.toContain('All ledgers agree');
  },
);
