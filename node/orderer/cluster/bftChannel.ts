import { Certificate } from '#fabric/crypto/certificate.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { FrameStream } from '#fabric/grpc/streamConnection.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { BftChannelCluster, BftClusterHandler, BftMember } from './bftCluster.ts';
import { keyOf, type Link, unknownMember } from './memberChannel.ts';
import { signAuthRequest } from './nodeAuthentication.ts';
import { encodeAuthRequest, encodeNodeConsensus, encodeNodeSubmit } from './nodeStepRequest.ts';

/** Limits the envelopes queued for one member. A leader that reads slowly on purpose must not fill this orderer's memory. */
const MAX_FORWARDED = { count: 50_000, bytes: 128 * 1024 * 1024 };

export interface BftChannelModules {
  readonly handler: BftClusterHandler;
  readonly signer: Pick<Signer, 'sign'>;
  readonly now: () => number;
  /** @param introduce sends the first message of each stream */
  readonly link: (member: BftMember, introduce: (stream: FrameStream) => Promise<void>) => Link;
  readonly onClose: () => void;
}

export interface KnownMember {
  /** The enrolment certificate. */
  readonly certificate: Certificate;
  /** The result of `keyOf(certificate)`. */
  readonly key: string;
  /** Endpoint, roots, and the ID with which this orderer introduces itself. */
  readonly route: string;
  readonly link: Link;
}

/** One BFT channel's members, with the streams to them. */
export class BftChannel implements BftChannelCluster {
  readonly handler: BftClusterHandler;
  readonly #channelId: string;
  readonly #modules: BftChannelModules;
  #self: number | null = null;
  #members = new Map<number, KnownMember>();
  #closed = false;

  constructor(channelId: string, modules: BftChannelModules) {
    this.handler = modules.handler;
    this.#channelId = channelId;
    this.#modules = modules;
  }

  /** This orderer's ID; null before the first configuration. */
  get self(): number | null {
    return this.#self;
  }

  /** Looks up another consenter by its ID. */
  member(id: number): KnownMember | undefined {
    return this.#members.get(id);
  }

  configure(self: number, members: readonly BftMember[]): void {
    if (this.#closed) {
      return;
    }
    const others = new Map(
      members
        .filter(({ id }) => id !== self)
        .map((member) => [member.id, { member, certificate: Certificate.fromPem(member.identity) }]),
    );
    const before = this.#members;
    this.#self = self;
    this.#members = new Map();
    for (const [id, { member, certificate }] of others) {
      const route = `${self} ${member.endpoint} ${member.tlsRoots}`;
      const known = before.get(id);
      const link =
        known?.route === route ? known.link : this.#modules.link(member, (stream) => this.#introduce(stream, self, id));
      this.#members.set(id, { certificate, key: keyOf(certificate), route, link });
    }
    for (const [id, { link }] of before) {
      if (this.#members.get(id)?.link !== link) {
        link.close();
      }
    }
  }

  sendConsensus(to: number, payload: Uint8Array): boolean {
    return this.#members.get(to)?.link.streams.consensus.offer(encodeNodeConsensus(payload)) ?? false;
  }

  submit(to: number, envelope: Uint8Array): Promise<void> {
    const stream = this.#members.get(to)?.link.streams.submit;
    if (stream === undefined) {
      return Promise.reject(unknownMember(to, this.#channelId));
    }
    if (stream.length >= MAX_FORWARDED.count || stream.bytes >= MAX_FORWARDED.bytes) {
      const reason = `cannot send to consenter ${stream.endpoint}: ${stream.length} envelopes wait already`;
      return Promise.reject(new OrdererError('unavailable', reason));
    }
    return stream.send(encodeNodeSubmit(envelope));
  }

  close(): void {
    if (!this.#closed) {
      this.configure(this.#self ?? 0, []);
      this.#closed = true;
      this.#modules.onClose();
    }
  }

  async #introduce(stream: FrameStream, from: number, to: number): Promise<void> {
    const { signer, now } = this.#modules;
    const claim = { version: 0, seconds: Math.floor(now() / 1000), from, to, channel: this.#channelId };
    await stream.send(encodeAuthRequest(await signAuthRequest(claim, stream, signer)));
  }
}
