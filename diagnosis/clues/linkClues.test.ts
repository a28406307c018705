import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { Report } from '../signals/reports.ts';
import { whoReachesWhom } from './linkClues.ts';

const failed = (at: number, failure = 'silent', node = 'p', other = 'q') =>
  reportOf(at, node, 'peer_unreachable', { other, failure });
const MUTUAL = [failed(100_000, 'closed'), failed(100_000, 'closed', 'q', 'p')];

test.for<[string, Report[], number[], object?, number?]>([
  ['a failure 5 s before', [failed(95_000)], [0.6]],
  ['an earlier failure', [failed(94_999)], []],
  ['a failure at the end', [failed(120_000)], [0.6]],
  ['a later failure', [failed(120_001)], []],
  ['a failure elsewhere', [failed(100_000, 'silent', 'r')], [0.3]],
  ['a link that has failed for a minute', [failed(40_000), failed(100_000)], [0.6]],
  ['an older link', [failed(39_999), failed(100_000)], [0.3]],
  [
    'the link of an early harmed call',
    [failed(90_000), failed(90_000, 'silent', 'r')],
    [0.9],
    { transactions: [{ at: 90_000, errors: [{ by: 'p', called: 'q' }] }] },
  ],
  ['one closed connection', [failed(100_000, 'closed')], []],
  ['connections that close for 5 s', [failed(100_000, 'closed'), failed(105_000, 'closed')], [0.6]],
  ['connections that close in both directions', MUTUAL, [0.9]],
  ['the same with a new node', MUTUAL, [], {}, 70_001],
])('scores %s', ([, reports, scores, fields, since = 70_000]) => {
  const timeline = stubTimeline({ reports, life: { p: [0, 200_000], q: [since, 200_000] } });
  const scene = { from: 100_000, to: 120_000, transactions: [], involved: new Set(['p']), ...fields };
  const clues = whoReachesWhom(stub({ timeline }))(stub(scene));
  expect(clues.map(({ score, suspicion }) => [score, Boolean(suspicion)])).toEqual(
    scores.map((score) => [score, reports === MUTUAL]),
  );
});
