import { expect, test } from 'vitest';
import { reportOf, type Sketch, stubTimeline, viewOf } from '#test/kit/trace/stubTimeline.ts';
import type { Report } from '../signals/reports.ts';
import { failedLinksOf } from './matrix.ts';
import { REPORT_HOLDS_MS as HOLDS } from '../signals/durations.ts';

const failed = (at: number, fields: object = {}, ...says: string[]) =>
  reportOf(at, 'o1', 'orderer_unreachable', { other: 'o2', failure: 'silent', ...fields }, ...says);
const END = { isEnd: true, failure: null };
const RAFT = { kind: 'consenter_unreachable' };
const OWN = { ...RAFT, source: 'node', failure: null };

test.for<[string, Report[], [from: number, failedUntil: number, to: number | null][], Sketch?]>([
  ['a link fails from the start of the wait', [failed(5000, { waitedMs: 3000 })], [[2000, 5000, 5000]]],
  ['a fresh report leaves it open', [failed(0)], [[0, 0, null]], { at: 2 * HOLDS - 1 }],
  ['a lapsed report closes it', [failed(0)], [[0, 0, 0]], { at: 2 * HOLDS }],
  ['a repetition extends it', [failed(0), failed(2 * HOLDS)], [[0, 2 * HOLDS, 2 * HOLDS]]],
  [
    'a restart of the called node splits it',
    [failed(0), failed(9)],
    [
      [0, 0, 0],
      [9, 9, 9],
    ],
    { starts: { o2: [5] } },
  ],
  [
    'a success splits it',
    [failed(0), failed(5, END), failed(9)],
    [
      [0, 5, 5],
      [9, 9, 9],
    ],
  ],
  [
    'a timeout within 30 s continues a broken connection',
    [failed(0, { failure: 'closed' }), failed(30_000)],
    [[0, 30_000, 30_000]],
  ],
  [
    'a later timeout is a new fault',
    [failed(0, { failure: 'closed' }), failed(30_001), failed(40_000, END)],
    [
      [0, 0, 0],
      [30_001, 40_000, 40_000],
    ],
  ],
  [
    'it is not new if a log shows no restart',
    [failed(0, { failure: 'closed' }), failed(30_001)],
    [[0, 30_001, 30_001]],
    { life: { o2: [0] } },
  ],
  ['a success without a name ends it', [failed(0), failed(5, { ...END, other: null })], [[0, 5, 5]]],
  ['a success with another node does not', [failed(0), failed(5, { ...END, other: 'o3' })], [[0, 0, 0]]],
  [
    'a success soon after the lapse shows further attempts',
    [failed(0), failed(2 * HOLDS + 30_000, END)],
    [[0, 2 * HOLDS, 2 * HOLDS]],
  ],
  [
    'it shows none after a closed connection',
    [failed(0, { failure: 'closed' }), failed(2 * HOLDS + 1, END)],
    [[0, 0, 0]],
  ],
  [
    'a consenter may have had nothing to send',
    [failed(0, RAFT), failed(5, { ...RAFT, ...END })],
    [[0, 0, 0]],
    { views: [viewOf(0, 'o1', 'o1')] },
  ],
  [
    'Raft sends until it follows a third orderer',
    [failed(2, RAFT, 'step_failed')],
    [[2, 8, 8]],
    {
      views: [
        viewOf(0, 'o1', 'o3'),
        viewOf(1, 'o1', 'o1'),
        viewOf(4, 'o3', 'o3'),
        viewOf(5, 'o1', null),
        viewOf(8, 'o1', 'o3'),
        viewOf(9, 'o1', 'o4'),
      ],
    },
  ],
  [
    'a follower of a third orderer does not keep sending',
    [failed(2, RAFT, 'step_failed')],
    [[2, 2, 2]],
    { views: [viewOf(0, 'o1', 'o3')] },
  ],
  ['an own node fails until now', [failed(0, OWN)], [[0, 9, null]], { at: 9, starts: { o2: [5] } }],
  ['an own node fails until its success', [failed(0, OWN), failed(HOLDS, { ...OWN, ...END })], [[0, HOLDS, HOLDS]]],
  [
    'a silent own node fails until its last record',
    [failed(0, OWN)],
    [[0, 7, 7]],
    { at: HOLDS, life: { o1: [7, HOLDS - 999] } },
  ],
  ['a TLS error is an attempt', [failed(0, { kind: 'handshake_failed', failure: null }, 'tls_failed')], [[0, 0, 0]]],
  ['an aborted handshake is none', [failed(0, { kind: 'handshake_failed' })], []],
  ['a probe is none', [failed(0, { source: 'probe' })], []],
  ['a list of active nodes is none', [failed(0, {}, 'active_nodes')], []],
  ['a line without a failure is none', [failed(0, { failure: null })], []],
  ['a link needs two ends', [failed(0, { other: null })], []],
  ['a removed orderer has no links', [reportOf(0, 'o2', 'consenter_removed'), failed(5)], []],
])('%s', ([, reports, expected, sketch]) => {
  expect(failedLinksOf(stubTimeline({ reports, ...sketch })).map((one) => [one.from, one.failedUntil, one.to])).toEqual(
    expected,
  );
});

test.for([
  ['node', ['o2', 'o3']],
  ['log', ['o2']],
] as const)('a peer’s report from a %s concerns %j', ([source, called]) => {
  const timeline = stubTimeline({
    at: 9,
    reports: [failed(0, { node: 'p', source }), failed(9, { node: 'p', source })],
    life: { o2: [5], o3: [9], o4: [0] },
  });
  expect(failedLinksOf(timeline).map(({ ends }) => ends[1])).toEqual(called);
});
