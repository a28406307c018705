import { expect, test } from 'vitest';
import { attentionOrder } from './attentionOrder.ts';

test('sorts findings by severity and count, with acknowledged findings last', () => {
  const findings = [
    { code: 'outcome_unknown', severity: 'info', count: 30 },
    { code: 'endorsement_failed', severity: 'error', count: 9 },
    { code: 'policy_failed', severity: 'error', count: 3 },
    { code: 'mvcc_conflict', severity: 'warning', count: 4 },
    { code: 'late_commit', severity: 'warning', count: 6 },
  ] as const;
  const codes = (acknowledged: readonly string[]) =>
    attentionOrder(findings, new Set(acknowledged)).map(({ code }) => code);
  expect(codes([])).toEqual(['endorsement_failed', 'policy_failed', 'late_commit', 'mvcc_conflict', 'outcome_unknown']);
  expect(codes(['endorsement_failed'])).toEqual([
    'policy_failed',
    'late_commit',
    'mvcc_conflict',
    'outcome_unknown',
    'endorsement_failed',
  ]);
});
