import { expect, test } from 'vitest';
import { stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { isoOf } from '../signals/time.ts';
import { readCalls, readProposals } from './chaincodeCalls.ts';

const found = (code: string, state = 'unknown', fields = {}) => ({
  state,
  findings: [{ code: 'slow_stage' }, { code }],
  ...fields,
});

test.for<[object, ...string[]]>([
  [{}, 'unknown'],
  [{ endorsers: ['p'] }, 'succeeded'],
  [{ block: {} }, 'succeeded'],
  [found('endorsement_failed'), 'failed'],
  [found('endorsements_differ'), 'failed'],
  [found('no_response'), 'failed'],
  [found('other'), 'unknown'],
  [{ ...found('no_response'), stages: { endorse: 1 } }, 'unknown'],
  [found('endorsement_failed', 'rejected', { endorsers: ['p'] }), 'failed'],
  [found('endorsement_failed', 'valid', { block: {} }), 'succeeded'],
  [found('endorsements_differ', 'valid', { block: {} }), 'succeeded'],
  [found('no_response', 'valid', { block: {} }), 'succeeded'],
  [found('endorsement_failed', 'invalid', { block: {}, code: 'MVCC_READ_CONFLICT' }), 'succeeded'],
  [found('endorsement_failed', 'invalid', { block: {}, code: 'ENDORSEMENT_POLICY_FAILURE' }), 'failed'],
  [found('endorsement_failed', 'unknown', { block: {} }), 'unknown'],
  [found('endorsement_failed', 'lost'), 'succeeded'],
  [found('endorsement_failed', 'query', { endorsers: ['p'] }), 'succeeded'],
  [found('endorsement_failed', 'query'), 'failed'],
  [found('endorsements_differ', 'query', { endorsers: ['p', 'q'] }), 'failed'],
  [{ chaincode: null }],
])('reads the result of a call with %j', async ([fields, ...results]) => {
  const calls = await readCalls(stub({ traces: () => Promise.resolve({ items: [summaryOf(1, fields)] }) }));
  expect(calls.map(({ result }) => result)).toEqual(results);
});

function proposalsOf({ total = 40, peers = ['p', 'q'], result = 'unknown', report = {} }) {
  const counts = [
    { chaincode: 'cc', isEndorsed: true, total, recent: 3 },
    { chaincode: 'cc', isEndorsed: false, total: 10, recent: 2 },
  ];
  return readProposals(
    stub({
      calls: [
        { at: isoOf(9000), result },
        { at: isoOf(5000), result: 'failed' },
        { at: null, result },
      ],
      nodes: [
        ...['p', 'q', 'unread'].map((id) => ({ id, kind: 'peer', observed: id !== 'unread' })),
        { id: 'o', kind: 'orderer', observed: true },
      ],
      report: { isLive: true, incidents: [], ...report },
    }),
    () => Promise.resolve(new Map(peers.map((id) => [id, counts]))),
  );
}
const sums = (failed: number, total: number, since = 5000, isOfAllPeers = true) => ({
  byChaincode: new Map([['cc', { failed, total }]]),
  since,
  isOfAllPeers,
});

test.for<[string, object, object | null]>([
  ['counts all proposals of peers with up to 50', {}, sums(20, 100)],
  ['counts the recent proposals of busier peers', { total: 41 }, sums(4, 10)],
  ['counts from 10 s after an incident', { report: { incidents: [{ to: isoOf(1000) }] } }, sums(4, 10, 11_000)],
  [
    'ignores blind spots and open incidents',
    { report: { incidents: [{ to: null }, { kind: 'blind_spot', to: isoOf(1000) }] } },
    sums(20, 100),
  ],
  ['notes a peer without metrics', { peers: ['p'] }, sums(10, 50, 5000, false)],
  ['has nothing without metrics', { peers: [] }, null],
  ['needs no metrics for known results', { result: 'succeeded' }, null],
  ['uses no metrics for an import', { report: { isLive: false } }, null],
])('%s', async ([, situation, expected]) => {
  expect(await proposalsOf(situation)).toEqual(expected);
});
