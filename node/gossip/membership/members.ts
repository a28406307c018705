import { Answers } from '#node/gossip/answers.ts';
import { Background } from '#node/gossip/background.ts';
import { type Clock, sleep } from '#base/clock.ts';
import type { SignedGossip } from '#node/gossip/connections/connections.ts';
import type { GossipCrypto } from '#node/gossip/gossipCrypto.ts';
import type { GossipEvent } from '#node/gossip/gossipEvents.ts';
import type { IdentityStore } from '#node/gossip/identityStore.ts';
import { encodeEnvelope } from '#node/gossip/message/gossipEnvelope.ts';
import {
  type ContentOf,
  type GossipMessage,
  type PeerTime,
  type PkiId,
  TAG,
} from '#node/gossip/message/gossipMessage.ts';
import type { ConnectedPeer, Recipient } from '#node/gossip/messenger.ts';
import { choose, type Random } from '#node/gossip/random.ts';
import { textOfError } from '#base/errorText.ts';
import type { GossipSettings } from '#node/settings/gossipSettings.ts';
import { type AliveMessage, type AliveMessages, compact, isNewer } from './aliveMessages.ts';
import { mayLearnOf } from './disclosure.ts';

/** Another peer, which is either alive or has been silent for a while. */
export interface NetworkMember {
  readonly pkiId: PkiId;
  readonly mspId: string;
  /** The address for peers of other organisations; may be empty. */
  readonly endpoint: string;
  /** The address for peers of the same organisation; may be empty. */
  readonly internalEndpoint: string;
  readonly message: AliveMessage;
}

interface Entry {
  member: NetworkMember;
  /** When the last newer message arrived. */
  seenAt: number;
  isAlive: boolean;
  /** Another peer has reported it as dead, and nothing else is known about it. */
  isHearsay: boolean;
}

export interface MembersModules {
  readonly crypto: GossipCrypto;
  readonly identities: IdentityStore;
  readonly messages: AliveMessages;
  readonly clock: Clock;
  readonly random: Random;
  readonly send: (message: GossipMessage, recipients: readonly Recipient[]) => void;
  /** Passes on an alive message. @param from the peer that sent it; null for this peer's own message */
  readonly spread: (message: AliveMessage, from: PkiId | null) => void;
  /** @throws Error */
  readonly identify: (endpoint: string) => Promise<ConnectedPeer>;
  readonly disconnect: (pkiId: PkiId) => void;
  /** Whether the configuration of this peer or of a channel names the address. Such members are never forgotten. */
  readonly isConfigured: (endpoint: string) => boolean;
  readonly onUnanswered?: (recipient: Recipient, waitedMs: number) => void;
  readonly onEvent: (event: GossipEvent) => void;
  readonly onProblem: (what: string, detail: Readonly<Record<string, unknown>>) => void;
}

/** How long to wait for the answer to a request. */
const ANSWER_MS = 5000;

/**
 * Tracks membership (Fabric, gossip/discovery). Every peer regularly announces that it is alive, and peers exchange the announcements that
 * they have received. A peer that is silent for a while counts as dead until its next announcement.
 */
export class Members {
  readonly #settings: GossipSettings;
  readonly #modules: MembersModules;
  readonly #entries = new Map<PkiId, Entry>();
  /** Addresses that this peer is trying to reach. */
  readonly #connecting = new Set<string>();
  /** Requests without an answer yet, by nonce. */
  readonly #answers: Answers<bigint, true>;
  readonly #background: Background;
  /** This peer's last message. */
  #own: AliveMessage | null = null;

