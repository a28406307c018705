import { expect, test } from 'vitest';
import { commitHashes, type Delivery, hasOneFirst, type PeerCommit, peerRows } from './peerRows.ts';

const commit = (peer: string, second: number, commitHash: string | null = null): PeerCommit => ({
  peer,
  at: `2026-11-21T00:20:0${second}Z`,
  correctedAt: `2026-11-21T00:20:0${second}Z`,
  delayUs: 0,
  catchUp: false,
  outcomes: null,
  commitHash,
});
const delivery = (from: string, to: string, redundant = false): Delivery => ({
  from,
  to,
  method: 'deliver',
  sentAt: null,
  receivedAt: null,
  redundant,
  source: 'record',
});

test('lists peers in the order of their commits, each with the source of its block', () => {
  const rows = peerRows({
    commits: [commit('b', 2), commit('a', 1)],
    deliveries: [delivery('o', 'a'), delivery('a', 'b'), delivery('o', 'b', true)],
    missing: ['c'],
    unobserved: ['d'],
  });
  expect(
    rows.map(({ peer, standing, sources, copies }) => [peer, standing, sources.map(({ from }) => from), copies]),
  ).toEqual([
    ['a', 'committed', ['o'], 0],
    ['b', 'committed', ['a'], 1],
    ['c', 'missing', [], 0],
    ['d', 'unknown', [], 0],
  ]);
});

test('groups commit hashes, and ignores unknown hashes', () => {
  expect(commitHashes([commit('a', 1, 'x'), commit('b', 2, 'y'), commit('c', 3, 'y'), commit('d', 4)])).toEqual([
    ['y', ['b', 'c']],
    ['x', ['a']],
  ]);
});

const delays = (...all: (number | null)[]) => all.map((delayUs) => ({ delayUs }));

test('marks no peer as first if several have the same commit time', () => {
  expect(hasOneFirst(delays(0, 300, null))).toBe(true);
  expect(hasOneFirst(delays(0, 0, 300))).toBe(false);
});
