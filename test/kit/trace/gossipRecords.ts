import type { StoredRecord } from '#trace/record/record.ts';
import type { GossipMethod } from '#trace/record/record.ts';
import {
  BLOCK,
  CHANNEL,
  CLIENT,
  type ExampleNode,
  exampleNode,
  type Fields,
  hex,
  O1,
  O2,
  ORDERERS,
  P01,
  P02,
  P11,
  P12,
  stored,
  T0,
  TX_ID,
} from './exampleNetwork.ts';

export const P21 = exampleNode('peer', 'Org1MSP', 'peer2.org1.example.com', 7071);
export const P31 = exampleNode('peer', 'Org1MSP', 'peer3.org1.example.com', 7081);
export const P41 = exampleNode('peer', 'Org1MSP', 'peer4.org1.example.com', 7091);
export const P22 = exampleNode('peer', 'Org2MSP', 'peer2.org2.example.com', 9071);
const GOSSIPING = [P01, P11, P21, P31, P41, P02, P12, P22];

const MS = 1000;
const number = { number: BLOCK, hash: hex(`block ${BLOCK}`) };
const txs = [{ id: TX_ID, type: 'ENDORSER_TRANSACTION', code: 'VALID' }];
const about = { channel: CHANNEL, block: number } as const;

/** A record that one of FTL's nodes writes, `ms` after the start of the transaction. */
const at = (ms: number, writer: ExampleNode, fields: Fields) => stored(T0 + ms * MS, writer, fields);

export const delivered = (ms: number, orderer: ExampleNode, peer: ExampleNode) =>
  at(ms, peer, { point: 'deliver.block', ...about, sender: orderer.full, receiver: peer.full });
export const forwarded = (ms: number, peer: ExampleNode, ...receivers: readonly ExampleNode[]) =>
  receivers.map((receiver) =>
    at(ms, peer, { point: 'gossip.send', ...about, sender: peer.full, receiver: receiver.full }),
  );
export const received = (ms: number, from: ExampleNode, peer: ExampleNode, method: GossipMethod = 'push') =>
  at(ms, peer, { point: 'gossip.receive', ...about, method, sender: from.full, receiver: peer.full });
export const committed = (ms: number, peer: ExampleNode) =>
  at(ms, peer, { point: 'gossip.commit', ...about, txs, duration_us: 4000, receiver: peer.full });
export const led = (ms: number, peer: ExampleNode, stage: 'elected' | 'resigned') =>
  at(ms, peer, { point: 'leader.gossip', channel: CHANNEL, stage, sender: peer.full });
export const memberChanged = (ms: number, peer: ExampleNode, member: ExampleNode, stage: 'online' | 'offline') =>
  at(ms, peer, { point: 'member.change', channel: CHANNEL, stage, sender: peer.full, receiver: member.full });

/** Endorsement and ordering, as FTL's nodes record them. */
export function orderedRecords(): StoredRecord[] {
  const tx = { channel: CHANNEL, tx_id: TX_ID, chaincode: 'basic', function: 'CreateAsset' } as const;
  return [
    ...[P01, P02].flatMap((peer) => {
      const call = { ...tx, sender: CLIENT, receiver: peer.full };
      return [
        at(1, peer, { point: 'endorse.request', ...call }),
        at(9, peer, { point: 'endorse.response', ...call, status: 200 }),
      ];
    }),
    at(15, O1, { point: 'broadcast.request', ...tx, sender: CLIENT, receiver: O1.full }),
    at(16, O1, { point: 'broadcast.response', ...tx, status: 200, sender: CLIENT, receiver: O1.full }),
    at(500, O2, { point: 'order.block', ...about, txs, stage: 'created', sender: O2.full }),
  ];
}

/** Starts of all nodes and the first leaders. */
export function gossipFacts(): StoredRecord[] {
  return [
    ...[...GOSSIPING, ...ORDERERS].map((one) =>
      at(-60_000, one, { point: 'node.start', sender: { ...one.full, address: one.address } }),
    ),
    led(-50_000, P11, 'elected'),
    led(-50_000, P02, 'elected'),
  ];
}

/**
 * One block's path through two organisations with gossip. In Org1, peer3 gets it from peer2 and peer4 pulls it. In Org2, the leader
 * changes before the block arrives, and peer2, which was offline, gets it by state transfer.
 */
export function gossipRecords(): StoredRecord[] {
  return [
    ...orderedRecords(),
    delivered(505, O2, P11),
    ...forwarded(506, P11, P01, P21),
    received(508, P11, P01),
    received(509, P11, P21),
    ...forwarded(510, P21, P31, P01),
    received(513, P21, P31),
    received(2600, P01, P41, 'pull'),
    at(2700, P01, {
      point: 'gossip.duplicates',
      channel: CHANNEL,
      block: { number: BLOCK },
      duplicates: 1,
      receiver: P01.full,
    }),
    led(300, P02, 'resigned'),
    led(400, P12, 'elected'),
    delivered(520, O1, P12),
    ...forwarded(521, P12, P02),
    received(524, P12, P02),
    memberChanged(-5000, P12, P22, 'offline'),
    memberChanged(7000, P12, P22, 'online'),
    received(8000, P02, P22, 'state_transfer'),
    ...[P11, P01, P21, P31].map((peer, n) => committed(515 + n * 3, peer)),
    committed(2610, P41),
    committed(530, P12),
    committed(533, P02),
    committed(8010, P22),
  ];
}
