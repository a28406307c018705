/** A peer's ID in gossip: SHA-256 of its MSP ID and certificate, in lower-case hex. */
export type PkiId = string;

/** Who may receive a message (`gossip.GossipMessage.Tag`). */
export const TAG = {
  UNDEFINED: 0,
  /** Everybody. */
  EMPTY: 1,
  ORG_ONLY: 2,
  CHAN_ONLY: 3,
  CHAN_AND_ORG: 4,
  CHAN_OR_ORG: 5,
} as const;

/** What peers pull from each other (`gossip.PullMsgType`). */
export const PULL = { UNDEFINED: 0, BLOCK: 1, IDENTITY: 2 } as const;

/** Orders the messages of one peer by the peer's start time, then by sequence number. Both values can exceed 2^53. */
export interface PeerTime {
  /** Start of the peer, in nanoseconds since 1970. */
  readonly incarnation: bigint;
  readonly sequence: bigint;
}

export interface InstalledChaincode {
  readonly name: string;
  readonly version: string;
}

/** The properties that a peer announces in its state info for a channel. */
export interface ChannelProperties {
  readonly ledgerHeight: number;
  readonly leftChannel: boolean;
  readonly chaincodes: readonly InstalledChaincode[];
}

export interface BlockPayload {
  readonly number: number;
  /** A serialised `common.Block`. */
  readonly block: Uint8Array;
  /** Each a serialised `gossip.PvtDataPayload`. */
  readonly privateData: readonly Uint8Array[];
}

/** Identifies one piece of a transaction's private data. */
export interface PrivateDataDigest {
  readonly txId: string;
  readonly namespace: string;
  readonly collection: string;
  readonly block: number;
  /** Index of the transaction in the block. */
  readonly tx: number;
}

export interface PrivateDataElement {
  readonly digest: PrivateDataDigest;
  /** Each a serialised `kvrwset.KVRWSet`. */
  readonly rwsets: readonly Uint8Array[];
}

/** One collection's private data of a transaction that was endorsed. */
export interface PrivatePayload {
  readonly collection: string;
  readonly namespace: string;
  readonly txId: string;
  /** A serialised `kvrwset.KVRWSet`. */
  readonly rwset: Uint8Array;
  /** Height of the endorser's ledger at the simulation. */
  readonly endorsedAt: number;
  /** A serialised `protos.CollectionConfigPackage`. */
  readonly collectionConfigs: Uint8Array;
}

/** The content of a message. Envelopes are serialised `gossip.Envelope`s, since signatures cover their exact bytes. */
export type GossipContent =
  | {
      readonly kind: 'alive';
      readonly pkiId: PkiId;
      /** For other organisations; empty if the peer is not reachable for them. */
      readonly endpoint: string;
      readonly timestamp: PeerTime;
      /** A serialised `msp.SerializedIdentity`, for a while after the peer's start; else empty. */
      readonly identity: Uint8Array;
    }
  | { readonly kind: 'membershipRequest'; readonly self: Uint8Array }
  | {
      readonly kind: 'membershipResponse';
      readonly alive: readonly Uint8Array[];
      readonly dead: readonly Uint8Array[];
    }
  /** Null if the sender left it out. */
  | { readonly kind: 'block'; readonly payload: BlockPayload | null }
  | { readonly kind: 'hello'; readonly nonce: bigint; readonly pull: number }
  | {
      readonly kind: 'digest';
      readonly nonce: bigint;
      readonly pull: number;
      readonly digests: readonly Uint8Array[];
    }
  | {
      readonly kind: 'request';
      readonly nonce: bigint;
      readonly pull: number;
      readonly digests: readonly Uint8Array[];
    }
  | { readonly kind: 'update'; readonly nonce: bigint; readonly pull: number; readonly data: readonly Uint8Array[] }
  | { readonly kind: 'empty' }
  | {
      readonly kind: 'connection';
      readonly pkiId: PkiId;
      readonly identity: Uint8Array;
      readonly tlsCertHash: Uint8Array;
      readonly probe: boolean;
    }
  | {
      readonly kind: 'stateInfo';
      readonly pkiId: PkiId;
      readonly timestamp: PeerTime;
      readonly channelMac: Uint8Array;
      readonly properties: ChannelProperties | null;
    }
  | { readonly kind: 'stateInfoSnapshot'; readonly elements: readonly Uint8Array[] }
  | { readonly kind: 'stateInfoRequest'; readonly channelMac: Uint8Array }
  /** Both numbers are included. */
  | { readonly kind: 'stateRequest'; readonly first: number; readonly last: number }
  | { readonly kind: 'stateResponse'; readonly payloads: readonly BlockPayload[] }
  | {
      readonly kind: 'leadership';
      readonly pkiId: PkiId;
      readonly timestamp: PeerTime;
      readonly isDeclaration: boolean;
    }
  | { readonly kind: 'identity'; readonly pkiId: PkiId; readonly identity: Uint8Array }
  /** Empty if the message was accepted. */
  | { readonly kind: 'acknowledgement'; readonly error: string }
  | { readonly kind: 'privateDataRequest'; readonly digests: readonly PrivateDataDigest[] }
  | { readonly kind: 'privateDataResponse'; readonly elements: readonly PrivateDataElement[] }
  | { readonly kind: 'privateData'; readonly payload: PrivatePayload | null };

export type ContentKind = GossipContent['kind'];
export type ContentOf<Kind extends ContentKind> = Extract<GossipContent, { readonly kind: Kind }>;

/** A `gossip.GossipMessage`. */
export interface GossipMessage<Content extends GossipContent = GossipContent> {
  readonly nonce: bigint;
  /** Empty for messages outside any channel. */
  readonly channel: string;
  readonly tag: number;
  readonly content: Content;
}
