import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { tlsRootsOf } from '#node/deliver/ordererEndpoints.ts';

/** A consenter of a BFT channel, as the channel's configuration lists it. */
export interface BftMember {
  readonly id: number;
  /** `host:port`. */
  readonly endpoint: string;
  /** PEM of its enrolment certificate. A stream that was opened with a signature by this key belongs to this member. */
  readonly identity: Uint8Array;
  /** PEM roots of its server certificate. As in Fabric, the certificate itself is not compared with the configuration. */
  readonly tlsRoots: string;
}

/**
 * Receives a BFT channel's messages. The sender is authenticated, the content is not checked. The bytes are views of the network's buffers,
 * which must not be changed. An error ends the sender's stream with the error's message, and the messages behind it on that stream are lost.
 * While a returned promise is pending, the sender's next message of that kind waits. Return nothing while there is room.
 */
export interface BftClusterHandler {
  /** @param payload a serialised `smartbftprotos.Message` */
  onConsensus(from: number, payload: Uint8Array): Promise<void> | undefined;
  /** @param envelope a serialised `common.Envelope` that the member forwards */
  onSubmit(from: number, envelope: Uint8Array): Promise<void> | undefined;
}

/** One BFT channel's communication with its other consenters (`orderer.ClusterNodeService`). Any message may be lost. */
export interface BftChannelCluster {
  /**
   * Replaces the members. Streams of unchanged members stay open, and the other members still get their queued messages.
   * @param self this orderer's ID
   * @param members `bftMembers(bundle)`, with or without this orderer
   * @throws CryptoError for a certificate that cannot be read; nothing has changed then
   */
  configure(self: number, members: readonly BftMember[]): void;
  /**
   * Queues a message, also while the connection is being established. The bytes are not copied, and must not change afterwards.
   * @returns false if it was dropped: the buffer is full, the message is too large, or the member is unknown
   */
  sendConsensus(to: number, payload: Uint8Array): boolean;
  /**
   * Forwards an envelope. Resolves when the connection has taken it; the protocol has no acknowledgement.
   * @throws OrdererError `unavailable` if the envelope has certainly not left
   */
  submit(to: number, envelope: Uint8Array): Promise<void>;
  /** Sends the queued messages if the connections accept them, and ends the streams. Calling it again is not an error. */
  close(): void;
}

/** All consenters of a BFT channel. */
export function bftMembers(bundle: ChannelBundle): BftMember[] {
  return (bundle.orderer?.consenters ?? []).map(({ id, host, port, mspId, identity }) => ({
    id,
    endpoint: `${host}:${port}`,
    identity,
    tlsRoots: tlsRootsOf(bundle, mspId),
  }));
}
