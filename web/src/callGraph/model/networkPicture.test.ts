import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { NODE_HEIGHT, NODE_WIDTH } from '../../shared/graph/nodeSize.ts';
import { type CountedEdge as Edge, countedEdge as edge } from '../../../../test/kit/web/fixtures.ts';
import { callsOf, type Participant, participantsOf } from './calls.ts';
import type { Leading } from './leading.ts';
import { layoutNetwork } from './networkLayout.ts';
import { networkLooks, networkPictureOf, waysOf } from './networkPicture.ts';

const P0 = 'Org1MSP/peer0.org1.example.com';
const P1 = 'Org1MSP/peer1.org1.example.com';
const Q0 = 'Org2MSP/peer0.org2.example.com';
const ORDERER = 'OrdererMSP/orderer1.example.com';
const USER = 'Org1MSP/User1@org1.example.com';

const EDGES = [
  edge('endorse', USER, P0),
  edge('endorse', P0, Q0, { count: 25, errors: 1 }),
  edge('broadcast', P0, ORDERER, { count: 50, errors: 25 }),
  edge('deliver', ORDERER, P1, { medianUs: null }),
  edge('gossip', P1, P0, { count: 1 }),
];
const participants = participantsOf([], EDGES);
const pictureOf = (edges: readonly Edge[]) => networkPictureOf(participants, waysOf(callsOf(edges, participants)));
const picture = pictureOf(EDGES);

const peer = (msp: string, n: number): Participant => ({ id: `${msp}/peer${n}`, kind: 'peer', msp, together: [] });
const networks = fc
  .array(fc.record({ peers: fc.nat(14), clients: fc.nat(3), orderers: fc.nat(4) }), { minLength: 1, maxLength: 9 })
  .map((organisations) =>
    organisations.flatMap(({ peers, clients, orderers }, org) => {
      const msp = `Org${org}MSP`;
      const make = (kind: Participant['kind'], count: number) =>
        Array.from({ length: count }, (_, n): Participant => ({ ...peer(msp, n), id: `${msp}/${kind}${n}`, kind }));
      return [...make('peer', peers), ...make('client', clients), ...make('orderer', orderers)];
    }),
  );

const places = ({ nodes }: typeof picture) => nodes.map(({ id, x, y }) => ({ id, x, y }));

describe('graph layout', () => {
  test('places all participants and organisation hulls without overlap, with orderers in the middle', () => {
    fc.assert(
      fc.property(networks, (network) => {
        const { placed, hulls } = layoutNetwork(network);
        expect(placed.map(({ participant }) => participant.id).toSorted()).toEqual(
          network.map(({ id }) => id).toSorted(),
        );
        for (const [index, a] of placed.entries()) {
          expect(Math.abs(a.x) < NODE_WIDTH).toBe(a.participant.kind === 'orderer');
          for (const b of placed.slice(index + 1)) {
            expect(Math.abs(a.x - b.x) >= NODE_WIDTH || Math.abs(a.y - b.y) >= NODE_HEIGHT).toBe(true);
          }
        }
        expect(new Set(hulls.map(({ id }) => id)).size).toBe(hulls.length);
        const boxes = hulls.map(({ id }) => {
          const own = placed.filter(({ hull }) => hull === id);
          const [xs, ys] = [own.map(({ x }) => x), own.map(({ y }) => y)];
          return {
            left: Math.min(...xs) - NODE_WIDTH / 2,
            right: Math.max(...xs) + NODE_WIDTH / 2,
            top: Math.min(...ys) - NODE_HEIGHT / 2,
            bottom: Math.max(...ys) + NODE_HEIGHT / 2,
          };
        });
        for (const [index, a] of boxes.entries()) {
          for (const b of boxes.slice(index + 1)) {
            // The gap must leave room for both frames and a name.
            const apart = Math.max(a.left - b.right, b.left - a.right) >= 32;
            expect(apart || Math.max(a.top - b.bottom, b.top - a.bottom) >= 58).toBe(true);
          }
        }
      }),
    );
  });

  test('keeps the layout when call counts and latencies change', () => {
    const twice = [...EDGES, ...EDGES.map((one) => ({ ...one, count: 7, errors: 7 }))];
    expect(places(pictureOf(twice))).toEqual(places(picture));
    // The routes do not change with the figures either.
    const fewer = EDGES.map((one) => ({ ...one, count: one.count + 3, medianUs: one.medianUs && one.medianUs + 1 }));
    expect(pictureOf(fewer.toReversed())).toEqual(picture);
  });

  test('an organisation with peers and orderers has a hull for each', () => {
    const { hulls } = layoutNetwork([peer('Org1MSP', 0), { ...peer('Org1MSP', 1), kind: 'orderer' }]);
    expect(hulls).toEqual([
      { id: 'org:Org1MSP:orderers', label: 'Org1, orderers' },
      { id: 'org:Org1MSP', label: 'Org1' },
    ]);
  });
});

