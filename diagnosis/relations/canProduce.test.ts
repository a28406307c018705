import { expect, test } from 'vitest';
import { callOf, harmWith, stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { type ExampleNode, O1, P01, P02, P11 } from '#test/kit/trace/exampleNetwork.ts';
import { exampleOutage, observationOf } from '#test/kit/trace/exampleObservation.ts';
import { failedCall, reportOf } from '#test/kit/trace/stubTimeline.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import type { Located } from '../harm/harm.ts';
import { locatedAt } from '../harm/locate.ts';
import type { Observation } from '../observations/observation.ts';
import { canBreak, canProduce } from './canProduce.ts';

const RESTART = exampleOutage('q', { from: 0, to: 2000 });
const NO_NAME = 'dial tcp: lookup q on 127.0.0.11:53: no such host';

test.for([
  ['a missing name during it', true, failedCall(1000, NO_NAME, {}, 'q')],
  ['a missing name that callers still repeat', true, failedCall(5000, NO_NAME, {}, 'q')],
  ['a name that stays missing', false, failedCall(5001, NO_NAME, {}, 'q')],
  ['a port that stays closed', false, failedCall(5001, 'connect: connection refused', {}, 'q')],
  ['a later timeout', true, failedCall(9000, 'context deadline exceeded', {}, 'q')],
] as const)('a restart can produce %s: %s', ([, expected, call]) => {
  expect(canProduce(RESTART, locatedAt(call, 'endorse'))).toBe(expected);
});

test.for([
  ['a refusal', true, failedCall(0, 'proposal client identity expired')],
  ['a timeout', false, failedCall(0, 'Evaluate call timed out while processing request')],
  ['a delay', false, callOf(0)],
] as const)('the certificate of a client can produce %s: %s', ([, expected, call]) => {
  expect(
    canProduce(
      observationOf('certificate_expired', [], { element: { part: 'credentials' } }),
      locatedAt(call, 'endorse'),
    ),
  ).toBe(expected);
  expect(canProduce(observationOf('certificate_expired'), locatedAt(call, 'endorse'))).toBe(true);
});

const REJECTED = { state: 'rejected' } as const;
const conflict = (endorsers: ExampleNode[], fields = {}) =>
  locatedAt(
    callOf(
      0,
      summaryOf(1, { state: 'invalid', code: 'MVCC_READ_CONFLICT', endorsers: endorsers.map(({ id }) => id) }),
      fields,
    ),
    'commit',
  );
const simulatedOn = (...peers: ExampleNode[]) => {
  const simulations = peers.map(({ id }) => ({ node: id, at: 0, ms: 4000, record: '' }));
  return locatedAt(callOf(0, summaryOf(9000), { simulations }), 'endorse');
};
const unordered = ({ id }: ExampleNode) =>
  locatedAt(callOf(0, summaryOf(1, REJECTED), { gateway: id, submittedAfter: 1 }), 'order');
const unreached = ({ id }: ExampleNode) => locatedAt(failedCall(0, 'connect: connection refused', {}, id), 'endorse');
const REFUSED = locatedAt(failedCall(0, 'chaincode response 500, no such asset', {}, P01.id), 'endorse');

test.for<[IncidentKind, string, boolean, ExampleNode[], Located]>([
  ['endorsements_differ', 'a read conflict', false, [], conflict([P01, P02])],
  ['node_slow', 'a conflict that other peers endorsed', false, [P01], conflict([P11, P02])],
  ['node_slow', 'a conflict that a current peer endorsed too', false, [P01], conflict([P01, P02])],
  ['node_slow', 'a conflict that it alone endorsed', true, [P01], conflict([P01])],
  ['node_slow', 'a conflict within one block', false, [P01], conflict([P01], { isConflictInBlock: true })],
  ['node_slow', 'a wait for its commit', true, [P01], locatedAt(callOf(0), 'commit', [P01.id])],
  ['node_slow', 'a wait for the commit of another peer', false, [P01], locatedAt(callOf(0), 'commit', [P11.id])],
  ['chaincode_slow', 'a slow simulation on its peer', true, [P01], simulatedOn(P01)],
  ['chaincode_slow', 'a call that was just as slow elsewhere', false, [P01], simulatedOn(P01, P02)],
  ['chaincode_unavailable', 'an error that the chaincode returned', false, [P01], REFUSED],
  ['chaincode_unavailable', 'a failed submission', false, [P01], unordered(P01)],
  ['node_down', 'a failed call to it', true, [P01], unreached(P01)],
  ['node_down', 'a failed call to another peer', false, [P01], unreached(P02)],
  ['node_cut_off', 'a failed submission of its gateway', true, [P01], unordered(P01)],
  ['node_cut_off', 'a failed submission of another gateway', false, [P01], unordered(P02)],
  ['quorum_lost', 'a failed submission of any gateway', true, [O1], unordered(P02)],
  ['quorum_lost', 'a slow simulation', false, [O1], simulatedOn(P01)],
])('%s can produce %s: %s', ([kind, , expected, nodes, call]) => {
  expect(canProduce(observationOf(kind, nodes), call)).toBe(expected);
});

test('a call whose error gives a reason belongs only to a fault that was observed in it', () => {
  const faults = [{}, { fit: () => 'by_cause' as const }].map((fields) =>
    observationOf('misconfiguration', [], fields),
  );
  expect(faults.map((fault) => canProduce(fault, REFUSED))).toEqual([false, true]);
});

const failingUntil = (last: number) => {
  const reports = [1000, last].map((at) => reportOf(at, 'p', 'call_failed', { other: 'q', failure: 'unresolved' }));
  const fact = { links: [{ ends: ['p', 'q'], reports }] } as unknown as Observation['fact'];
  return observationOf('node_cut_off', [], { type: 'links', fact });
};

test('a restart does not explain a link that finds nobody long afterwards', () => {
  expect([5000, 5001].map((last) => canBreak(RESTART, failingUntil(last)))).toEqual([true, false]);
});

const committed = (commit: number) => {
  const summary = summaryOf(9000, { stages: { endorse: null, order: null, deliver: null, commit } });
  return locatedAt(callOf(0, summary), 'commit', [P01.id], 8000);
};

test('a peer that is cut off simulates and commits as fast as ever', () => {
  const calls = [{ ...simulatedOn(P01), ms: 4000 }, committed(4e6), committed(2e4)];
  const producedBy = (kind: IncidentKind) => calls.map((call) => canProduce(observationOf(kind, [P01]), call));
  expect(producedBy('node_cut_off')).toEqual([false, false, true]);
  expect(producedBy('node_slow')).toEqual([true, true, true]);
});

const waitOf = (name: string | null) => locatedAt(callOf(0, summaryOf(9000, { function: name })), 'endorse');

test('a slow function does not delay the endorsement of another', () => {
  const harm = harmWith([locatedAt(callOf(0), 'endorse')], { stage: 'endorse' }, { function: 'Scan' });
  const fault = observationOf('transactions_slow', [], { type: 'harm', harm, fact: stub({ harm }) });
  expect(['Scan', null, 'Add'].map((name) => canProduce(fault, waitOf(name)))).toEqual([true, true, false]);
});

test('a fault that a call met on one peer does not account for its slow simulation on another', () => {
  const fault = observationOf('chaincode_unavailable', [P01], { fit: () => 'by_cause' });
  expect([P01, P02].map((peer) => canProduce(fault, { ...simulatedOn(peer), stage: null }))).toEqual([true, false]);
});
