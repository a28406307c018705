import { expect, test } from 'vitest';
import { callOf, summaryOf, times } from '#test/kit/trace/exampleHarm.ts';
import { logLine, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { Located } from './harm.ts';
import { awaitedEndorsers, onlyFailing, placeAt, placeOf, spanOf, splitByFunction, splitByPlace } from './place.ts';
import type { Call } from '../signals/traffic.ts';

const [A, A2, B, B2] = ['A/p', 'A/q', 'B/p', 'B/q'];
const life = { [A]: [0], [A2]: [0], o1: [0] };
const ONLY_A = stubTimeline({ life, contacts: { [B]: [0] } });
const ALL = stubTimeline({ life: { ...life, [B]: [0] }, blocks: [[0, {}, { work: { requestedAt: 1000 } }]] });

type Fields = { at?: number; ms?: number; summary?: object } & Record<string, unknown>;
const harmed = (
  count: number,
  stage: Located['stage'],
  nodes: string[] = [],
  { at = 0, ms = 3000, summary, ...fields }: Fields = {},
): Located[] => times(count, () => ({ stage, nodes, ms, transaction: callOf(at, summaryOf(5000, summary), fields) }));
const fine = (count: number, fields: object = {}): Call[] =>
  times(count, (at) => ({ at, summary: summaryOf(1, fields) }));
const endorsed = (count: number, ...endorsers: string[]) => fine(count, { endorsers });
const slowAt = (count: number, ...nodes: string[]) => harmed(count, 'endorse', nodes);
const errorOf = (fields: object = {}) => ({ by: A, called: null, failure: null, says: new Set(), ...fields });

test.for<[string, Located[][], Call[][], string[]]>([
  ['three calls name a peer', [slowAt(3, A)], [], [A]],
  ['two calls name none', [slowAt(2, A)], [], []],
  ['seven calls in ten name a peer', [slowAt(7, A), slowAt(3)], [], [A]],
  ['six calls in ten name none', [slowAt(6, A), slowAt(4)], [], []],
  ['unread calls do not count against a peer', [slowAt(3, A), harmed(9, 'endorse', [], { isSampled: false })], [], [A]],
  ['five calls name an orderer', [harmed(5, 'order', ['o1'])], [], ['o1']],
  ['four calls name no orderer', [harmed(4, 'order', ['o1'])], [], []],
  ['an orderer needs nine calls in ten', [harmed(8, 'order', ['o1']), harmed(1, 'order', ['o2'])], [], []],
  ['peers of one organisation are named together', [slowAt(3, A2), slowAt(2, A)], [], [A, A2]],
  ['peers of two organisations are not', [slowAt(3, B), slowAt(2, A)], [], []],
  ['a peer that is alone in half of the calls is named', [slowAt(2, A), slowAt(2, A, B)], [], [A]],
  ['a sibling that is slow only with others is not named', [slowAt(6, A), slowAt(2, A2, B)], [], [A]],
  ['healthy calls clear one of two endorsers', [slowAt(3, A, B)], [endorsed(3, A)], [B]],
  ['two healthy calls and a query clear nobody', [slowAt(3, A, B)], [endorsed(2, A), fine(1, { state: 'query' })], []],
  ['an endorser of half as many healthy calls is named', [slowAt(3, A, B)], [endorsed(2, A), endorsed(2, A, B)], [B]],
  ['an endorser of 60 % as many is not', [slowAt(3, A, B)], [endorsed(2, A), endorsed(3, A, B)], []],
  ['endorsers that are equally rare are not named', [slowAt(3, A, B)], [endorsed(3), endorsed(1, A, B)], []],
  [
    'the only common endorser is named if healthy calls lack it',
    [slowAt(2, A, B), slowAt(2, A, 'C/p')],
    [fine(3)],
    [A],
  ],
])('%s', ([, located, unharmed, nodes]) => {
  expect(placeOf(ALL, located.flat(), unharmed.flat()).place.nodes).toEqual(nodes);
});

const simulated = (count: number, ms: number, othersMs: number, endorsers = [A, B], gateway = A) =>
  harmed(count, 'endorse', [], {
    gateway,
    summary: { endorsers },
    simulations: [
      { node: 'C/p', at: 0, ms: 900 },
      { node: gateway, at: 1000, ms },
    ],
    submission: { at: 1000 + othersMs },
  });

test.for<[string, Located[], string[]]>([
  ['is named if others took less than half as long', simulated(3, 500, 249), [A]],
  ['is not named if they took half as long', simulated(3, 500, 250), []],
  ['is not named below half a second', simulated(3, 499, 0), []],
  ['is not named for two calls', simulated(2, 500, 0), []],
  ['is not named without another endorser', simulated(3, 500, 0, [A]), []],
  ['is named for four calls in five', [...simulated(4, 500, 0), ...simulated(1, 500, 500)], [A]],
  ['is named with its sibling', [...simulated(2, 500, 0), ...simulated(1, 500, 0, [B], A2)], [A, A2]],
])('a gateway that simulates slowly %s', ([, located, nodes]) => {
  expect(placeOf(ALL, located, []).place.nodes).toEqual(nodes);
});

const submitted = (count: number, at: number, ms = 500, gateway = A) =>
  harmed(count, 'order', [], { gateway, submission: { at, ms }, summary: { block: { number: 1 } } });
const blockless = (count: number) => harmed(count, 'order', [], { gateway: A });
const via = (count: number, ...participants: string[]) => fine(count, { state: 'unknown', participants });
const unreached = (count: number, stage: Located['stage'], failure: string | null = 'silent', gateway = A) =>
  harmed(count, stage, [], { ms: 0, gateway, errors: [errorOf(), errorOf({ failure })] });

test.for<[string, Located[][], Call[], string]>([
  ['later transactions overtook a gateway', [submitted(3, 749)], [], 'deliver A/p'],
  ['they were only a quarter of a second later', [submitted(3, 750)], [], 'order'],
  ['three calls in ten were overtaken', [submitted(3, 0), submitted(7, 750)], [], 'deliver A/p'],
  ['the orderer accepted the calls at once', [submitted(3, 0, 499)], [], 'order'],
  [
    'two gateways of one organisation were overtaken',
    [submitted(2, 0), submitted(2, 0, 500, A2)],
    [],
    'deliver A/p A/q',
  ],
  ['two organisations were overtaken', [submitted(2, 0), submitted(2, 0, 500, B)], [], 'order'],
  ['another gateway submitted half as many calls', [blockless(6)], via(3, B, 'o1'), 'deliver A/p'],
  ['it submitted fewer', [blockless(7)], via(3, B, 'o1'), 'order'],
  ['the other calls reached no orderer', [blockless(3)], via(3, B), 'order'],
  ['the other calls had the same gateway', [blockless(3)], via(3, A, 'o1'), 'order'],
  ['a block shows that nothing was overtaken', [blockless(3), submitted(1, 750)], via(3, B, 'o1'), 'order'],
  ['a gateway reached no orderer while others did', [unreached(2, 'order')], endorsed(1, A), 'submit A/p'],
  ['too few others reached an orderer', [unreached(3, 'order')], [...fine(1), ...via(3)], 'order'],
  ['orderers responded with errors', [unreached(2, 'order', null)], fine(2), 'order'],
  ['two gateways reached no orderer', [unreached(2, 'order'), unreached(2, 'order', 'silent', B)], fine(4), 'order'],
  [
    'four calls in five reached no endorser',
    [unreached(4, 'endorse'), unreached(1, 'endorse', null)],
    fine(3),
    'endorse A/p',
  ],
  ['only three calls reached no endorser', [unreached(3, 'endorse')], fine(3), 'endorse'],
  ['the gateway endorsed the healthy calls', [unreached(4, 'endorse')], endorsed(3, A), 'endorse'],
  ['a gateway failed after ordering', [unreached(4, 'commit')], fine(3), 'commit'],
])('finds the step and the gateway if %s', ([, located, unharmed, expected]) => {
  const { step, place } = placeOf(ALL, located.flat(), unharmed);
  expect([step, ...place.nodes].join(' ')).toBe(expected);
});

const reported = (count: number, ms = 0) =>
  harmed(count, 'endorse', [A], { ms, errors: [errorOf({ by: B }), errorOf()] });
const atBoth = (count: number, ...endorsers: string[]) => harmed(count, 'endorse', [A, A2], { summary: { endorsers } });

test.for<[string, Located[][], string[]]>([
  ['a peer that only reports failures is not named', [reported(3)], []],
  ['it is named if half of the calls waited there', [reported(2), reported(2, 1)], [A]],
  ['peers that are all alike are not named', [atBoth(3, A)], []],
  ['they are named if another peer ran half of the calls', [atBoth(2, A), atBoth(2, A, B)], [A, A2]],
  ['they are named for their commits', [harmed(3, 'commit', [A, A2])], [A, A2]],
  [
    'a peer is named if its sibling failed a quarter of the calls',
    [slowAt(3, A), harmed(1, 'endorse', [A, A2], { ms: 0 })],
    [A],
  ],
  ['it is not named if the sibling failed more', [slowAt(2, A), harmed(1, 'endorse', [A, A2], { ms: 0 })], []],
])('with the logs of one organisation, %s', ([, located, nodes]) => {
  expect(placeOf(ONLY_A, located.flat(), []).place.nodes).toEqual(nodes);
  expect(placeOf(ALL, located.flat(), []).place.nodes).toContain(A);
});

const summary = { creator: 'A/user', function: 'Pay' };
const OF_B = fine(10, { creator: 'B/user', function: 'Get' });
const conflictKeys = [{ namespace: 'basic', key: 'k' }];
const refusal = (refused: string) => ({ errors: [errorOf({ refused })] });

test.for<[string, Located[], object, object?]>([
  [
    'a pause of the client names its organisation',
    harmed(1, 'client', [], { summary }),
    { stage: null, organization: 'A' },
    { step: 'client' },
  ],
  [
    'endorsement names the clients and the code',
    harmed(3, 'endorse', [], { summary, conflictKeys }),
    { organization: 'A', chaincode: 'basic' },
    { function: 'Pay', key: null },
  ],
  [
    'ordering names neither',
    harmed(3, 'order', [], { summary }),
    { organization: null, chaincode: null, party: 'ordering' },
    { function: null },
  ],
  [
    'failures at the only observed gateways name no clients',
    [...harmed(3, 'endorse', [], { summary, gateway: A }), ...slowAt(1)],
    { organization: null },
  ],
  [
    'invalid transactions name clients, code and key',
    harmed(3, 'commit', [], { summary: { ...summary, state: 'invalid' }, gateway: A, conflictKeys }),
    { organization: 'A', chaincode: 'basic' },
    { key: conflictKeys[0] },
  ],
  [
    'invalid requests clear the orderer',
    [
      ...harmed(4, 'order', ['o1'], {
        summary,
        errors: [errorOf({ isOfOrdering: true, says: new Set(['invalid_request']) })],
      }),
      ...harmed(1, 'order', ['o1']),
    ],
    { stage: 'order', nodes: [], organization: 'A', party: 'own', chaincode: 'basic' },
  ],
  [
    'a caller that its own peer refuses is named',
    harmed(3, 'endorse', [A], refusal('A/user')),
    { nodes: [], organization: 'A' },
  ],
  [
    'a caller that only another organisation refuses is not',
    harmed(3, 'endorse', [B], refusal('A/user')),
    { nodes: [B], party: 'other' },
  ],
  [
    'a claimed organisation without logs is not named',
    harmed(3, 'endorse', [], refusal('B/user')),
    { organization: null },
  ],
  [
    'a function that is known for half of the calls is named',
    [...harmed(3, 'endorse', [], { summary }), ...slowAt(3)],
    {},
    { function: 'Pay' },
  ],
  [
    'a function that is known for fewer is not',
    [...harmed(3, 'endorse', [], { summary }), ...slowAt(4)],
    {},
    { function: null },
  ],
])('%s', ([, located, place, rest]) => {
  expect(placeOf(ONLY_A, located, OF_B)).toMatchObject({ place, ...rest });
});

test('names no organisation for the nodes of two, and no party without logs', () => {
  expect(placeAt(ALL, null, [A, B]).organization).toBeNull();
  expect(placeAt(stubTimeline(), null, [A]).party).toBeNull();
});

test('spans from the first start to the last end', () => {
  expect(spanOf([7, 3, 5].flatMap((at) => harmed(1, null, [], { at })))).toEqual({ from: 3, to: 5007 });
});

const waits = (gateway: string | null, ...nodes: string[]) =>
  [2000, 1000].flatMap((at) => harmed(1, 'endorse', nodes, { at, ms: 5000, gateway }));

test.for<[string, Located[], string[]]>([
  ['half of the calls', [...waits(A, B), ...slowAt(2)], [B]],
  ['fewer calls', [...waits(A, B), ...slowAt(3)], []],
  ['the gateway itself', [...waits(A, B), ...waits(B, B)], []],
  ['an unknown endorser too', [...waits(A, B), ...waits(A)], []],
  ['an unknown gateway', waits(null, B), []],
  ['two endorsers at once', waits(A, B, B2), []],
])('judges long waits that concern %s', ([, located, peers]) => {
  expect(awaitedEndorsers(located)).toEqual(peers);
});

const later = (at: number, node: string, count = 3) => harmed(count, 'commit', [node], { at });
const LONG = [...later(0, A), ...later(60_000, A, 1)];

test.for<[string, Located[][], number[]]>([
  ['two stages are two faults, the larger first', [harmed(3, 'order'), LONG], [4, 3]],
  ['endorsement comes first', [LONG, slowAt(3, B)], [3, 4]],
  ['two stages of one peer are one fault', [LONG, slowAt(3, A)], [7]],
  ['calls through a slow peer belong to it', [LONG, harmed(4, 'order', [], { gateway: A }), harmed(1, 'order')], [9]],
  ['so do a few such calls', [LONG, harmed(3, 'order', [], { gateway: A })], [7]],
  ['endorsements that are slow everywhere include slow commits', [LONG, slowAt(3)], [7]],
  ['they do not include slow ordering', [harmed(4, 'order'), slowAt(3)], [3, 4]],
  ['organisations that begin together have one fault', [LONG, later(9999, B)], [7]],
  ['organisations that begin 10 s apart have two', [LONG, later(10_000, B)], [4, 3]],
  [
    'deliveries are told apart like commits',
    [harmed(4, 'deliver', [A]), harmed(3, 'deliver', [B], { at: 10_000 })],
    [4, 3],
  ],
  ['endorsers are not told apart', [slowAt(4, A), harmed(3, 'endorse', [B], { at: 50_000 })], [7]],
  ['a sibling joins up to 10 s after', [LONG, later(75_000, A2)], [7]],
  ['a sibling joins up to 10 s before', [later(15_000, A, 4), later(0, A2)], [7]],
  ['a later sibling does not', [LONG, later(75_001, A2)], [4, 3]],
  ['two stray calls join the fault of their time', [LONG, later(30_000, B, 2)], [6]],
  ['stray calls at another time stay apart', [LONG, later(70_000, B, 2)], [4, 2]],
  ['calls without a stage join slow ordering', [harmed(3, 'order'), harmed(4, null)], [7]],
  ['they stay apart if they are of one other organisation', [slowAt(3, B), harmed(4, null, [], { summary })], [3, 4]],
  ['they join their own organisation', [slowAt(3, A), harmed(4, null, [], { summary })], [7]],
  [
    'they join any if some were not read',
    [slowAt(3, B), harmed(4, null, [], { summary }), harmed(1, null, [], { isSampled: false })],
    [8],
  ],
  ['only the unread ones join slow commits', [LONG, harmed(3, null), harmed(1, null, [], { isSampled: false })], [5]],
  ['a late block does not join slow endorsements', [slowAt(3, A), harmed(1, 'deliver', [A])], [3, 1]],
  ['all join if endorsement is slow too', [LONG, slowAt(3, A), harmed(3, null)], [10]],
])('%s', ([, located, sizes]) => {
  const groups = splitByPlace(ALL, located.flat(), OF_B).map((all) => all.map(({ transaction }) => transaction.at));
  expect(groups.map(({ length }) => length)).toEqual(sizes);
  expect(groups).toEqual(groups.map((all) => all.toSorted((a, b) => a - b)));
});

test.for<[string, string[], number, object, boolean]>([
  ['a sibling endorsed within a minute', [A], 61_000, {}, true],
  ['it endorsed later', [A], 61_001, {}, false],
  ['its call failed', [A], 2000, { state: 'rejected' }, false],
  ['only an unobserved peer endorsed', [A], 2000, { endorsers: [A, B] }, false],
  ['another organisation reported them', [B], 0, {}, true],
  ['they are of two organisations', [A, B], 2000, {}, false],
  ['one is an orderer', ['o1', 'p'], 2000, {}, false],
])('decides whether errors are confined to some peers if %s', ([, peers, at, fields, isConfined]) => {
  const calls = (_: object, from: number, to: number) =>
    from < at && at <= to ? fine(1, { endorsers: [A2, B], ...fields }) : [];
  const timeline = stubTimeline({ life, evidence: { traffic: { calls } } });
  const errors = [1000, 90_000].map((time) => ({ report: logLine(time, '') }));
  expect(onlyFailing(timeline, peers, errors)).toEqual(isConfined ? peers : []);
});

test('does not name the only collected peer if no other peer is known to have run the slow calls', () => {
  const timeline = stubTimeline({ life: { [A]: [0] }, contacts: { [B]: [0] } });
  expect(placeOf(timeline, slowAt(4, A), []).place.nodes).toEqual([]);
});

const calling = (count: number, name: string, ...nodes: string[]) =>
  harmed(count, 'endorse', nodes, {
    summary: { function: name, endorsers: nodes },
    simulations: nodes.map((node) => ({ node, at: 0, ms: 3000 })),
  });

test.for<[string, Located[][], number[]]>([
  ['a slow function from a slow peer with more calls', [calling(9, 'Add', A), calling(4, 'Scan', A2, B)], [4, 9]],
  ['a slow function from a slow peer with fewer calls', [calling(3, 'Add', A), calling(9, 'Scan', A2, B)], [9, 3]],
  ['a slow function that the slow peer endorses too', [calling(9, 'Add', A), calling(4, 'Scan', A, B)], [4, 9]],
  ['no function of a slow peer', [calling(9, 'Add', A), calling(4, 'Scan', A)], [13]],
  ['no function if all peers are slow', [calling(9, 'Add', A, B2), calling(4, 'Scan', A2, B)], [13]],
])('separates %s', ([, located, sizes]) => {
  const parts = splitByFunction(ALL, located.flat(), fine(9, { function: 'Add', endorsers: [A2, B] }));
  expect(parts.map(({ length }) => length)).toEqual(sizes);
});

test('does not name the only collected peer for one slow function, whose time on other peers is unknown', () => {
  const timeline = stubTimeline({ life: { [A]: [0] }, contacts: { [B]: [0] } });
  const slow = harmed(6, 'endorse', [A], { summary: { function: 'Scan', endorsers: [A, B] } });
  const named = ['Add', 'Scan'].map((name) => placeOf(timeline, slow, fine(9, { function: name })).place.nodes);
  expect(named).toEqual([[], [A]]);
});

test.for<[string, string[], string[], string[]]>([
  ['is not named if it also endorses all healthy calls', [A, B], [], []],
  ['is named if healthy calls do without it', [B], [], [A]],
  ['is named if another peer ran the same calls', [A, B], [B], [A]],
])('a peer that returns all errors of a chaincode %s', ([, endorsers, others, nodes]) => {
  const errors = [errorOf({ by: B, called: A, message: 'chaincode response 500, the price list is missing' })];
  const simulations = others.map((node) => ({ node, at: 0, ms: 5 }));
  const failed = harmed(5, 'endorse', [A], { ms: 0, summary: { state: 'rejected' }, errors, simulations });
  expect(placeOf(ALL, failed, endorsed(5, ...endorsers)).place.nodes).toEqual(nodes);
});
