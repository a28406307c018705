import { expect, test } from 'vitest';
import { nodeOfContainer } from './nodeOfContainer.ts';
import { CHANNEL, exampleNode, hex, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import type { PartialIdentity } from '../record/identity.ts';
import type { StoredRecord } from '../record/record.ts';
import { buildNetwork } from './buildNetwork.ts';

type Kind = 'peer' | 'orderer';

const at = (second: number) => T0 + second * 1_000_000;
const fact = (sender: PartialIdentity, second = 5) => stored(at(second), null, { point: 'node.identity', sender });

const certificate = (key: string, name = 'peer', kind: Kind = 'peer'): PartialIdentity => ({
  id: `Org/${name}`,
  kind,
  msp: 'Org',
  name,
  fingerprint: hex(key),
  ...(kind === 'peer' && { pki_id: hex(`pki ${key}`) }),
});

/** The records that a node logs about itself in ten seconds. */
const run = (name: string, second: number, own: PartialIdentity, more = {}): StoredRecord[] =>
  [second, second + 10].map((one) => {
    const kind = own.kind === 'orderer' ? 'orderer' : 'peer';
    const sender = { kind, msp: 'Org', name, ...own } as const;
    return stored(at(one), exampleNode(kind, 'Org', name, 7051), { point: 'node.identity', sender, ...more });
  });
const peer = (name: string, second: number, key: string, address = `${name.split('@')[0]}:7051`) =>
  run(name, second, { pki_id: hex(`pki ${key}`), address });
const orderer = (node: number) => run(`ord${node}`, 0, { kind: 'orderer' }, { channel: CHANNEL, consensus: { node } });

function config(nameOf: (node: number) => string, more: (node: number) => PartialIdentity = () => ({})) {
  const consenters = [1, 2, 3].map((node) => ({ node, address: `host${node}:7050`, name: nameOf(node), msp: 'Org' }));
  return [
    stored(at(1), null, {
      point: 'channel.config',
      channel: CHANNEL,
      block: { number: 0 },
      config: { sequence: 0, organizations: [], consenters },
    }),
    ...consenters.map(({ node, ...own }) => fact({ kind: 'orderer', ...own, ...more(node) }, 1)),
  ];
}

const idsOf = (records: readonly StoredRecord[]) => buildNetwork(records).nodes.map(({ id }) => id);
const unknown = (key: string, kind: Kind = 'peer') => `Org/unknown ${kind} ${hex(key).slice(0, 8)}`;
const silent = (id: string) =>
  stored(at(7), null, { point: 'node.event', event: 'not_answering', stage: 'began', sender: { id, kind: 'peer' } });
const signer = (node: number, name = 'orderer') => certificate(`o${node}`, name, 'orderer');

test.for(['peer', 'org1peer', 'peer.org1.example.com'])('keeps two running peers with the name %s apart', (name) => {
  const [a, b] = [certificate('a', name), certificate('b', name)];
  const network = buildNetwork([...peer('p0', 0, 'a'), ...peer('p1', 2, 'b'), fact(a), fact(b)]);
  expect(network.nodes.map(({ id }) => id)).toEqual(['Org/p0', 'Org/p1']);
  expect([a, b, certificate('c', name)].map((one) => network.resolve(one).id)).toEqual([
    'Org/p0',
    'Org/p1',
    unknown('c'),
  ]);
});

test('does not give the shared name to the first peer that endorses', () => {
  expect(idsOf([...peer('p0', 0, 'a'), ...peer('p1', 2, 'b'), fact(certificate('a'))])).toEqual(['Org/p0', 'Org/p1']);
});

test('keeps the ID from the nodes file for a peer whose certificate has the name `peer`', () => {
  const log = run('p0', 0, { id: 'Org/p0', pki_id: hex('pki a') });
  const network = buildNetwork([...log, fact(certificate('a'))]);
  expect([network.nodes.map(({ id }) => id), network.resolve(certificate('a')).id]).toEqual([['Org/p0'], 'Org/p0']);
});

test.for([
  ['peer0.org1', '10.0.0.2:7051'],
  ['peer', '10.0.0.1:7051'],
])('keeps the ID of the only %s after a renewal in a pod with another name', ([name, address]) => {
  const logs = [...peer('pod-a', 0, 'a', '10.0.0.1:7051'), ...peer('pod-b', 60, 'b', address)];
  expect(idsOf([...logs, fact(certificate('a', name)), fact(certificate('b', name), 65)])).toEqual([`Org/${name}`]);
});

test('does not attribute the endorsement of a namesake without a log to the only known peer', () => {
  const network = buildNetwork([...peer('p0', 0, 'a'), fact(certificate('a')), fact(certificate('b'))]);
  expect(network.nodes.map(({ id }) => id)).toEqual(['Org/peer']);
  expect(['a', 'b'].map((key) => network.resolve(certificate(key)).id)).toEqual(['Org/peer', unknown('b')]);
});

test('invents no peer for a certificate if a log lacks the start of its peer', () => {
  expect(idsOf([...run('p0', 0, {}), fact(certificate('a'))])).toEqual(['Org/p0']);
});

test('keeps a peer whose address another peer takes over', () => {
  const [first, second] = ['10.0.0.1:7051', '10.0.0.2:7051'];
  const logs = [peer('p0', 0, 'a', first), peer('p1', 2, 'b', second), peer('p0', 60, 'a', second)].flat();
  const network = buildNetwork([...logs, fact(certificate('a')), fact(certificate('b'))]);
  expect(network.nodes.map(({ id }) => id)).toEqual(['Org/p0', 'Org/p1']);
  expect(network.resolve({ kind: 'peer', address: second }).id).toBe('Org/p0');
});

test('creates no extra node for an ID under which FTL has reported a peer as unreachable', () => {
  const logs = [...peer('p0@Org', 0, 'a'), ...peer('p1@Org', 2, 'b'), fact(certificate('a')), fact(certificate('b'))];
  const network = buildNetwork([...logs, ...['Org/p0', 'Org/p1@Org', 'Org/peer'].map(silent)]);
  expect(network.nodes.map(({ id }) => id)).toEqual(['Org/p0', 'Org/p1']);
  expect(network.events.map(({ node }) => node).toSorted()).toEqual(['Org/p0', 'Org/p1', 'Org/unknown peer']);
});

test('joins a certificate to a peer that was reported as unreachable before it endorsed', () => {
  const network = buildNetwork([...peer('p0', 0, 'a'), silent('Org/p0'), fact(certificate('a', 'peer0.org1'), 9)]);
  expect([network.nodes.map(({ id }) => id), network.events[0]?.node]).toEqual([['Org/peer0.org1'], 'Org/peer0.org1']);
});

test('does not assign a caller with a shared TLS name to the only such peer of another organisation', () => {
  const other = fact({ ...certificate('c'), id: 'Other/peer', msp: 'Other' });
  const network = buildNetwork([...peer('p0', 0, 'a'), ...peer('p1', 2, 'b'), fact(certificate('a')), other]);
  expect(network.resolve({ name: 'peer' }).id).toBe('unknown peer');
  expect(network.resolve({ kind: 'peer', name: 'peer', msp: 'Other' }).id).toBe('Other/peer');
});

test.for(['orderer', 'org1-orderer'])(
  'creates no fourth orderer for the Raft signer %s if TLS names differ',
  (name) => {
    const network = buildNetwork([...config((node) => `host${node}`), fact(signer(1, name))]);
    expect(network.nodes.map(({ id }) => id)).toEqual(['Org/host1', 'Org/host2', 'Org/host3']);
    expect(network.resolve(signer(1, name)).id).toBe(unknown('o1', 'orderer'));
  },
);

test('knows a Raft signer by the certificate in its container', () => {
  const containers = [1, 2, 3].map((node) => fact({ ...signer(node), name: `ord${node}` }));
  const network = buildNetwork([
    ...config(() => 'orderer'),
    ...[1, 2, 3].flatMap(orderer),
    ...containers,
    fact(signer(2)),
  ]);
  expect(network.nodes.map(({ id }) => id)).toEqual(['Org/ord1', 'Org/ord2', 'Org/ord3']);
  expect(network.resolve(signer(2)).id).toBe('Org/ord2');
});

test('knows BFT signers by the configuration, with and without a log', () => {
  const network = buildNetwork([...config(() => 'orderer', signer), ...orderer(1)]);
  const ids = ['Org/ord1', 'Org/host2', 'Org/host3'];
  expect([1, 2, 3].map((node) => network.resolve(signer(node)).id)).toEqual(ids);
  expect([1, 2, 3].map((node) => network.consenter(CHANNEL, node).id)).toEqual(ids);
  expect(network.nodes).toHaveLength(3);
});

test('treats the signer `orderer` as a separate node from `orderer2` and `orderer3`', () => {
  const records = [...config((node) => (node === 1 ? 'orderer' : `orderer${node}`)), fact(signer(1))];
  expect(idsOf(records)).toEqual(['Org/orderer', 'Org/orderer2', 'Org/orderer3']);
  expect(buildNetwork(records).resolve(signer(1)).id).toBe('Org/orderer');
});

test('assigns events correctly for a container that was found before another with the same name', () => {
  const [early, late] = ['Org/peer', 'Org/p0'].map(
    (node) => ({ event: 'started', node, role: 'peer', workload: 'p0' }) as const,
  );
  const events = [early!, late!].map((container) => stored(at(0), null, { point: 'container.event', container }));
  const network = buildNetwork([...peer('p0', 0, 'a'), ...peer('p1', 2, 'b'), fact(certificate('a')), ...events]);
  expect(nodeOfContainer(network, early!)).toBe('Org/p0');
});
