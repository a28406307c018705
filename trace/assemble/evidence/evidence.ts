import { sortInPlace } from '#base/sortInPlace.ts';
import type { Identity, PartialIdentity } from '../../record/identity.ts';
import type { Network } from '../../topology/network.ts';
import type { Point } from '../../record/points.ts';
import type { FtlFields, StoredRecord } from '../../record/record.ts';
import type { AssembleContext } from '../context.ts';
import { parseMicros } from '../clocks/time.ts';
import type { ReportedCall } from '../../record/clientCall.ts';
import { reportedCalls } from '../../spans/reportedCalls.ts';

/** A record with its time as a number and its participants resolved. */
export interface Item {
  readonly id: string;
  readonly point: Point;
  readonly ftl: FtlFields;
  /** Microseconds before clock correction. Not the time of an event if the record comes from a block. */
  readonly at: number;
  /** The node whose clock set the time; null for blocks and for logs of unknown nodes. */
  readonly clock: Identity | null;
  readonly sender: Identity | null;
  readonly receiver: Identity | null;
}

/** The channel and the network in which records are read. */
export interface Scope {
  readonly channel: string;
  readonly network: Network;
}

/** The IDs in the blocks' lists of transactions. */
export interface ListedIds {
  has(txId: string): boolean;
  /** Whether an ID other than `txId` begins with the prefix. */
  hasOther(prefix: string, txId: string): boolean;
}

/** The records of one transaction, in an order that depends only on their content. */
export interface Evidence extends Scope {
  readonly txId: string;
  /** Records with the transaction's ID, or with an unambiguous shortened ID. */
  readonly tx: readonly Item[];
  /** The calls that applications reported. They are not in `tx`, so that no conclusion rests on them. */
  readonly reported: readonly ReportedCall[];
  /** No node or block shows the transaction. */
  readonly isOnlyReported: boolean;
  /** Records with an ambiguous shortened ID. */
  readonly ambiguous: readonly string[];
  readonly isAmbiguous: boolean;
  /** The shortened ID, if no record contains the full one. */
  readonly prefix: string | null;
}

const BLOCK_POINTS: ReadonlySet<Point> = new Set<Point>([
  'deliver.block',
  'gossip.send',
  'gossip.commit',
  'order.block',
  'deliver.send',
  'gossip.receive',
  'gossip.duplicates',
  'gossip.transfer',
  'validate.block',
  'block.header',
  'block.fault',
  'config.update',
]);

/** Points at which the writer is the sender; at all others it is the receiver. */
const WRITTEN_BY_SENDER: ReadonlySet<Point> = new Set<Point>([
  'gossip.send',
  'endorse.caller',
  'endorse.result',
  'gateway.evaluate',
  'gateway.submit',
  'chaincode.invoke',
  'order.forward',
  'order.block',
  'deliver.send',
  'config.update',
  'endorse.mismatch',
]);

export const isAboutBlock = ({ record: { ftl } }: StoredRecord): boolean =>
  ftl.tx_id === undefined && ftl.tx_id_prefix === undefined && ftl.block !== undefined && BLOCK_POINTS.has(ftl.point);

/** Sorted by time, without duplicates and without the records of other channels. */
export function readItems(records: readonly StoredRecord[], { channel, network }: Scope): Item[] {
  const items: Item[] = [];
  for (const stored of records) {
    const { record } = stored;
    if (record.ftl.channel === undefined || record.ftl.channel === channel) {
      items.push(readItem(stored, parseMicros(record['@timestamp']), network));
    }
  }
  sortInPlace(items, byTime);
  return items.every(isFirstCopy) ? items : items.filter(isFirstCopy);
}

const byTime = (a: Item, b: Item): number => a.at - b.at || (a.id < b.id ? -1 : 1);
const isFirstCopy = ({ id }: Item, at: number, items: readonly Item[]): boolean => at === 0 || id !== items[at - 1]!.id;

