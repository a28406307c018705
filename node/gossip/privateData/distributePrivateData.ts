import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import type { EndorsedCollection, EndorsedPrivateData, PrivateDataDistributor } from '#node/endorser/privateData.ts';
import { EndorserError, prefixed } from '#node/endorser/endorserError.ts';
import type { KnownPeers } from '../gossipPeer.ts';
import type { GossipMessenger, Recipient } from '../messenger.ts';
import { type GossipMessage, TAG } from '../message/gossipMessage.ts';
import { SYSTEM_RANDOM } from '../random.ts';
import { type AccessChannel, CollectionAccess } from './collectionAccess.ts';
import { eligiblePeers, type IdentifiedPeer, otherPeers } from './eligiblePeers.ts';
import type { PrivateDataMetrics } from './privateDataMetrics.ts';

export interface GossipDistributorModules {
  readonly known: KnownPeers;
  readonly messenger: Pick<GossipMessenger, 'sendAcknowledged'>;
  readonly metrics: PrivateDataMetrics;
}

/** The peers that receive the data of one collection. */
interface Dissemination {
  readonly collection: EndorsedCollection;
  readonly required: number;
  readonly recipients: readonly Recipient[];
}

/** Sends private data to other members of its collections before a transaction is endorsed (Fabric, gossip/privdata `distributorImpl`). */
export class GossipDistributor implements PrivateDataDistributor {
  readonly #ackTimeoutMs: number;
  readonly #modules: GossipDistributorModules;

  /** @param options `peer.gossip.pvtData.pushAckTimeout` */
  constructor(options: { readonly pushAckTimeoutMs: number }, modules: GossipDistributorModules) {
    this.#ackTimeoutMs = options.pushAckTimeoutMs;
    this.#modules = modules;
  }

  /** @throws EndorserError `private_data`, with Fabric's message */
  async distribute(data: EndorsedPrivateData, channel: AccessChannel): Promise<void> {
    try {
      const access = new CollectionAccess(channel);
      const peers = otherPeers(this.#modules.known, data.channelId, access);
      // All collections are planned before anything is sent, because a transaction that lacks peers for one collection is not endorsed.
      const plans = data.collections.map((collection) => planFor(collection, peers, access));
      const failures = await Promise.all(plans.map((plan) => this.#send(plan, data)));
      const failed = failures.reduce((sum, one) => sum + one, 0);
      if (failed > 0) {
        const total = plans.reduce((sum, { recipients }) => sum + recipients.length, 0);
        throw new EndorserError(
          'private_data',
          `Failed disseminating ${failed} out of ${total} private dissemination plans`,
        );
      }
    } catch (error) {
      const prefix = `failed to distribute private collection, txID ${data.txId}, channel ${data.channelId}`;
      throw prefixed(prefix, error, 'private_data');
    }
  }

  /** @returns how many acknowledgements are missing */
  async #send({ collection, required, recipients }: Dissemination, data: EndorsedPrivateData): Promise<number> {
    if (recipients.length === 0) {
      return 0;
    }
    const { messenger, metrics } = this.#modules;
    const end = metrics.start('send', data.channelId);
    const options = { timeoutMs: this.#ackTimeoutMs, required };
    const results = await messenger.sendAcknowledged(messageFor(collection, data), recipients, options);
    end();
    return Math.max(0, required - results.filter(({ error }) => error === null).length);
  }
}

/** Selects one peer of each organisation first, then others, up to `maximum_peer_count`. */
function planFor(
  collection: EndorsedCollection,
  peers: readonly IdentifiedPeer[],
  access: CollectionAccess,
): Dissemination {
  const { namespace, config } = collection;
  const { requiredPeerCount: required, maximumPeerCount } = config;
  const eligible = eligiblePeers(peers, access.policyOf(config)).filter(({ peer }) => config.isMemberOrg(peer.mspId));
  if (eligible.length < required) {
    throw new EndorserError(
      'private_data',
      `could not build private data dissemination plan for chaincode ${namespace} and collection ${config.name}: ` +
        `required to disseminate to at least ${required} peers, but know of only ${eligible.length} eligible peers`,
    );
  }
  const firsts = new Set([...Map.groupBy(eligible, ({ peer }) => peer.mspId).values()].map(([first]) => first));
  const ordered = [...eligible.filter((one) => firsts.has(one)), ...eligible.filter((one) => !firsts.has(one))];
  return { collection, required, recipients: ordered.slice(0, maximumPeerCount).map(({ recipient }) => recipient) };
}

function messageFor({ namespace, config, rwset }: EndorsedCollection, data: EndorsedPrivateData): GossipMessage {
  const { channelId, txId, endorsedAt } = data;
  const payload = {
    collection: config.name,
    namespace,
    txId,
    rwset,
    endorsedAt,
    collectionConfigs: CollectionConfigPackage.of([config]).serialize(),
  };
  const nonce = SYSTEM_RANDOM.nonce();
  return { nonce, channel: channelId, tag: TAG.CHAN_ONLY, content: { kind: 'privateData', payload } };
}
