import { expect, test } from 'vitest';
import { fixtures, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import type { Edge, Trace } from '../../shared/api/types.ts';
import { foldTrace, shownFolded } from './foldTrace.ts';
import { graphModelOf } from './graphModel.ts';

const peersOf = (org: number) => Array.from({ length: 5 }, (_, n) => `Big${org}MSP/peer${n}.big${org}.example.com`);

/** The trace with further organisations of five peers, of which the first gets the block from the orderer and forwards it. */
function large(organisations: number): Trace {
  const orderer = validMissingPeer.edges.find(({ point }) => point === 'deliver')?.from ?? '';
  const all = Array.from({ length: organisations }, (_, org) => peersOf(org));
  let seq = validMissingPeer.edges.length;
  const edge = (point: Edge['point'], from: string, to: string): Edge => ({
    ...validMissingPeer.edges[0]!,
    seq: ++seq,
    point,
    from,
    to,
    status: point === 'commit' ? 'VALID' : null,
  });
  return {
    ...validMissingPeer,
    edges: [
      ...validMissingPeer.edges,
      ...all.flatMap(([leader = '', ...others]) => [
        edge('deliver', orderer, leader),
        ...others.map((to) => edge('gossip', leader, to)),
        ...[leader, ...others].map((to) => edge('commit', orderer, to)),
      ]),
    ],
    commits: [
      ...validMissingPeer.commits,
      ...all.flat().map((peer) => ({ peer, at: null, code: 'VALID', delayUs: null, records: [] })),
    ],
  };
}

const PEER = 'Big3MSP/peer2.big3.example.com';
const boxesOf = (trace: Trace, ...open: string[]) =>
  graphModelOf(trace, foldTrace(trace, new Set(open))).nodes.map(({ name, caption }) => `${name}: ${caption}`);
const withCommit = (trace: Trace, change: Partial<Trace['commits'][number]>): Trace => ({
  ...trace,
  commits: trace.commits.map((commit) => (commit.peer === PEER ? { ...commit, ...change } : commit)),
});
const finding = (code: Trace['findings'][number]['code']) => ({
  findings: [{ code, severity: 'warning' as const, message: '', records: [], identities: [PEER] }],
});

test.each(fixtures)('$txId: a trace of three organisations starts unfolded', (trace) => {
  expect(shownFolded(trace, new Set()).boxes.filter(({ folded }) => folded)).toEqual([]);
});

test('a folded trace shows the endorsers, one box for an organisation’s peers with the same result, and the exceptions', () => {
  expect(boxesOf(large(4))).toEqual([
    'User1@org1: ',
    'peer0.org1: gateway',
    'peer1.org2: ',
    'orderer1: ',
    ...[0, 1, 2, 3].map((org) => `▸ Big${org}: ✔ 5 peers: valid`),
    '▸ Org1: ✔ 2 peers: valid',
    '▸ Org2: ✔ 2 peers: valid',
    'peer0.org3: ✘ no block',
    'peer1.org3: ? no log',
  ]);
});

test('many organisations with the same result are one box, which unfolds into organisations and then into peers', () => {
  const trace = large(18);
  expect(boxesOf(trace)).toContain('20 organisations: ✔ 94 peers: valid');
  expect(boxesOf(trace, 'result valid VALID')).toContain('▸ Big3: ✔ 5 peers: valid');
  expect(boxesOf(trace, 'result valid VALID', 'peers of Big3MSP')).toContain('peer2.big3: ✔ valid');
  expect(shownFolded(trace, 'all').boxes.filter(({ folded }) => folded)).toEqual([]);
});

test('a URL with an unfolded organisation shows its peers, even among many organisations', () => {
  expect(boxesOf(large(18), 'peers of Big3MSP')).toEqual(
    expect.arrayContaining(['peer2.big3: ✔ valid', '19 organisations: ✔ 89 peers: valid']),
  );
});

test.each([
  ['✘ invalid', withCommit(large(18), { code: 'MVCC_READ_CONFLICT' })],
  ['↻ catch-up', withCommit(large(18), { catchUp: true })],
  ['✘ invalid', { ...withCommit(large(18), { catchUp: true, code: 'DUPLICATE_TXID' }), ...finding('codes_diverge') }],
  ['? no code', withCommit(large(18), { code: null })],
  ['⚠ late +7 s', { ...withCommit(large(18), { delayUs: 7e6 }), ...finding('late_commit') }],
  ['‼ hash conflict', { ...large(18), ...finding('block_hash_diverges') }],
  ['? unknown', { ...large(18), commits: large(18).commits.filter(({ peer }) => peer !== PEER) }],
])(
  'does not fold a peer with the result "%s" (%#) with the peers that committed the transaction as valid',
  (caption, trace) => {
    expect(boxesOf(trace)).toEqual(
      expect.arrayContaining([`peer2.big3: ${caption}`, '20 organisations: ✔ 93 peers: valid']),
    );
  },
);

test('folds many endorsers into one box, unless an endorser failed or their responses differ', () => {
  const trace = large(12);
  const asked = trace.edges[1]!;
  const endorsements = Array.from({ length: 12 }, (_, org) => ({
    ...asked,
    seq: 1000 + org,
    to: peersOf(org)[0]!,
    ...(org === 3 && { status: 500, error: 'no' }),
  }));
  const endorsed = { ...trace, edges: [...trace.edges, ...endorsements] };
  expect(boxesOf(endorsed)).toEqual(expect.arrayContaining(['▸ 12 endorsers: 12 organisations', 'peer0.big3: ']));
  expect(boxesOf({ ...endorsed, ...finding('endorsements_differ') })).toContain('peer0.big7: ');
});

test.each([...fixtures, large(4), large(18)])('folded trace %#: both ends of every call are in boxes', (trace) => {
  const folded = foldTrace(trace);
  const { nodes, edges } = graphModelOf(trace, folded);
  const ends = trace.edges.map(folded.endsOf).flatMap(({ from, to }) => (from === null ? [to] : [from, to]));
  expect(nodes.map(({ id }) => id)).toEqual(expect.arrayContaining(ends));
  expect(edges.flatMap(({ steps }) => steps)).toEqual(expect.arrayContaining([1, 2]));
});
