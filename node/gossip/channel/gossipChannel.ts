import { Background } from '#node/gossip/background.ts';
import type { Clock } from '#base/clock.ts';
import { type SignedGossip, unsigned } from '#node/gossip/connections/connections.ts';
import type { Emitter } from '#node/gossip/emitter.ts';
import type { GossipCrypto } from '#node/gossip/gossipCrypto.ts';
import type { IdentityStore } from '#node/gossip/identityStore.ts';
import type { Members, NetworkMember } from '#node/gossip/membership/members.ts';
import { isNewer } from '#node/gossip/membership/aliveMessages.ts';
import { encodeGossip } from '#node/gossip/message/encodeGossip.ts';
import { encodeEnvelope } from '#node/gossip/message/gossipEnvelope.ts';
import {
  type BlockPayload,
  type ContentOf,
  type GossipMessage,
  type InstalledChaincode,
  type PeerTime,
  type PkiId,
  PULL,
  TAG,
} from '#node/gossip/message/gossipMessage.ts';
import { type ReadGossip, readGossip } from '#node/gossip/message/readGossip.ts';
import type { ConnectedPeer, Recipient } from '#node/gossip/messenger.ts';
import { Puller } from '#node/gossip/puller.ts';
import { choose, type Random } from '#node/gossip/random.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { GossipSettings } from '#node/settings/gossipSettings.ts';
import type { GossipMethod } from '#trace/record/record.ts';
import { RecentBlocks } from './recentBlocks.ts';
import { channelMac, type StateInfo, StateInfos } from './stateInfos.ts';

export interface GossipChannelModules {
  readonly crypto: GossipCrypto;
  readonly identities: IdentityStore;
  readonly members: Members;
  readonly emitter: Emitter;
  readonly clock: Clock;
  readonly random: Random;
  readonly send: (envelope: Uint8Array, recipients: readonly Recipient[]) => void;
  /** Called with the first copy of a block that has valid orderer signatures. */
  readonly onBlock: (block: BlockView, sender: ConnectedPeer, way: GossipMethod) => void;
  /** This peer has passed on a block. */
  readonly onSent: (block: BlockView, recipients: readonly Recipient[]) => void;
  readonly onDuplicates: (block: number, count: number) => void;
  readonly onLeadership: (message: ContentOf<'leadership'>) => void;
  readonly onError: (error: unknown) => void;
}

/** Blocks that other peers send are checked with the configuration that the ledger has reached. */
export interface ChannelHeight {
  readonly channelId: string;
  /** Number of the next block that the ledger needs. */
  readonly height: number;
}

/** The gossip protocol of one channel (Fabric, gossip/channel). It disseminates blocks and the peers' state info messages. */
export class GossipChannel {
  readonly channelId: string;
  readonly stateInfos: StateInfos;
  readonly #settings: GossipSettings;
  readonly #modules: GossipChannelModules;
  readonly #ledger: ChannelHeight;
  readonly #blocks: RecentBlocks;
  readonly #puller: Puller;
  readonly #background: Background;
  /** Blocks whose signatures are being checked. */
  readonly #checking = new Map<number, Promise<void>>();
  /** The last leadership message of each peer. */
  readonly #leadership = new Map<PkiId, PeerTime>();
  #chaincodes: readonly InstalledChaincode[] = [];
  #published = -1;