  constructor(settings: GossipSettings, modules: MembersModules) {
    this.#settings = settings;
    this.#answers = new Answers(modules.clock);
    this.#modules = modules;
    this.#background = new Background(modules.clock, (error) =>
      modules.onProblem('cannot tell other peers about this one', { reason: textOfError(error) }),
    );
  }

  start(): void {
    const { alive, pull } = this.#settings;
    this.#background.repeat(alive.intervalMs, () => this.#tellAlive());
    this.#background.repeat(alive.expirationMs / 10, () => this.#expire());
    this.#background.repeat(alive.reconnectMs, () => this.#reconnect());
    this.#background.repeat(pull.intervalMs, () => this.#synchronise());
  }

  stop(): void {
    this.#background.stop();
  }

  /** The members that are alive. */
  alive(): readonly NetworkMember[] {
    return Array.from(this.#entries.values()).flatMap(({ member, isAlive }) => (isAlive ? member : []));
  }

  /** Alive or dead; null if unknown. */
  find(pkiId: PkiId): NetworkMember | null {
    return this.#entries.get(pkiId)?.member ?? null;
  }

  /** The address at which other organisations reach a peer (which may be this peer); empty if there is none. */
  externalEndpointOf(pkiId: PkiId): string {
    return pkiId === this.#modules.crypto.self.pkiId
      ? this.#settings.externalEndpoint
      : (this.#entries.get(pkiId)?.member.endpoint ?? '');
  }

  /**
   * Contacts the peer at an address, retrying many times.
   * @param mspId the organisation that it has to belong to; null for any
   */
  async connect(endpoint: string, mspId: string | null): Promise<void> {
    const { signal } = this.#background;
    if (this.#isOwn(endpoint) || this.#connecting.has(endpoint)) {
      return;
    }
    this.#connecting.add(endpoint);
    const { clock, crypto, onProblem } = this.#modules;
    for (let attempt = 0; attempt < this.#settings.alive.maxConnectionAttempts && !signal.aborted; attempt++) {
      try {
        const peer = await this.#modules.identify(endpoint);
        if (peer.pkiId === crypto.self.pkiId) {
          // The address is an alias of this peer's own address.
          break;
        }
        if (mspId !== null && peer.mspId !== mspId) {
          throw new Error(`the peer belongs to ${peer.mspId}, not to ${mspId}`);
        }
        if (await this.#ask({ pkiId: peer.pkiId, endpoint }, peer.mspId === crypto.self.mspId)) {
          break;
        }
      } catch (error) {
        if (!signal.aborted) {
          onProblem('cannot reach a peer that the configuration names', { endpoint, reason: textOfError(error) });
        }
      }
      await sleep(this.#settings.alive.reconnectMs, signal, clock);
    }
    this.#connecting.delete(endpoint);
  }

  /** Marks a peer as dead because it cannot be reached. */
  presumeDead(pkiId: PkiId): void {
    const entry = this.#entries.get(pkiId);
    if (entry?.isAlive === true) {
      entry.isAlive = false;
      this.#modules.disconnect(pkiId);
    }
  }

  forget(pkiId: PkiId): void {
    this.#entries.delete(pkiId);
  }

  async handle(received: SignedGossip): Promise<void> {
    const { content } = received.message;
    if (content.kind === 'alive') {
      const message = this.#modules.messages.of(content, received.envelope);
      if (await this.#learn(message, true)) {
        this.#modules.spread(message, received.sender.pkiId);
      }
    } else if (content.kind === 'membershipRequest') {
      await this.#answer(received, content);
    } else if (content.kind === 'membershipResponse' && this.#answers.give(received.message.nonce, true)) {
      for (const [envelopes, isAlive] of [
        [content.alive, true],
        [content.dead, false],
      ] as const) {
        for (const envelope of envelopes) {
          const message = this.#modules.messages.read(envelope);
          if (message !== null) {
            await this.#learn(message, isAlive);
          }
        }
      }
    }
  }

  /** Returns whether the message is authentic and newer than what is known. */
  async #learn(message: AliveMessage, isAlive: boolean): Promise<boolean> {
    const { crypto, identities, messages, clock } = this.#modules;
    const { pkiId, endpoint, timestamp } = message.content;
    if (pkiId === crypto.self.pkiId || !this.#isNews(pkiId, timestamp) || !(await messages.isAuthentic(message))) {
      return false;
    }
    const mspId = identities.organizationOf(pkiId);
    // Another copy may have arrived while the signature was checked.
    if (mspId === null || !this.#isNews(pkiId, timestamp)) {
      return false;
    }
    const known = this.#entries.get(pkiId);
    if (known !== undefined && !isAlive) {
      return false;
    }
    const internalEndpoint = message.internalEndpoint || (known?.member.internalEndpoint ?? '');
    this.#entries.set(pkiId, {
      member: { pkiId, mspId, endpoint, internalEndpoint, message: compact(message) },
      seenAt: clock.now(),
      isAlive,
      isHearsay: !isAlive,
    });
    return true;
  }

  #isNews(pkiId: PkiId, timestamp: PeerTime): boolean {
    const known = this.#entries.get(pkiId);
    return known === undefined || isNewer(timestamp, known.member.message.content.timestamp);
  }

  async #answer(received: SignedGossip, { self }: ContentOf<'membershipRequest'>): Promise<void> {
    const { crypto, messages, disconnect } = this.#modules;
    const { sender, message } = received;
    const about = messages.read(self);
    if (about === null || about.content.pkiId !== sender.pkiId || !(await messages.isAuthentic(about))) {
      return;
    }
    await this.#learn(about, true);
    const asker = { mspId: sender.mspId, endpoint: about.content.endpoint };
    const own = await this.ownMessage();
    const isOwnOrganization = sender.mspId === crypto.self.mspId;
    if (!mayLearnOf({ mspId: crypto.self.mspId, endpoint: own.content.endpoint }, asker, crypto.self.mspId)) {
      disconnect(sender.pkiId);
      return;
    }
    const alive = [bytesFor(own, isOwnOrganization)];
    const dead: Uint8Array[] = [];
    for (const entry of this.#entries.values()) {
      // Leave out second-hand reports of dead members. If peers passed them on, they would never forget any member.
      const isTold = !entry.isHearsay && entry.member.pkiId !== sender.pkiId;
      if (isTold && mayLearnOf(entry.member, asker, crypto.self.mspId)) {
        (entry.isAlive ? alive : dead).push(bytesFor(entry.member.message, isOwnOrganization));
      }
    }
    received.respond({
      nonce: message.nonce,
      channel: '',
      tag: TAG.EMPTY,
      content: { kind: 'membershipResponse', alive, dead },
    });
  }

  /** Sends a membership request, which also announces this peer. Returns whether the recipient has answered. */
  async #ask(recipient: Recipient, isOwnOrganization: boolean): Promise<boolean> {
    const { random, send, messages } = this.#modules;
    const nonce = random.nonce();
    // Create a new alive message each time, since the other side may have seen the last one and then forgotten this peer.
    this.#own = await messages.create();
    const self = bytesFor(this.#own, isOwnOrganization);
    const { signal } = this.#background;
    const answer = this.#answers.wait(nonce, ANSWER_MS, signal);
    send({ nonce, channel: '', tag: TAG.EMPTY, content: { kind: 'membershipRequest', self } }, [recipient]);
    const answered = (await answer) !== null;
    if (!answered && !signal.aborted) {
      this.#modules.onUnanswered?.(recipient, ANSWER_MS);
    }
    return answered;
  }

  async #tellAlive(): Promise<void> {
    if (this.alive().length > 0) {
      this.#own = await this.#modules.messages.create();
      this.#modules.spread(this.#own, null);
    }
  }

  async ownMessage(): Promise<AliveMessage> {
    this.#own ??= await this.#modules.messages.create();
    return this.#own;
  }

  #expire(): void {
    const { clock } = this.#modules;
    const { expirationMs, expirationFactor } = this.#settings.alive;
    for (const [pkiId, entry] of this.#entries) {
      const age = clock.now() - entry.seenAt;
      if (age > expirationMs) {
        this.presumeDead(pkiId);
      }
      if (age > expirationMs * expirationFactor) {
        this.#forgetUnlessConfigured(entry);
      }
    }
  }

  #forgetUnlessConfigured(entry: Entry): void {
    const { isConfigured, onEvent } = this.#modules;
    const { pkiId, endpoint, internalEndpoint } = entry.member;
    if (!isConfigured(endpoint) && !isConfigured(internalEndpoint)) {
      this.forget(pkiId);
      onEvent({ kind: 'forgotten', endpoint: endpoint || internalEndpoint });
    }
  }

  async #reconnect(): Promise<void> {
    const dead = Array.from(this.#entries.values()).filter(({ isAlive }) => !isAlive);
    await Promise.all(
      dead.map(async ({ member }) => {
        const recipient = this.recipient(member);
        if (recipient.endpoint !== '') {
          await this.#ask(recipient, member.mspId === this.#modules.crypto.self.mspId);
        }
      }),
    );
  }

  #synchronise(): void {
    const { random, crypto } = this.#modules;
    for (const member of choose(this.alive(), this.#settings.pull.peers, random)) {
      this.#background.run(async () => {
        await this.#ask(this.recipient(member), member.mspId === crypto.self.mspId);
      });
    }
  }

  /** Where to reach a member from here. */
  recipient({ pkiId, endpoint, internalEndpoint }: NetworkMember): Recipient {
    return { pkiId, endpoint: internalEndpoint || endpoint };
  }

  #isOwn(endpoint: string): boolean {
    return endpoint === this.#settings.endpoint || endpoint === this.#settings.externalEndpoint;
  }
}

/** Only peers of this peer's organisation receive the secret part. */
export function bytesFor({ envelope }: AliveMessage, isOwnOrganization: boolean): Uint8Array {
  return encodeEnvelope(isOwnOrganization ? envelope : { ...envelope, secret: null });
}
