import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type CountedEdge, countedEdge as edge } from '../../../../test/kit/web/fixtures.ts';
import type { Incident } from '../api/types.ts';
import type { OpenFolds } from '../graph/openFolds.ts';
import { callsOf, participantsOf } from './calls.ts';
import { foldNetwork } from './folding.ts';
import { layoutMap, type Rect } from './layout.ts';
import { laterPeers, type MapModel, mapModel } from './mapModel.ts';
import { pairsOf } from './pairs.ts';
import { overlap, routeLines } from './routes.ts';

const [PEER, ORDERER] = ['Org1MSP/peer0', 'OrdererMSP/orderer0'];
const DELIVERY = edge('deliver', ORDERER, PEER, { count: 990 });
const PLACE = { nodes: [], chaincode: null, organization: null, party: null };

function modelOf(
  edges: readonly CountedEdge[],
  faults: readonly object[] = [],
  open: OpenFolds = 'all',
  { leading = new Map(), recent = edges, chosen = '', onlyKind = undefined as 'blocks' | undefined } = {},
) {
  const folding = foldNetwork(participantsOf([], edges), open);
  const usual = { kind: 'node_cut_off', severity: 'error', nodes: [PEER], place: PLACE, clues: [] };
  const incidents = faults.map((fault) => Object.assign({}, usual, fault) as unknown as Incident);
  const pairs = pairsOf(callsOf(edges, folding.participants));
  const facts = { incidents, states: [], leading, health: new Map(), pairs, seconds: 10, recentFrom: 60_000 };
  return mapModel(folding, { ...facts, onlyKind, recent: callsOf(recent, folding.participants) }, pairs, chosen);
}
const captions = ({ groups }: MapModel) =>
  groups.flatMap(({ boxes }) => boxes.map(({ tags }) => tags.map(({ text }) => text).join(' ')));

test('shows a node without evidence as unknown, a client with its rate, and no line for healthy calls within an organisation', () => {
  const model = modelOf([edge('endorse', 'Org1MSP/ann', PEER, { count: 25 })]);
  expect(captions(model)).toEqual(['ann 2.5/s', '? peer0']);
  expect(model.lines).toEqual([]);
});

test.for([
  [{}, '✘ peer0 cut off'],
  [
    { kind: 'chaincode_slow', certainty: 'suspected', place: { ...PLACE, chaincode: 'cc' } },
    '✘ peer0 cc: slow (suspected)',
  ],
  [{ kind: 'state_database_slow', severity: 'warning' }, '⚠ peer0 state database: slow'],
  [{ kind: 'blind_spot' }, '? peer0 no log'],
  [{ nodes: [], accusation: {}, place: { ...PLACE, nodes: [PEER] } }, '? peer0'],
] as const)('marks the incident %j as %s', ([fault, caption]) => {
  expect(captions(modelOf([DELIVERY], [fault]))).toEqual([caption, '? orderer0']);
});

test.for([
  ['node_down', '✘ orderer0 down led trade before'],
  ['clock_skew', expect.stringContaining('★ leads trade')],
])('says that an orderer leads only while it may be running: %s', ([kind, caption]) => {
  const leading = new Map([[ORDERER, [{ channel: 'trade', kind: 'consensus', last: true }]]]);
  expect(captions(modelOf([DELIVERY], [{ kind, nodes: [ORDERER] }], 'all', { leading }))[1]).toEqual(caption);
});

const OTHERS = ['Org2MSP/a', 'Org2MSP/b'];
const PROPOSALS = OTHERS.map((to) => edge('endorse', PEER, to, { count: 10 }));

test('bundles the healthy calls between two organisations, and adds them up', () => {
  expect(modelOf(PROPOSALS).lines).toMatchObject([
    { from: 'frame Org1MSP', to: 'frame Org2MSP', hub: null, state: 'used', parts: [{ count: 20 }] },
  ]);
});

test.for([
  [PEER, OTHERS],
  [OTHERS[0]!, [OTHERS[0]!]],
  ['bundle frame Org1MSP ↔ frame Org2MSP', OTHERS],
] as const)('draws the single lines of the selected %s', ([chosen, ends]) => {
  const { lines } = modelOf(PROPOSALS, [], 'all', { chosen });
  expect(lines.flatMap(({ hub, to }) => (hub === null ? [] : to))).toEqual(ends);
});

test('counts recent failed calls in the box that was called, and draws their line', () => {
  const model = modelOf([DELIVERY, edge('broadcast', PEER, ORDERER, { count: 7, errors: 2 })]);
  expect(captions(model)).toEqual(['? peer0', '? orderer0 ⚠ 2 of 7 calls from peer0 failed']);
  expect(model.lines).toMatchObject([{ state: 'failing', called: [ORDERER] }]);
});

test('keeps failed calls in their box, but draws no line for them, while another kind is shown', () => {
  const edges = [DELIVERY, edge('broadcast', PEER, ORDERER, { count: 7, errors: 2 })];
  const model = modelOf(edges, [], 'all', { onlyKind: 'blocks' });
  expect(captions(model)).toEqual(captions(modelOf(edges)));
  expect(model.lines).toMatchObject([{ state: 'used' }]);
});

test.for([
  ['failed earlier in the time range', 0],
  ['had one recent failure', 1],
] as const)('does not warn of a link that %s', ([, errors]) => {
  const recent = [edge('broadcast', PEER, ORDERER, { count: 3, errors })];
  const model = modelOf([DELIVERY, edge('broadcast', PEER, ORDERER, { count: 70, errors: 20 })], [], 'all', { recent });
  expect(captions(model)).toEqual(['? peer0', '? orderer0']);
  expect(model.lines).toMatchObject([{ state: 'used', hub: null }]);
});

