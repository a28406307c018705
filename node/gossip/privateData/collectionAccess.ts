import { catching } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChaincodeDefinitions, type DefinitionState } from '#fabric/definitions/chaincodeDefinitions.ts';
import type { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { implicitCollectionConfig } from '#fabric/definitions/collectionMembers.ts';
import { DefinitionError } from '#fabric/definitions/definitionError.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { PolicyError } from '#fabric/policy/policyError.ts';
import { SignaturePolicy } from '#fabric/policy/signaturePolicy.ts';
import { validIdentities } from '#fabric/policy/validIdentities.ts';
import { implicitOwner } from '#base/implicitCollections.ts';
import type { ConnectedPeer } from '../messenger.ts';

/** The parts of a channel that decide who may have private data. */
export interface AccessChannel {
  readonly bundle: ChannelBundle;
  readonly ledger: { readonly state: DefinitionState };
}

/**
 * Who may have a collection's data, by its member policy in the latest definition. Keeps what it has read, so it is only valid until the
 * next block.
 */
export class CollectionAccess {
  readonly #bundle: ChannelBundle;
  readonly #definitions: ChaincodeDefinitions;
  readonly #policies = new Map<string, SignaturePolicy>();

  constructor({ bundle, ledger }: AccessChannel) {
    this.#bundle = bundle;
    this.#definitions = new ChaincodeDefinitions(ledger.state);
  }

  /** Null if the chaincode has no such collection, or if its definition cannot be read. */
  async collection(namespace: string, collection: string): Promise<CollectionConfig | null> {
    const owner = implicitOwner(collection);
    if (owner !== null) {
      return this.#bundle.mspManager.has(owner) ? implicitCollectionConfig(owner) : null;
    }
    try {
      return (await this.#definitions.find(namespace))?.collections.byName.get(collection) ?? null;
    } catch (error) {
      if (error instanceof DefinitionError) {
        return null;
      }
      throw error;
    }
  }

  /** The policy that members of a collection satisfy; null if there is no such collection. */
  async policy(namespace: string, collection: string): Promise<SignaturePolicy | null> {
    const name = JSON.stringify([namespace, collection]);
    const known = this.#policies.get(name);
    if (known !== undefined) {
      return known;
    }
    const policy = this.policyOf(await this.collection(namespace, collection));
    // Cache only existing collections, because peers can ask for any number of names.
    if (policy !== null) {
      this.#policies.set(name, policy);
    }
    return policy;
  }

  /** The policy that members of a collection satisfy; null if it cannot be evaluated. */
  policyOf(config: CollectionConfig | null): SignaturePolicy | null {
    const envelope = config?.memberOrgsPolicy ?? null;
    return (
      envelope && catching(PolicyError, () => SignaturePolicy.fromEnvelope(envelope, this.#bundle.mspManager), null)
    );
  }

  /** Deserialises an identity with the channel's MSPs; null if they reject it. */
  identityOf(identity: Uint8Array): MspIdentity | null {
    return catching(MspError, () => this.#bundle.mspManager.deserializeIdentity(identity), null);
  }

  /** The identity of a connected peer; null if the channel's MSPs reject it, or if its proof is invalid. */
  async provenIdentity({ identity, proof }: Pick<ConnectedPeer, 'identity' | 'proof'>): Promise<MspIdentity | null> {
    const { identities } = await validIdentities([{ identity, ...proof }], this.#bundle.mspManager);
    return identities[0] ?? null;
  }
}

export function satisfies(identity: MspIdentity | null, policy: SignaturePolicy | null): boolean {
  return identity !== null && policy !== null && policy.evaluateIdentities([identity]).satisfied;
}
