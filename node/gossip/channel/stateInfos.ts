import { hash } from 'node:crypto';
import type { Clock } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { GossipCrypto, KnownIdentity } from '#node/gossip/gossipCrypto.ts';
import type { IdentityStore } from '#node/gossip/identityStore.ts';
import { encodeGossip } from '#node/gossip/message/encodeGossip.ts';
import { encodeEnvelope } from '#node/gossip/message/gossipEnvelope.ts';
import {
  type ChannelProperties,
  type ContentOf,
  type PeerTime,
  type PkiId,
  TAG,
} from '#node/gossip/message/gossipMessage.ts';
import { type ReadGossip, readGossip } from '#node/gossip/message/readGossip.ts';
import { isNewer } from '#node/gossip/membership/aliveMessages.ts';

/** A peer's state info message for a channel. */
export interface StateInfo {
  readonly pkiId: PkiId;
  readonly properties: ChannelProperties;
  readonly timestamp: PeerTime;
  /** A serialised `gossip.Envelope`. */
  readonly envelope: Uint8Array;
}

export interface StateInfosModules {
  readonly crypto: GossipCrypto;
  readonly identities: IdentityStore;
  readonly clock: Clock;
}

/** Proves that a peer knows the channel's name, without revealing the name to peers that do not know it. */
export function channelMac(pkiId: PkiId, channelId: string): Uint8Array {
  return hash('sha256', Buffer.concat([Buffer.from(pkiId, 'hex'), Buffer.from(channelId)]), 'buffer');
}

/** The state info of a channel's peers: their ledger height, their chaincodes and whether they have left. */
export class StateInfos {
  readonly #channelId: string;
  readonly #modules: StateInfosModules;
  readonly #infos = new Map<PkiId, StateInfo>();
  readonly #incarnation: bigint;
  #sequence = 0n;
  #organizations: ReadonlySet<string> = new Set();
  /** Caches the admission results under the current configuration, because the gateway lists the peers on every call. */
  #admitted = new WeakMap<KnownIdentity, boolean>();

  constructor(channelId: string, modules: StateInfosModules) {
    this.#channelId = channelId;
    this.#modules = modules;
    this.#incarnation = BigInt(modules.clock.now()) * 1_000_000n;
  }

  /** Sets the channel's organisations, and forgets peers that may no longer read the channel. */
  async configure(organizations: readonly string[]): Promise<void> {
    this.#organizations = new Set(organizations);
    this.#admitted = new WeakMap();
    for (const info of Array.from(this.#infos.values())) {
      const { pkiId } = info;
      const read = readGossip(info.envelope);
      const isMember = pkiId === this.#modules.crypto.self.pkiId || (read !== null && (await this.#isMember(read)));
      // A newer state info may have arrived while the signature was checked.
      if (!isMember && this.#infos.get(pkiId) === info) {
        this.#infos.delete(pkiId);
      }
    }
  }

  isOrganization(mspId: string): boolean {
    return this.#organizations.has(mspId);
  }

  /** Whether a peer may learn anything about the channel: its organisation is in it, and its certificate is valid there. */
  admits(pkiId: PkiId): boolean {
    const { crypto, identities } = this.#modules;
    const identity = identities.get(pkiId);
    if (identity === null) {
      return false;
    }
    const isValid = () => this.#organizations.has(identity.mspId) && crypto.isValidIn(this.#channelId, identity.bytes);
    return getOrMake(this.#admitted, identity, isValid);
  }

  /** Null also for a peer that the channel does not admit any more. */
  find(pkiId: PkiId): StateInfo | null {
    const info = this.#infos.get(pkiId);
    return info !== undefined && (pkiId === this.#modules.crypto.self.pkiId || this.admits(pkiId)) ? info : null;
  }

  all(): readonly StateInfo[] {
    return [...this.#infos.values()];
  }

  forget(pkiId: PkiId): void {
    this.#infos.delete(pkiId);
  }

  /** Creates this peer's own state info. */
  async create(properties: ChannelProperties): Promise<StateInfo> {
    const { crypto, clock } = this.#modules;
    const { pkiId } = crypto.self;
    // Go also uses the clock as the sequence number. Two messages within one millisecond still get different numbers.
    const now = BigInt(clock.now()) * 1_000_000n;
    this.#sequence = now > this.#sequence ? now : this.#sequence + 1n;
    const content: ContentOf<'stateInfo'> = {
      kind: 'stateInfo',
      pkiId,
      timestamp: { incarnation: this.#incarnation, sequence: this.#sequence },
      channelMac: channelMac(pkiId, this.#channelId),
      properties,
    };
    const payload = encodeGossip({ nonce: 0n, channel: '', tag: TAG.CHAN_OR_ORG, content });
    const envelope = encodeEnvelope({ payload, signature: await crypto.sign(payload), secret: null });
    const info = { pkiId, properties, timestamp: content.timestamp, envelope: Uint8Array.from(envelope) };
    // Keep the message only if it is the newest: signatures are made in parallel, so a later message may be ready already.
    if (this.#isNews(content)) {
      this.#infos.set(pkiId, info);
    }
    return info;
  }

  /** Returns whether the message is authentic, newer than what is known, and from a member of the channel. Never rejects. */
  async learn(read: ReadGossip): Promise<boolean> {
    const { content } = read.message;
    if (
      content.kind !== 'stateInfo' ||
      content.properties === null ||
      content.pkiId === this.#modules.crypto.self.pkiId ||
      !this.#isNews(content) ||
      !(await this.#isMember(read)) ||
      // Another copy may have arrived while the signature was checked.
      !this.#isNews(content)
    ) {
      return false;
    }
    const { pkiId, properties, timestamp } = content;
    this.#infos.set(pkiId, { pkiId, properties, timestamp, envelope: Uint8Array.from(read.bytes) });
    return true;
  }

  #isNews({ pkiId, timestamp }: ContentOf<'stateInfo'>): boolean {
    const known = this.#infos.get(pkiId);
    return known === undefined || isNewer(timestamp, known.timestamp);
  }

  async #isMember({ message: { content }, envelope }: ReadGossip): Promise<boolean> {
    const { crypto, identities } = this.#modules;
    if (content.kind !== 'stateInfo') {
      return false;
    }
    const identity = identities.get(content.pkiId);
    if (
      identity === null ||
      !this.#organizations.has(identity.mspId) ||
      Buffer.compare(content.channelMac, channelMac(content.pkiId, this.#channelId)) !== 0
    ) {
      return false;
    }
    const { payload: data, signature } = envelope;
    return crypto.mayRead(this.#channelId, { identity: identity.bytes, data, signature });
  }
}
