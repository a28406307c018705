import { catching } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { verifyBlockSignatures, verifyChain } from '#fabric/validation/verifyBlock.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { X509Identity } from '#fabric/msp/x509Identity.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { GossipCrypto, KnownIdentity } from './gossipCrypto.ts';

export const READERS = '/Channel/Application/Readers';

export interface PeerCryptoModules {
  readonly localMsp: X509Msp;
  readonly signer: Signer;
  readonly channels: {
    list(): readonly string[];
    channel(channelId: string): { readonly bundle: ChannelBundle } | null;
  };
}

/** Checks identities and signatures against the MSPs of this peer and of its channels. */
export class PeerCrypto implements GossipCrypto {
  readonly self: KnownIdentity;
  readonly #modules: PeerCryptoModules;

  constructor(modules: PeerCryptoModules) {
    this.#modules = modules;
    const { localMsp, signer } = modules;
    this.self = known(localMsp.deserializeIdentity(signer.identity), signer.identity);
  }

  sign(data: Uint8Array): Promise<Uint8Array> {
    return this.#modules.signer.sign(data);
  }

  identify(bytes: Uint8Array): KnownIdentity {
    const local = this.#localIdentity(bytes);
    if (local !== null) {
      return known(local, bytes);
    }
    let reason: unknown = null;
    for (const bundle of this.#bundles()) {
      try {
        return valid(bundle.mspManager.certifiedIdentity(bytes), bytes);
      } catch (error) {
        reason = error;
      }
    }
    throw reason ?? new Error(`no channel in common with ${IdentityView.fromBytes(bytes).mspId}`);
  }

  async verify(signed: SignedData): Promise<boolean> {
    try {
      const local = this.#localIdentity(signed.identity);
      if (local !== null) {
        return await local.verify(signed.data, signed.signature);
      }
    } catch {
      return false;
    }
    for (const bundle of this.#bundles()) {
      if (await reads(bundle, signed)) {
        return true;
      }
    }
    return false;
  }

  isValidIn(channelId: string, identity: Uint8Array): boolean {
    const msps = this.#modules.channels.channel(channelId)?.bundle.mspManager;
    return (
      msps !== undefined && catching(MspError, () => valid(msps.certifiedIdentity(identity), identity), null) !== null
    );
  }

  async mayRead(channelId: string, signed: SignedData): Promise<boolean> {
    const channel = this.#modules.channels.channel(channelId);
    return channel !== null && reads(channel.bundle, signed);
  }

  async whyNotBlock(channelId: string, block: BlockView): Promise<string | null> {
    const channel = this.#modules.channels.channel(channelId);
    if (channel === null) {
      return `this peer is not in channel ${channelId}`;
    }
    try {
      verifyChain(block, { height: block.number, hash: null }, channelId);
      await verifyBlockSignatures(block, channel.bundle);
      return null;
    } catch (error) {
      if (error instanceof CommitError) {
        return error.message;
      }
      throw error;
    }
  }

  /**
   * Null if the channels' MSPs must decide: the identity is another organisation's, or the local MSP lacks its CA, as during a rotation.
   * @throws MspError if the local MSP refuses the identity for another reason, such as its revocation
   */
  #localIdentity(bytes: Uint8Array): X509Identity | null {
    const { localMsp } = this.#modules;
    if (IdentityView.fromBytes(bytes).mspId !== localMsp.mspId) {
      return null;
    }
    try {
      const identity = localMsp.deserializeIdentity(bytes);
      identity.validate();
      return identity;
    } catch (error) {
      if (error instanceof MspError && error.code === 'untrusted' && this.#modules.channels.list().length > 0) {
        return null;
      }
      throw error;
    }
  }

  #bundles(): readonly ChannelBundle[] {
    const { channels } = this.#modules;
    return channels.list().flatMap((channelId) => channels.channel(channelId)?.bundle ?? []);
  }
}

function known({ pkiId, mspId, expiresAt }: X509Identity, bytes: Uint8Array): KnownIdentity {
  return { pkiId, mspId, expiresAt, bytes };
}

/** @throws MspError */
function valid(identity: X509Identity, bytes: Uint8Array): KnownIdentity {
  identity.validate();
  return known(identity, bytes);
}

async function reads(bundle: ChannelBundle, signed: SignedData): Promise<boolean> {
  return (await bundle.policies.policyOrReject(READERS).evaluate([signed])).satisfied;
}
