import { expect, test } from 'vitest';
import { callOf, harmWith, stub, summaryOf, timelineOf, times } from '#test/kit/trace/exampleHarm.ts';
import { O1, O2, P01, P02, P11, P12 } from '#test/kit/trace/exampleNetwork.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { Failure } from '../signals/failures.ts';
import { readMessage } from '../signals/readMessage.ts';
import type { TransactionError } from '../signals/readTransaction.ts';
import type { Located } from './harm.ts';
import { locateFailure } from './locate.ts';
import { awaitedEndorsers, missingFunction, placeAt, placeOf } from './place.ts';

const TIMELINE = timelineOf();
const [A, A1, B, B1] = [P01.id, P11.id, P02.id, P12.id];
const valid = (count: number, fields: Partial<TraceSummary>) =>
  times(count, (at) => callOf(at, summaryOf(100, { block: stub<NonNullable<TraceSummary['block']>>({}), ...fields })));

function failed(gateway: string, peers: readonly string[], failure: Failure | null, name: string | null = null) {
  const errors = peers.map((called) =>
    stub<TransactionError>({ ...readMessage('it failed'), by: gateway, called, failure }),
  );
  return locateFailure(TIMELINE, callOf(0, summaryOf(9, { state: 'rejected', function: name }), { gateway, errors }));
}

test.for<[string, string[], Failure | null, string, string[]]>([
  ['the clients if another organisation refuses them too', [A, B], null, P02.msp, []],
  ['the peer if it alone refuses', [A], null, P02.msp, [A]],
  ['the peer if the others are only unreachable', [A, B], 'silent', P02.msp, [A]],
  ['the peer if its organisation still has valid transactions', [A, B], null, P01.msp, [A]],
])('locates refusals at %s', ([, peers, failure, working, nodes]) => {
  const located = [...times(4, () => failed(A, [A], null)), failed(A, peers, failure)];
  const { place } = placeOf(TIMELINE, located, valid(5, { creator: `${working}/user` }));
  expect(place).toMatchObject({ stage: 'endorse', organization: P01.msp, nodes });
});

test.for<[string, string[], string[], string[]]>([
  ['one peer in both directions', [A, A1, B, B], [B, B, A, A1], [B]],
  ['two peers', [A, A, B, B], [B, B, A, A], []],
  ['one caller', [B, B, B, B], [A, A1, B1, B1], []],
])('names only a common end for failed calls of %s', ([, gateways, called, nodes]) => {
  const located = gateways.map((gateway, n) => failed(gateway, [called[n]!], 'silent'));
  expect(placeOf(TIMELINE, located, []).place.nodes).toEqual(nodes);
});

test.for([
  [5, 0, 2, 'Pay'],
  [4, 1, 2, null],
  [3, 0, 0, 'Pay'],
  [2, 0, 0, null],
  [20, 0, 7, null],
] as const)(
  'with %i harmed calls of Pay, %i others and %i in 10 unharmed calls, names %s',
  ([own, other, usual, name]) => {
    const located = times(own + other, (n) => failed(A, [], null, n < own ? 'Pay' : 'Get'));
    const unharmed = [...valid(usual, { function: 'Pay' }), ...valid(10 - usual, { function: 'Get' })];
    expect(placeOf(TIMELINE, located, unharmed).function).toBe(name);
  },
);

test.for([
  [9, null],
  [10, P02.msp],
] as const)('with %i invalid transactions of one of two equally active organisations, names %s', ([count, named]) => {
  const summary = summaryOf(9, { state: 'invalid', code: 'MVCC_READ_CONFLICT', creator: `${P02.msp}/user` });
  const located = times(count, (at) => locateFailure(TIMELINE, callOf(at, summary)));
  const unharmed = [P01, P02].flatMap(({ msp }) => valid(20, { creator: `${msp}/user` }));
  expect(placeOf(TIMELINE, located, unharmed).place.organization).toBe(named);
});

test.for([
  [0, 10, 'Pay'],
  [0, 9, null],
  [24, 76, 'Pay'],
  [25, 75, null],
] as const)('with %i and %i transactions of two equally frequent functions, misses %s', ([pay, get, name]) => {
  const normal = { ...harmWith([]).normal, functions: new Map(Object.entries({ Pay: 50, Get: 50 })) };
  expect(missingFunction(normal, [...valid(pay, { function: 'Pay' }), ...valid(get, { function: 'Get' })])).toBe(name);
});

const wait = (at: number, ms: number, node: string): Located => ({
  transaction: callOf(at, undefined, { gateway: A }),
  stage: 'endorse',
  nodes: [node],
  ms,
});

test.for<[string, Located, string[]]>([
  ['for the same organisation', wait(501, 5000, B1), [B, B1]],
  ['that is short', wait(900, 4999, B), []],
  ['that ends with the first', wait(500, 5000, B), []],
  ['for another organisation', wait(900, 5000, A1), []],
  ['in another stage', { ...wait(900, 5000, B), stage: 'commit' }, []],
])('judges the awaited endorsers after a second wait %s', ([, second, peers]) => {
  expect(awaitedEndorsers([wait(0, 5000, B), second])).toEqual(peers);
});

test('names the party of a place', () => {
  const parties = [[A], [O1.id], [O1.id, A], ['Org9MSP/peer0'], []].map((ids) => placeAt(TIMELINE, null, ids).party);
  expect(parties).toEqual(['own', 'ordering', 'own', 'other', null]);
});

test('locates a loss at the last orderer with Raft, and at none with BFT', () => {
  const lost = callOf(0, summaryOf(9, { state: 'lost' }), { orderers: [O1.id, O2.id] });
  expect([TIMELINE, timelineOf([], 'BFT')].map((one) => locateFailure(one, lost).nodes)).toEqual([[O2.id], []]);
});
