import { expect, test } from 'vitest';
import { observationOf } from '#test/kit/trace/exampleObservation.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { withLeaderlessTime } from './leaderlessTime.ts';
import { standstillMs } from '../basics/standstill.ts';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import type { Observation } from '../observations/observation.ts';

const periodOf = ({ isLed = false, hasNeverHadOne = false, ...fields }: Record<string, unknown>) =>
  stub<Observation<'leaderless'>>({
    ...observationOf('no_leader'),
    channel: 'c',
    from: 50_000,
    fact: { isLed, hasNeverHadOne },
    ...fields,
  });

test.for<[string, object, Record<string, unknown>, number | null, object]>([
  ['10 s without a leader are critical', { to: 55_000 }, {}, 10_000, { severity: 'critical', from: 0, to: 60_000 }],
  ['less is not mentioned', {}, { to: 59_999 }, null, { severity: 'error' }],
  ['a channel with a leader adds no time', { to: 55_000 }, { isLed: true }, null, { to: 55_000 }],
  ['a harmless election adds none to a removal', { kind: 'orderer_removed' }, { ifHarmless: 'drop' }, null, {}],
  ['a harmful one does', { kind: 'orderer_removed' }, {}, 10_000, {}],
  [
    'a lasting period has no duration',
    {},
    { to: null },
    null,
    { severity: 'critical', to: null, standstills: [{ state: 'leaderless' }] },
  ],
  [
    'a channel that never had a leader has no duration',
    {},
    { hasNeverHadOne: true },
    null,
    { standstills: [{ state: 'never_led' }] },
  ],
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
  ['a certificate does not get the channel', { area: 'certificates', channel: null }, {}, 10_000, { channel: null }],
  ['nor does a node', { channel: null }, {}, 10_000, { channel: null }],
  ['two channels without a leader name none', { kind: 'no_leader', channel: 'd' }, {}, 10_000, { channel: null }],
  ['another cause keeps its channel', { channel: 'd' }, {}, 10_000, { channel: 'd' }],
])('%s', ([, cause, period, ms, expected]) => {
  const merged = withLeaderlessTime(
    stubTimeline({ blocks: [[20_000]] }),
    observationOf('node_down', [], cause),
    periodOf(period),
  );
  expect(standstillMs(merged)).toBe(ms);
  expect(merged).toMatchObject(expected);
});
