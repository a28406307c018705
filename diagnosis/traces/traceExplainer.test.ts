import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { english } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Trace } from '#trace/trace.ts';
import { findCause } from '../causes/findCause.ts';
import type { LimitedIncidentSource } from '../incidents/readIncidents.ts';
import { isoOf } from '../signals/time.ts';
import { TraceExplainer } from './traceExplainer.ts';

const FULL = 'no space left on device';
const CAUSE = findCause(FULL)!;
const finding = (code: string, fields: object = {}) => ({ code, message: '', text: paragraph(), ...fields });
const traceOf = (fields: object = {}) =>
  stub<Trace>({
    channel: 'c',
    txId: 'abcd',
    state: 'valid',
    block: null,
    startedAt: isoOf(9000),
    endedAt: null,
    commits: [],
    missing: [],
    participants: [],
    clockOffsets: {},
    findings: [finding('slow_stage')],
    ...fields,
  });
const event = (fields: object = {}) => ({
  node: 'p',
  kind: 'disk_full',
  channel: null,
  other: null,
  from: isoOf(1000),
  to: isoOf(1000),
  records: ['proof'],
  message: FULL,
  ...fields,
});
const incidentOf = (fields: object = {}) => ({
  ...sampleIncident({}),
  id: 'i',
  kind: CAUSE.incident,
  area: 'peers',
  channel: null,
  nodes: ['p'],
  from: isoOf(0),
  to: null,
  evidence: [
    { node: 'p', records: ['proof'] },
    { node: null, records: [] },
  ],
  ...fields,
});
const listing = (txId = 'abcd', channel = 'c', effect = 'delayed') =>
  new Map(['i', 'j'].map((id) => [id, [{ channel, txId, effect }]]));
const explainerOf = (events = [event()], report: object = {}, node: object = {}, store: object = {}) =>
  new TraceExplainer(
    stub<LimitedIncidentSource>({
      visibility: {},
      incidents: () => Promise.resolve({ incidents: [incidentOf()], affected: listing(), ...report }),
      nodes: () => [{ id: 'p', kind: 'peer', events, ...node }],
      ...store,
    }),
  );
const explained = async (explainer: TraceExplainer, fields?: object) =>
  (await explainer.explain(traceOf(fields))).trace;

test.for<[string, object, object, ...string[]]>([
  ['ties an affected transaction', {}, {}, 'delayed'],
  ['ties one without findings', {}, { findings: [] }, 'delayed'],
  ['ties a related transaction', { affected: new Map(), related: listing('abcd', 'c', 'cause') }, {}, 'cause'],
  ['does not tie the same ID on another channel', { affected: listing('abcd', 'd') }, {}],
  ['ties by the shortened ID', { affected: listing('ab') }, { txIdPrefix: 'ab' }, 'delayed'],
  ['does not shorten a dated ID', { affected: listing('ab') }, { txId: 'ab-2026', txIdPrefix: 'ab' }],
])('%s', async ([, report, trace, ...effects]) => {
  const { ties } = await explainerOf([], report).explain(traceOf(trace));
  expect(ties.map(({ effect }) => effect)).toEqual(effects);
});

test('returns the trace unchanged if the diagnosis fails', async () => {
  const failing = explainerOf([], {}, {}, { incidents: () => Promise.reject(new Error('defect')) });
  expect(await failing.explain(traceOf())).toEqual({ trace: traceOf(), ties: [] });
});

test('adds nothing to findings that a node cannot explain, or that have no text', async () => {
  expect(await explained(explainerOf(), { findings: [finding('invalid')] })).not.toHaveProperty('events');
  const findings = [finding('slow_stage', { text: undefined })];
  expect((await explained(explainerOf(), { findings })).findings).toEqual(findings);
  expect((await explained(explainerOf([]))).findings).toEqual([finding('slow_stage')]);
});

test.for([
  ['p', [true, false, false]],
  ['q', [false, true, false]],
] as const)(
  'extends the finding about the node at fault, or else the most specific finding: %s',
  async ([id, extended]) => {
    const findings = [
      finding('slow_stage', { identities: ['x', id] }),
      finding('no_response'),
      finding('outcome_unknown', { identities: [id] }),
    ];
    expect((await explained(explainerOf(), { findings })).findings.map(({ message }) => message !== '')).toEqual(
      extended,
    );
  },
);

test.for<[string, object[], number]>([
  ['two of three reports', [{}, { node: 'q' }, { node: 'r' }], 2],
  ['a repeated report once', [{}, { message: 'odd' }], 1],
  ['reports about the same node once', [{ other: 'x' }, { node: 'q', other: 'x' }], 1],
  ['a missing leader once', [{ kind: 'no_leader' }, { kind: 'no_leader', node: 'q' }], 1],
  ['two events of one line once', [{}, { kind: 'panic' }], 1],
  ['two kinds of events of different nodes', [{}, { kind: 'panic', node: 'q' }], 2],
  ['two events of different lines', [{}, { kind: 'panic', message: 'odd' }], 2],
  ['two events without a message', [{ message: '' }, { kind: 'panic', message: '' }], 2],
])('describes %s', async ([, events, count]) => {
  const trace = await explained(explainerOf(events.map(event)));
  expect(JSON.stringify(trace.findings[0]!.text).match(/"causes\.event"/g)).toHaveLength(count);
  expect(trace.events).toHaveLength(events.length);
});

test.for<[string, number, object[], object?, string?]>([
  ['explains only the first report', 1, [{}, { node: 'q' }]],
  ['does not explain a later report instead', 0, [{ message: 'odd' }, { node: 'q' }]],
  ['does not repeat an explanation', 0, [{}], {}, english(CAUSE.cause)],
  [
    'does not compete with another incident',
    0,
    [{}],
    { incidents: [incidentOf(), incidentOf({ id: 'j', kind: 'quorum_lost' })] },
  ],
])('%s', async ([, count, events, report, message = '']) => {
  const trace = await explained(explainerOf(events.map(event), report), {
    findings: [finding('slow_stage', { message })],
  });
  expect(JSON.stringify(trace.findings[0]!.text).match(/"causes\.explained"/g) ?? []).toHaveLength(count);
});

test.for([
  ['orderer', 1],
  ['peer', 0],
] as const)('cites for records that end the incident of an uninvolved %s %i times', async ([kind, count]) => {
  const trace = await explained(explainerOf([event()], { affected: new Map() }, { kind }), { state: 'unknown' });
  expect(trace.events).toHaveLength(count);
});

test('says that events are hidden only if a node of the evidence hides them', async () => {
  const report = { incidents: [incidentOf(), incidentOf({ id: 'j', evidence: [] })] };
  expect((await explained(explainerOf([], report, { hidden: ['events'] }))).hidden).toEqual(['events']);
  expect((await explained(explainerOf([], report, { hidden: [] }))).hidden).toBeUndefined();
});

test('takes all events of the network if the reader is not limited', async () => {
  const whole = { visibility: undefined, network: () => ({ events: [event()] }) };
  expect((await explained(explainerOf([], {}, {}, whole))).events).toEqual([event()]);
});

test('describes the incident in the first finding of an export, if it has one', async () => {
  const { findings } = await explainerOf().selfContained(traceOf({ findings: [finding('invalid'), finding('other')] }));
  expect(findings.map(({ message }) => message.includes('Incident: '))).toEqual([true, false]);
  expect((await explainerOf().selfContained(traceOf({ findings: [] }))).findings).toEqual([]);
});
