import { expect, test } from 'vitest';
import { fixtures, mvccConflict, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import { measure } from '../../../../test/kit/web/textMeasure.ts';
import type { Trace } from '../../shared/api/types.ts';
import { layOut } from './graphLayout.ts';
import { graphModelOf } from './graphModel.ts';

const draw = (trace: Trace) => layOut(graphModelOf(trace), 1200, measure);

test('places the client, endorsers, orderers and committing peers from left to right, and an endorser in both of its columns', () => {
  const nodes = draw(validMissingPeer).nodes.toSorted((a, b) => a.frame.x - b.frame.x);
  const columns = [...Map.groupBy(nodes, ({ frame }) => frame.x).values()];
  expect(columns.map((column) => column.map(({ name }) => name).toSorted())).toEqual([
    ['User1@org1'],
    ['peer0.org1', 'peer1.org2'],
    ['orderer1'],
    ['peer0.org1', 'peer0.org2', 'peer0.org3', 'peer1.org1', 'peer1.org2', 'peer1.org3'],
  ]);
});

test('gives each organisation a row, beginning with the creator’s', () => {
  const trace = JSON.parse(JSON.stringify(mvccConflict).replaceAll('Org1MSP', 'ZetaMSP')) as Trace;
  const rows = draw(trace)
    .nodes.filter(({ stage }) => stage !== 'orderer')
    .toSorted((a, b) => a.frame.y - b.frame.y)
    .map(({ organisation }) => organisation);
  expect(rows.filter((row, index) => row !== rows[index - 1])).toEqual(['Zeta', 'Org2', 'Org3']);
});

test.each(fixtures)('$txId: places nodes independently of their order', (trace) => {
  const shuffled = { ...trace, participants: trace.participants.toReversed(), missing: trace.missing.toReversed() };
  expect(draw(shuffled)).toEqual(draw(trace));
});

test.each(fixtures)('$txId: a line joins the caller and the callee of every call', (trace) => {
  const { edges } = draw(trace);
  const joined = edges.filter(({ points }) => points.length > 0).map(({ from, to }) => [from, to]);
  expect(joined).toEqual(expect.arrayContaining(edges.flatMap(({ from, to }) => (from === null ? [] : [[from, to]]))));
});

test('gives each call between the same two nodes its own arrow', () => {
  const first = mvccConflict.edges[0]!;
  const edges = [
    first,
    { ...first, seq: 2, point: 'gateway' as const },
    { ...first, seq: 3, from: first.to, to: first.from ?? '' },
  ];
  expect(new Set(draw({ ...mvccConflict, edges }).edges.map(({ points }) => String(points.at(-1)))).size).toBe(3);
});
