import { expect, test } from 'vitest';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { REPORT_EXAMPLE } from './example.ts';
import { reportHtml } from './reportHtml.ts';

const wordsOf = (changes: Partial<PeriodReport>) =>
  reportHtml({ ...REPORT_EXAMPLE, ...changes }).replaceAll(/(<[^>]*>|\s)+/g, ' ');

test('marks the counts of an organisation as minimums if failures have no known creator', () => {
  const period = { ...REPORT_EXAMPLE.period, withoutCreator: { lost: 2 } };
  expect(wordsOf({})).toContain('Org1MSP 9,137 17 ');
  expect(wordsOf({ period })).toMatch(/Org1MSP ≥ 9,137 ≥ 17 .*who started 2 of the failed.*Of these, lost 17 /);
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

test('says in the appendix how far the ledgers agree if a peer is behind', () => {
  const peers = [{ id: 'peer0', ledger: 'same', progress: 'behind', lastBlock: 106 } as const];
  const appendix = {
    codes: [],
    findings: [],
    networkFindings: [],
    rules: [],
    hashes: [],
    certificates: [],
    omittedCertificates: 0,
    failures: [],
  };
  const words = wordsOf({ appendix, ledgers: [{ channel: 'supply', state: 'same', block: 106, height: 153, peers }] });
  expect(words).toContain('up to block 106 of 152');
});

test('lists a weakened policy once, also after its entry was marked as expected', () => {
  const [at, channel, message] = ['2026-11-21T00:22:05.000000Z', 'supply', 'The policy of orders was weakened.'];
  const changes: PeriodReport['changes'] = [
    { at, channel, message, block: 7, kind: 'policy', isWeakening: true, author: null, signers: [] },
  ];
  const entry = {
    source: 'changes',
    sourceName: '',
    at,
    channel,
    message,
    chaincode: null,
    notes: [],
    decisions: [],
    txIds: [],
    path: null,
  };
  const { dashboard } = REPORT_EXAMPLE;
  const worthALook = { ...dashboard.worthALook!, items: [{ at, reports: [entry] }], total: 1 };
  const listed = wordsOf({ changes, dashboard: { ...dashboard, worthALook } });
  expect(listed.split(message)).toHaveLength(2);
  expect(listed).not.toContain('None in the collected blocks');
  expect(wordsOf({ changes }).split(message)).toHaveLength(2);
});
