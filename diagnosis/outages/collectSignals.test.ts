import { expect, test } from 'vitest';
import { containerOf, reportOf, type Sketch, stubTimeline, viewOf } from '#test/kit/trace/stubTimeline.ts';
import type { Report } from '../signals/reports.ts';
import { signalsByNode } from './collectSignals.ts';

const signals = (node: string, reports: Report[], sketch: Sketch = {}) =>
  signalsByNode(stubTimeline({ reports, ...sketch })).get(node) ?? [];
const failedContact = (fields: object = {}, ...says: string[]) =>
  reportOf(200_000, 'o2', 'consenter_unreachable', { other: 'o1', failure: 'silent', ...fields }, ...says);
const HEARTBEAT = failedContact(
  { kind: 'no_leader', other: null, failure: null, leaderSeat: 1, waitedMs: 60_000 },
  'heartbeat_timeout',
);
const CENSORED = failedContact({ kind: 'delivery_refused', node: 'p', failure: null }, 'censorship');
const INACTIVE = failedContact({ failure: 'inactive' });
const timeout = (at: number) => reportOf(at, 'o3', 'no_leader', {}, 'request_timeout');
const refusal = (at: number, fields: object = {}) =>
  reportOf(at, 'o1', 'handshake_failed', { other: 'o2', ...fields }, 'identity_refused');
const caughtUp = (...all: number[]): Sketch => ({ blocks: all.map((at) => [at, { o2: at }]) });

test.for<[string, Report[], Sketch, object?]>([
  [
    'a failed call is a failed contact',
    [failedContact()],
    {},
    { at: 200_000, by: 'o2', holdsUntilSuccess: false, isEarly: false },
  ],
  ['its end is none', [failedContact({ isEnd: true })], {}],
  ['a node does not report itself', [failedContact({ node: 'o1' })], {}],
  ['a logged failed contact needs a failure', [failedContact({ failure: null })], {}],
  [
    'the failed contact of FTL’s consenter holds until a success',
    [failedContact({ failure: null, source: 'node' })],
    {},
    { failure: 'silent', holdsUntilSuccess: true },
  ],
  ['a refused identity was reached', [failedContact({}, 'identity_refused')], {}],
  ['a handshake does not introduce a node', [failedContact({ kind: 'handshake_failed' })], {}],
  [
    'a failed step of the leader holds until a success',
    [failedContact({}, 'step_failed')],
    { views: [viewOf(0, 'o2', 'o3'), viewOf(200_000, 'o2', 'o2'), viewOf(200_000, 'o3', 'o3')] },
    { holdsUntilSuccess: true },
  ],
  [
    'a failed step of a follower does not',
    [failedContact({}, 'step_failed')],
    { views: [viewOf(0, 'o2', 'o3')] },
    { holdsUntilSuccess: false },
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
  ['a record within 3 s refutes a silence', [failedContact()], { life: { o1: [202_999] } }],
  ['a later record does not', [failedContact()], { life: { o1: [203_000] } }, {}],
  [
    'any record of the same process refutes a refusal',
    [failedContact({ failure: 'refused' })],
    { life: { o1: [300_000] } },
  ],
  ['a start refutes nothing', [failedContact()], { starts: { o1: [201_000] } }, {}],
  [
    'the last words of a process refute nothing',
    [failedContact()],
    { life: { o1: [200_500] }, starts: { o1: [210_000] } },
    {},
  ],
  ['last words end after half a second', [failedContact()], { life: { o1: [200_501] }, starts: { o1: [210_000] } }],
  ['last words refute inactivity', [INACTIVE], { life: { o1: [200_500] }, starts: { o1: [210_000] } }],
  ['a node ignores a caller that it refuses', [refusal(80_001), failedContact()], {}],
  ['a refusal lapses after two minutes', [refusal(80_000), failedContact()], {}, {}],
  ['a refusal of another caller does not count', [refusal(90_000, { other: 'o3' }), failedContact()], {}, {}],
  ['a reporter that catches up by three blocks has thawed', [INACTIVE], caughtUp(199_001, 201_000, 205_000)],
  ['two blocks show no thaw', [INACTIVE], caughtUp(201_000, 205_000), {}],
  ['a reporter that kept logging has not thawed', [INACTIVE], caughtUp(199_000, 200_000, 201_000, 205_000), {}],
  ['a thaw excuses only inactivity', [failedContact()], caughtUp(199_001, 201_000, 205_000), {}],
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
  [
    'a failed contact in the first minute is early',
    [failedContact()],
    { starts: { o2: [140_000] } },
    { isEarly: true },
  ],
  ['a later one is not', [failedContact()], { starts: { o2: [139_999] } }, { isEarly: false }],
  [
    'nor is one after a contact',
    [failedContact()],
    { starts: { o2: [140_000] }, contacts: { o1: [150_000] } },
    { isEarly: false },
  ],
])('%s', ([, reports, sketch, expected]) => {
  expect(signals('o1', reports, sketch)).toMatchObject(expected ? [expected] : []);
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
])('whether a wait for CouchDB at the start is a signal if %s', ([, later, life, expected]) => {
  const wait = reportOf(1000, 'p', 'state_database_unreachable', {}, 'couchdb_root');
  expect(signals('p', [wait, ...later], { life })[0]?.at === 1000).toBe(expected);
});
