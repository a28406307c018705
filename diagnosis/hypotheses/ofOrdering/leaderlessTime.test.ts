import { expect, test } from 'vitest';
import { hypothesisOf } from '#test/kit/trace/exampleHypothesis.ts';
import { stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import { standstillMs, withFailingSubmissions, withLeaderlessTime } from './leaderlessTime.ts';

const periodOf = (fields: object) => ({
  ...hypothesisOf('no_leader'),
  channel: 'c',
  from: 50_000,
  isLed: false,
  hasNeverHadOne: false,
  ...fields,
});

test.for<[string, object, object, number | null, object]>([
  ['10 s without a leader are critical', { to: 55_000 }, {}, 10_000, { severity: 'critical', from: 0, to: 60_000 }],
  ['less is not mentioned', {}, { to: 59_999 }, null, { severity: 'error' }],
  ['a channel with a leader adds no time', { to: 55_000 }, { isLed: true }, null, { to: 55_000 }],
  ['a harmless election adds none to a removal', { kind: 'orderer_removed' }, { ifHarmless: 'drop' }, null, {}],
  ['a harmful one does', { kind: 'orderer_removed' }, {}, 10_000, {}],
  ['a lasting period has no duration', {}, { to: null }, null, { severity: 'critical', to: null }],
  ['a doubtful period counts until now', {}, { to: null, ifHarmless: 'drop' }, 950_000, {}],
  ['a critical cause keeps its text', { severity: 'critical' }, {}, null, {}],
  ['a wait counts from the last block', { waitingSince: 5 }, { waitingSince: 30_000 }, 40_000, { waitingSince: 5 }],
  [
    'an accused leader counts only the view change',
    { accusation: {} },
    { waitingSince: 30_000 },
    10_000,
    { waitingSince: 30_000 },
  ],
  ['a certificate gets the channel', { area: 'certificates', channel: null }, {}, 10_000, { channel: 'c' }],
  ['a node does not', { channel: null }, {}, 10_000, { channel: null }],
  ['two channels without a leader name none', { kind: 'no_leader', channel: 'd' }, {}, 10_000, { channel: null }],
  ['another cause keeps its channel', { channel: 'd' }, {}, 10_000, { channel: 'd' }],
])('%s', ([, cause, period, ms, expected]) => {
  const merged = withLeaderlessTime(
    hypothesisOf('node_down', [], cause),
    periodOf(period),
    stubTimeline({ blocks: [[20_000]] }),
  );
  expect(standstillMs(merged.cause)).toBe(ms);
  expect(merged).toMatchObject(expected);
});

test.for<[number, number | null, object[]]>([
  [90_000, 95_000, [{ from: 50_000, to: 95_000, openUntil: 95_000, relapses: 1, ifHarmless: 'drop' }]],
  [90_000, null, [{ openUntil: null }]],
  [90_001, 95_000, [{ to: 60_000 }, { to: 95_000 }]],
])('a second loss of the leader is a relapse within 30 s: from %s to %s', ([from, to, expected]) => {
  const all = withFailingSubmissions(stubTimeline({ at: 96_000 }), [
    periodOf({ from, to, ifHarmless: 'drop' }),
    periodOf({ ifHarmless: 'drop' }),
  ]);
  expect(all).toMatchObject(expected);
  expect(textNames(all)).not.toMatch(/unanswered|stillFailing/);
});
