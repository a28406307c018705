import type { GossipSettings } from '#node/settings/gossipSettings.ts';
import type { BlockSource } from '#node/deliver/blockSource.ts';
import type { NodeProblem, Tracer } from '#node/tracing/tracer.ts';
import { joinHostPort } from '#base/address.ts';
import { connectionErrorText, textOfError } from '#base/errorText.ts';
import { ChannelGossip, type ChannelGossipModules, type GossipChain } from './channelGossip.ts';
import type { Clock } from '#base/clock.ts';
import { Connections, type ConnectionsModules, type SignedGossip, unsigned } from './connections/connections.ts';
import type { GossipLink, GossipNetwork } from './connections/gossipLink.ts';
import { channelMac, type StateInfo } from './channel/stateInfos.ts';
import { Emitter } from './emitter.ts';
import type { GossipCrypto } from './gossipCrypto.ts';
import type { ChannelPeer, GossipPeer, KnownPeers } from './gossipPeer.ts';
import { IdentityPuller } from './identityPuller.ts';
import { IdentityStore } from './identityStore.ts';
import { type AliveMessage, AliveMessages } from './membership/aliveMessages.ts';
import { bytesFor, Members, type NetworkMember } from './membership/members.ts';
import type { GossipMessage, PkiId } from './message/gossipMessage.ts';
import { hasLegalTag, pullOf } from './messageTags.ts';
import type { AcknowledgedSend, GossipMessenger, ReceivedGossip, Recipient, SendResult } from './messenger.ts';
import { peerParty } from './parties.ts';
import { choose, type Random } from './random.ts';

export interface GossipModules {
  readonly crypto: GossipCrypto;
  readonly network: GossipNetwork;
  readonly clock: Clock;
  readonly random: Random;
  readonly tracer: Tracer;
  /** Is notified when other peers respond or fail to, and when this peer falls behind. */
  readonly problems?: NonNullable<ChannelGossipModules['problems']>;
  readonly metrics: ConnectionsModules['counters'] & ChannelGossipModules['metrics'];
  readonly chaincodes: ChannelGossipModules['chaincodes'];
  readonly privateData: ChannelGossipModules['privateData'];
  readonly onEvent: ChannelGossipModules['onEvent'];
  /** Reports a problem that an operator may want to know about, such as an unreachable peer. */
  readonly onProblem: (what: string, detail: Readonly<Record<string, unknown>>) => void;
}

/**
 * This peer's gossip service. It tracks which peers are alive, and for each channel elects a leader and exchanges blocks. It is
 * wire-compatible with Go's peers.
 */
export class Gossip implements KnownPeers, GossipMessenger {
  readonly #settings: GossipSettings;
  readonly #modules: GossipModules;
  readonly #identities: IdentityStore;
  readonly #connections: Connections;
  readonly #members: Members;
  readonly #emitter: Emitter;
  readonly #identityPuller: IdentityPuller;
  readonly #channels = new Map<string, ChannelGossip>();
  readonly #privateData = new Map<string, Set<(received: ReceivedGossip) => void>>();
  /** Addresses of anchor peers, by channel. */
  readonly #anchors = new Map<string, ReadonlySet<string>>();
  /** A cache for `#known`. Each alive message creates a new member object, so entries never become stale. */
  readonly #knownMembers = new WeakMap<NetworkMember, GossipPeer>();
  #own: GossipPeer;