  constructor(settings: GossipSettings, modules: GossipChannelModules, ledger: ChannelHeight) {
    const { channelId } = ledger;
    const { clock, crypto } = modules;
    this.channelId = channelId;
    this.#settings = settings;
    this.#modules = modules;
    this.#ledger = ledger;
    this.#background = new Background(clock, modules.onError);
    this.stateInfos = new StateInfos(channelId, modules);
    this.#puller = new Puller(
      { ...settings.pull, pull: PULL.BLOCK, channel: channelId, tag: TAG.CHAN_AND_ORG },
      {
        ...modules,
        candidates: () => this.#recipients(this.#ownMembers()),
        isWanted: (item) => Number(item) >= this.#ledger.height && this.#isInReach(Number(item)),
        isAllowed: (_, peer) => peer.mspId === crypto.self.mspId && this.stateInfos.find(peer.pkiId) !== null,
        onItems: (data, sender) => this.#pulled(data, sender),
      },
    );
    this.#blocks = new RecentBlocks(
      { count: settings.blocks, expirationMs: 100 * settings.pull.intervalMs },
      {
        clock,
        onAdded: (number, envelope) => this.#puller.add(String(number), envelope),
        onRemoved: (number, duplicates) => {
          this.#puller.remove(String(number));
          if (duplicates > 0) {
            modules.onDuplicates(number, duplicates);
          }
        },
      },
    );
  }

  /** Other peers learn of this peer only once `setChaincodes` is called. */
  start(): void {
    this.#background.repeat(this.#settings.publishStateInfoMs, () => this.#publish());
    this.#background.repeat(this.#settings.requestStateInfoMs, () => this.#requestStateInfo());
    this.#background.repeat(5 * this.#settings.pull.intervalMs, () => this.#review());
    this.#puller.start();
    this.#requestStateInfo();
  }

  stop(): void {
    this.#background.stop();
    this.#puller.stop();
  }

  /** Alive members that take part in the channel, without this peer. */
  members(): readonly { readonly member: NetworkMember; readonly info: StateInfo }[] {
    return this.#modules.members.alive().flatMap((member) => {
      const info = this.stateInfos.find(member.pkiId);
      return info === null || info.properties.leftChannel ? [] : { member, info };
    });
  }

  /** Announces to other peers which chaincodes this peer can endorse. */
  async setChaincodes(chaincodes: readonly InstalledChaincode[]): Promise<void> {
    this.#chaincodes = chaincodes;
    await this.#tell();
  }

  /** Spreads a block that this peer has taken from an orderer and checked. */
  publishBlock(block: BlockView): void {
    const payload: BlockPayload = { number: block.number, block: block.bytes, privateData: [] };
    const envelope = unsigned(this.#message({ kind: 'block', payload }));
    if (this.#blocks.add(block.number, envelope)) {
      this.#spreadBlock(block, envelope, null);
    }
  }

  async publishLeadership(content: ContentOf<'leadership'>): Promise<void> {
    const payload = encodeGossip(this.#message(content));
    const envelope = encodeEnvelope({ payload, signature: await this.#modules.crypto.sign(payload), secret: null });
    this.#modules.emitter.add(() => this.#modules.send(envelope, this.#recipients(this.#ownMembers())));
  }

  /** Handles a message for this channel. The sender's organisation is in the channel. */
  async handle(received: SignedGossip): Promise<void> {
    const { message, bytes, sender } = received;
    const { content } = message;
    switch (content.kind) {
      case 'stateInfo':
        if (await this.stateInfos.learn(received)) {
          this.#spreadStateInfo(content.pkiId, bytes, sender.pkiId);
        }
        break;
      case 'stateInfoRequest':
        if (this.stateInfos.admits(sender.pkiId)) {
          received.respond(this.#snapshot(sender));
        }
        break;
      case 'stateInfoSnapshot':
        for (const element of content.elements) {
          const read = readGossip(element);
          const info = read?.message.content;
          if (info?.kind === 'stateInfo' && this.#modules.members.find(info.pkiId) !== null) {
            await this.stateInfos.learn(read as ReadGossip);
          }
        }
        break;
      case 'block':
        await this.#received(content.payload, bytes, sender, 'push');
        break;
      case 'leadership':
        await this.#heardOfLeader(received, content);
        break;
      default:
        // Blocks are pulled within an organisation, by peers that take part in the channel.
        if (sender.mspId === this.#modules.crypto.self.mspId && this.stateInfos.find(sender.pkiId) !== null) {
          await this.#puller.handle(received);
        }
    }
  }

  /** Call this when the ledger has refused a block, so that another block with that number is accepted. */
  forgetBlock(number: number): void {
    this.#blocks.forget(number);
  }

  async #pulled(data: readonly Uint8Array[], sender: ConnectedPeer): Promise<void> {
    for (const envelope of data) {
      const message = readGossip(envelope)?.message;
      if (message?.channel === this.channelId && message.content.kind === 'block') {
        await this.#received(message.content.payload, envelope, sender, 'pull');
      }
    }
  }

  async #received(
    payload: BlockPayload | null,
    envelope: Uint8Array,
    sender: ConnectedPeer,
    way: GossipMethod,
  ): Promise<void> {
    if (payload === null || sender.mspId !== this.#modules.crypto.self.mspId || !this.#isInReach(payload.number)) {
      return;
    }
    const { number } = payload;
    // Copies of a block often arrive together. Only one is verified, and the next only if that copy was invalid.
    for (let check = this.#checking.get(number); check !== undefined; check = this.#checking.get(number)) {
      await check;
    }
    if (!this.#blocks.isNew(number)) {
      return;
    }
    const checked = Promise.withResolvers<void>();
    this.#checking.set(number, checked.promise);
    try {
      const block = BlockView.fromBytes(payload.block);
      if (
        block.number === number &&
        (await this.#modules.crypto.whyNotBlock(this.channelId, block)) === null &&
        // Copy a pulled block, because it shares its buffer with the other blocks of the response.
        this.#blocks.add(number, way === 'pull' ? Uint8Array.from(envelope) : envelope)
      ) {
        this.#modules.onBlock(block, sender, way);
        if (way === 'push') {
          this.#spreadBlock(block, envelope, sender.pkiId);
        }
      }
    } finally {
      this.#checking.delete(number);
      checked.resolve();
    }
  }

  /** Whether the ledger needs the block soon, or others may ask for it. */
  #isInReach(number: number): boolean {
    const { height } = this.#ledger;
    return number >= height - this.#settings.blocks && number < height + this.#settings.state.blockBufferSize;
  }

  async #heardOfLeader({ envelope, sender }: SignedGossip, content: ContentOf<'leadership'>): Promise<void> {
    const { identities, crypto, onLeadership } = this.#modules;
    const { pkiId, timestamp } = content;
    const isNews = (): boolean => {
      const last = this.#leadership.get(pkiId);
      return last === undefined || isNewer(timestamp, last);
    };
    const mayLead = identities.isOwnOrganization(pkiId) && this.stateInfos.admits(pkiId);
    if (sender.mspId !== crypto.self.mspId || !mayLead || !isNews()) {
      return;
    }
    const { payload: data, signature } = envelope;
    if ((await identities.verify(pkiId, { data, signature })) && isNews()) {
      this.#leadership.set(pkiId, timestamp);
      onLeadership(content);
    }
  }

  async #publish(): Promise<void> {
    if (this.#published !== this.#ledger.height) {
      await this.#tell();
    }
  }

  async #tell(): Promise<void> {
    const { height } = this.#ledger;
    this.#published = height;
    try {
      const info = await this.stateInfos.create({
        ledgerHeight: height,
        leftChannel: false,
        chaincodes: this.#chaincodes,
      });
      this.#spreadStateInfo(info.pkiId, info.envelope, null);
    } catch (error) {
      // Retry in the next round, when an HSM may be able to sign again.
      this.#published = -1;
      throw error;
    }
  }

  #requestStateInfo(): void {
    const { crypto, members, random, send } = this.#modules;
    const asked = choose(members.alive(), this.#settings.pull.peers, random, ({ pkiId }) =>
      this.stateInfos.admits(pkiId),
    );
    const content = {
      kind: 'stateInfoRequest',
      channelMac: channelMac(crypto.self.pkiId, this.channelId),
    } as const;
    send(unsigned({ nonce: 0n, channel: '', tag: TAG.CHAN_OR_ORG, content }), this.#recipients(asked));
  }

  /** Forgets the state info of dead peers, and the leadership messages of peers that are gone. */
  #review(): void {
    const { members, crypto } = this.#modules;
    for (const { pkiId } of this.stateInfos.all()) {
      if (pkiId !== crypto.self.pkiId && members.find(pkiId) === null) {
        this.stateInfos.forget(pkiId);
      }
    }
    for (const pkiId of this.#leadership.keys()) {
      if (members.find(pkiId) === null) {
        this.#leadership.delete(pkiId);
      }
    }
    this.#blocks.expire();
  }

  #snapshot(asker: ConnectedPeer): GossipMessage {
    const { crypto, members } = this.#modules;
    const ownMspId = crypto.self.mspId;
    const elements = this.stateInfos.all().flatMap(({ pkiId, envelope }) => {
      const isHidden =
        asker.mspId !== ownMspId &&
        this.#modules.identities.organizationOf(pkiId) === ownMspId &&
        members.externalEndpointOf(pkiId) === '';
      return isHidden ? [] : envelope;
    });
    return this.#message({ kind: 'stateInfoSnapshot', elements });
  }

  #spreadBlock(block: BlockView, envelope: Uint8Array, from: PkiId | null): void {
    const { emitter, send, onSent } = this.#modules;
    emitter.add(() => {
      const members = this.#ownMembers().filter(({ pkiId }) => pkiId !== from);
      const recipients = this.#recipients(this.#chooseReceivers(members));
      if (recipients.length > 0) {
        send(envelope, recipients);
        onSent(block, recipients);
      }
    });
  }

  /**
   * Chooses the member with the next ID, and the others at random. A purely random choice would leave out a few peers, which would have to
   * wait until they pull.
   */
  #chooseReceivers(members: readonly NetworkMember[]): readonly NetworkMember[] {
    const { random, crypto } = this.#modules;
    const sorted = members.toSorted((one, other) => (one.pkiId < other.pkiId ? -1 : 1));
    const next = sorted.find(({ pkiId }) => pkiId > crypto.self.pkiId) ?? sorted[0];
    const count = this.#settings.propagation.peers;
    return next === undefined || count === 0
      ? []
      : [next, ...choose(members, count - 1, random, (member) => member !== next)];
  }

  #spreadStateInfo(about: PkiId, envelope: Uint8Array, from: PkiId | null): void {
    const { emitter, random, send, members, crypto } = this.#modules;
    emitter.add(() => {
      const isPublic = members.externalEndpointOf(about) !== '';
      const chosen = choose(
        members.alive(),
        this.#settings.propagation.peers,
        random,
        ({ pkiId, mspId }) =>
          pkiId !== from && (isPublic || mspId === crypto.self.mspId) && this.stateInfos.admits(pkiId),
      );
      send(envelope, this.#recipients(chosen));
    });
  }

  /** The peers of this peer's organisation that take part in the channel. */
  #ownMembers(): readonly NetworkMember[] {
    const { mspId } = this.#modules.crypto.self;
    return this.members().flatMap(({ member }) => (member.mspId === mspId ? member : []));
  }

  #recipients(members: readonly NetworkMember[]): readonly Recipient[] {
    return members.map((member) => this.#modules.members.recipient(member));
  }

  #message(content: GossipMessage['content']): GossipMessage {
    const tag = content.kind === 'stateInfoSnapshot' ? TAG.CHAN_OR_ORG : TAG.CHAN_AND_ORG;
    return { nonce: 0n, channel: this.channelId, tag, content };
  }
}
