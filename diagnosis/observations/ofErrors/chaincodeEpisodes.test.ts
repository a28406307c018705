import { expect, test } from 'vitest';
import { callOf, stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { failedCall, reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { chaincodeDown } from './chaincodeDown.ts';

const overdue = (at: number, node = 'A/p') => reportOf(at, node, 'chaincode_overdue', { other: 'basic' });
const down = (at: number, node = 'A/p') => reportOf(at, node, 'chaincode_unavailable', { other: 'basic' });
function faultsOf(sketch: Sketch, signals: object = {}) {
  const timeline = stubTimeline({
    at: 100_000,
    reports: [down(20_000)],
    evidence: { firstSuccess: () => 30_000 },
    ...sketch,
  });
  Object.assign(timeline.names, { kindOf: (id: string) => (id === 'basic' ? 'chaincode' : 'peer') });
  return chaincodeDown(stub({ timeline, outages: [], transactions: [], ...signals }));
}
const LATE = { reports: [overdue(20_000)] };
const OPEN = { ...LATE, evidence: {} };
const outage = (fields: object = {}, kind = 'state_database_unreachable') => ({
  outages: [
    {},
    { node: 'A/p', from: 0, to: null, signals: [{ type: 'lag' }, { type: 'own', report: { kind } }], ...fields },
  ],
});
const successes = (all: Record<string, number>) => ({
  evidence: {
    firstSuccess: ({ endorsedBy = '', isCommitted = true }) =>
      all[endorsedBy || (isCommitted ? 'commit' : 'query')] ?? null,
  },
});

test.for<[string, Sketch, object, ...object[]]>([
  [
    'one late call is not a fault',
    LATE,
    { transactions: [callOf(0), callOf(20_000), callOf(20_000, summaryOf(1, { chaincode: 'other' }))] },
  ],
  ['two late calls are one', LATE, { transactions: [callOf(19_000), callOf(20_000)] }, { to: 30_000 }],
  ['so is a late call with a failure', { reports: [overdue(20_000), down(21_000)] }, {}, {}],
  ['a wait for the database is none', OPEN, outage()],
  ['the database of another peer does not explain the failures', OPEN, outage({ node: 'q' }), { to: null }],
  ['nor is a past outage', OPEN, outage({ to: 19_999 }), {}],
  ['nor is another kind of outage', OPEN, outage({}, 'behind'), {}],
  ['the database excuses only lateness', {}, outage(), {}],
  ['an error within 10 s of a start needs harm', { starts: { 'A/p': [0, 10_001] } }, {}, { ifHarmless: 'drop' }],
  ['other errors need none', { starts: { 'A/p': [10_000, 20_001] } }, {}, { ifHarmless: null }],
  ['a query ends it', successes({ A: 50_000, query: 40_000 }), {}, { to: 40_000 }],
  [
    'every organisation must recover',
    { reports: [down(20_000), down(20_000, 'B/q')], ...successes({ A: 50_000, B: 60_000 }) },
    {},
    { to: 60_000 },
  ],
  ['commits without the peer show that the fault is local', successes({ commit: 30_000 }), {}, { nodes: ['A/p'] }],
])('%s', ([, sketch, signals, ...expected]) => {
  expect(faultsOf(sketch, signals)).toMatchObject(expected);
});

test.for<[string, number, string, object, number | null, string | null]>([
  ['a timeout', 15_000, 'too_few_peers', {}, null, 'by_node'],
  ['an earlier timeout', 14_999, 'timed_out', {}, null, null],
  ['another error', 20_000, 'forbidden', {}, null, null],
  ['another chaincode', 20_000, 'timed_out', { chaincode: 'other' }, null, null],
  ['a valid call', 20_000, 'timed_out', { state: 'valid' }, null, null],
  ['a timeout of the submission', 20_000, 'timed_out', {}, 5, null],
])('how an unavailable chaincode fits %s', ([, at, says, fields, submittedAfter, fit]) => {
  const call = callOf(at, summaryOf(1, { state: 'rejected', ...fields }), {
    submittedAfter,
    errors: ['timed_out', says].map((one) => stub({ says: new Set([one]) })),
  });
  expect(faultsOf({})[0]!.fit(call)).toBe(fit);
});

test('holds the chaincode to have failed on every endorser on which a call timed out', () => {
  const call = failedCall(20_000, 'timeout expired while executing transaction');
  const errors = [call.errors[0]!, { ...call.errors[0]!, by: 'B/q' }];
  const [fault] = faultsOf({ reports: [] }, { transactions: [{ ...call, errors }] });
  expect(fault!.element).toMatchObject({ nodes: ['A/p', 'B/q'] });
});
