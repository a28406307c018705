import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { containerOf, reportOf, type Sketch, stubTimeline, textNames, viewOf } from '#test/kit/trace/stubTimeline.ts';
import { observedStates } from './observedStates.ts';
import { caseOf } from './outageCase.ts';
import type { Outage } from '../../outages/outages.ts';

/** The explanation of one kind for an outage of `p` that began at 10 s. */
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
    complaints: [],
    starts: [],
    lags,
    ...fields,
  });
  const known = caseOf(timeline, { ...outage, symptoms: outage.complaints }, false);
  return observedStates(known)
    .map((explain) => explain(known))
    .find((one) => kind.test(one?.kind ?? ''));
}
const heard = (at: number, failure = 'refused', isStanding = false) => ({
  complaints: [{ at, failure, by: 'q', isStanding, seen: { at, text: { values: {} } } }],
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
  ['a start without a stop', { starts: [11_000] }, {}, 'wasDown vanished noWorkYet findWhy'],
  ['not a start after further records', { ...heard(10_000), starts: [50_000] }, logged(20_000), ''],
  ['a refusal within 30 s', heard(39_999), {}, 'down refuses mayBeCut refuses reach'],
  ['not a later refusal', heard(40_000), {}, ''],
  ['not a refused probe while it logs', probed('refused'), logged(29_999, 39_999), ''],
  [
    'a refused probe while it logs briefly',
    probed('refused'),
    logged(15_000, 29_999, 39_998),
    'down refuses mayBeCut refuses reach',
  ],
  ['a refused probe before it logs', probed('refused'), logged(30_000, 50_000), 'down refuses mayBeCut refuses reach'],
  [
    'a refused probe if it logs only at the end',
    { ...probed('refused'), to: 34_999 },
    logged(20_000, 30_000),
    'wasDown refused mayBeCut refuses readLog',
  ],
  ['lapsed hearsay', heard(10_000), logged(), 'refuses refuses mayBeBack reach'],
  ['standing hearsay', heard(10_000, 'refused', true), logged(), 'refuses refuses reach'],
  ['past hearsay', { ...heard(10_000), to: 20_000 }, logged(), 'refused refuses readLog'],
])('a node is down by %s', ([, outage, sketch, texts]) => {
  expect(textNames(stateOf(/down/, outage, sketch))).toBe(texts);
});

test.for<Row>([
  ['7 s of silence with a complaint', heard(10_000), logged(17_000), 'froze froze lookAtHost'],
  ['a silence with a failed probe', probed('refused'), logged(17_000), 'mayBeCut froze froze lookAtHost'],
  ['not a shorter silence', heard(10_000), logged(16_999), ''],
  ['not a silence that nobody noticed', {}, logged(17_000), ''],
  ['not a silence before a start', heard(10_000), { starts: { p: [17_000] } }, ''],
  ['any silence of an orderer', { node: 'o' }, { life: { o: [17_000] } }, 'froze froze lookAtHost'],
  [
    'not a silence after it lost its leader',
    { node: 'o' },
    { life: { o: [17_000] }, views: [viewOf(6000, 'o', 'o2'), viewOf(12_000, 'o', null)] },
    '',
  ],
  ['a silent probe', probed('silent'), {}, 'frozen timesOut unfreeze mayBeCut'],
  ['a past silent probe', { ...probed('silent'), to: 60_000 }, {}, 'froze timesOut lookAtHost mayBeCut'],
  ['not a silent probe while it logs', probed('silent'), logged(16_000, 30_000), ''],
])('a node is frozen by %s', ([, outage, sketch, texts]) => {
  expect(textNames(stateOf(/frozen/, outage, sketch))).toBe(texts);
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
  ['keeps logging', heard(10_000), logged(20_000), 'behind oneBlock lacks unknown catchUp'],
  ['is stopped later', stopped(90_000), logged(20_000), 'behind oneBlock lacks unknown catchUp'],
  ['lacks another', {}, { blocks: [[0, { p: 0 }], [10_000], [11_000]] }, 'behind blocks lacks silent reach'],
  ['gets it late', { to: 50_000 }, { blocks: [[0], [10_000, { p: 50_000 }]] }, 'fellBehind oneLate unknown catchUp'],
  [
    'fails to call',
    {},
    { reports: [call(5001)] },
    'cutOff ordering cannotReach ordering cutOff ordering lacks quote network ordering',
  ],
  [
    'failed to call one orderer',
    { to: 50_000 },
    { reports: [call(5001, { other: 'o' })] },
    'wasCutOff couldNotReach cutOff lacks quote network',
  ],
  ['retries after a denial', {}, { reports: [DENIAL, call(12_000)] }, 'behind oneBlock lacks quote catchUp'],
  [
    'loses the connection after a denial',
    {},
    { reports: [DENIAL, call(12_000, { other: 'o', failure: 'silent' })] },
    'cutOff cannotReach cutOff lacks quote network',
  ],
  [
    'states its own fault',
    { lags: [], own: [reportOf(10_000, 'p', 'disk_full')] },
    { reports: [call(12_000)] },
    'stuck quote catchUp',
  ],
])('describes a node that lacks a block and %s', ([, outage, sketch, texts]) => {
  expect(textNames(stateOf(/behind|cut_off/, outage, { blocks: [[0, { p: 0 }], [10_000]], ...sketch }))).toBe(texts);
});

test.for<Row>([
  ['an unknown name', heard(10_000, 'unresolved'), {}, 'unreachable unreachable reach'],
  ['records before and after', heard(10_000), logged(12_000, 20_000), 'unreachable keptRunning reach'],
  ['only later records', { ...heard(10_000), to: 20_000 }, logged(12_001), 'wasUnreachable unreachable readLog'],
])('describes an unreachable node with %s', ([, outage, sketch, texts]) => {
  expect(textNames(stateOf(/unreachable/, outage, sketch))).toBe(texts);
});
