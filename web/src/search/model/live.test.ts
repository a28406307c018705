import { expect, test } from 'vitest';
import type { Trace, TraceSummary } from '../../shared/api/types.ts';
import { fixtures, mvccConflict, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import { admit, NO_LIVE, receive, rowKey, settlingRange, shownRows } from './live.ts';
import { commonScale, stageBarOf } from './stageBar.ts';

function summary(trace: Trace): TraceSummary {
  const stages = trace.stages;
  return {
    ...trace,
    stages: {
      endorse: stages.endorse.durationUs,
      order: stages.order.durationUs,
      deliver: stages.deliver.durationUs,
      commit: stages.commit.durationUs,
    },
    participants: trace.participants.map((participant) => participant.id),
    committed: trace.commits.length,
    missing: trace.missing.length,
    unobserved: trace.unobserved.length,
    findings: trace.findings.map(({ code, severity }) => ({ code, severity })),
  };
}
const rows = fixtures.map(summary);
const [valid, failed, conflict] = rows as [TraceSummary, TraceSummary, TraceSummary];

test('holds back new rows until the user asks for them, and updates known rows in place', () => {
  const known = { onScreen: new Set([rowKey(valid)]) };
  let state = receive(NO_LIVE, failed, known);
  state = receive(state, { ...valid, committed: 5 }, known);
  state = receive(state, conflict, known);
  state = receive(state, conflict, known);
  expect(state.waiting.map(rowKey)).toEqual([rowKey(conflict), rowKey(failed)]);
  expect(shownRows(state, [valid])).toEqual([{ ...valid, committed: 5 }]);
  const admitted = admit(receive(admit(receive(NO_LIVE, failed, known)), conflict, known));
  expect([...admitted.fresh]).toEqual([rowKey(conflict)]);
  expect(shownRows(admit(state), [valid, failed]).map(rowKey)).toEqual([conflict, failed, valid].map(rowKey));
});

test('admits a row once if it arrives again before it is rendered', () => {
  const empty = { onScreen: new Set<string>() };
  const state = admit(receive(admit(receive(NO_LIVE, valid, empty)), { ...valid, committed: 5 }, empty));
  expect(state.admitted).toHaveLength(1);
  expect(shownRows(state, [])).toEqual([{ ...valid, committed: 5 }]);
});

test('does not offer a changed row of a later page as new', () => {
  const place = { onScreen: new Set([rowKey(failed)]), lastListed: { ...failed, startedAt: '2026-11-21T00:20:50Z' } };
  expect(receive(receive(NO_LIVE, valid, place), conflict, place).waiting).toEqual([conflict]);
});

test('keeps a shown row that no longer matches, but drops a held-back row that no longer matches', () => {
  const known = { onScreen: new Set([rowKey(valid)]) };
  const waiting = receive(receive(NO_LIVE, valid, known), failed, known);
  const left = { ...known, isMatching: false };
  const state = receive(receive(waiting, { ...valid, committed: 5 }, left), failed, left);
  expect([...state.unmatched]).toEqual([rowKey(valid)]);
  expect(state.waiting).toEqual([]);
  expect(shownRows(state, [valid])).toEqual([{ ...valid, committed: 5 }]);
  expect(receive(state, valid, known).unmatched.size).toBe(1);
  expect(receive(state, valid, { ...known, isMatching: true }).unmatched.size).toBe(0);
});

test('returns the range of start times of the rows that may still change', () => {
  const settlesAt = '2026-11-21T00:20:50.000000Z';
  expect(settlingRange([{ ...valid, settlesAt }, failed, { ...conflict, settlesAt }])).toEqual({
    from: '2026-11-21T00:20:42.882Z',
    to: '2026-11-21T00:21:13.883Z',
  });
  expect(settlingRange([failed])).toBeNull();
});

test('draws the stages of all rows on one rounded scale, clips an outlier, and names unknown stages', () => {
  expect(commonScale([valid])).toBe(1_000_000);
  const late = { durationUs: 67_000_000, stages: { ...valid.stages, commit: 66_000_000 } };
  expect(commonScale([valid, valid, valid, late, late])).toBe(2_000_000);
  expect(commonScale([])).toBe(1_000_000);
  const bar = stageBarOf(valid, 1_000_000);
  expect(bar.parts.map((part) => part.stage)).toEqual(['endorse', 'order', 'deliver', 'commit', 'unassigned']);
  expect(bar.cut).toBe(false);
  expect(stageBarOf({ ...valid, durationUs: 9e6 }, 1e7).label).toMatch(/, outside known stages 8\.\d+ s$/);
  expect(stageBarOf(valid, 200_000)).toMatchObject({ cut: true });
  expect(stageBarOf(failed, 1_000_000).label).toBe('endorse 31 ms, order unknown, deliver unknown, commit unknown');
  expect(mvccConflict.code).not.toBe(validMissingPeer.code);
});
