import { expect, test } from 'vitest';
import { containerOf, reportOf, type Sketch, stubTimeline, viewOf } from '#test/kit/trace/stubTimeline.ts';
import type { Report } from '../signals/reports.ts';
import { symptomsOf } from './symptoms.ts';

const symptoms = (node: string, reports: Report[], sketch: Sketch = {}) =>
  symptomsOf(stubTimeline({ reports, ...sketch })).get(node) ?? [];
const complaint = (fields: object = {}, ...says: string[]) =>
  reportOf(200_000, 'o2', 'consenter_unreachable', { other: 'o1', failure: 'silent', ...fields }, ...says);
const HEARTBEAT = complaint(
  { kind: 'no_leader', other: null, failure: null, leaderSeat: 1, waitedMs: 60_000 },
  'heartbeat_timeout',
);
const CENSORED = complaint({ kind: 'delivery_refused', node: 'p', failure: null }, 'censorship');
const INACTIVE = complaint({ failure: 'inactive' });
const timeout = (at: number) => reportOf(at, 'o3', 'no_leader', {}, 'request_timeout');
const refusal = (at: number, fields: object = {}) =>
  reportOf(at, 'o1', 'handshake_failed', { other: 'o2', ...fields }, 'identity_refused');
const caughtUp = (...all: number[]): Sketch => ({ blocks: all.map((at) => [at, { o2: at }]) });

