import { expect, test } from 'vitest';
import { sampleIncident } from '#test/kit/server/sampleIncident.ts';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { type AvailabilityEvidence, availabilityOf, timelineOf } from './availability.ts';
import { inIso, lengthOf } from '#diagnosis/report/period.ts';

const STANDSTILL = { standstills: [{ channel: 'a', state: 'ordered_nothing', ms: 12 }] } as const;
const PERIOD = { from: 0, to: 1_000_000 };
const ALL_SEEN: AvailabilityEvidence = {
  now: 2e6,
  diagnosedUntil: 2e6,
  logged: [PERIOD],
  incidents: [],
  keptFrom: -Infinity,
  readFrom: -Infinity,
  firstLogAt: -Infinity,
};
const timeline = (changes: Partial<AvailabilityEvidence>) => timelineOf(PERIOD, { ...ALL_SEEN, ...changes });
const judged = (changes: Partial<AvailabilityEvidence>) => availabilityOf(timeline(changes), PERIOD, 99.9);
const incident = (from: number, to: number, changes: Partial<Incident> = {}) =>
  sampleIncident({ severity: 'critical', ...inIso({ from, to }), ...changes });

test.for([
  ['future', { now: 995_000 }],
  ['deleted', { keptFrom: 5000 }],
  ['unread', { readFrom: 5000 }],
  ['before_logs', { firstLogAt: 5000 }],
  ['nothing_logged', { logged: [{ from: 2000, to: 997_000 }] }],
  ['blind_spot', { incidents: [incident(1000, 6000, { kind: 'blind_spot', severity: 'warning' })] }],
] as const)('does not count unobserved time as available: %s', ([reason, evidence]) => {
  expect(lengthOf(timeline(evidence).get(reason)!)).toBe(5000);
  expect(judged(evidence)).toMatchObject({ availableMs: 995_000, unseenMs: 5000, result: 'unknown' });
});

test('decides whether the target is met only if the unobserved time cannot change the result', () => {
  expect(judged({ incidents: [incident(0, 1000)] })).toMatchObject({ result: 'met', percent: 99.9 });
  expect(judged({ incidents: [incident(0, 1001)] })).toMatchObject({ result: 'missed', percent: 99.899 });
  expect(judged({ incidents: [incident(0, 1000)], now: 999_999 }).result).toBe('unknown');
  expect(judged({ incidents: [incident(0, 1001)], logged: [] }).result).toBe('missed');
  expect(judged({ logged: [] })).toMatchObject({ result: 'unknown', percent: null });
});

test.for([
  ['overlapping incidents once', [incident(-500, 300), incident(200, 400)], 400],
  ['an open incident until the end of the records', [incident(100, 0, { to: null })], 800],
  ['a planned stop', [incident(0, 70, { kind: 'network_stopped', severity: 'warning' })], 70],
  ['only the standstill that a dead leader caused', [incident(0, 900, STANDSTILL)], 12],
  ['no failure of one peer', [incident(0, 70, { severity: 'error' })], 0],
  ['no divergence of ledgers', [incident(0, 70, { kind: 'ledgers_diverge' })], 0],
] as const)('counts as unavailable %s', ([, incidents, ms]) => {
  expect(judged({ incidents, diagnosedUntil: 900 }).unavailableMs).toBe(ms);
});

test('counts a standstill once, at the time when clients experienced it', () => {
  const cutOff = incident(0, 900, STANDSTILL);
  const stalls = [{ channel: 'a', incident: cutOff.id, from: 500, to: 520 }];
  expect(timeline({ incidents: [cutOff], stalls }).get('unavailable')).toEqual([{ from: 500, to: 520 }]);
});
