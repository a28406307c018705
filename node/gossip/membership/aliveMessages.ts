import type { Clock } from '#base/clock.ts';
import type { GossipCrypto } from '#node/gossip/gossipCrypto.ts';
import type { IdentityStore } from '#node/gossip/identityStore.ts';
import { encodeGossip } from '#node/gossip/message/encodeGossip.ts';
import {
  encodeSecret,
  type GossipEnvelope,
  internalEndpointIn,
  type SignedBytes,
} from '#node/gossip/message/gossipEnvelope.ts';
import { type ContentOf, type PeerTime, TAG } from '#node/gossip/message/gossipMessage.ts';
import { readGossip } from '#node/gossip/message/readGossip.ts';
import type { GossipSettings } from '#node/settings/gossipSettings.ts';

/** An alive message that its peer has signed. */
export interface AliveMessage {
  readonly content: ContentOf<'alive'>;
  readonly envelope: GossipEnvelope;
  /** Empty if the envelope has no secret part. */
  readonly internalEndpoint: string;
}

export interface AliveMessagesModules {
  readonly crypto: GossipCrypto;
  readonly identities: IdentityStore;
  readonly clock: Clock;
}

const NOTHING = new Uint8Array(0);

/** Makes this peer's alive messages, and checks those of others. */
export class AliveMessages {
  readonly #settings: GossipSettings;
  readonly #modules: AliveMessagesModules;
  readonly #startedAt: number;
  readonly #incarnation: bigint;
  #sequence = 0n;

  constructor(settings: GossipSettings, modules: AliveMessagesModules) {
    this.#settings = settings;
    this.#modules = modules;
    this.#startedAt = modules.clock.now();
    this.#incarnation = BigInt(this.#startedAt) * 1_000_000n;
  }

  async create(): Promise<AliveMessage> {
    const { crypto, clock } = this.#modules;
    const { endpoint, externalEndpoint, publishIdentityMs } = this.#settings;
    const content: ContentOf<'alive'> = {
      kind: 'alive',
      pkiId: crypto.self.pkiId,
      endpoint: externalEndpoint,
      timestamp: { incarnation: this.#incarnation, sequence: ++this.#sequence },
      identity: clock.now() < this.#startedAt + publishIdentityMs ? crypto.self.bytes : NOTHING,
    };
    const payload = encodeGossip({ nonce: 0n, channel: '', tag: TAG.EMPTY, content });
    const secret = encodeSecret(endpoint);
    const [signature, secretSignature] = await Promise.all([crypto.sign(payload), crypto.sign(secret)]);
    return {
      content,
      envelope: { payload, signature, secret: { payload: secret, signature: secretSignature } },
      internalEndpoint: endpoint,
    };
  }

  /** Returns null if the bytes are not an alive message. */
  read(bytes: Uint8Array): AliveMessage | null {
    const read = readGossip(bytes);
    return read?.message.content.kind === 'alive' ? this.of(read.message.content, read.envelope) : null;
  }

  of(content: ContentOf<'alive'>, envelope: GossipEnvelope): AliveMessage {
    return { content, envelope, internalEndpoint: internalEndpointIn(envelope) };
  }

  /** Whether the peer itself has signed both parts. Never rejects. */
  async isAuthentic({ content, envelope }: AliveMessage): Promise<boolean> {
    const { identities } = this.#modules;
    if (content.identity.length > 0 && identities.put(content.pkiId, content.identity) !== null) {
      return false;
    }
    const { payload, signature, secret } = envelope;
    const results = await Promise.all([
      identities.verify(content.pkiId, { data: payload, signature }),
      secret === null || identities.verify(content.pkiId, { data: secret.payload, signature: secret.signature }),
    ]);
    return results.every(Boolean);
  }
}

/** Copies the message without the identity. A view instead of a copy would keep the whole received buffer in memory. */
export function compact({ content, envelope, internalEndpoint }: AliveMessage): AliveMessage {
  const { secret } = envelope;
  return {
    content: { ...content, identity: NOTHING },
    envelope: { ...copied(envelope), secret: secret && copied(secret) },
    internalEndpoint,
  };
}

function copied({ payload, signature }: SignedBytes): SignedBytes {
  return { payload: Uint8Array.from(payload), signature: Uint8Array.from(signature) };
}

/** Whether a message is newer than another one of the same peer. */
export function isNewer(one: PeerTime, other: PeerTime): boolean {
  return (
    one.incarnation > other.incarnation || (one.incarnation === other.incarnation && one.sequence > other.sequence)
  );
}
