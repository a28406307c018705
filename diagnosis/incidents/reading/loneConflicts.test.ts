import { expect, test } from 'vitest';
import { EMPTY_TRACE } from '#test/truth/emptyTrace.ts';
import { summarise } from '#trace/assemble/summarise.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { type Period, SECOND } from '../../signals/time.ts';
import { LoneConflictFilter } from './loneConflicts.ts';

const CONFLICT: TraceSummary = {
  ...summarise(EMPTY_TRACE),
  state: 'invalid',
  code: 'MVCC_READ_CONFLICT',
  findings: [{ code: 'mvcc_conflict', severity: 'warning' }],
};

function keptOf(
  seconds: readonly number[],
  others: Record<number, Partial<TraceSummary>> = {},
  incidents: Period[] = [],
): number[] {
  const kept: number[] = [];
  const filter = new LoneConflictFilter(incidents, (_, at) => void kept.push(at / SECOND));
  seconds.forEach((second) => filter.add({ ...CONFLICT, ...others[second] }, second * SECOND));
  return kept;
}

test('keeps a whole run of four or more conflicts, and leaves out shorter ones', () => {
  expect(keptOf([900, 602, 601, 600, 400, 350, 300, 299, 298, 0])).toEqual([400, 350, 300, 299, 298]);
});

test.each<Partial<TraceSummary>>([
  { code: 'ENDORSEMENT_POLICY_FAILURE' },
  { findings: [{ code: 'codes_diverge', severity: 'critical' }] },
])('keeps other problems and the conflicts around them: %j', (other) => {
  expect(keptOf([900, 510, 500, 490, 0], { 500: other })).toEqual([510, 500, 490]);
});

test('keeps the conflicts that define the period of a stored incident', () => {
  expect(keptOf([900, 660, 440, 0], {}, [{ from: 500 * SECOND, to: 600 * SECOND }])).toEqual([660, 440]);
});

test('keeps a conflict without a time', () => {
  expect(keptOf([NaN])).toEqual([NaN]);
});