export function collectEvidence(
  records: readonly StoredRecord[],
  { channel, txId, ambiguousPrefix }: AssembleContext,
  network: Network,
  listed: ListedIds,
): Evidence {
  const isOwn = ({ record: { ftl } }: StoredRecord) =>
    ftl.tx_id === undefined ? ftl.tx_id_prefix !== undefined && txId.startsWith(ftl.tx_id_prefix) : ftl.tx_id === txId;
  const own = records.filter(isOwn);
  const items = readItems(own, { channel, network }).filter(({ point }) => point !== 'client.call');
  const reported = reportedCalls(own, txId);
  const isOnlyReported = reported.length > 0 && items.length === 0 && !listed.has(txId);
  let hasFullId = false;
  let prefix = isOnlyReported ? (own[0]!.record.ftl.tx_id_prefix ?? null) : null;
  for (const { ftl } of items) {
    if (ftl.tx_id !== undefined) {
      hasFullId = true;
    } else if (prefix === null || ftl.tx_id_prefix!.length < prefix.length) {
      prefix = ftl.tx_id_prefix!;
    }
  }
  const isAmbiguous =
    ambiguousPrefix === true ||
    (prefix !== null && (listed.hasOther(prefix, txId) || sharesPrefix(records, channel, txId, prefix)));
  return {
    channel,
    txId,
    network,
    tx: isAmbiguous ? items.filter(({ ftl }) => ftl.tx_id !== undefined) : items,
    ambiguous: isAmbiguous ? items.filter(({ ftl }) => ftl.tx_id === undefined).map(({ id }) => id) : [],
    isAmbiguous,
    reported,
    isOnlyReported,
    prefix: hasFullId || listed.has(txId) ? null : prefix,
  };
}

/** Whether another transaction among the records begins with the same shortened ID. */
function sharesPrefix(records: readonly StoredRecord[], channel: string, txId: string, prefix: string): boolean {
  for (const { record } of records) {
    const { ftl } = record;
    if (ftl.channel !== undefined && ftl.channel !== channel) {
      continue;
    }
    if (ftl.tx_id !== undefined && ftl.tx_id !== txId && ftl.tx_id.startsWith(prefix)) {
      return true;
    }
    if (ftl.txs !== undefined) {
      for (const { id } of ftl.txs) {
        if (id !== txId && id.startsWith(prefix)) {
          return true;
        }
      }
    }
  }
  return false;
}

export function readItem({ id, record }: StoredRecord, at: number, network: Network): Item {
  const { ftl } = record;
  const { point } = ftl;
  const sender = ftl.sender === undefined ? null : resolveAs(network, ftl.sender, SENDER_KIND[point]);
  const called = ftl.receiver === undefined ? null : resolveAs(network, ftl.receiver, RECEIVER_KIND[point]);
  // A log that begins after the peer's start does not show its MSP. Take the MSP from the gateway's call to its own peer.
  const receiver = sender?.msp === null && called?.id === `${called?.msp}/${sender.id}` ? sender : called;
  let clock: Identity | null = null;
  if (ftl.source !== 'block') {
    const writer = WRITTEN_BY_SENDER.has(point) ? sender : receiver;
    const name = record['service.node.name'];
    if (writer !== null) {
      clock = writer;
    } else if (name !== undefined) {
      clock = network.resolve({ name, kind: record['service.type'] === 'fabric-orderer' ? 'orderer' : 'peer' });
    }
  }
  return { id, point, ftl, at, clock, sender, receiver };
}

const SENDER_KIND: Partial<Record<Point, 'peer' | 'orderer' | 'client'>> = {
  'deliver.block': 'orderer',
  'deliver.send': 'orderer',
  'order.forward': 'orderer',
  'order.block': 'orderer',
  'gossip.send': 'peer',
  'gossip.receive': 'peer',
  'gossip.transfer': 'peer',
  'endorse.caller': 'peer',
  'endorse.result': 'peer',
  'gateway.evaluate': 'peer',
  'gateway.submit': 'peer',
  'chaincode.invoke': 'peer',
  'endorse.mismatch': 'peer',
  'block.tx': 'client',
};
const RECEIVER_KIND: Partial<Record<Point, 'peer' | 'orderer'>> = {
  'endorse.request': 'peer',
  'endorse.response': 'peer',
  'endorse.caller': 'peer',
  'endorse.result': 'peer',
  'gateway.evaluate': 'peer',
  'gateway.endorse': 'peer',
  'gateway.submit': 'orderer',
  'gateway.commit_status': 'peer',
  'broadcast.request': 'orderer',
  'broadcast.response': 'orderer',
  'deliver.block': 'peer',
  'deliver.send': 'peer',
  'gossip.send': 'peer',
  'gossip.receive': 'peer',
  'gossip.duplicates': 'peer',
  'gossip.transfer': 'peer',
  'gossip.commit': 'peer',
  'validate.tx': 'peer',
  'private_data.missing': 'peer',
  'tx.seen': 'peer',
};

function resolveAs(
  network: Network,
  partial: PartialIdentity,
  kind: 'peer' | 'orderer' | 'client' | undefined,
): Identity {
  return network.resolve(partial.kind !== undefined || kind === undefined ? partial : { ...partial, kind });
}

/** Whether the record's time is the time of an event. */
export const hasTime = (item: Item) => item.ftl.source !== 'block';
