import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { described, observationOf } from '#test/kit/trace/exampleObservation.ts';
import { type Sketch, stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import { english } from '#trace/texts/render.ts';
import type { Observation } from '../observation.ts';
import { isAwayAt, withLostQuorums } from './quorum.ts';

type Away = Observation<'outage'>;

function away(node: string, from = 100_000, to: number | null = null, more: object = {}, fields: Partial<Away> = {}) {
  const outage = { node, from, to, own: [], lags: [], starts: [], signals: [{ type: 'own', at: from }], ...more };
  const state = { name: 'exited', basis: 'process', kind: fields.kind ?? 'node_down' };
  const fact = { outage, state, earlier: [] };
  return stub<Away>({
    ...observationOf('node_down'),
    type: 'outage',
    fact,
    channel: 'c',
    nodes: [node],
    from,
    to,
    ...fields,
  });
}
function merged(all: Away[], sketch: Sketch = {}) {
  const timeline = stubTimeline({
    consenters: ['o1', 'o2', 'o3'],
    life: { o1: [0], o2: [0], o3: [101_001] },
    ...sketch,
  });
  return withLostQuorums(timeline, all, () => false).map((one) => described({ timeline }, one));
}
const BOTH = [away('o1'), away('o2')];
const stopped = (node: string, channel = 'c') => away(node, 100_000, null, {}, { kind: 'channel_stopped', channel });
const [NODE, LOST] = [{ severity: 'error' }, { kind: 'quorum_lost' }];

test.for<[string, Away[], object[], Sketch?]>([
  ['an outage of the last 30 s is part of it', [away('o1', 70_000), away('o2')], [{ ...LOST, from: 70_000, to: null }]],
  ['an older outage stays', [away('o1', 69_999), away('o2')], [NODE, { from: 100_000 }]],
  [
    'an outage that ends within 30 s is part of it',
    [away('o1', 100_000, 135_000), away('o2', 100_000, 105_000)],
    [{ ...LOST, to: 105_000 }],
  ],
  ['a longer outage stays', [away('o1', 100_000, 135_001), away('o2', 100_000, 105_000)], [NODE, LOST]],
  ['it does not stay in the first 5 s', [away('o1'), away('o2', 100_000, 105_000)], [LOST], { at: 109_999 }],
  ['it does not stay without a log', [away('o1'), away('o2', 100_000, 105_000)], [LOST], { life: {} }],
  [
    'an outage with its own cause stays',
    [away('o1', 100_000, null, { own: [{ kind: 'stopped' }, { kind: 'panic' }] }), away('o2')],
    [NODE, LOST],
  ],
  ['a block in flight proves no quorum', BOTH, [{ ...LOST, to: null }], { blocks: [[102_000]] }],
  ['a block within 5 s does', BOTH, [NODE, NODE], { blocks: [[104_999]] }],
  [
    'an overlap of a second lasts until the next block',
    [away('o1', 0, 101_000), away('o2')],
    [NODE, NODE, { to: 131_000 }],
    { blocks: [[131_000]] },
  ],
  ['a shorter overlap is none', [away('o1', 0, 100_999), away('o2')], [NODE, NODE], { blocks: [[120_000]] }],
  ['a later outage joins', [...BOTH, away('o3', 110_000)], [{ nodes: ['o1', 'o2', 'o3'] }]],
  ['a brief outage does not count', [away('o1'), away('o2', 0, null, { isBrief: true })], [NODE, NODE]],
  [
    'a late orderer still votes',
    [away('o1'), away('o2', 0, null, { lags: [{}] }, { kind: 'peer_behind' })],
    [NODE, NODE],
  ],
  ['another stopped channel does not count', [away('o1'), stopped('o2', 'd')], [NODE, NODE]],
  ['the only orderer is critical', [away('o1')], [{ kind: 'node_down', severity: 'critical' }], { consenters: ['o1'] }],
  [
    'the last orderer on Kafka is critical',
    [away('o1', 0), away('o2'), away('o3', 5)],
    [NODE, { severity: 'critical' }, NODE],
    { consensus: 'kafka' },
  ],
])('a lost quorum: %s', ([, all, expected, sketch]) => {
  expect(merged(all, sketch)).toMatchObject(expected);
});

const heard = (failure: string, ...callers: string[]) =>
  callers.map((by, n) =>
    away(`o${n + 1}`, 100_000, null, {
      signals: [{ type: 'failed_contact', at: 100_000, seen: { at: 100_000 }, failure, by }],
    }),
  );

test.for<[string, Away[], string, Sketch?]>([
  ['one orderer is left', BOTH, 'title failures oneResponds start startStopped'],
  ['the third is silent', BOTH, 'title failures atMost start startStopped', { life: { o3: [101_000] } }],
  ['it is over', [away('o1', 100_000, 110_000), away('o2', 100_000, 110_000)], 'ended failures responded lookAt'],
  [
    'the configuration is unknown',
    BOTH,
    'title failures oneResponds asLogged start startStopped',
    { network: { configs: () => [] } },
  ],
  ['one channel has stopped', [away('o1'), stopped('o2')], 'title failures oneResponds startStopped repair'],
  ['both have stopped', [stopped('o1'), stopped('o2')], 'title failures oneResponds repair'],
  [
    'one organisation reports it',
    heard('silent', 'A/p', 'A/q'),
    'title oneWitness failures oneResponds start startStopped',
  ],
  ['two organisations report it', heard('silent', 'A/p', 'B/q'), 'title failures oneResponds start startStopped'],
  ['some refuse one peer', heard('refused', 'p', 'p'), 'title failures oneResponds start startStopped'],
  ['all refuse one peer', heard('refused', 'p', 'p', 'p'), 'title oneWitness failures respond start startStopped'],
])('describes a lost quorum if %s', ([, all, texts, sketch]) => {
  const { candidates, title, statements, nextStep } = merged(all, sketch).at(-1)!;
  expect(textNames([candidates, title, statements, nextStep]).replace(/ failed .*separator/, '')).toBe(texts);
});

test('asks to start only as many orderers as the quorum lacks', () => {
  expect(english(merged(BOTH)[0]!.nextStep)).toMatch(/^At least 1 of /);
});

test.for<[object, Sketch, boolean]>([
  [{ at: 40_000 }, {}, true],
  [{ at: 39_999 }, {}, false],
  [{ at: 39_999, failure: 'refused' }, {}, true],
  [{ at: 0, holdsUntilSuccess: true }, {}, true],
  [{ at: 0 }, { life: { o: [0] } }, true],
  [{ at: 110_000 }, { contacts: { o: [105_000] } }, false],
  [{ at: 110_000 }, { contacts: { o: [105_001] } }, true],
])('whether the complaint %j with %j holds at 100 s: %s', ([last, sketch, expected]) => {
  const signals = [{ at: 0 }, last].map((one) => Object.assign({ type: 'failed_contact', failure: 'silent' }, one));
  expect(isAwayAt(stubTimeline(sketch), away('o', 0, null, { signals }), 100_000)).toBe(expected);
});