  constructor(settings: GossipSettings, modules: GossipModules) {
    this.#settings = settings;
    this.#modules = modules;
    const { crypto, clock, onEvent, onProblem } = modules;
    const { endpoint, externalEndpoint, connection, propagation } = settings;
    const onError = (error: unknown): void => onProblem('cannot exchange identities', { reason: textOfError(error) });
    this.#identities = new IdentityStore({
      crypto,
      clock,
      onRemoved: (pkiId) => this.#forget(pkiId),
      onExpired: ({ pkiId, mspId }) => onEvent({ kind: 'expired', pkiId, mspId }),
    });
    this.#connections = new Connections(
      {
        handshakeTimeoutMs: connection.timeoutMs,
        sendBuffer: connection.sendBuffer,
        receiveBytes: connection.receiveBytes,
      },
      {
        ...modules,
        identities: this.#identities,
        counters: modules.metrics,
        onMessage: (received) => this.#handle(received),
        onUnreachable: (recipient, error) => {
          onProblem('cannot reach a peer', { endpoint: recipient.endpoint, reason: textOfError(error) });
          this.#cannotReach(recipient, `no connection to ${recipient.endpoint}: ${connectionErrorText(error)}`);
          this.#members.presumeDead(recipient.pkiId);
        },
        onReplaced: (before) => this.#members.forget(before),
        onRefused: (address, reason) => onProblem('refused a connection', { address, reason }),
        onOverfull: ({ address }, reason) => onProblem('closed a connection', { address, reason }),
        onDropped: ({ address }, reason) => onProblem('dropped a message of a peer', { address, reason }),
      },
    );
    this.#emitter = new Emitter(propagation, clock);
    this.#members = new Members(settings, {
      ...modules,
      identities: this.#identities,
      messages: new AliveMessages(settings, { crypto, clock, identities: this.#identities }),
      send: (message, recipients) => this.send(message, recipients),
      spread: (message, from) => this.#spreadAlive(message, from),
      identify: (address) => this.#connections.identify(address),
      disconnect: (pkiId) => this.#connections.close(pkiId),
      isConfigured: (address) => this.#isConfigured(address),
      onUnanswered: (recipient, waitedMs) => {
        if (this.#connections.isOpen(recipient.pkiId)) {
          this.#cannotReach(recipient, `a request to ${recipient.endpoint} timed out`, waitedMs);
        }
      },
    });
    this.#identityPuller = new IdentityPuller(settings, {
      ...modules,
      identities: this.#identities,
      members: this.#members,
      send: (envelope, recipients) => this.#connections.send(envelope, recipients),
      onError,
    });
    const { pkiId, mspId, bytes: identity } = crypto.self;
    const aliveMessage = new Uint8Array(0);
    this.#own = { pkiId, mspId, identity, endpoint: externalEndpoint, internalEndpoint: endpoint, aliveMessage };
  }

  async start(): Promise<void> {
    const { crypto } = this.#modules;
    this.#identities.start();
    this.#own = { ...this.#own, aliveMessage: bytesFor(await this.#members.ownMessage(), false) };
    this.#members.start();
    await this.#identityPuller.start();
    for (const endpoint of this.#settings.bootstrap) {
      void this.#members.connect(endpoint, crypto.self.mspId);
    }
  }

  stop(): void {
    this.#identities.stop();
    for (const channel of this.#channels.values()) {
      channel.stop();
    }
    this.#emitter.stop();
    this.#identityPuller.puller.stop();
    this.#members.stop();
    this.#connections.stop();
  }

  /** Serves a connection that another peer has opened. Resolves when the connection ends. */
  accept(link: GossipLink): Promise<void> {
    return this.#connections.accept(link);
  }

  /**
   * Joins the gossip of a channel. Call it again if the channel was reopened.
   * @param orderers the source of blocks while this peer is its organisation's leader
   */
  join(chain: GossipChain, orderers: BlockSource): BlockSource {
    this.#channels.get(chain.channelId)?.stop();
    const channel = new ChannelGossip(this.#settings, {
      ...this.#modules,
      chain,
      orderers,
      identities: this.#identities,
      members: this.#members,
      emitter: this.#emitter,
      send: (message, recipients) => this.send(message, recipients),
      sendEnvelope: (envelope, recipients) => this.#connections.send(envelope, recipients),
      onConfig: () => {
        this.#learnAnchors(chain);
        this.#identities.review();
      },
    });
    this.#channels.set(chain.channelId, channel);
    this.#learnAnchors(chain);
    void channel.start().catch((error: unknown) => {
      this.#modules.onProblem('cannot take part in the gossip of a channel', { channel: chain.channelId, err: error });
    });
    return channel.blocks;
  }

  /** Makes an elected leader resign because it receives no blocks. Returns false for a static leader, which keeps trying. */
  yield(channelId: string): boolean {
    return this.#channels.get(channelId)?.yield() ?? false;
  }

  /** Tells other peers at once which chaincodes this peer can endorse now. */
  chaincodesChanged(channelId: string): void {
    this.#channels.get(channelId)?.chaincodesChanged();
  }

  peers(): readonly GossipPeer[] {
    return [this.#own, ...this.#members.alive().flatMap((member) => this.#known(member) ?? [])];
  }

  channelPeers(channelId: string): readonly ChannelPeer[] {
    const channel = this.#channels.get(channelId);
    const own = channel?.gossip.stateInfos.find(this.#own.pkiId) ?? null;
    if (channel === undefined || own === null) {
      return [];
    }
    const others = channel.gossip.members().flatMap(({ member, info }) => {
      const peer = this.#known(member);
      return peer === null ? [] : asChannelPeer(peer, info);
    });
    return [asChannelPeer(this.#own, own), ...others];
  }

  send(message: GossipMessage, recipients: readonly Recipient[]): void {
    this.#connections.send(unsigned(message), recipients);
  }

  sendAcknowledged(
    message: GossipMessage,
    recipients: readonly Recipient[],
    options: AcknowledgedSend,
  ): Promise<readonly SendResult[]> {
    return this.#connections.sendAcknowledged(message, recipients, options);
  }

  onPrivateData(channelId: string, listener: (received: ReceivedGossip) => void): () => void {
    const listeners = this.#privateData.get(channelId) ?? new Set();
    this.#privateData.set(channelId, listeners.add(listener));
    return () => listeners.delete(listener);
  }

  /** Dispatches a message. Like Go's peers, it drops messages with a wrong tag or from an unknown sender. */
  async #handle(received: SignedGossip): Promise<void> {
    const { message, sender } = received;
    const { content } = message;
    this.#modules.problems?.works(sender.pkiId, () => unreachable({ bytes: sender.identity }, ''));
    if (!hasLegalTag(message) || this.#identities.get(sender.pkiId) === null) {
      return;
    }
    switch (content.kind) {
      case 'alive':
      case 'membershipRequest':
      case 'membershipResponse':
        await this.#members.handle(received);
        return;
      case 'privateData':
      case 'privateDataRequest':
      case 'privateDataResponse':
        if (await this.#mayRead(received)) {
          this.#privateData.get(message.channel)?.forEach((listener) => listener(received));
        }
        return;
      case 'stateRequest':
      case 'stateResponse':
        if (!(await this.#mayRead(received))) {
          return;
        }
        break;
      default:
        if (pullOf(content) !== null && message.channel === '') {
          await this.#identityPuller.puller.handle(received);
          return;
        }
    }
    const channel = this.#channelOf(received);
    if (channel?.gossip.stateInfos.isOrganization(sender.mspId) === true) {
      await channel.handle(received);
    }
  }

  #cannotReach({ pkiId, endpoint }: Recipient, error: string, waitedMs = 0): void {
    this.#modules.problems?.failed(pkiId, unreachable(this.#identities.get(pkiId), endpoint), error, waitedMs);
  }

  #mayRead({ message, sender }: SignedGossip): Promise<boolean> {
    return this.#modules.crypto.mayRead(message.channel, { identity: sender.identity, ...sender.proof });
  }

  /** Finds a message's channel. State info messages carry only a MAC of the channel's name, to hide the name from non-members. */
  #channelOf({ message, sender }: SignedGossip): ChannelGossip | null {
    const { content } = message;
    if (content.kind !== 'stateInfo' && content.kind !== 'stateInfoRequest') {
      return this.#channels.get(message.channel) ?? null;
    }
    const pkiId = content.kind === 'stateInfo' ? content.pkiId : sender.pkiId;
    const found = Array.from(this.#channels).find(
      ([channelId]) => Buffer.compare(channelMac(pkiId, channelId), content.channelMac) === 0,
    );
    return found?.[1] ?? null;
  }

  /** Forwards an alive message. Another organisation's message goes only to that organisation and to our externally reachable peers. */
  #spreadAlive(message: AliveMessage, from: PkiId | null): void {
    const { random, crypto } = this.#modules;
    const { pkiId, endpoint } = message.content;
    const mspId = this.#identities.organizationOf(pkiId);
    const own = crypto.self.mspId;
    if (mspId === null) {
      return;
    }
    this.#emitter.add(() => {
      const chosen = choose(this.#members.alive(), this.#settings.propagation.peers, random, (member) => {
        if (member.pkiId === from || member.pkiId === pkiId) {
          return false;
        }
        if (member.mspId === own) {
          return mspId === own || member.endpoint !== '';
        }
        return (mspId === own || mspId === member.mspId) && endpoint !== '' && member.endpoint !== '';
      });
      for (const member of chosen) {
        this.#connections.send(bytesFor(message, member.mspId === own), [this.#members.recipient(member)]);
      }
    });
  }

  /** Converts a member, or returns null if its identity is unknown. The result is cached, because the gateway asks on every call. */
  #known(member: NetworkMember): GossipPeer | null {
    const { pkiId, mspId, endpoint, internalEndpoint, message } = member;
    const identity = this.#identities.get(pkiId)?.bytes;
    if (identity === undefined) {
      return null;
    }
    let peer = this.#knownMembers.get(member);
    if (peer?.identity !== identity) {
      peer = { pkiId, mspId, identity, endpoint, internalEndpoint, aliveMessage: bytesFor(message, false) };
      this.#knownMembers.set(member, peer);
    }
    return peer;
  }

  #forget(pkiId: PkiId): void {
    this.#identityPuller.forget(pkiId);
    // In case the peer comes back, it stays in the list of dead members for a while, or for ever if the configuration names it.
    this.#members.presumeDead(pkiId);
    this.#connections.close(pkiId);
  }

  #learnAnchors({ channelId, bundle }: GossipChain): void {
    const own = this.#modules.crypto.self.mspId;
    const anchors = new Set<string>();
    for (const { mspId, anchorPeers } of bundle.application?.organizations ?? []) {
      for (const { host, port } of anchorPeers) {
        if (host === '' || port === 0) {
          continue;
        }
        const endpoint = joinHostPort(host, port);
        anchors.add(endpoint);
        // Contact another organisation's anchor peer only if this peer has an external endpoint at which it can be reached.
        const isNew = this.#anchors.get(channelId)?.has(endpoint) !== true;
        if (isNew && (mspId === own || this.#settings.externalEndpoint !== '')) {
          void this.#members.connect(endpoint, mspId === own ? own : null);
        }
      }
    }
    this.#anchors.set(channelId, anchors);
  }

  #isConfigured(endpoint: string): boolean {
    return (
      this.#settings.bootstrap.includes(endpoint) ||
      Array.from(this.#anchors.values()).some((anchors) => anchors.has(endpoint))
    );
  }
}

function unreachable(...peer: Parameters<typeof peerParty>): NodeProblem {
  return { event: 'peer_unreachable', other: peerParty(...peer) };
}

function asChannelPeer(peer: GossipPeer, { properties, envelope }: StateInfo): ChannelPeer {
  const { ledgerHeight, chaincodes } = properties;
  return { ...peer, ledgerHeight, chaincodes, stateInfo: envelope };
}
