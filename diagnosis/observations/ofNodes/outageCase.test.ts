import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { caseOf } from './outageCase.ts';

test.for<[string, number, object, boolean]>([
  ['it logs after 20 s and lacks blocks', 30_001, {}, true],
  ['it logs only while it starts', 30_000, {}, false],
  ['it has caught up by then', 40_000, { lags: [{ isProved: true, until: 30_000 }] }, false],
  ['its lag is not proved', 40_000, { lags: [{ until: null }] }, false],
  ['others complain meanwhile', 40_000, { lags: [], signals: [{ at: 40_000 }] }, true],
  ['it has exited since', 40_000, { signals: [{ at: 50_000, type: 'own', report: { kind: 'stopped' } }] }, false],
  ['it was started again', 40_000, { starts: [10_000, 50_000] }, false],
  ['it ran for most of the outage', 40_001, { to: 61_000 }, true],
  ['it only waited 23 s for the leader to connect again', 33_000, { to: 33_000 }, false],
  ['it ran for half of the outage', 40_000, { to: 61_000 }, false],
  ['the record belongs to the next start', 47_001, { to: 61_000, starts: [10_000, 50_000] }, false],
])('whether a restarted node ran in vain if %s', ([, at, fields, expected]) => {
  const outage = {
    node: 'p',
    from: 1000,
    to: null,
    own: [],
    starts: [10_000],
    signals: [],
    lags: [{}, { isProved: true, until: null }],
    ...fields,
  };
  expect(caseOf(stubTimeline({ life: { p: [at] } }), stub(outage)).runningSince).toBe(expected ? 10_000 : undefined);
});