test.for<[string, Report[], Sketch, object?]>([
  ['a failed call is a complaint', [complaint()], {}, { at: 200_000, by: 'o2', isStanding: false, isEarly: false }],
  ['its end is none', [complaint({ isEnd: true })], {}],
  ['a node does not complain about itself', [complaint({ node: 'o1' })], {}],
  ['a logged complaint needs a failure', [complaint({ failure: null })], {}],
  [
    'the complaint of an own consenter stands',
    [complaint({ failure: null, source: 'node' })],
    {},
    { failure: 'silent', isStanding: true },
  ],
  ['a refused identity was reached', [complaint({}, 'identity_refused')], {}],
  ['a handshake does not introduce a node', [complaint({ kind: 'handshake_failed' })], {}],
  [
    'a failed step of the leader stands',
    [complaint({}, 'step_failed')],
    { views: [viewOf(0, 'o2', 'o3'), viewOf(200_000, 'o2', 'o2'), viewOf(200_000, 'o3', 'o3')] },
    { isStanding: true },
  ],
  [
    'a failed step of a follower does not',
    [complaint({}, 'step_failed')],
    { views: [viewOf(0, 'o2', 'o3')] },
    { isStanding: false },
  ],
  ['missed heartbeats date from the start of the wait', [HEARTBEAT], {}, { at: 140_000, failure: 'inactive' }],
  ['they date from just after the last record', [HEARTBEAT], { life: { o1: [170_000] } }, { at: 170_200 }],
  ['a record in the second half of the wait refutes them', [HEARTBEAT], { life: { o1: [170_001] } }],
  ['a request timeout excuses them', [timeout(145_000), HEARTBEAT], {}],
  ['an earlier request timeout does not', [timeout(135_000), HEARTBEAT], {}, {}],
  ['withheld blocks are a silence', [CENSORED], {}, { failure: 'silent' }],
  ['an orderer that had the missing block was not silent', [CENSORED], { blocks: [[197_000, { o1: 197_000 }]] }],
  ['a newer block is not missing yet', [CENSORED], { blocks: [[197_001, { o1: 197_001 }]] }, {}],
  ['a block that the peer has is not missing', [CENSORED], { blocks: [[197_000, { o1: 197_000, p: 200_000 }]] }, {}],
  ['a record within 3 s refutes a silence', [complaint()], { life: { o1: [202_999] } }],
  ['a later record does not', [complaint()], { life: { o1: [203_000] } }, {}],
  [
    'any record of the same process refutes a refusal',
    [complaint({ failure: 'refused' })],
    { life: { o1: [300_000] } },
  ],
  ['a start refutes nothing', [complaint()], { starts: { o1: [201_000] } }, {}],
  [
    'the last words of a process refute nothing',
    [complaint()],
    { life: { o1: [200_500] }, starts: { o1: [210_000] } },
    {},
  ],
  ['last words end after half a second', [complaint()], { life: { o1: [200_501] }, starts: { o1: [210_000] } }],
  ['last words refute inactivity', [INACTIVE], { life: { o1: [200_500] }, starts: { o1: [210_000] } }],
  ['a node ignores a caller that it refuses', [refusal(80_001), complaint()], {}],
  ['a refusal lapses after two minutes', [refusal(80_000), complaint()], {}, {}],
  ['a refusal of another caller does not count', [refusal(90_000, { other: 'o3' }), complaint()], {}, {}],
  ['a reporter that catches up by three blocks has thawed', [INACTIVE], caughtUp(199_001, 201_000, 205_000)],
  ['two blocks show no thaw', [INACTIVE], caughtUp(201_000, 205_000), {}],
  ['a reporter that kept logging has not thawed', [INACTIVE], caughtUp(199_000, 200_000, 201_000, 205_000), {}],
  ['a thaw excuses only inactivity', [complaint()], caughtUp(199_001, 201_000, 205_000), {}],
  ['a failed probe shows a thaw', [reportOf(195_000, 'o2', 'not_answering'), INACTIVE], {}],
  ['a probe of another node does not', [reportOf(195_000, 'o3', 'not_answering'), INACTIVE], {}, {}],
  ['a pause shows a thaw', [INACTIVE], { containers: [containerOf(190_000, 'o2', 'paused', {}, { stage: 'began' })] }],
  [
    'a pause of another node does not',
    [INACTIVE],
    { containers: [containerOf(190_000, 'o3', 'paused', {}, { stage: 'began' })] },
    {},
  ],
  [
    'the end of a lag shows a thaw',
    [INACTIVE],
    {
      blocks: [
        [0, { o2: 0 }],
        [1000, { o2: 204_999 }],
      ],
    },
  ],
  [
    'a lag that ends later does not',
    [INACTIVE],
    {
      blocks: [
        [0, { o2: 0 }],
        [1000, { o2: 205_000 }],
      ],
    },
    {},
  ],
  ['a complaint in the first minute is early', [complaint()], { starts: { o2: [140_000] } }, { isEarly: true }],
  ['a later one is not', [complaint()], { starts: { o2: [139_999] } }, { isEarly: false }],
  [
    'nor is one after a contact',
    [complaint()],
    { starts: { o2: [140_000] }, contacts: { o1: [150_000] } },
    { isEarly: false },
  ],
])('%s', ([, reports, sketch, expected]) => {
  expect(symptoms('o1', reports, sketch)).toMatchObject(expected ? [expected] : []);
});

test.for<[string, Report[], Record<string, number[]>, boolean]>([
  ['nothing follows', [], {}, true],
  ['the peer goes on', [], { p: [5000] }, false],
  ['the peer goes on under its full name', [], { 'A/p.example': [5000] }, false],
  ['another peer goes on', [], { q: [5000] }, true],
  ['the peer panics at once', [reportOf(6000, 'p', 'panic')], { p: [5000] }, true],
  ['the peer panics later', [reportOf(6001, 'p', 'panic')], { p: [5000] }, false],
  ['another peer panics', [reportOf(6000, 'q', 'panic')], { p: [5000] }, false],
  ['the peer is stopped', [reportOf(6000, 'p', 'stopped')], { p: [5000] }, false],
  [
    'the wait goes on',
    [2000, 601_000].map((at) => reportOf(at, 'p', 'state_database_unreachable')),
    { p: [5000] },
    true,
  ],
  ['another wait comes much later', [reportOf(601_001, 'p', 'state_database_unreachable')], { p: [5000] }, false],
])('whether a wait for CouchDB at the start is a symptom if %s', ([, later, life, expected]) => {
  const wait = reportOf(1000, 'p', 'state_database_unreachable', {}, 'couchdb_root');
  expect(symptoms('p', [wait, ...later], { life })[0]?.at === 1000).toBe(expected);
});
