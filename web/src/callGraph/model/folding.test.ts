import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { countedEdge as edge } from '../../../../test/kit/web/fixtures.ts';
import { callsOf, type Participant } from './calls.ts';
import { readOpen, writeOpen } from '../../shared/graph/openFolds.ts';
import { NODE_HEIGHT, NODE_WIDTH, PAGE_WIDTH } from '../../shared/graph/nodeSize.ts';
import { foldNetwork, ORDERING } from './folding.ts';
import { layoutNetwork } from './networkLayout.ts';
import { networkLooks, networkPictureOf, waysOf } from './networkPicture.ts';
import { drawnPairs, pairsOf } from './pairs.ts';

const make = (msp: string, kind: Participant['kind'], count: number): Participant[] =>
  Array.from({ length: count }, (_, n) => ({ id: `${msp}/${kind}${n}`, kind, msp, together: [] }));
const clients: Participant = {
  id: 'clients of Org1',
  kind: 'client',
  msp: 'Org1MSP',
  together: ['c1', 'c2', 'c3', 'c4'],
};
const large = [
  ...make('Org1MSP', 'peer', 5),
  clients,
  ...make('Org2MSP', 'peer', 30),
  ...make('Org3MSP', 'peer', 1),
  ...make('OrdererMSP', 'orderer', 5),
];

test('folds each closed organisation into one box, and all orderers into another', () => {
  const { participants, organizations, drawnAs } = foldNetwork(large, new Set(['Org2MSP']));
  expect(
    organizations.map(({ name, isOpen, peers, clients: c, orderers }) => [name, isOpen, peers, c, orderers]),
  ).toEqual([
    ['Ordering', false, 0, 0, 5],
    ['Org1', false, 5, 4, 0],
    ['Org2', true, 30, 0, 0],
    ['Org3', false, 1, 0, 0],
  ]);
  expect(participants.find(({ msp }) => msp === 'Org1MSP')?.together).toHaveLength(9);
  expect(participants).toHaveLength(30 + 3);
  expect(['Org1MSP/peer1', 'Org2MSP/peer1'].map(drawnAs)).toEqual(['organization Org1MSP', 'Org2MSP/peer1']);
  expect(foldNetwork(large, 'all').participants).toBe(large);
});

test('merges a pair’s calls into one line whose colour matches its label, and reports errors within a box', () => {
  const { participants } = foldNetwork(large, new Set());
  const pairs = pairsOf(
    callsOf(
      [
        edge('deliver', 'OrdererMSP/orderer0', 'Org1MSP/peer0', { count: 990 }),
        edge('broadcast', 'Org1MSP/peer1', 'OrdererMSP/orderer1', { count: 10, errors: 5 }),
        edge('endorse', 'c1', 'Org1MSP/peer1', { count: 10, errors: 2 }),
      ],
      participants,
    ),
  );
  const { lines, nodes } = networkLooks(networkPictureOf(participants, waysOf(pairs)), pairs, new Map());
  expect([...lines.values()]).toMatchObject([{ label: '1000× ✘ 5', tone: 'few' }]);
  expect(nodes.get('organization Org1MSP')?.caption).toBe('✘ 2 errors inside');
});

test('omits the least busy lines between many organisations, but none with errors', () => {
  const peers = Array.from({ length: 20 }, (_, org) => make(`Org${org}MSP`, 'peer', 1)).flat();
  const { participants } = foldNetwork(peers, new Set());
  const edges = peers.flatMap((a, n) =>
    peers.slice(0, n).map((b) => edge('endorse', a.id, b.id, { count: n, errors: n === 1 ? 1 : 0 })),
  );
  const drawn = drawnPairs(pairsOf(callsOf(edges, participants)), participants);
  expect(drawn.map(({ count }) => count)).toEqual([...Array.from({ length: 15 }, () => 19), 1]);
});

test('boxes of a folded network do not overlap and fit on a page, whichever organisations are unfolded', () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 24 }), fc.subarray(['Org0MSP', 'Org3MSP', ORDERING]), (count, open) => {
      const all = Array.from({ length: count }, (_, org) => [
        ...make(`Org${org}MSP`, 'peer', 3),
        ...make(`Org${org}MSP`, 'client', 2),
      ]).flat();
      const network = [...all, ...make('OtherMSP', 'peer', 1), ...make('OrdererMSP', 'orderer', 5)];
      const { placed } = layoutNetwork(foldNetwork(network, new Set(open)).participants);
      const covered = placed.filter((a) =>
        placed.some((b) => a !== b && Math.abs(a.x - b.x) < NODE_WIDTH && Math.abs(a.y - b.y) < NODE_HEIGHT),
      );
      expect(covered).toEqual([]);
      expect(2 * Math.max(...placed.map(({ x }) => Math.abs(x))) + NODE_WIDTH).toBeLessThanOrEqual(PAGE_WIDTH);
    }),
  );
});

test('merges the calls of a folded organisation’s members into calls of the organisation', () => {
  const { participants } = foldNetwork(large, new Set());
  const calls = callsOf(
    [
      edge('deliver', 'OrdererMSP/orderer0', 'Org1MSP/peer0', { count: 2 }),
      edge('deliver', 'OrdererMSP/orderer0', 'Org1MSP/peer1', { count: 3 }),
      edge('endorse', 'c1', 'Org2MSP/peer4', { count: 1 }),
    ],
    participants,
  );
  expect(calls.map(({ from, to, count }) => [from, to, count])).toEqual([
    ['organization ordering service', 'organization Org1MSP', 5],
    ['organization Org1MSP', 'organization Org2MSP', 1],
  ]);
});

test('round-trips the open organisations through the URL, with special characters in their IDs', () => {
  const odd = [...make('A,B %', 'peer', 30), ...make('Org2MSP', 'peer', 30)];
  const opened = writeOpen(foldNetwork(odd, new Set()).organizations, 'A,B %');
  expect(readOpen(opened)).toEqual(new Set(['A,B %']));
  expect(writeOpen(foldNetwork(odd, readOpen(opened)).organizations, 'A,B %')).toBeNull();
  expect(readOpen('all')).toBe('all');
  expect(readOpen('%')).toEqual(new Set(['%']));
});
