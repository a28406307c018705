import { expect, test } from 'vitest';
import { hypothesisOf } from '#test/kit/trace/exampleHypothesis.ts';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { containerOf, logLine, reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { Hypothesis } from '../hypotheses/hypothesis.ts';
import { seenAt } from '../signals/seen.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { proofOf } from './proofOf.ts';

/** The kind of proof for a hypothesis about `A/p` that cites the record of the time 1000. */
function provedBy(kind: IncidentKind, sketch: Sketch, fields: Partial<Hypothesis> = {}): string | undefined {
  const sure = hypothesisOf(kind, [], { nodes: ['A/p'], channel: 'c' });
  const hypothesis = { ...sure, evidence: [seenAt(1000, null, sure.title, '1000')], ...fields };
  return proofOf(stub({ timeline: stubTimeline(sketch), transactions: [] }), hypothesis)?.kind;
}

const logged = (node: string, event: Parameters<typeof reportOf>[2], fields: object = {}): Sketch => ({
  reports: [reportOf(1000, node, event, fields)],
});
const STOPPED = logged('A/p', 'stopped');
const MISSED = logged('B/q', 'peer_unreachable', { other: 'A/p', failure: 'silent' });
const erring = (message: string): Sketch => ({ reports: [logLine(1000, message)] });
const EXPIRED = erring('x509: certificate has expired or is not yet valid: current time is after 2020-01-01T00:00:00Z');

test.for<[IncidentKind, string, Sketch, string?]>([
  ['node_down', 'its own stop', STOPPED, 'own_log'],
  ['node_down', 'the stop of another node', logged('B/q', 'stopped')],
  ['node_down', 'the exit of its container', { containers: [containerOf(1000, 'A/p', 'exited')] }, 'platform_event'],
  ['node_down', 'a complaint of another node', MISSED],
  ['node_down', 'a failed probe', logged('A/p', 'not_answering', { source: 'probe' })],
  ['node_down', 'a stop that it does not cite', { reports: [reportOf(2000, 'A/p', 'stopped')] }],
  [
    'node_cut_off',
    'a failed call and a later record of the same process',
    { ...MISSED, life: { 'A/p': [9000] } },
    'both_ends',
  ],
  ['node_cut_off', 'a failed call and a restart', { ...MISSED, starts: { 'A/p': [9000] } }],
  ['node_cut_off', 'a failed call and the last lines of a shutdown', { ...MISSED, life: { 'A/p': [1500] } }],
  ['certificate_expired', 'an error that states it', EXPIRED, 'error'],
  ['limit_reached', 'an error that states another fault', EXPIRED],
  ['repeated_error', 'an unknown error', erring('the frobnicator is tired')],
  ['repeated_error', 'an error with several causes', erring('context deadline exceeded')],
  [
    'state_database_unavailable',
    'a failed health check',
    logged('A/p', 'state_database_unreachable', { source: 'probe' }),
    'probe',
  ],
  ['quorum_lost', 'the consenters of a configuration', { consenters: ['o1', 'o2', 'o3'] }, 'recomputed'],
  ['quorum_lost', 'the orderers that logs name', { network: { configs: () => [] } }],
  ['node_slow', 'any record', STOPPED],
])('judges whether %s is proved by %s', ([kind, , sketch, expected]) => {
  expect(provedBy(kind, sketch)).toBe(expected);
});

test('needs the last words of every node that it blames', () => {
  expect(provedBy('node_down', STOPPED, { nodes: ['A/p', 'B/q'] })).toBeUndefined();
});

test('establishes nothing that its check doubts', () => {
  expect(provedBy('node_down', STOPPED, { wouldTell: hypothesisOf('node_down').remedy })).toBeUndefined();
});
