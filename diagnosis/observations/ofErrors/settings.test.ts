import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { described } from '#test/kit/trace/exampleObservation.ts';
import { failedCall, logLine, type Sketch, stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import { causeOf } from '../../causes/findCause.ts';
import { isoOf } from '../../signals/time.ts';
import { setting } from './settings.ts';

const AT = 100_000;
const NO_PEERS = 'no peer combination can satisfy the endorsement policy';
const NO_ANCHORS = 'No configured anchor peers of B for channel c to learn about';
const anchors = (...lists: string[][]) => ({
  config: () => ({ organizations: lists.map((list) => ({ anchor_peers: list })) }),
});
function faultsOf(sketch: Sketch, transactions: object[] = [], outages: object[] = []) {
  const timeline = stubTimeline({ ...sketch, network: { ...anchors([], ['b:1']), ...sketch.network } });
  return setting(stub({ timeline, transactions, outages })).map((one) => described({ timeline }, one));
}
const committed = (at: number): Sketch => ({ blocks: [[at, { 'A/p': at }]] });

test.for<[string, number, Sketch, object?]>([
  ['without an excuse', 1, {}],
  ['within a minute of the start', 0, { starts: { 'A/p': [40_001] } }],
  ['a minute after the start', 1, { starts: { 'A/p': [40_000] } }],
  ['after a start without any anchor peers', 1, { starts: { 'A/p': [90_000] }, network: anchors([]) }],
  ['5 s before the outage of a peer', 0, {}, { from: 105_000 }],
  ['longer before it', 1, {}, { from: 105_001 }],
  ['30 s after it', 0, {}, { to: 70_000 }],
  ['longer after it', 1, {}, { to: 69_999 }],
  ['in the outage of an orderer', 1, {}, { node: 'o1' }],
  ['at the beginning of a log, with a block in 30 s', 0, { ...committed(130_000), life: { 'A/p': [70_001] } }],
  ['with a later block', 1, committed(130_001)],
  ['in an older log', 1, { ...committed(110_000), life: { 'A/p': [70_000] } }],
  [
    'before a new configuration',
    1,
    { ...committed(110_000), network: { configs: () => [0, 110_000].map((at) => ({ at: isoOf(at), value: {} })) } },
  ],
])('missing endorsers %s make %i faults', ([, count, sketch, outage]) => {
  const outages = outage ? [{ node: 'B/p', from: 0, to: null, ...outage }] : [];
  expect(faultsOf(sketch, [failedCall(AT, NO_PEERS)], outages)).toHaveLength(count);
});

test.for([
  ['B/p', 'A/p', 0],
  ['B/p', 'A/q', 1],
  ['o1', 'A/p', 1],
] as const)('if %s is then found by %s, missing endorsers make %i faults', ([id, by, count]) => {
  const timeline = stubTimeline({ life: { 'A/p': [0] }, contacts: { [id]: [110_000, 120_000] }, network: anchors() });
  Object.assign(timeline.node(id).contacts[0]!, { by });
  expect(setting(stub({ timeline, transactions: [failedCall(AT, NO_PEERS)], outages: [] }))).toHaveLength(count);
});

test('a peer that the gateway finds only after a restart does not excuse its missing endorsers', () => {
  const sketch = { life: { 'A/p': [0] }, starts: { 'A/p': [105_000] }, contacts: { 'B/p': [110_000] } };
  const timeline = stubTimeline({ ...sketch, network: anchors() });
  Object.assign(timeline.node('B/p').contacts[0]!, { by: 'A/p' });
  expect(setting(stub({ timeline, transactions: [failedCall(AT, NO_PEERS)], outages: [] }))).toHaveLength(1);
});

test.for<[string, number, Record<string, number[]>]>([
  ['found each other organisation 20 s ago', 1, { 'B/p': [80_000], 'B/q': [], 'A/q': [], 'bare-address': [] }],
  ['found them later', 0, { 'B/p': [80_001] }],
  ['found them only before the start', 0, { 'B/p': [60_000] }],
  ['has yet to find one of them', 0, { 'B/p': [80_000], 'C/p': [] }],
])('missing endorsers of a gateway that started 30 s ago and %s make %i faults', ([, count, contacts]) => {
  const timeline = stubTimeline({ starts: { 'A/p': [70_000] }, contacts, network: anchors(['b:1']) });
  timeline.nodes.flatMap((node) => node.contacts).forEach((contact) => Object.assign(contact, { by: 'A/p' }));
  expect(setting(stub({ timeline, transactions: [failedCall(AT, NO_PEERS)], outages: [] }))).toHaveLength(count);
});

const expired = (at: number, node = 'A/p') => logLine(at, 'Closing connection to b', { node });

test.for([
  [expired(40_001), 0],
  [expired(40_000), 1],
  [expired(90_000, 'A/q'), 1],
  [logLine(90_000, 'other'), 1],
] as const)('only a member that the peer just lost excuses too few peers for a collection (%#)', ([report, count]) => {
  const error = logLine(AT, NO_ANCHORS, { says: new Set(['too_few_collection_peers']) });
  expect(faultsOf({ reports: [report, error] })).toHaveLength(count);
});

test('missing anchor peers have no excuse, and are one fault with the missing endorsers', () => {
  const sketch = { ...committed(110_000), reports: [logLine(AT, NO_ANCHORS)] };
  expect(faultsOf(sketch, [], [{ node: 'B/p', from: 0, to: null }])).toMatchObject([{ area: 'peers' }]);
  expect(faultsOf(sketch, [failedCall(AT, NO_PEERS)])).toMatchObject([{ evidence: [{}, {}] }]);
});

const CALL = failedCall(AT, NO_ANCHORS);

test.for<[string, object[], object[], string]>([
  ['one failed call is ambiguous', [CALL], [], 'chaincode called retry'],
  ['two failed calls are not ambiguous', [CALL, CALL], [], 'chaincode called'],
  ['two chaincodes are not named', [CALL, failedCall(AT, NO_ANCHORS, { chaincode: 'other' })], [], 'chaincode'],
  ['a submitted call concerns ordering', [CALL, { ...CALL, submission: { at: AT } }], [], 'ordering'],
  ['a new definition removes the doubt', [CALL], [{ chaincode: 'basic' }], 'chaincode change0'],
  [
    'the last change that the error names is cited',
    [CALL],
    [{ words: ['B'] }, { words: ['B'] }, {}],
    'chaincode change1',
  ],
  ['a change a minute ago is not', [CALL], [{ chaincode: 'basic', at: 40_000 }], 'chaincode called retry'],
  ['nor is a change of another channel', [CALL], [{ chaincode: 'basic', channel: 'd' }], 'chaincode called retry'],
])('%s', ([, calls, changes, expected]) => {
  const ledgerChanges = changes.map((one, n) => ({
    at: 40_001,
    channel: 'c',
    words: [],
    text: { id: `example.change${n}` },
    ...one,
  }));
  const { area, title, statements, candidates, isAmbiguous } = faultsOf({ evidence: { ledgerChanges } }, calls)[0]!;
  const doubts = candidates.map(({ against }) => against);
  expect([area, ...textNames([statements, doubts]).split(' ').slice(1)].join(' ')).toBe(expected);
  // An ambiguous error may not be a setting's fault, so the catalogue's title only names a candidate.
  expect(isAmbiguous ? candidates[0]!.name : title).toEqual(causeOf(NO_ANCHORS)!.title);
  expect([isAmbiguous, textNames(title) === 'errors']).toEqual([expected.endsWith('retry'), isAmbiguous]);
});

test.for<[string, string, number[], number | null]>([
  ['a commit ends failed transactions', 'rejected', [125_000], 125_000],
  ['any call ends failed queries', 'query', [125_000], 121_000],
  ['a commit proves nothing after one between the errors', 'rejected', [105_000, 125_000], null],
  ['a commit before the errors does not matter', 'rejected', [99_000, 125_000], 125_000],
])('%s', ([, state, commits, to]) => {
  const firstSuccess = ({ after = 0, isCommitted = false }) =>
    (isCommitted ? commits : [121_000]).find((at) => at > after) ?? null;
  const calls = [AT, 120_000].map((at) => failedCall(at, NO_ANCHORS, { state }));
  expect(faultsOf({ at: 130_000, evidence: { firstSuccess } }, calls).at(-1)!.to).toBe(to);
});
