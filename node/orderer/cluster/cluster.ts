import type { Signer } from '#fabric/crypto/sign.ts';
import type { ConnectOptions } from '#fabric/grpc/client.ts';
import type { GrpcService } from '#fabric/grpc/service.ts';
import type { BftChannelCluster, BftClusterHandler } from './bftCluster.ts';
import type { MessageParts } from './stepRequest.ts';
import type { ClusterMember } from '#fabric/ordering/membership.ts';

export type { ClusterMember };

/** Consensus messages, submitted envelopes and payloads (ordering by ID) use separate streams, so that no kind delays another. */
export type StreamKind = 'consensus' | 'submit' | 'payload';

/**
 * Receives a channel's messages from its members. The bytes are views of the network's buffers, which nobody changes. An error ends the
 * sender's stream with the error's message, and the messages behind it on that stream are lost.
 */
export interface ClusterHandler {
  /** @param metadata empty if the sender gave none */
  onConsensus(from: number, payload: Uint8Array, metadata: Uint8Array): void;
  /**
   * The sender's next envelope waits for a returned promise, which is how a leader pushes back. Return nothing while there is room.
   * @param envelope a serialised `common.Envelope`, not checked yet
   * @param isLastCopy whether the sender has forgotten the envelope, as Go's orderers do. Ours keep it until it is in a block
   */
  onSubmit(
    from: number,
    envelope: Uint8Array,
    lastValidationSeq: number,
    isLastCopy: boolean,
  ): Promise<void> | undefined;
  /** Receives a message that another consenter sent with `sendPayloads`. */
  onPayloads(from: number, message: Uint8Array): void;
  /**
   * A stream to a member could not be opened, or has ended. Any message that was sent on it may be lost. The next message opens a new
   * stream. Never called from within `sendConsensus` or `submit`, or after `close`.
   */
  onStreamFailure(to: number, kind: StreamKind, error: Error): void;
}

/** One channel's communication with its other consenters. */
export interface ChannelCluster {
  /**
   * Replaces the members. Streams to unchanged members stay open, and the other members still get their queued messages.
   * @param members without this orderer
   * @param tlsRoots PEM roots of their server certificates: `ordererTlsRoots(bundle)`
   */
  configure(members: readonly ClusterMember[], tlsRoots: string): void;
  /**
   * Queues a message, also while the connection is being established. The bytes must not change afterwards.
   * @returns false if it was dropped: the buffer is full, the message is too large, or the member is unknown
   */
  sendConsensus(to: number, payload: Uint8Array, metadata: Uint8Array): boolean;
  /**
   * Sends an envelope. Calls keep their order without waiting for each other, and those of one turn of the event loop share a write.
   * Resolves when the connection has taken the envelope; the protocol has no acknowledgement.
   * @param envelope a serialised `common.Envelope`
   * @param gatherMs the least time between two writes. An envelope after a longer pause leaves at once. Default 0
   * @throws OrdererError `unavailable` if the envelope has certainly not left: the stream failed before its write began, or took nothing
   * for `General.Cluster.RPCTimeout`
   */
  submit(to: number, envelope: Uint8Array, lastValidationSeq: number, gatherMs?: number): Promise<void>;
  /** Sends a message of ordering by ID, which only FTL's orderers read. It resolves and throws as `submit` does. */
  sendPayloads(to: number, message: MessageParts): Promise<void>;
  /** Resets the streams of submitted envelopes, so that the members discard unread envelopes. No failure is reported. */
  cancelSubmits(): void;
  /** Sends the queued messages if the connections accept them, and ends the streams. Calling it again is not an error. */
  close(): void;
}

/** `General.Cluster.Replication*`: how blocks are pulled from other orderers. */
export interface ReplicationOptions {
  readonly dialTimeoutMs: number;
  /** How long to wait for a block before trying another orderer. */
  readonly pullTimeoutMs: number;
  /** Pause between attempts. */
  readonly retryTimeoutMs: number;
}

/** Reaches the other orderers, for Deliver. */
export interface OrdererDialer {
  /**
   * Options for `connect` or `connectForStreams`, with the cluster's client certificate. Without TLS settings, they are without TLS.
   * @param tlsRoots PEM from the channel's configuration; `General.Cluster.RootCAs` are added
   */
  connectOptions(endpoint: { readonly address: string; readonly tlsRoots: string }): ConnectOptions;
  readonly replication: ReplicationOptions;
}

/** An orderer's communication with other consenters (`orderer.Cluster`, `orderer.ClusterNodeService`), for all its channels. */
export interface Cluster {
  readonly services: readonly GrpcService[];
  /**
   * Names a missing setting that this orderer needs to work with other consenters, with the remedy; null if none is missing. `open` works
   * regardless, for a channel with one consenter.
   */
  readonly missingSetting: string | null;
  /** PEM of the certificate that this orderer shows to other consenters as their client; null if it has none. */
  readonly clientCertificate: Uint8Array | null;
  readonly dialer: OrdererDialer;
  /** Starts a channel without members. It replaces an earlier channel of the same name. */
  open(channelId: string, handler: ClusterHandler): ChannelCluster;
  /** Like `open`, for a BFT channel. @param signer has this orderer's enrolment key, which authenticates its streams */
  openBft(channelId: string, signer: Pick<Signer, 'sign'>, handler: BftClusterHandler): BftChannelCluster;
}
