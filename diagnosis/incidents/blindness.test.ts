import { expect, test } from 'vitest';
import { exampleIncident } from '#test/kit/server/exampleIncident.ts';
import { reportOf } from '#test/kit/server/sampleIncident.ts';
import { withoutNewSilences } from './blindness.ts';

const BEHIND = { summarising: { transactions: 900, seconds: 40 }, reading: null };
const SILENT = exampleIncident('silent', { evidence: [] });
const HARMFUL = { ...SILENT, id: 'harmful', transactions: { ...SILENT.transactions, rejected: 4 } };
const REPORT = reportOf([SILENT, HARMFUL]);

test('opens an incident from failed transactions but not from missing records while FTL is behind', () => {
  expect(withoutNewSilences(REPORT, BEHIND, []).incidents).toEqual([HARMFUL]);
  expect(withoutNewSilences(REPORT, null, []).incidents).toEqual([SILENT, HARMFUL]);
});

test('keeps an incident that was open before FTL fell behind', () => {
  expect(withoutNewSilences(REPORT, BEHIND, [SILENT]).incidents).toEqual([SILENT, HARMFUL]);
});
