import { describe, expect, test } from 'vitest';
import { countedEdge, type CountedEdge as Edge } from '../../../../test/kit/web/fixtures.ts';
import { callsOf, errorTone, participantsOf } from './calls.ts';

const PEER = 'Org1MSP/peer0.org1.example.com';
const PEER2 = 'Org2MSP/peer0.org2.example.com';
const ORDERER = 'OrdererMSP/orderer1.example.com';
const USER = 'Org1MSP/User1@org1.example.com';

const edge = (point: string, from: string, to: string, rest: Partial<Edge> = {}) =>
  countedEdge(point, from, to, { count: 10, medianUs: 1000, ...rest });
const kindsOf = (edges: readonly Edge[], nodes: Parameters<typeof participantsOf>[0] = []) =>
  Object.fromEntries(participantsOf(nodes, edges).map(({ id, kind }) => [id, kind]));

describe('participants', () => {
  test('infers the kind of a participant from its calls', () => {
    const edges = [
      edge('endorse', USER, PEER),
      edge('endorse', PEER, PEER2),
      edge('broadcast', PEER, ORDERER),
      edge('deliver', ORDERER, PEER2),
      edge('commit', ORDERER, PEER2),
    ];
    expect(kindsOf(edges)).toEqual({ [USER]: 'client', [PEER]: 'peer', [PEER2]: 'peer', [ORDERER]: 'orderer' });
    // The result does not depend on the order of the edges.
    expect(kindsOf(edges.toReversed())).toEqual(kindsOf(edges));
  });

  test('includes idle nodes, and prefers the recorded kind to the inferred one', () => {
    expect(kindsOf([edge('commit', ORDERER, PEER)], [{ id: ORDERER, kind: 'orderer' }])).toEqual({
      [ORDERER]: 'orderer',
      [PEER]: 'peer',
    });
    expect(kindsOf([], [{ id: PEER, kind: 'peer' }])).toEqual({ [PEER]: 'peer' });
  });

  test('lists a node once when it is known by both its bare name and its full ID', () => {
    const nodes = [
      { id: 'peer0.org1.example.com', kind: 'peer' },
      { id: 'peer7.org9.example.com', kind: 'peer' },
    ] as const;
    expect(Object.keys(kindsOf([edge('endorse', USER, PEER)], nodes)).toSorted()).toEqual(
      [PEER, USER, 'peer7.org9.example.com'].toSorted(),
    );
  });

  test('treats a participant that both broadcasts and gossips as a peer', () => {
    expect(kindsOf([edge('broadcast', PEER, ORDERER), edge('gossip', PEER, PEER2)])[PEER]).toBe('peer');
  });

  test('groups the clients of an organisation when there are many', () => {
    const clients = Array.from({ length: 500 }, (_, n) => `Org1MSP/user${n}`);
    const edges = clients.map((client, n) => edge('endorse', client, PEER, { errors: n === 0 ? 1 : 0 }));
    const participants = participantsOf([], [...edges, edge('endorse', '10.0.0.7', PEER)]);
    expect(participants.map(({ id, together }) => [id, together.length])).toEqual([
      [PEER, 0],
      ['10.0.0.7', 0],
      ['clients of Org1', 500],
    ]);
    expect(callsOf(edges, participants)).toEqual([
      {
        key: `proposals clients of Org1 → ${PEER}`,
        kind: 'proposals',
        from: 'clients of Org1',
        to: PEER,
        points: ['endorse'],
        count: 5000,
        errors: 1,
        invalid: 0,
        medianUs: 1000,
      },
    ]);
  });
});

const calls = (...edges: Edge[]) => callsOf(edges, participantsOf([], edges));
const median = (...edges: Edge[]) => calls(...edges)[0]?.medianUs;
const keys = (list: readonly Edge[]) => calls(...list).map(({ key }) => key);

describe('calls', () => {
  test('merges gateway and endorse calls into proposals, with one line per direction', () => {
    const found = calls(
      edge('gateway', USER, PEER, { count: 3, medianUs: null }),
      edge('endorse', USER, PEER, { count: 4, errors: 1 }),
      edge('endorse', PEER, PEER2),
      edge('endorse', PEER2, PEER),
    );
    expect(found).toHaveLength(3);
    expect(found.find(({ from }) => from === USER)).toMatchObject({
      kind: 'proposals',
      count: 7,
      errors: 1,
      points: ['endorse', 'gateway'],
    });
  });

  test('counts a delivered and committed block once, and invalid transactions apart from errors', () => {
    expect(calls(edge('deliver', ORDERER, PEER), edge('commit', ORDERER, PEER, { errors: 4, medianUs: 7000 }))).toEqual(
      [expect.objectContaining({ count: 10, errors: 0, invalid: 4, medianUs: 1000, points: ['deliver'] })],
    );
  });

  test('derives a call without latency from a commit that has no delivery', () => {
    expect(calls(edge('commit', PEER, PEER2, { errors: 4, medianUs: 7000 }))).toEqual([
      // The duration of the commit is not the duration of the delivery.
      expect.objectContaining({ count: 10, errors: 0, invalid: 4, medianUs: null, points: ['commit'] }),
    ]);
  });

  test('weights merged medians by count, and returns null when none is known', () => {
    expect(
      median(
        edge('gateway', USER, PEER, { count: 1, medianUs: 9 }),
        edge('endorse', USER, PEER, { count: 5, medianUs: 2 }),
      ),
    ).toBe(2);
    expect(median(edge('gateway', USER, PEER, { medianUs: null }))).toBe(null);
  });

  test('ignores unknown trace points', () => {
    expect(calls(edge('teleport', PEER, PEER2))).toEqual([]);
    expect(calls(edge('constructor', PEER, PEER2))).toEqual([]);
  });

  test('sorts calls busiest first, whatever the input order', () => {
    const edges = [
      edge('endorse', USER, PEER),
      edge('broadcast', USER, ORDERER, { count: 99 }),
      edge('endorse', USER, PEER2),
    ];
    expect(keys(edges)[0]).toBe(`ordering ${USER} → ${ORDERER}`);
    expect(keys(edges.toReversed())).toEqual(keys(edges));
  });
});

test('marks the proposals of a client whose errors may be among the unknown outcomes', () => {
  const edges = [edge('endorse', USER, PEER, { count: 100 }), edge('endorse', PEER, PEER2)];
  const marks = (unknown: number) => callsOf(edges, participantsOf([], edges), unknown).map((one) => one.mayHideErrors);
  expect(marks(6)).toEqual([true, undefined]);
  expect(marks(1)).toEqual([undefined, undefined]);
});

const tone = (count: number, errors: number) => errorTone({ count, errors });

test('highlights a single error among a million calls', () => {
  expect([tone(100, 0), tone(1_000_000, 1), tone(100, 4), tone(100, 5), tone(0, 0)]).toEqual([
    'none',
    'few',
    'few',
    'many',
    'none',
  ]);
});
