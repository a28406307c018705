import { expect, test } from 'vitest';
import { endorsementFailed, mvccConflict, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import type { Trace } from '../../shared/api/types.ts';
import { graphModelOf } from './graphModel.ts';
import { conclusionOf, sentencesOf } from './sentences.ts';
import { timeSummary } from './timeSpent.ts';

const UNTIMED = { startedAt: null, endedAt: null, durationUs: null };
const stage = (fromMs: number, toMs: number) => ({
  startedAt: new Date(fromMs).toISOString(),
  endedAt: new Date(toMs).toISOString(),
  durationUs: (toMs - fromMs) * 1000,
});
const timed = (stages: Partial<Trace['stages']>): Trace => ({
  ...validMissingPeer,
  durationUs: 10e6,
  findings: [],
  stages: { endorse: stage(0, 100), order: UNTIMED, deliver: UNTIMED, commit: stage(9900, 10_000), ...stages },
});
const finding = (code: Trace['findings'][number]['code']) => ({
  findings: [{ code, severity: 'warning' as const, message: '', records: [] }],
});
const headsOf = (trace: Trace) => graphModelOf(trace).heads;

test.each<[string, number, Trace]>([
  ['valid', -1, validMissingPeer],
  ['invalid', 3, mvccConflict],
  ['disputed', -1, { ...mvccConflict, ...finding('codes_diverge') }],
  ['rejected by an endorser', 1, endorsementFailed],
  ['rejected by an orderer', 2, { ...endorsementFailed, ...finding('rejected_by_orderer') }],
  ['rejected in an unknown place', -1, { ...endorsementFailed, edges: [], findings: [] }],
  ['lost', 2, { ...endorsementFailed, state: 'lost' }],
  ['unknown', -1, { ...endorsementFailed, state: 'unknown' }],
])('marks the stop of a transaction that is %s in column %i', (_, column, trace) => {
  expect(headsOf(trace).findIndex(({ note }) => note.includes('stopped here'))).toBe(column);
});

test.each([
  ['query', 'did not take place'],
  ['rejected', 'did not take place'],
  ['unknown', 'no records'],
  ['in_progress', 'no records'],
] as const)('describes the commit of a transaction in the state %s as "%s"', (state, note) => {
  expect(headsOf({ ...endorsementFailed, state })[3]?.note).toBe(note);
});

test('marks a stage as slow only if the diagnosis found the transaction slow', () => {
  const trace = timed({ endorse: stage(0, 8000), order: stage(8000, 9900) });
  expect(timeSummary(trace)).toBe('Longest stage: endorsement, 8 s of 10 s.');
  expect(headsOf(trace)[1]).toMatchObject({ share: 0.8, note: '80 % of the time', tone: undefined });
  const tones = headsOf({ ...trace, ...finding('slow_stage') }).map(({ tone }) => tone);
  expect(tones).toEqual([undefined, 'warn', undefined, undefined]);
});

test('shows the wait for a block whose arrival was not logged', () => {
  const trace = timed({ order: stage(100, 900) });
  expect(timeSummary(trace)).toBe('It waited 9 s of 10 s between ordering and commit.');
  expect(headsOf(trace)[3]).toMatchObject({ title: 'Wait + Commit', duration: '9 s + 100 ms', share: 0.91 });
});

test('does not present ordering of unknown duration as a wait', () => {
  expect(timeSummary(timed({}))).toBe('9.8 s of 10 s passed outside the recorded stages.');
});

test('does not say that a node rejected a call to which it did not respond', () => {
  const error = 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';
  const edges = endorsementFailed.edges.with(1, { ...endorsementFailed.edges[1]!, status: null, error });
  const trace = { ...endorsementFailed, edges };
  expect(conclusionOf(trace)).toContain('peer1.org2 did not respond.');
  expect(sentencesOf(trace)[1]?.text).toContain(': no response after 18.1 ms');
  expect(graphModelOf(trace).edges[1]?.label).toBe('✘ endorse: no response 18.1 ms');
});

test('names the time outside the stages, and the wait for the block only if an orderer logged the block', () => {
  const broadcast = validMissingPeer.edges.find(({ point }) => point === 'broadcast')!;
  const [edges, order] = [[{ ...broadcast, respondedAt: new Date(1700).toISOString() }], stage(1600, 9900)];
  expect(timeSummary({ ...timed({ order }), edges })).toMatch(/of 10 s\. Outside the stages: 15\s%\.$/);
  expect(timeSummary({ ...timed({ order, deliver: stage(9900, 9900) }), edges })).toContain('until its block was cut');
});
