import type { TransientStore } from '#node/ledger/privateData/transientStore.ts';
import { encodeTxPrivateData } from '#fabric/privateData/txPrivateRwset.ts';
import { decodedOrNull } from '#fabric/protos/protoError.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { textOfError } from '#base/errorText.ts';
import type { ContentOf, PrivatePayload } from '../message/gossipMessage.ts';
import type { ReceivedGossip } from '../messenger.ts';
import type { CollectionAccess } from './collectionAccess.ts';
import { SENT_DEFINITIONS, sentDefinition } from './sentDefinition.ts';
import { SenderLimit } from '../senderLimit.ts';

/** The parts of a channel that receive private data of endorsers. */
export interface ReceivingChannel {
  readonly height: number;
  readonly transientStore: Pick<TransientStore, 'persist'>;
  hasTransaction(txId: string): Promise<boolean>;
}

/** Maximum number of bytes per sender that may be waiting to be written to disk. */
const MAX_WAITING_BYTES = 64 * 1024 * 1024;
/** An upper bound for the memory that a small message uses. */
const MESSAGE_BYTES = 4096;
const TX_ID = /^[0-9a-f]{64}$/;

/** Stores private data that endorsers send before their transactions are committed, and acknowledges it. */
export class PrivateDataReceiver {
  readonly #mspId: string;
  readonly #limit = new SenderLimit(MAX_WAITING_BYTES);

  /** @param mspId the peer's own organisation */
  constructor(mspId: string) {
    this.#mspId = mspId;
  }

  receive(
    received: ReceivedGossip<ContentOf<'privateData'>>,
    channel: ReceivingChannel,
    access: CollectionAccess,
  ): void {
    const { sender, message } = received;
    const { payload } = message.content;
    if (payload === null || payload.rwset.length === 0 || !TX_ID.test(payload.txId)) {
      received.acknowledge('malformed private data message');
      return;
    }
    const bytes = payload.rwset.length + payload.collectionConfigs.length + MESSAGE_BYTES;
    const started = this.#limit.run(sender.pkiId, bytes, async () => {
      try {
        received.acknowledge(await this.#store(payload, sender.mspId, { channel, access }));
      } catch (error) {
        received.acknowledge(`failed to store the private data: ${textOfError(error)}`);
      }
    });
    if (!started) {
      received.acknowledge('too much private data in progress');
    }
  }

  /** @returns null if the data was accepted, else the reason */
  async #store(
    payload: PrivatePayload,
    sender: string,
    { channel, access }: { readonly channel: ReceivingChannel; readonly access: CollectionAccess },
  ): Promise<string | null> {
    const { txId, namespace, collection, rwset, collectionConfigs } = payload;
    if (!(await this.#isMember(payload, access))) {
      return `this peer is not a member of collection ${collection} of chaincode ${namespace}`;
    }
    // The data arrived after its transaction was committed. If this peer lacks it, reconciliation fetches it.
    if (await channel.hasTransaction(txId)) {
      return null;
    }
    const data = encodeTxPrivateData({ tx: 0, collections: [{ namespace, collection, rwset }] });
    const entry = new WireWriter(data.length + collectionConfigs.length + 256)
      .bytes(2, data)
      .message(SENT_DEFINITIONS, (pair) => pair.string(1, namespace).element(2, collectionConfigs))
      .finish();
    // Use this peer's height, because a false height from the sender could keep the data from ever being removed.
    await channel.transientStore.persist(txId, channel.height, entry, sender);
    return null;
  }

  /** Checks membership by the latest definition. If the endorser has committed a newer definition, the message contains it. */
  async #isMember({ namespace, collection, collectionConfigs }: PrivatePayload, access: CollectionAccess) {
    const latest = await access.collection(namespace, collection);
    if (latest?.isMemberOrg(this.#mspId) === true) {
      return true;
    }
    return decodedOrNull(() => sentDefinition(collectionConfigs, collection)?.isMemberOrg(this.#mspId)) === true;
  }
}
