import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { described, observationOf } from '#test/kit/trace/exampleObservation.ts';
import { containerOf, reportOf, type Sketch, stubTimeline, textNames, viewOf } from '#test/kit/trace/stubTimeline.ts';
import { observedStates } from './observedStates.ts';
import { caseOf } from './outageCase.ts';
import type { Outage } from '../../outages/outage.ts';

/** The state of one kind for an outage of `p` that began at 10 s. */
function stateOf(kind: RegExp, fields: object, sketch: Sketch = {}) {
  const timeline = stubTimeline({ life: { p: [0] }, ...sketch });
  const [, first, last = first] = timeline.blocks('c');
  const lags = first ? [{ channel: 'c', first, last, until: last!.times.get('p') ?? null, isProved: true }] : [];
  const outage = stub<Outage>({
    node: 'p',
    from: 10_000,
    to: null,
    own: [],
    probes: [],
    failedContacts: [],
    starts: [],
    lags,
    ...fields,
  });
  const signals = stub<Outage['signals']>([
    ...outage.failedContacts,
    ...outage.probes.map((report) => ({ type: 'probe', report })),
    ...outage.lags.map((lag) => ({ type: 'lag', lag })),
  ]);
  const known = caseOf(timeline, { ...outage, signals });
  const state = observedStates(known)
    .map((read) => read(known))
    .find((one) => kind.test(one?.kind ?? ''));
  const fact = state && { ...known, state, earlier: [], wasLeader: false };
  return fact ? described({ timeline }, observationOf(state.kind, [], { type: 'outage', fact })) : undefined;
}

/** The texts of the observation, then those of its candidates. */
function wordsOf(observed: ReturnType<typeof stateOf>): string {
  const { title, statements, nextStep, isUnexplained, candidates } = observed ?? {};
  const own = textNames([title, statements, nextStep]) + (isUnexplained ? ' (unexplained)' : '');
  return [own, textNames(candidates)].filter((names) => names !== '').join(' | ');
}
const heard = (at: number, failure = 'refused', holdsUntilSuccess = false) => ({
  failedContacts: [{ at, failure, by: 'q', holdsUntilSuccess, seen: { at, text: { values: {} } } }],
});
const probed = (failure: string) => ({ probes: [{ at: 50_000, failure }] });
const stopped = (...all: number[]) => ({ own: all.map((at) => reportOf(at, 'p', 'stopped')) });
const logged = (...p: number[]) => ({ life: { p } });
const call = (at: number, fields: object = {}) => reportOf(at, 'p', 'orderer_unreachable', fields);
type Row = [title: string, outage: object, sketch: Sketch, texts: string];

test.for<Row>([
  ['a stop within 30 s', stopped(39_999), {}, 'down stopped start'],
  ['not a later stop', stopped(40_000), {}, ''],
  [
    'a quick restart',
    { ...stopped(10_000), starts: [11_999], to: 20_000 },
    {},
    'restarted stopped startedAgain findSender',
  ],
  ['a slower restart', { ...stopped(10_000), starts: [12_000] }, {}, 'wasDown stopped noWorkYet findSender'],
  ['a second stop', { ...stopped(10_000, 30_000), starts: [20_000] }, {}, 'down stopped start'],
  ['an exit of the container', {}, { containers: [containerOf(10_000, 'p', 'exited')] }, 'down containerDown start'],
  ['a start without a stop', { starts: [11_000] }, {}, 'wasDown vanished between noWorkYet findWhy'],
  ['not a start after further records', { ...heard(10_000), starts: [50_000] }, logged(20_000), ''],
  ['a refusal within 30 s', heard(39_999), {}, 'refuses refuses reach | down mayBeCut'],
  ['not a later refusal', heard(40_000), {}, ''],
  ['not a refused probe while it logs', probed('refused'), logged(29_999, 39_999), ''],
  [
    'a refused probe while it logs briefly',
    probed('refused'),
    logged(15_000, 29_999, 39_998),
    'refuses refuses reach | down mayBeCut',
  ],
  [
    'a refused probe before it logs',
    probed('refused'),
    logged(30_000, 50_000),
    'refuses refuses reach | down mayBeCut',
  ],
  [
    'a refused probe if it logs only at the end',
    { ...probed('refused'), to: 34_999 },
    logged(20_000, 30_000),
    'refused refuses readLog | wasDown mayBeCut',
  ],
  ['lapsed hearsay', heard(10_000), logged(), 'refuses refuses mayBeBack reach'],
  ['standing hearsay', heard(10_000, 'refused', true), logged(), 'refuses refuses reach'],
  ['past hearsay', { ...heard(10_000), to: 20_000 }, logged(), 'refused refuses readLog'],
])('a node is down by %s', ([, outage, sketch, texts]) => {
  expect(wordsOf(stateOf(/down/, outage, sketch))).toBe(texts);
});

