import type { Backlog } from '#fabric/grpc/incoming.ts';

/** SHA-256 of the certificates at both ends of a TLS connection. */
export interface LinkCertificates {
  readonly own: Uint8Array;
  /** Null if the other side has presented no certificate. */
  readonly remote: Uint8Array | null;
}

/** A bidirectional stream of envelopes between two peers that have not authenticated each other yet. */
export interface GossipLink {
  /** `host:port` of the other end. */
  readonly address: string;
  /** Null without TLS. */
  readonly certificates: LinkCertificates | null;
  /** Each a serialised `gossip.Envelope`. Ends or throws with the connection. */
  readonly messages: AsyncIterable<Uint8Array>;
  /** Absent if the link does not read ahead. */
  readonly backlog?: Backlog;
  /** Resolves when there is room for more. */
  send(envelope: Uint8Array): Promise<void>;
  close(): void;
}

/** Opens connections to other peers. */
export interface GossipNetwork {
  /** Resolves when the other end has answered a ping. @throws Error with the reason */
  connect(endpoint: string): Promise<GossipLink>;
}
