import { hash } from 'node:crypto';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import type { CollectionHistory } from '#node/ledger/privateData/collectionHistory.ts';
import type { PrivateDataStore } from '#node/ledger/privateData/privateDataStore.ts';
import type { TransientStore } from '#node/ledger/privateData/transientStore.ts';
import { endorsedData } from '#node/peer/gatherPrivateData.ts';
import { type ContentOf, type PrivateDataDigest, type PrivateDataElement, TAG } from '../message/gossipMessage.ts';
import type { ReceivedGossip } from '../messenger.ts';
import { type CollectionAccess, satisfies } from './collectionAccess.ts';
import type { PrivateDataMetrics } from './privateDataMetrics.ts';
import { storedDefinition } from './sentDefinition.ts';
import { SenderLimit } from '../senderLimit.ts';

/** The parts of a channel that other peers' requests are answered from. */
export interface AnsweringChannel {
  readonly channelId: string;
  readonly height: number;
  readonly transientStore: Pick<TransientStore, 'ofTransaction'>;
  readonly ledger: {
    readonly privateData: Pick<PrivateDataStore, 'ofTransaction'>;
    readonly collections: Pick<CollectionHistory, 'collectionBefore'>;
  };
}

/** Maximum number of concurrent requests per peer. Further requests are dropped, and the peer asks again. */
const MAX_REQUESTS = 4;
const MAX_DIGESTS = 20_000;
/** Half of what peers accept in a message by default. A larger write set is sent alone. */
const MAX_RESPONSE_BYTES = 50 * 1024 * 1024;

/** Gives other peers the private data that they ask for, as far as they are members of its collections. */
export class PrivateDataResponder {
  readonly #metrics: PrivateDataMetrics;
  readonly #onError: (error: unknown) => void;
  readonly #limit = new SenderLimit(MAX_REQUESTS);

  /** @param modules `onError` is called if the data cannot be read */
  constructor(modules: { readonly metrics: PrivateDataMetrics; readonly onError: (error: unknown) => void }) {
    this.#metrics = modules.metrics;
    this.#onError = modules.onError;
  }

  answer(
    received: ReceivedGossip<ContentOf<'privateDataRequest'>>,
    channel: AnsweringChannel,
    access: CollectionAccess,
  ): void {
    const { message, sender } = received;
    this.#limit.run(sender.pkiId, 1, async () => {
      const end = this.#metrics.start('retrieve', channel.channelId);
      let elements: readonly PrivateDataElement[] = [];
      try {
        const identity = await access.provenIdentity(sender);
        elements = await elementsFor(message.content.digests, identity, { channel, access });
      } catch (error) {
        this.#onError(error);
      }
      end();
      const content = { kind: 'privateDataResponse', elements } as const;
      received.respond({ nonce: message.nonce, channel: channel.channelId, tag: TAG.CHAN_ONLY, content });
    });
  }
}

async function elementsFor(
  digests: readonly PrivateDataDigest[],
  identity: MspIdentity | null,
  from: { readonly channel: AnsweringChannel; readonly access: CollectionAccess },
): Promise<readonly PrivateDataElement[]> {
  const elements: PrivateDataElement[] = [];
  const seen = new Set<string>();
  let bytes = 0;
  for (const digest of digests.slice(0, MAX_DIGESTS)) {
    const name = JSON.stringify(digest);
    if (seen.has(name) || !(await mayHave(identity, digest, from))) {
      continue;
    }
    seen.add(name);
    const rwsets = await writeSets(identity, digest, from);
    const size = rwsets.reduce((sum, { length }) => sum + length, 0);
    if (elements.length > 0 && bytes + size > MAX_RESPONSE_BYTES) {
      break;
    }
    bytes += size;
    if (rwsets.length > 0) {
      elements.push({ digest, rwsets });
    }
  }
  return elements;
}

/**
 * Members under the latest definition may have all data. Former members may have the data committed while they were members. Definitions
 * that came with private data grant nothing, because any peer of the channel could have sent them.
 */
async function mayHave(
  identity: MspIdentity | null,
  { namespace, collection, block }: PrivateDataDigest,
  { channel, access }: { readonly channel: AnsweringChannel; readonly access: CollectionAccess },
): Promise<boolean> {
  if (satisfies(identity, await access.policy(namespace, collection))) {
    return true;
  }
  if (block >= channel.height) {
    return false;
  }
  const before = await channel.ledger.collections.collectionBefore(block, namespace, collection);
  return satisfies(identity, access.policyOf(before));
}

/**
 * Reads write sets from the ledger or, for a block that this peer has not committed yet, returns those that endorsers have sent. The
 * definition that came with such a write set must admit the requester too, because this peer may not yet have committed a member's removal.
 */
async function writeSets(
  identity: MspIdentity | null,
  digest: PrivateDataDigest,
  { channel, access }: { readonly channel: AnsweringChannel; readonly access: CollectionAccess },
): Promise<readonly Uint8Array[]> {
  const { txId, namespace, collection, block, tx } = digest;
  const isWanted = (name: string, one: string): boolean => name === namespace && one === collection;
  if (block < channel.height) {
    const found = await channel.ledger.privateData.ofTransaction(block, tx, isWanted);
    return found?.collections.map(({ rwset }) => rwset) ?? [];
  }
  const found = new Map<string, Uint8Array>();
  if (txId !== '') {
    for await (const { data } of channel.transientStore.ofTransaction(txId)) {
      if (!satisfies(identity, access.policyOf(storedDefinition(data, namespace, collection)))) {
        continue;
      }
      for (const one of endorsedData(data)) {
        if (isWanted(one.namespace, one.collection)) {
          found.set(hash('sha256', one.rwset), one.rwset);
        }
      }
    }
  }
  return smallestWithin(MAX_RESPONSE_BYTES, [...found.values()]);
}

/** A hostile peer may have sent any number of write sets for a transaction. Real write sets are small, so the smallest are kept. */
function smallestWithin(maximum: number, rwsets: readonly Uint8Array[]): readonly Uint8Array[] {
  let rest = maximum;
  return rwsets
    .toSorted((one, other) => one.length - other.length)
    .filter(({ length }, index) => {
      rest -= length;
      return index === 0 || rest >= 0;
    });
}
