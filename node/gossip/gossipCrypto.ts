import type { BlockView } from '#fabric/protos/blockView.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import type { PkiId } from './message/gossipMessage.ts';

/** An identity that the MSP of an organisation known to this peer accepts. */
export interface KnownIdentity {
  readonly pkiId: PkiId;
  readonly mspId: string;
  /** A serialised `msp.SerializedIdentity`. */
  readonly bytes: Uint8Array;
  readonly expiresAt: Date;
}

/** The checks of identities, signatures and blocks that gossip needs (Fabric, the peer's message crypto service). */
export interface GossipCrypto {
  /** This peer. */
  readonly self: KnownIdentity;
  sign(data: Uint8Array): Promise<Uint8Array>;
  /** @throws Error with the reason if neither this peer's organisation nor an organisation of a shared channel accepts the identity */
  identify(identity: Uint8Array): KnownIdentity;
  /** Whether the signature is valid, and the signer belongs to this peer's organisation or may read a common channel. Never rejects. */
  verify(signed: SignedData): Promise<boolean>;
  /** Whether this channel's MSPs accept the identity. The local MSP and other channels may have other revocation lists. */
  isValidIn(channelId: string, identity: Uint8Array): boolean;
  /** Whether the signer may read this channel. Never rejects. */
  mayRead(channelId: string, signed: SignedData): Promise<boolean>;
  /** Resolves with the reason if the block is not complete or not signed by the channel's orderers, else with null. */
  whyNotBlock(channelId: string, block: BlockView): Promise<string | null>;
}
