import type { GossipContent, GossipMessage, PkiId } from './message/gossipMessage.ts';

/** A peer that has proved its identity on this connection. */
export interface ConnectedPeer {
  readonly pkiId: PkiId;
  readonly mspId: string;
  /** A serialised `msp.SerializedIdentity`. */
  readonly identity: Uint8Array;
  /** `host:port` of the other end. */
  readonly address: string;
  /** The data that the peer signed in the handshake. It is checked against a channel's policies. */
  readonly proof: { readonly data: Uint8Array; readonly signature: Uint8Array };
}

export interface ReceivedGossip<Content extends GossipContent = GossipContent> {
  readonly message: GossipMessage<Content>;
  readonly sender: ConnectedPeer;
  /** Sends a message back on the same connection. */
  respond(message: GossipMessage): void;
  /** @param error null if the message was accepted */
  acknowledge(error: string | null): void;
}

/** Where to send a message. */
export interface Recipient {
  readonly pkiId: PkiId;
  /** `host:port`, for a new connection. */
  readonly endpoint: string;
}

export interface AcknowledgedSend {
  /** How long to wait for acknowledgements. */
  readonly timeoutMs: number;
  /** Resolves as soon as this many recipients have accepted the message, or when all have answered or the time is over. */
  readonly required: number;
}

/** Result for one recipient; null: accepted. */
export interface SendResult {
  readonly recipient: Recipient;
  readonly error: string | null;
}

/** Sends messages to individual peers, for data that gossip does not disseminate by itself. */
export interface GossipMessenger {
  /** Never waits and never throws. The message is dropped if the peer cannot be reached, or if it does not keep up. */
  send(message: GossipMessage, recipients: readonly Recipient[]): void;
  /** Sends with a nonce of its own. Waits while a connection's buffer is full. Never rejects. */
  sendAcknowledged(
    message: GossipMessage,
    recipients: readonly Recipient[],
    options: AcknowledgedSend,
  ): Promise<readonly SendResult[]>;
  /**
   * Calls the listener with messages about private data (`privateData`, `privateDataRequest`, `privateDataResponse`) of a channel, from
   * peers that may read it. @returns a function that removes the listener
   */
  onPrivateData(channelId: string, listener: (received: ReceivedGossip) => void): () => void;
}
