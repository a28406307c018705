import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { RESTART_MS } from '#trace/topology/releases.ts';
import { isoOf } from '../signals/time.ts';
import { explainedErrors } from './explainedErrors.ts';

const NOW = 500_000;
const [FILES, NO_LEADER, REFUSED] = [
  'too many open files',
  'no Raft leader',
  'dial tcp 127.0.0.1:1: connect: connection refused',
];
const event = (to: number, fields: object = {}, from = to) => ({
  kind: 'unrecognised',
  message: FILES,
  from: isoOf(from),
  to: isoOf(to),
  ...fields,
});
interface Situation {
  node?: object;
  report?: object;
  lastFailure?: object;
  isWorking?: boolean;
}
const errorsOf = (events: object[], { node, report, lastFailure, isWorking = true }: Situation = {}) =>
  explainedErrors(
    stub({
      nodes: [{ events, starts: [], lastSeenAt: isoOf(NOW), ...node }],
      report: { incidents: [], ...report },
      lastFailure: lastFailure ?? null,
    }),
    isoOf(NOW),
    isWorking,
  );
const startedAt = (at: number) => ({ node: { starts: [isoOf(at)] } });
const incident = (from: number, to: number) => ({ report: { incidents: [{ from: isoOf(from), to: isoOf(to) }] } });
const LAST = { node: { lastSeenAt: isoOf(0) }, isWorking: false };

test.for<['shows' | 'omits', string, object[], Situation?]>([
  ['shows', 'a recent error', [event(380_001)]],
  ['omits', 'an error after two minutes', [event(380_000)], { isWorking: false }],
  ['omits', 'an error that has ended', [event(NOW, { ended: true })]],
  ['omits', 'an unknown error', [event(NOW, { message: 'odd' })]],
  ['omits', 'a failed call in the log', [event(NOW, { kind: 'call_failed' })]],
  ['omits', 'an old crash that is not a known defect', [event(0, { kind: 'panic' })]],
  ['shows', 'the old last line of an import', [event(0)], LAST],
  ['omits', 'it in a working network', [event(0)], { ...LAST, isWorking: true }],
  ['omits', 'it in a followed log', [event(0)], { ...LAST, report: { isLive: true } }],
  ['omits', 'an error 30 s after a start', [event(NOW)], startedAt(470_000)],
  ['shows', 'a later one', [event(NOW)], startedAt(469_999)],
  ['omits', 'an error a second before a stop', [event(499_000), event(NOW, { kind: 'stopped' })]],
  ['shows', 'an earlier one', [event(498_999), event(NOW, { kind: 'stopped' })]],
  ['omits', 'an error that ends in an incident', [event(NOW, {}, 0)], incident(NOW, NOW)],
  ['omits', 'an error that began in one', [event(NOW, {}, 380_001)], incident(0, 400_000)],
  ['shows', 'it after two minutes', [event(NOW, {}, 380_000)], incident(0, 400_000)],
  ['omits', 'a brief election', [event(NOW, { message: NO_LEADER }, 445_001)]],
  ['shows', 'a long election', [event(NOW, { message: NO_LEADER }, 445_000)]],
  ['omits', 'a brief connection error', [event(NOW, { message: REFUSED })]],
  ['shows', 'it if nothing works', [event(NOW, { message: REFUSED })], { isWorking: false }],
  ['shows', 'the last failed call', [], { lastFailure: event(NOW) }],
  ['omits', 'an old failed call', [], { lastFailure: event(380_000) }],
  ['omits', 'a call in an incident', [], { lastFailure: event(NOW), ...incident(0, NOW) }],
  ['omits', 'a call with an unknown error', [], { lastFailure: event(NOW, { message: 'odd' }) }],
  ['omits', 'an error of the application', [], { lastFailure: event(NOW, { message: 'chaincode response 500, odd' }) }],
])('%s %s', ([verb, , events, situation]) => {
  expect(errorsOf(events, situation)).toHaveLength(verb === 'shows' ? 1 : 0);
});

test('lists the latest error of each cause, and vague causes last', () => {
  const events = [event(NOW, { message: REFUSED }, 0), event(400_000), event(450_000), event(420_000)];
  expect(errorsOf(events).map(({ to }) => Date.parse(to))).toEqual([450_000, NOW]);
});

test.for<[number[], number]>([
  [[], 1],
  [[RESTART_MS - 1], 1],
  [[0, RESTART_MS], 0],
])('shows a crash from a defect until a start that may be an upgrade: %j', ([starts, count]) => {
  const crash = event(1000, { kind: 'panic', message: 'wal: max entry size limit exceeded' });
  expect(errorsOf([crash], { node: { starts: starts.map((ms) => isoOf(1000 + ms)) } })).toHaveLength(count);
});
