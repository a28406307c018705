import { expect, test } from 'vitest';
import { times } from '#test/kit/trace/exampleHarm.ts';
import { hypothesisOf } from '#test/kit/trace/exampleHypothesis.ts';
import { type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { withCommonFailures, withCommonLags, withRelapses } from './commonFaults.ts';

const faultOf = (node: string, from: number, to: number | null = 60_000, fields: object = {}) => ({
  ...hypothesisOf('node_down'),
  nodes: [node],
  from,
  to,
  outage: { node, from, to, starts: [], own: [], complaints: [], symptoms: [{ type: 'lag' }] },
  ...fields,
});
const APART = [{}, {}];

test.for<[string, number | null, string, number, object[]]>([
  [
    'within 20 s of the end',
    60_000,
    'q',
    80_000,
    [{ nodes: ['p', 'q'], relapses: 0, title: { id: 'incident.common.fellBehind' } }],
  ],
  ['not later', 60_000, 'q', 80_001, APART],
  ['within a minute of an open lag', null, 'q', 60_999, [{ title: { id: 'incident.common.behind' } }]],
  ['not after that minute', null, 'q', 61_000, APART],
  ['as a relapse of one peer', 60_000, 'p', 70_000, [{ relapses: 1, title: faultOf('p', 0).title }]],
])('lags merge %s', ([, to, node, from, expected]) => {
  const lag = { kind: 'peer_behind' };
  expect(withCommonLags([faultOf('p', 1000, to, lag), faultOf(node, from, 90_000, lag)])).toMatchObject(expected);
});

test.for<[string, ReturnType<typeof faultOf>, object[], Sketch?]>([
  [
    'within 10 s',
    faultOf('q', 11_000),
    [{ subject: 'p', area: 'peers', severity: 'error', title: { id: 'incident.common.wentDown' } }],
    { life: { q: [2000] } },
  ],
  ['not later', faultOf('q', 11_001), APART],
  ['not if one outlived the other', faultOf('q', 5000), APART, { life: { q: [2001] } }],
  ['not of one node', faultOf('p', 5000), APART],
  ['not without an overlap', faultOf('q', 0, 999), APART],
  ['not with a freeze', faultOf('q', 5000, null, { kind: 'node_frozen' }), APART],
  ['not with a lag', faultOf('q', 5000, null, { basis: 'blocks' }), APART],
  [
    'under the title of the last open one',
    faultOf('q', 5000, null, { title: { id: 'open' } }),
    [{ title: { id: 'open' } }],
  ],
  [
    'with an unreachable orderer',
    faultOf('o', 5000, 9000, { kind: 'node_unreachable', area: 'ordering', severity: 'critical' }),
    [{ area: 'ordering', severity: 'critical', title: { id: 'incident.common.failed' } }],
  ],
])('failures merge %s', ([, other, expected, sketch]) => {
  expect(withCommonFailures(stubTimeline(sketch), [other, faultOf('p', 1000)])).toMatchObject(expected);
});

const after = (from: number, fields = {}, life = {}) =>
  withRelapses(stubTimeline({ life }), [faultOf('p', 0), faultOf('p', from, null, fields)]);

test('only a peer without a log relapses, within 30 s', () => {
  expect(after(90_000)).toMatchObject([{ relapses: 1, to: null }]);
  expect([
    after(90_001),
    after(90_000, { ifHarmless: 'drop' }),
    after(90_000, { area: 'ordering' }),
    after(90_000, {}, { p: [0] }),
  ]).toMatchObject(times(4, () => APART));
});
