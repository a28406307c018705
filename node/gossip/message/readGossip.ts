import { decodedOrNull } from '#fabric/protos/protoError.ts';
import { decodeGossip } from './decodeGossip.ts';
import { decodeEnvelope, type GossipEnvelope } from './gossipEnvelope.ts';
import type { GossipMessage } from './gossipMessage.ts';

export interface ReadGossip {
  readonly message: GossipMessage;
  readonly envelope: GossipEnvelope;
  /** The serialised envelope. */
  readonly bytes: Uint8Array;
}

/**
 * Reads a serialised envelope; null if it is malformed. A peer that forwards another peer's message may not know that it is malformed,
 * because Go accepts some messages that FTL refuses, such as those with heights above 2^53.
 */
export function readGossip(bytes: Uint8Array): ReadGossip | null {
  return decodedOrNull(() => {
    const envelope = decodeEnvelope(bytes);
    return { message: decodeGossip(envelope.payload), envelope, bytes };
  });
}