test('draws only the busiest lines when there are too many', () => {
  const many = Array.from({ length: 40 }, (_, n) => peer('Org1MSP', n));
  const edges = many.flatMap((a, n) =>
    many.filter((b) => a !== b).map((b, m) => edge('gossip', a.id, b.id, { count: n * 40 + m + 1 })),
  );
  const calls = callsOf(edges, many);
  const { lines } = networkPictureOf(many, waysOf(calls));
  expect(calls).toHaveLength(40 * 39);
  expect(lines.length).toBeLessThan(300);
  const drawn = new Set(lines.map(({ way }) => way.key));
  expect(calls.slice(0, drawn.size).every(({ key }) => drawn.has(key))).toBe(true);
});

const looks = (edges: readonly Edge[], leading = new Map<string, Leading[]>()) =>
  networkLooks(picture, callsOf(edges, participants), leading);
const line = (edges: readonly Edge[], key: string) => looks(edges).lines.get(key);

describe('graph styling', () => {
  test('sets a line’s width by call count, its colour by error rate and its label by median latency', () => {
    const busiest = line(EDGES, `proposals ${USER} → ${P0}`);
    expect(busiest).toMatchObject({ tone: 'none', label: '2.1 ms', quiet: false });
    const some = line(EDGES, `proposals ${P0} → ${Q0}`);
    expect(some).toMatchObject({ tone: 'few', label: '2.1 ms ✘ 4.0 %' });
    expect(some?.width).toBeLessThan(busiest?.width ?? 0);
    expect(line(EDGES, `ordering ${P0} → ${ORDERER}`)).toMatchObject({ tone: 'many', label: '2.1 ms ✘ 50 %' });
    // Without a known duration, the label shows the number of calls.
    expect(line(EDGES, `blocks ${ORDERER} → ${P1}`)?.label).toBe('100×');
    const least = line(EDGES, `blocks ${P1} → ${P0}`);
    expect(least?.width).toBeLessThan(some?.width ?? 0);
    expect(least?.width).toBeGreaterThan(1);
  });

  test('keeps lines and nodes without calls in the time range, and marks them as quiet', () => {
    const later = EDGES.slice(0, 1);
    expect(looks(later).lines.size).toBe(EDGES.length);
    expect(line(later, `ordering ${P0} → ${ORDERER}`)).toMatchObject({ quiet: true, label: '' });
    const { nodes } = looks(later);
    expect([...nodes].filter(([, look]) => !look.quiet).map(([id]) => id)).toEqual([P0, USER]);
    expect([...looks([]).nodes.values()].every((look) => look.quiet)).toBe(true);
  });

  test('marks current leaders in the node caption', () => {
    const one = { channel: 'one', kind: 'gossip', last: true } as const;
    const { nodes } = looks(
      EDGES,
      new Map<string, Leading[]>([
        [P0, [one, { ...one, channel: 'two' }]],
        [P1, [{ ...one, last: false }]],
        [ORDERER, [{ ...one, kind: 'consensus' }]],
      ]),
    );
    expect([P0, P1, ORDERER, USER].map((id) => nodes.get(id)?.caption)).toEqual([
      '★ leads 2 channels',
      'peer',
      '★ orderer, leader',
      'client',
    ]);
  });
});
