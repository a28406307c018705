import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { isoOf } from '../signals/time.ts';
import type { Trace } from '#trace/trace.ts';
import type { Incident } from '../basics/incident.ts';
import { citedEvents, incidentsInTheWay } from './citedEvents.ts';

const traceOf = (fields: object = {}) =>
  stub<Trace>({
    state: 'valid',
    channel: 'c',
    chaincode: 'cc',
    block: null,
    startedAt: isoOf(100_000),
    endedAt: isoOf(101_000),
    commits: [{ at: null }],
    missing: [],
    findings: [],
    participants: [{ id: 'p' }, { id: 'q' }],
    clockOffsets: {},
    ...fields,
  });
const incidentOf = (fields: object = {}) =>
  stub<Incident>({
    area: 'peers',
    channel: null,
    nodes: ['p', 'x'],
    from: isoOf(0),
    to: null,
    evidence: [{ records: ['proof'] }],
    ...fields,
  });
const during = (from: number, to = from) => ({ from: isoOf(from), to: isoOf(to) });
const cited = (events: object[], trace?: object) =>
  citedEvents(
    traceOf(trace),
    [incidentOf(), incidentOf({ nodes: [] })],
    events.map((one) =>
      stub({
        node: 'p',
        kind: 'disk_full',
        channel: null,
        other: null,
        ended: false,
        records: [],
        message: '',
        ...during(100_000),
        ...one,
      }),
    ),
  );
const PROOF = { records: ['other', 'proof'] };
const found = (code: string) => ({ findings: [{ code, identities: ['p'] }, { code: 'slow_stage' }] });

test.for<[string, boolean, object, object?]>([
  ['a report at the end', true, during(101_100)],
  ['a report after the end', false, during(101_101)],
  ['a report by a fast clock', true, during(102_100), { clockOffsets: { p: -1e6 } }],
  ['a report by a slow clock', true, during(39_000), { clockOffsets: { p: 1e6 } }],
  ['a lasting problem a minute earlier', true, during(40_000)],
  ['an older problem', false, during(39_999)],
  ['an ended problem', false, { ...during(99_999), ended: true }],
  ['another node', false, { node: 'q' }],
  ['another channel', false, { channel: 'd' }],
  ['an exit', false, { kind: 'stopped' }],
  ['a refused request', false, { kind: 'request_refused' }],
  ['a problem with another node', true, { other: 'q' }],
  ['its chaincode', true, { kind: 'chaincode_unavailable', other: 'cc_1:ab' }],
  ['an unnamed chaincode', true, { kind: 'chaincode_unavailable' }],
  ['another chaincode', false, { kind: 'chaincode_unavailable', other: 'cc2_1:ab' }],
  ['evidence after the end', false, { ...PROOF, ...during(101_101) }],
  ['evidence 30 s after an unknown end', true, { ...PROOF, ...during(131_100) }, { state: 'unknown' }],
  ['later evidence', false, { ...PROOF, ...during(131_101) }, { state: 'unknown' }],
  ['evidence after a missing step', true, { ...PROOF, ...during(131_100) }, { missing: [{}] }],
  ['evidence after a missing response', true, { ...PROOF, ...during(131_100) }, found('no_response')],
  ['old evidence that lasts', true, { ...PROOF, ...during(0) }],
  ['evidence that ended at the start', true, { ...PROOF, ended: true }],
  ['evidence that ended earlier', false, { ...PROOF, ...during(0), ended: true }],
  ['ended evidence for a block', true, { ...PROOF, ...during(0), ended: true }, { block: {} }],
  ['a harmless election', false, { kind: 'no_leader' }],
  ['an election around a delay', true, { kind: 'no_leader', ...during(0, 200_000) }, found('slow_stage')],
  ['an election at the start', true, { kind: 'no_leader' }, found('slow_stage')],
  ['an earlier election', false, { kind: 'no_leader', ...during(99_999) }, found('slow_stage')],
  ['a slow disk at the start', true, { kind: 'disk_slow', ...during(0, 100_000) }, found('late_commit')],
  ['a slow disk before and after', false, { kind: 'disk_slow', ...during(0, 200_000) }, found('late_commit')],
  ['a slow disk elsewhere', false, { kind: 'disk_slow', node: 'q' }, found('late_commit')],
  ['an overdue chaincode afterwards', true, { kind: 'chaincode_overdue', ...during(131_100) }, found('no_response')],
  ['a slow query afterwards', false, { kind: 'query_without_index', ...during(131_100) }, found('no_response')],
])('whether a trace cites %s: %s', ([, expected, event, trace]) => {
  expect(cited([event], trace)).toHaveLength(Number(expected));
});

test('cites faulty nodes and elections first, and then by time', () => {
  const events = [{ ...PROOF, node: 'q', ...during(0) }, {}, { ...PROOF, node: 'o', kind: 'no_leader', ...during(5) }];
  expect(cited(events).map(({ node }) => node)).toEqual(['o', 'p', 'q']);
});

test.for<[string, boolean, object, object?]>([
  ['a participant', true, {}],
  ['another peer', false, { nodes: ['x'] }],
  ['ordering', true, { nodes: [], area: 'ordering' }],
  ['another channel', false, { channel: 'd' }],
  ['the next 30 s', true, during(131_100)],
  ['a later time', false, during(131_101)],
  ['the start', true, during(100_000)],
  ['an earlier time', false, during(99_999)],
  ['a finished transaction', false, {}, { state: 'valid' }],
  ['an ordered transaction', false, {}, { block: {} }],
])('whether an incident of %s is in the way: %s', ([, expected, incident, trace]) => {
  expect(incidentsInTheWay(traceOf({ state: 'unknown', ...trace }), [incidentOf(incident)], [])).toHaveLength(
    Number(expected),
  );
});
