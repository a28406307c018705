import { hash } from 'node:crypto';
import { type StoredRecord, type TraceRecord, traceIdOf } from '#trace/record/record.ts';

const START_MS = Date.UTC(2026, 0, 1);
const PEERS_EACH = 3;

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);
const member = (msp: string, name: string, kind: 'peer' | 'orderer' | 'client') => ({
  id: `${msp}/${name}`,
  kind,
  msp,
  name,
});
type Member = ReturnType<typeof member>;
const peerOf = (org: number, peer: number) =>
  member(`Org${org + 1}MSP`, `peer${peer}.org${org + 1}.example.com`, 'peer');
const ORDERERS = numbers(3).map((index) => member('OrdererMSP', `orderer${index + 1}.example.com`, 'orderer'));

export const LATE_PEER = peerOf(4, 2).id;
export const consortiumChannel = (organisations: number): string => `of${organisations}`;
export const consortiumTxId = (organisations: number, index: number): string =>
  hash('sha256', `${organisations} ${index}`);

/**
 * Synthetic records of a channel with three peers per organisation and three orderers. Each organisation submits one transaction, which a
 * majority endorses, so that every pair of organisations has calls. All are in one block, which `LATE_PEER` commits 7 s late.
 */
export function consortiumRecords(organisations: number): StoredRecord[] {
  const channel = consortiumChannel(organisations);
  const records: TraceRecord[] = [];
  const write = (ms: number, who: Member, ftl: object, txId?: string) =>
    records.push({
      '@timestamp': `${new Date(START_MS + ms).toISOString().slice(0, -1)}000Z`,
      'service.node.name': who.name,
      ...(txId !== undefined && { 'trace.id': traceIdOf(channel, txId) }),
      ftl: { version: 1, channel, ...ftl } as TraceRecord['ftl'],
    });
  const txs = numbers(organisations).map((org) => ({ id: consortiumTxId(organisations, org), code: 'VALID' }));
  for (const [org, { id }] of txs.entries()) {
    const call = (point: string, sender: Member, receiver: Member, ms: number, tookMs: number) => {
      const about = { tx_id: id, chaincode: 'basic', function: 'TransferAsset', sender, receiver };
      write(ms, receiver, { ...about, point: `${point}.request` }, id);
      write(
        ms + tookMs,
        receiver,
        { ...about, point: `${point}.response`, status: 200, duration_us: tookMs * 1000 },
        id,
      );
    };
    const gateway = peerOf(org, 0);
    call('endorse', member(gateway.msp, `User1@org${org + 1}.example.com`, 'client'), gateway, 0, 8);
    for (const next of numbers(Math.floor(organisations / 2))) {
      call('endorse', gateway, peerOf((org + next + 1) % organisations, 0), 10, 12 + next);
    }
    call('broadcast', gateway, ORDERERS[org % ORDERERS.length]!, 40, 2);
  }
  const block = { number: 1, hash: hash('sha256', channel) };
  write(500, ORDERERS[0]!, { point: 'order.block', stage: 'created', block, sender: ORDERERS[0], txs });
  for (const org of numbers(organisations)) {
    const [leader, orderer] = [peerOf(org, 0), ORDERERS[org % ORDERERS.length]!];
    write(510 + org, leader, { point: 'deliver.block', block, sender: orderer, receiver: leader });
    for (const receiver of numbers(PEERS_EACH).map((peer) => peerOf(org, peer))) {
      const sender = receiver.id === leader.id ? orderer : leader;
      if (sender === leader) {
        write(514 + org, leader, { point: 'gossip.send', block, sender, receiver, method: 'push' });
        write(516 + org, receiver, { point: 'gossip.receive', block, sender, receiver, method: 'push' });
      }
      const at = receiver.id === LATE_PEER ? 7540 : 540 + org;
      write(at, receiver, { point: 'gossip.commit', block, sender, receiver, txs, duration_us: 9000 });
    }
  }
  return records.map(stored);
}

const stored = (record: TraceRecord) => ({ id: hash('sha256', JSON.stringify(record)).slice(0, 16), record });

/** The starts of the consortium's nodes, which put them in the list of nodes. */
export function consortiumStarts(organisations: number): StoredRecord[] {
  const peers = numbers(organisations).flatMap((org) => numbers(PEERS_EACH).map((peer) => peerOf(org, peer)));
  return [...peers, ...ORDERERS].map((sender) =>
    stored({
      '@timestamp': '2025-12-31T23:59:59.000000Z',
      'service.node.name': sender.name,
      ftl: { version: 1, point: 'node.start', sender },
    }),
  );
}
