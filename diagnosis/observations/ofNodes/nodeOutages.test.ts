import { expect, test } from 'vitest';
import { callOf, stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, type Sketch, stubTimeline, viewOf } from '#test/kit/trace/stubTimeline.ts';
import { splitByType, type OutageSignal } from '../../outages/outageSignal.ts';
import { ledChannels, observedOutage } from './nodeOutages.ts';

const seen = { at: 100_000, text: { values: {} } };
const heard = (fields: object = {}) =>
  ({ type: 'failed_contact', at: 100_000, by: 'q', failure: 'refused', seen, ...fields }) as OutageSignal;
const stop = (at: number) => ({ type: 'own', at, seen, report: reportOf(at, 'p', 'stopped') }) as OutageSignal;
const outageWith = (signals: OutageSignal[], fields: object = {}, sketch?: Sketch) =>
  observedOutage(
    stubTimeline(sketch),
    stub({
      node: 'p',
      from: 100_000,
      to: 160_000,
      starts: [],
      recovery: null,
      signals,
      ...splitByType(signals),
      ...fields,
    }),
  );

test.for<[string, OutageSignal, object, string | null, Sketch?]>([
  ['a stop of less than a minute', stop(104_999), { to: 159_999 }, 'warn'],
  ['a stop of a minute', stop(100_000), {}, null],
  ['a stop after the failure', stop(105_000), { to: 159_999 }, null],
  ['a start within a minute', stop(100_000), { starts: [159_999] }, 'warn'],
  ['a later start', stop(100_000), { starts: [110_000, 160_000] }, null],
  ['a minute of gossip’s failed contact', heard(), {}, null],
  ['a failed call', heard({ isOfCall: true }), {}, 'warn'],
  ['a failed call to a node with a log', heard({ isOfCall: true }), {}, null, { life: { p: [0] } }],
  ['a failed contact about an orderer', heard(), { node: 'o' }, 'warn'],
  ['a lasting failed contact', heard({ holdsUntilSuccess: true }), { node: 'o' }, null],
  ['a brief outage', heard(), { isBrief: true }, 'drop'],
])('what becomes of %s without harm', ([, signal, fields, expected, sketch]) => {
  expect(outageWith([signal], fields, sketch).ifHarmless).toBe(expected);
});

const rejected = (at: number, error: object = {}, submittedAfter: number | null = null) =>
  callOf(at, summaryOf(1000, { state: 'rejected' }), {
    submittedAfter,
    errors: [{ failure: null }, error].map((one) =>
      stub({ called: null, failure: 'silent', message: '', says: new Set(), ...one }),
    ),
  });
const valid = (at: number, number: number, gateway = 'q', fields: object = {}) =>
  callOf(at, summaryOf(1, { channel: 'c', block: stub({ number }), ...fields }), { gateway });
const found = (code: string, id = 'p') => ({ findings: [{ code, identities: [id] }, { code: 'other' }] });

test.for([
  ['an error at the peer 30 s before', rejected(69_000, { called: 'p' }), 'by_node'],
  ['an earlier error', rejected(68_999, { called: 'p' }), null],
  ['an error 30 s after', rejected(190_000, { called: 'p' }), 'by_node'],
  ['a later error', rejected(190_001, { called: 'p' }), null],
  ['a response of the peer', rejected(100_000, { called: 'p', failure: null }), null],
  ['an error at another peer', rejected(100_000, { called: 'q' }), null],
  ['an unexplained timeout', rejected(190_000), 'by_time'],
  ['an early timeout', rejected(94_999), null],
  ['a timeout after the submission', rejected(100_000, {}, 1), null],
  ['a block before the lag', valid(100_000, 4, 'p'), null],
  ['the late block', valid(100_000, 5), 'late'],
  ['the late block at its gateway', valid(100_000, 5, 'p'), 'by_node'],
  ['an invalid transaction in it', valid(100_000, 5, 'p', { state: 'invalid' }), 'late'],
  ['another channel', valid(100_000, 6, 'p', { channel: 'd' }), null],
  ['a queued block', valid(156_999, 6, 'p'), 'by_node'],
  ['a block that hardly queued', valid(157_000, 6, 'p'), null],
  ['a late commit', valid(100_000, 9, 'q', found('late_commit')), 'late'],
  ['a missing commit', valid(100_000, 9, 'q', found('not_committed_by')), 'late'],
  ['a late commit elsewhere', valid(100_000, 9, 'q', found('late_commit', 'q')), null],
  ['a late commit afterwards', valid(160_001, 9, 'q', found('late_commit')), null],
] as const)('how the outage of a peer fits %s', ([, call, fit]) => {
  const lags = ['c', 'e'].map((channel) => ({ channel, first: { number: 5 }, last: { number: 5 }, until: 160_000 }));
  expect(outageWith([heard()], { lags }).fit(call)).toBe(fit);
});

test.for<[string, object, string[]]>([
  ['a newer leader', viewOf(9, 'o2', 'o2'), []],
  ['a leader after the failure', viewOf(10, 'o2', 'o2'), ['c']],
  ['a lost leader', viewOf(9, 'o2', null), ['c']],
  ['an outdated view', viewOf(9, 'o2', 'o2', { bftView: 1 }), ['c']],
  ['a rotation', viewOf(9, 'o2', 'o1', { bftView: 2, isRotating: true }), []],
])('the channels that an orderer led, after %s', ([, view, channels]) => {
  expect(
    ledChannels(stubTimeline({ views: [viewOf(0, 'o1', 'o1', { bftView: 2 }), view] }), { node: 'o1', from: 10 }),
  ).toEqual(channels);
});
