import { expect, test } from 'vitest';
import { countedEdge as edge } from '../../../../test/kit/web/fixtures.ts';
import { callsOf, type Participant } from './calls.ts';
import { readOpen, writeOpen } from '../graph/openFolds.ts';
import { foldNetwork, openWhileFitting } from './folding.ts';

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
    ['Org1', false, 5, 4, 0],
    ['Org2', true, 30, 0, 0],
    ['Org3', false, 1, 0, 0],
    ['Ordering', false, 0, 0, 5],
  ]);
  expect(participants.find(({ msp }) => msp === 'Org1MSP')?.together).toHaveLength(9);
  expect(participants).toHaveLength(30 + 3);
  expect(['Org1MSP/peer1', 'Org2MSP/peer1'].map(drawnAs)).toEqual(['organization Org1MSP', 'Org2MSP/peer1']);
  expect(foldNetwork(large, 'all').participants).toEqual(large);
});

test('folds organisations only if their nodes do not fit, and keeps the wanted nodes visible', () => {
  expect(openWhileFitting(large, 41)).toBe('all');
  expect(openWhileFitting(large, 40)).toEqual(new Set());
  expect(openWhileFitting(large, 40, ['Org1MSP/peer3'])).toEqual(new Set(['Org1MSP']));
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
