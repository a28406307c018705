import { expect, test } from 'vitest';
import { stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import { NodeNames } from './nodeNames.ts';

const namesOf = (...facts: StoredRecord[]) => new NodeNames(buildNetwork(facts), []);
const identity = (sender: PartialIdentity) => stored(T0, null, { point: 'node.identity', sender });
const orderer = (address: string) => ({ kind: 'orderer', address }) as const;
const ORDERERS = [1, 2].map((n) => identity({ ...orderer(`10.0.0.${n}:7050`), id: `O/o${n}` }));
const mapped = (to: string, n: number) => orderer(`${to} (mapped from 10.0.0.${n}:7050)`);

test('names the orderer behind an overriding address, and creates no node for it', () => {
  const facts = [...ORDERERS, identity(mapped('proxy:1', 1))];
  expect(buildNetwork(facts).nodes).toHaveLength(2);
  expect([mapped('proxy:1', 1), orderer('proxy:1')].map((who) => namesOf(...facts).of(who))).toEqual(['O/o1', 'O/o1']);
});

test('names the orderer that was really called if an override leads to another known one', () => {
  expect(namesOf(...ORDERERS).of(mapped('10.0.0.2:7050', 1))).toBe('O/o2');
});

test('names no orderer behind an address that overrides several', () => {
  const names = namesOf(...ORDERERS, identity(mapped('balancer:1', 1)), identity(mapped('balancer:1', 2)));
  expect(names.of(mapped('balancer:1', 1))).toBe('balancer');
});

const PEER = { kind: 'peer', address: '10.0.3.1:7051' } as const;

test('names an unreachable peer by the certificate whose PKI-ID gossip logs', () => {
  const pkiId = 'a'.repeat(64);
  const error = `${PEER.address}, PKIid:${pkiId} isn't responsive: EOF`;
  const names = namesOf(
    identity({ kind: 'peer', id: 'Org3/peer0', pki_id: pkiId }),
    stored(T0, null, { point: 'node.event', event: 'peer_unreachable', receiver: PEER, error }),
  );
  expect([names.of(PEER), names.of({ ...PEER, msp: 'Org3' })]).toEqual(['Org3/peer0', 'Org3/peer0']);
});

test('names the organisation of an anchor peer', () => {
  const config = {
    sequence: 1,
    organizations: [{ msp: 'Org3', role: 'application' as const, anchor_peers: [PEER.address] }],
  };
  expect(namesOf(stored(T0, null, { point: 'channel.config', config })).of(PEER)).toBe('Org3/10.0.3.1:7051');
});

function failedSend(by: string, receiver: PartialIdentity, error = ''): StoredRecord {
  const { id, record } = stored(T0, null, { point: 'node.event', event: 'consenter_unreachable', receiver, error });
  return { id, record: { ...record, 'service.node.name': by, 'service.type': 'fabric-orderer' } };
}
const byName = (by: string, name: string) => failedSend(by, { ...orderer(`${name}:7050`), name });
const bySeat = failedSend(
  'orderer1',
  { kind: 'orderer', seat: 'c/3' },
  'Failed to send StepRequest to 3, because: EOF',
);

test("matches an orderer's name with its consenter ID from a failed send, unless sends to two consenters fail together", () => {
  const facts = [byName('orderer1', 'x.org'), bySeat];
  expect(namesOf(...facts).ofSeat('c', 3)).toBe('x.org');
  expect(namesOf(byName('orderer1', 'y.org'), ...facts).ofSeat('c', 3)).toBe('consensus node 3');
});

test('treats the log `orderer1` as the log of `orderer1.org`, unless it shows a call to that orderer', () => {
  expect(namesOf(bySeat, byName('orderer2', 'orderer1.org')).of({ name: 'orderer1.org' })).toBe('orderer1');
  expect(namesOf(byName('orderer1', 'orderer1.org')).of({ name: 'orderer1.org' })).toBe('orderer1.org');
});

/** A pod's log, which has the consenter ID but no address. */
function podLog(name: string, node: number): StoredRecord {
  const sender = { kind: 'orderer', name, msp: 'O' } as const;
  const { id, record } = stored(T0, null, { point: 'node.identity', sender, channel: 'c', consensus: { node } });
  return { id, record: { ...record, 'service.node.name': name, 'service.type': 'fabric-orderer' } };
}
const PODS = [1, 2, 3].map((n) => podLog(`ord-node${n}`, n));

function sendTo(seat: number, address: string, reason = 'EOF'): StoredRecord[] {
  const error = `Failed to send StepRequest to ${seat}, because: ${reason}`;
  return [
    failedSend('ord-node1', { ...orderer(address), name: 'orderer' }),
    failedSend('ord-node1', { kind: 'orderer', seat: `c/${seat}` }, error),
  ];
}

test.each([
  ['it fails alone', 'b.org:443', sendTo(3, 'b.org:443'), 'O/ord-node3'],
  [
    'its host has the name of its workload',
    'ord-node3.fabric:7050',
    [...sendTo(2, 'ord-node2.fabric:7050'), ...sendTo(3, 'ord-node3.fabric:7050')],
    'O/ord-node3',
  ],
  [
    'an error has both',
    'b.org:443',
    [...sendTo(2, 'a.org:443'), ...sendTo(3, 'b.org:443', 'connection to 3(b.org:443) is in state CONNECTING')],
    'O/ord-node3',
  ],
  ['not if two only fail together', 'b.org:443', [...sendTo(2, 'a.org:443'), ...sendTo(3, 'b.org:443')], 'b.org'],
])("joins the address of an orderer named `orderer` to its pod's log: %s", (_, address, sends, id) => {
  expect(namesOf(...PODS, ...sends).of(orderer(address))).toBe(id);
});
