import { decodedOrNull } from '#fabric/protos/protoError.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';

/** The other side of a call, as far as the node can identify it. */
export interface Party {
  readonly identity?: IdentityView;
  readonly kind?: 'client' | 'peer' | 'orderer' | 'chaincode';
  /** `host:port`. */
  readonly address?: string;
  /** For a chaincode, and for a caller without a certificate. */
  readonly name?: string;
  /** For a consenter: channel and consenter ID, as in `mychannel/3`. */
  readonly seat?: string;
}

/** The sender of blocks that a peer took from its bucket. Records do not name it as a participant. */
export const OBJECT_STORAGE: Party = {};

/** The claimed creator of a request, and the address that it came from. These can differ, because a gateway forwards requests of others. */
export function callerOf(creator: Uint8Array, address: string): Party {
  return decodedOrNull(() => creatorParty(IdentityView.fromBytes(creator), address)) ?? { kind: 'client', address };
}

export function creatorParty(identity: IdentityView, address: string): Party {
  const { role } = identity;
  return { identity, kind: role === 'peer' || role === 'orderer' ? role : 'client', address };
}
