import { expect, test } from 'vitest';
import { gossipTrace } from '../../../../test/kit/web/gossipTrace.ts';
import { arrivalsOf } from './blockPath.ts';
import { graphModelOf } from './graphModel.ts';
import { selectedEdge } from './selection.ts';
import { namesOf, sentencesOf } from './sentences.ts';
import { timelineOf } from './timeline.ts';

const names = namesOf(gossipTrace);
const told = (trace: typeof gossipTrace) =>
  Object.fromEntries(
    [...arrivalsOf(trace)].map(([peer, { from, method, hops }]) => [
      names.get(peer),
      [from === null ? null : names.get(from), method, hops],
    ]),
  );

test('gives each peer the node that delivered the block and the number of hops', () => {
  expect(told(gossipTrace)).toEqual({
    'peer1.org1': ['orderer2', null, 1],
    'peer0.org1': ['peer1.org1', 'push', 2],
    'peer2.org1': ['peer1.org1', 'push', 2],
    'peer3.org1': ['peer2.org1', 'push', 3],
    'peer4.org1': ['peer0.org1', 'pull', 3],
    'peer1.org2': ['orderer1', null, 1],
    'peer0.org2': ['peer1.org2', 'push', 2],
    'peer2.org2': ['peer0.org2', 'state_transfer', 3],
  });
});

test('reports the number of hops as unknown after an unknown delivery', () => {
  const edges = gossipTrace.edges
    .filter(({ point }) => point !== 'deliver')
    .map((edge) => (edge.from?.includes('orderer') ? Object.assign({}, edge, { from: null }) : edge));
  expect(told({ ...gossipTrace, edges })).toMatchObject({
    'peer1.org1': [null, null, null],
    'peer3.org1': ['peer2.org1', 'push', null],
  });
});

test('redundant copies are counted, but not shown', () => {
  const copy = gossipTrace.edges.find(({ redundant }) => redundant);
  const model = graphModelOf(gossipTrace);
  expect(model.edges.map(({ edge }) => edge.seq)).not.toContain(copy?.seq);
  expect(timelineOf(gossipTrace).rows.flatMap(({ bars }) => bars.map(({ seq }) => seq))).not.toContain(copy?.seq);
  const sentences = sentencesOf(gossipTrace);
  expect(sentences.map(({ seq }) => seq)).not.toContain(copy?.seq);
  expect(sentences.at(-1)?.text).toBe(
    'Not shown: a copy of the block for a peer that already had the block from another node.',
  );
  expect(selectedEdge(gossipTrace, String(copy?.seq))).toBeNull();
});

test('describes a pull, a state transfer and a new leader', () => {
  const texts = sentencesOf(gossipTrace).map(({ text }) => text);
  expect(texts).toContain('peer4.org1 pulled block 4 from peer0.org1.');
  expect(texts).toContain('peer2.org2 lacked block 4 and received it from peer0.org2 by state transfer.');
  expect(texts[3]).toBe('peer1.org2 became the leader of Org2’s peers after peer0.org2.');
});
