import { hex } from '#base/bytes.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { ChannelCluster, ClusterHandler, ClusterMember, StreamKind } from './cluster.ts';
import type { EgressStream } from './egressStream.ts';
import type { MemberConnection } from './memberConnection.ts';
import { encodeConsensus, encodePayloads, encodeSubmit, type MessageParts } from './stepRequest.ts';

/** A channel's streams to one server. */
export interface Link {
  readonly connection: MemberConnection;
  /** The payload stream is created by the first call of `payloadStream`. */
  readonly streams: Readonly<Record<'consensus' | 'submit', EgressStream> & { payload?: EgressStream }>;
  payloadStream(): EgressStream;
  /** Ends the streams after their queued messages, and the connection if no other channel uses it. */
  close(): void;
}

export interface MemberChannelModules {
  readonly handler: ClusterHandler;
  readonly link: (endpoint: string, server: Certificate, onFailure: (kind: StreamKind, error: Error) => void) => Link;
  readonly onClose: () => void;
}

interface Member {
  readonly id: number;
  /** Endpoint and public key. */
  readonly server: string;
  readonly link: Link;
}

/** Identifies the holder of a certificate. A renewed certificate with the same key is the same consenter. */
export function keyOf({ rawPublicKey }: Certificate): string {
  return hex(rawPublicKey);
}

export function unknownMember(id: number, channelId: string): OrdererError {
  return new OrdererError('unavailable', `node ${id} is not a consenter of channel ${channelId}`);
}

/** One channel's members, with the streams to them. */
export class MemberChannel implements ChannelCluster {
  readonly handler: ClusterHandler;
  readonly #channelId: string;
  readonly #modules: MemberChannelModules;
  #members = new Map<number, Member>();
  #byClientKey = new Map<string, Member>();
  #tlsRoots = '';
  #closed = false;

  constructor(channelId: string, modules: MemberChannelModules) {
    this.handler = modules.handler;
    this.#channelId = channelId;
    this.#modules = modules;
  }

  get tlsRoots(): string {
    return this.#tlsRoots;
  }

  /** @throws CryptoError for a certificate that cannot be read; nothing has changed then */
  configure(members: readonly ClusterMember[], tlsRoots: string): void {
    if (this.#closed) {
      return;
    }
    const parsed = members.map(({ id, endpoint, serverCertificate, clientCertificate }) => ({
      id,
      endpoint,
      certificate: Certificate.fromPem(serverCertificate),
      clientKey: keyOf(Certificate.fromPem(clientCertificate)),
    }));
    const before = this.#members;
    this.#tlsRoots = tlsRoots;
    this.#members = new Map();
    this.#byClientKey = new Map();
    for (const { id, endpoint, certificate, clientKey } of parsed) {
      const server = `${endpoint} ${keyOf(certificate)}`;
      const known = before.get(id);
      const onFailure = (kind: StreamKind, error: Error): void => this.handler.onStreamFailure(id, kind, error);
      const member =
        known?.server === server ? known : { id, server, link: this.#modules.link(endpoint, certificate, onFailure) };
      this.#members.set(id, member);
      this.#byClientKey.set(clientKey, member);
    }
    for (const member of before.values()) {
      const successor = this.#members.get(member.id);
      if (successor !== member) {
        member.link.close();
        if (successor !== undefined) {
          this.#reportMoved(member);
        }
      }
    }
  }

  /** The ID of the member that has sent a message with this client key; null for a stranger. */
  authenticate(clientKey: string): number | null {
    const member = this.#byClientKey.get(clientKey);
    member?.link.connection.heard();
    return member?.id ?? null;
  }

  sendConsensus(to: number, payload: Uint8Array, metadata: Uint8Array): boolean {
    const stream = this.#members.get(to)?.link.streams.consensus;
    return stream?.offer(encodeConsensus(this.#channelId, payload, metadata)) ?? false;
  }

  submit(to: number, envelope: Uint8Array, lastValidationSeq: number, gatherMs?: number): Promise<void> {
    const stream = this.#members.get(to)?.link.streams.submit;
    return stream?.send(encodeSubmit(this.#channelId, envelope, lastValidationSeq), gatherMs) ?? this.#unknown(to);
  }

  sendPayloads(to: number, message: MessageParts): Promise<void> {
    const stream = this.#members.get(to)?.link.payloadStream();
    return stream?.send(encodePayloads(this.#channelId, message)) ?? this.#unknown(to);
  }

  cancelSubmits(): void {
    for (const { link } of this.#members.values()) {
      link.streams.submit.cancel();
    }
  }

  close(): void {
    if (!this.#closed) {
      this.configure([], this.#tlsRoots);
      this.#closed = true;
      this.#modules.onClose();
    }
  }

  #unknown(id: number): Promise<never> {
    return Promise.reject(unknownMember(id, this.#channelId));
  }

  /** A member has a new endpoint or key. Its old streams are no longer watched, so their messages count as lost. */
  #reportMoved({ id, link }: Member): void {
    for (const { kind, endpoint, hasStream, length } of Object.values(link.streams)) {
      if (hasStream || length > 0) {
        const error = new OrdererError('unavailable', `consenter ${endpoint} has a new endpoint or key`);
        queueMicrotask(() => {
          if (!this.#closed) {
            this.handler.onStreamFailure(id, kind, error);
          }
        });
      }
    }
  }
}
