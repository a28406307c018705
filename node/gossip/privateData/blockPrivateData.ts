import { getOrMake } from '#base/getOrMake.ts';
import type { CollectionData, TxPrivateData } from '#fabric/privateData/privateData.ts';
import type { PrivateDataStore } from '#node/ledger/privateData/privateDataStore.ts';
import { decodeTxPrivateData, encodeTxPrivateData } from '#fabric/privateData/txPrivateRwset.ts';
import { FieldSet } from '#fabric/protos/fieldSet.ts';
import { WIRE } from '#fabric/protos/rawFields.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import type { ConnectedPeer } from '../messenger.ts';
import { type AccessChannel, CollectionAccess, satisfies } from './collectionAccess.ts';

export interface BlockPrivateDataChannel extends AccessChannel {
  readonly ledger: AccessChannel['ledger'] & { readonly privateData: Pick<PrivateDataStore, 'ofBlock'> };
}

/**
 * The private data of a committed block that the asking peer may have, for `BlockPayload.privateData` of a state response.
 * @returns serialised `gossip.PvtDataPayload`s
 * @throws PrivateDataError `not_committed`
 */
export async function privateDataForPeer(
  block: number,
  asking: Pick<ConnectedPeer, 'identity' | 'proof'>,
  channel: BlockPrivateDataChannel,
): Promise<readonly Uint8Array[]> {
  const stored = await channel.ledger.privateData.ofBlock(block);
  if (stored.length === 0) {
    return [];
  }
  const access = new CollectionAccess(channel);
  const identity = await access.provenIdentity(asking);
  const payloads: Uint8Array[] = [];
  for (const { tx, collections } of stored) {
    const permitted: CollectionData[] = [];
    for (const one of collections) {
      if (satisfies(identity, await access.policy(one.namespace, one.collection))) {
        permitted.push(one);
      }
    }
    if (permitted.length > 0) {
      const payload = encodeTxPrivateData({ tx, collections: permitted });
      payloads.push(new WireWriter(payload.length + 16).number(1, tx).bytes(2, payload).finish());
    }
  }
  return payloads;
}

/**
 * The private data that another peer sent with a block, for `ReceivedBlock.privateData`. The commit checks it against the hashes in the
 * block.
 * @param payloads serialised `gossip.PvtDataPayload`s
 * @throws ProtoError, PrivateDataError
 */
export function readPrivateData(payloads: readonly Uint8Array[]): readonly TxPrivateData[] {
  const byTx = new Map<number, CollectionData[]>();
  for (const bytes of payloads) {
    const fields = new FieldSet(bytes, 'gossip.PvtDataPayload', { 1: WIRE.varint, 2: WIRE.bytes });
    const tx = fields.number(1);
    const known = getOrMake(byTx, tx, () => []);
    for (const one of decodeTxPrivateData(tx, fields.bytes(2)).collections) {
      known.push(one);
    }
  }
  return [...byTx].map(([tx, collections]) => ({ tx, collections }));
}