test.for<Row>([
  [
    '7 s of silence with a complaint',
    heard(10_000),
    logged(17_000),
    'noResponse froze before between lookAtHost | froze',
  ],
  [
    'a silence with a failed probe',
    probed('refused'),
    logged(17_000),
    'noResponse froze before before lookAtHost | froze mayBeCut',
  ],
  ['not a shorter silence', heard(10_000), logged(16_999), ''],
  ['not a silence that nobody noticed', {}, logged(17_000), ''],
  ['not a silence before a start', heard(10_000), { starts: { p: [17_000] } }, ''],
  [
    'any silence of an orderer',
    { node: 'o' },
    { life: { o: [17_000] } },
    'noRecords froze before before lookAtHost | froze',
  ],
  [
    'not a silence after it lost its leader',
    { node: 'o' },
    { life: { o: [17_000] }, views: [viewOf(6000, 'o', 'o2'), viewOf(12_000, 'o', null)] },
    '',
  ],
  ['a silent probe', probed('silent'), {}, 'noResponse timesOut unfreeze | frozen mayBeCut'],
  [
    'a silent probe that only FTL saw',
    { probes: [{ failure: 'silent', topic: 'silence' }] },
    {},
    'noResponse timesOut unfreeze | frozen onlyProbed',
  ],
  ['a past silent probe', { ...probed('silent'), to: 60_000 }, {}, 'noResponse timesOut lookAtHost | froze mayBeCut'],
  ['not a silent probe while it logs', probed('silent'), logged(16_000, 30_000), ''],
])('a node is frozen by %s', ([, outage, sketch, texts]) => {
  expect(wordsOf(stateOf(/frozen/, outage, sketch))).toBe(texts);
});

test.for<[string, Sketch, boolean]>([
  ['a call that failed 10 s before the next block', { blocks: [[0, { p: 40_000 }]], reports: [call(30_000)] }, true],
  ['no later call', { blocks: [[0, { p: 40_000 }]], reports: [call(30_001)] }, false],
  [
    'no timer, end or foreign call',
    { reports: [{ waitedMs: 1 }, { isEnd: true }, { node: 'q' }].map((one) => call(30_000, one)) },
    false,
  ],
  ['no call after the work resumed', { blocks: [[0, { p: 20_000 }]], reports: [call(30_000)] }, false],
  ['a new block that is as late', { blocks: [[25_001, { p: 32_001 }]] }, true],
  ['no block that is less late', { blocks: [[25_001, { p: 32_000 }]] }, false],
  ['no block from the time of catching up', { blocks: [[25_000, { p: 40_000 }]] }, false],
])('a freeze is refuted by %s', ([, sketch, isRefuted]) => {
  expect(stateOf(/frozen/, heard(10_000), { ...logged(20_000), ...sketch }) === undefined).toBe(isRefuted);
});

const DENIAL = reportOf(11_000, 'p', 'delivery_refused', { other: 'o' }, 'blocks_denied');

test.for<Row>([
  ['is silent', {}, {}, 'behind oneBlock lacks silent reach'],
  ['is silent and missed', heard(10_000), {}, ''],
  ['is silent, missed and probed', { ...heard(10_000), ...probed('silent') }, {}, ''],
  ['keeps logging', heard(10_000), logged(20_000), 'behind oneBlock lacks catchUp (unexplained)'],
  ['is stopped later', stopped(90_000), logged(20_000), 'behind oneBlock lacks catchUp (unexplained)'],
  ['lacks another', {}, { blocks: [[0, { p: 0 }], [10_000], [11_000]] }, 'behind blocks lacks silent reach'],
  [
    'gets it late',
    { to: 50_000 },
    { blocks: [[0], [10_000, { p: 50_000 }]] },
    'fellBehind oneLate catchUp (unexplained)',
  ],
  [
    'fails to call',
    {},
    { reports: [call(5001)] },
    'couldNotReach ordering cutOff ordering lacks quote network ordering | cutOff against',
  ],
  [
    'failed to call one orderer',
    { to: 50_000 },
    { reports: [call(5001, { other: 'o' })] },
    'couldNotReach cutOff lacks quote network | wasCutOff against',
  ],
  [
    'fails to call a node that misses it',
    heard(10_000),
    { ...logged(20_000), reports: [call(5001, { other: 'q' })] },
    'couldNotReach cutOff lacks quote network | cutOff',
  ],
  ['has no log, but answers probes', { lags: [], probes: [{ kind: 'behind' }] }, {}, 'isBehind behind catchUp'],
  [
    'had no log, but answered probes',
    { lags: [], probes: [{ kind: 'behind' }], to: 50_000 },
    {},
    'fellBehind behind catchUp',
  ],
  ['retries after a denial', {}, { reports: [DENIAL, call(12_000)] }, 'behind oneBlock lacks quote catchUp'],
  [
    'loses the connection after a denial',
    {},
    { reports: [DENIAL, call(12_000, { other: 'o', failure: 'silent' })] },
    'couldNotReach cutOff lacks quote network | cutOff against',
  ],
  [
    'states its own fault',
    { lags: [], own: [reportOf(10_000, 'p', 'disk_full')] },
    { reports: [call(12_000)] },
    'stuck quote catchUp',
  ],
])('describes a node that lacks a block and %s', ([, outage, sketch, texts]) => {
  expect(wordsOf(stateOf(/behind|cut_off/, outage, { blocks: [[0, { p: 0 }], [10_000]], ...sketch }))).toBe(texts);
});

test.for<Row>([
  ['an unknown name', heard(10_000, 'unresolved'), {}, 'unreachable unreachable reach'],
  ['records before and after', heard(10_000), logged(12_000, 20_000), 'unreachable keptRunning reach'],
  [
    'records after its restart',
    { ...heard(40_000), starts: [10_000] },
    logged(40_000),
    'unreachable running compareStarts',
  ],
  ['only later records', { ...heard(10_000), to: 20_000 }, logged(12_001), 'wasUnreachable unreachable readLog'],
])('describes an unreachable node with %s', ([, outage, sketch, texts]) => {
  expect(wordsOf(stateOf(/unreachable/, outage, sketch))).toBe(texts);
});
