import { expect, test } from 'vitest';
import type { Direction } from '../../../../trace/keys/provenance.ts';
import type { Provenance } from '../../shared/api/types.ts';
import { flowOf, MAX_NODES } from './flow.ts';

const inBlock = (block: number) => ({
  txId: `tx${block}`,
  block,
  index: 0,
  time: null,
  chaincode: 'coins',
  function: 'Pay',
  creator: null,
  endorsers: [],
  code: 'VALID',
});

const step = (block: number, direction: Direction, others: readonly number[]): Provenance => ({
  channel: 'trade',
  transaction: inBlock(block),
  direction,
  links: others.map((other, n) => ({
    namespace: 'coins',
    key: `coin${n}`,
    version: `${direction === 'sources' ? other : block}:0`,
    transactions: [inBlock(other)],
    hasMore: false,
  })),
  limits: [],
});

const placesOf = (steps: readonly Provenance[]) =>
  flowOf(inBlock(5), steps).nodes.map(({ transaction, column, state }) => [transaction.block, column, state]);

test('provenance draws a transaction once, to the left of all its readers, even if two paths lead to it', () => {
  const steps = [
    step(5, 'sources', [1, 3, 3]),
    step(3, 'sources', [1]),
    step(1, 'sources', []),
    step(5, 'readers', [8]),
  ];
  expect(placesOf(steps)).toEqual([
    [5, 0, 'open'],
    [1, -2, 'ended'],
    [3, -1, 'open'],
    [8, 1, 'closed'],
  ]);
  const { edges } = flowOf(inBlock(5), steps);
  expect(edges.map(({ writer, reader, links }) => `${writer} ${reader} ${links.length}`)).toEqual([
    'tx1 tx5 1',
    'tx3 tx5 2',
    'tx5 tx8 1',
    'tx1 tx3 1',
  ]);
});

test('provenance leaves out the transactions behind a collapsed step', () => {
  expect(placesOf([step(5, 'sources', [3]), step(2, 'sources', [1])])).toEqual([
    [5, 0, 'open'],
    [3, -1, 'closed'],
  ]);
});

test('provenance counts the transactions that do not fit into the graph', () => {
  const readers = Array.from({ length: 100 }, (_, n) => 6 + n);
  const { nodes, omitted } = flowOf(inBlock(5), [step(5, 'readers', readers)]);
  expect([nodes.length, omitted]).toEqual([MAX_NODES, 101 - MAX_NODES]);
});

/** A step with a known transaction, a version without one, and a key that did not exist. */
function withEnds(direction: Direction): Provenance {
  const known = step(5, direction, [direction === 'sources' ? 1 : 8]);
  const end = { ...known.links[0]!, transactions: [] };
  return { ...known, links: [...known.links, { ...end, version: '3:0' }, { ...end, version: null }] };
}

test('provenance counts reads whose writer is unknown, but not reads of absent keys or writes without readers', () => {
  expect(flowOf(inBlock(5), [withEnds('sources'), withEnds('readers')]).unknownWriters).toBe(1);
});