test('leaves out a peer that was first seen later, unless it endorsed in the time range', () => {
  const nodes = [{ id: PEER, kind: 'peer', firstSeenAt: new Date(2000).toISOString() }] as const;
  expect([...laterPeers(nodes, 1000, [DELIVERY], [])]).toEqual([PEER]);
  expect([...laterPeers(nodes, 3000, [DELIVERY], [])]).toEqual([]);
  expect([...laterPeers(nodes, 1000, [edge('endorse', 'Org1MSP/ann', PEER)], [])]).toEqual([]);
});

test('draws a failed link to an address that belongs to no node', () => {
  const { lines } = modelOf([DELIVERY], [{ clues: [{ links: [{ from: PEER, to: 'wrong:7050' }] }] }]);
  expect(lines).toMatchObject([{ state: 'broken', called: ['wrong:7050'] }, { state: 'used' }]);
});

test.for([
  [0, 0, 'used'],
  [0, 1, 'broken'],
  [61_000, 0, 'broken'],
] as const)(
  'draws a link that failed at %i ms, and has had %i failed calls in the last minute, as %s',
  ([at, errors, state]) => {
    const clue = { at: new Date(at).toISOString(), links: [{ from: PEER, to: ORDERER }] };
    const { lines } = modelOf([DELIVERY, edge('broadcast', PEER, ORDERER, { count: 9, errors })], [{ clues: [clue] }]);
    expect(lines).toMatchObject([{ state }]);
  },
);

test('marks a node and its link if calls name it without its organisation', () => {
  const fault = { nodes: [ORDERER], clues: [{ links: [{ from: PEER, to: ORDERER }] }] };
  const model = modelOf([edge('broadcast', PEER, 'orderer0')], [fault]);
  expect(captions(model)).toContain('✘ orderer0 cut off');
  expect(model.lines).toMatchObject([{ state: 'broken', called: ['orderer0'] }]);
});

test('hides neither faults nor failed calls when organisations are folded', () => {
  const failing = { count: 10, errors: 5 };
  const edges = [DELIVERY, edge('broadcast', PEER, ORDERER, failing), edge('endorse', 'Org1MSP/ann', PEER, failing)];
  const model = modelOf(edges, [{}], new Set());
  expect(captions(model)[0]).toBe('✘ ▸ Org1 1 peer, 1 client cut off ⚠ 5 errors inside');
  expect(captions(model)[1]).toContain('⚠ 5 of 10 calls from ▸ Org1 failed');
  expect(model.lines).toMatchObject([{ state: 'failing' }]);
});

test('omits the least busy lines of a large network, but not a failing line', () => {
  const edges = Array.from({ length: 250 }, (_, n) =>
    edge('endorse', PEER, `Org${n + 2}MSP/p`, { count: n + 2, errors: n === 0 ? 2 : 0 }),
  );
  const { lines, omitted } = modelOf(edges);
  expect([lines[0]?.state, lines.at(-1)?.parts[0]?.count, omitted]).toEqual(['failing', 13, 10]);
});

const overlapping = (all: readonly Rect[]) => all.filter((a, n) => all.slice(0, n).some((b) => overlap(a, b)));

test('keeps lines out of boxes, and texts apart and inside their boxes, for up to 12 organisations at any width', () => {
  const id = fc
    .tuple(fc.nat(11), fc.constantFrom('a', 'b', 'long'.repeat(20)))
    .map(([org, name]) => `Org${org}MSP/${name}${org}`);
  const call = fc
    .tuple(fc.constantFrom('endorse', 'gossip', 'broadcast'), id, id, fc.nat(1))
    .map(([point, from, to, errors]) => edge(point, from, to, { count: 3, errors: 2 * errors }));
  const calls = fc.array(call, { minLength: 1, maxLength: 40, size: 'max' });
  const folds = fc.constantFrom<OpenFolds>('all', new Set(['Org1MSP']));
  fc.assert(
    fc.property(calls, folds, fc.integer({ min: 250, max: 1240 }), (edges, open, width) => {
      const model = modelOf(edges, [{ nodes: [edges[0]!.to], clues: [{ links: edges.slice(0, 3) }] }], open);
      const layout = layoutMap(model.groups, width, ({ text }) => 8 * text.length);
      const [{ boxes }, lines] = [layout, routeLines(model.lines, layout)];
      const solid = boxes.flatMap((box): Rect[] =>
        box.kind === 'frame'
          ? box.tags.map((tag) => Object.assign({}, tag, { x: box.x + tag.x, y: box.y + tag.y }))
          : [box],
      );
      const segments = lines.flatMap(({ points }) =>
        points.slice(1).map(([x, y], n): Rect => {
          const [fromX, fromY] = points[n]!;
          return {
            x: Math.min(x, fromX),
            y: Math.min(y, fromY),
            width: Math.abs(x - fromX),
            height: Math.abs(y - fromY),
          };
        }),
      );
      expect(segments.filter((one) => one.width > 0 && one.height > 0)).toEqual([]);
      expect(segments.filter((one) => one.x + one.width > width || solid.some((box) => overlap(box, one)))).toEqual([]);
      expect(overlapping([...solid, ...lines.flatMap(({ crossAt }) => crossAt ?? [])])).toEqual([]);
      expect(boxes.flatMap(({ tags }) => overlapping(tags))).toEqual([]);
      expect(
        boxes.flatMap((box) =>
          box.tags.filter((tag) => tag.x + tag.width > box.width || tag.y + tag.height > box.height),
        ),
      ).toEqual([]);
    }),
  );
});
