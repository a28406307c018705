import type { GossipSettings } from '#node/settings/gossipSettings.ts';
import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import type { BlockSource } from '#node/deliver/blockSource.ts';
import type { Chain } from '#node/deliver/chain.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { NodeProblems } from '#node/tracing/nodeProblems.ts';
import type { Party } from '#node/tracing/party.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { textOfError } from '#base/errorText.ts';
import type { GossipMethod } from '#trace/record/record.ts';
import { Background } from './background.ts';
import { GossipChannel, type GossipChannelModules } from './channel/gossipChannel.ts';
import type { SignedGossip } from './connections/connections.ts';
import type { GossipEvent } from './gossipEvents.ts';
import type { GossipMetrics } from './gossipMetrics.ts';
import { LeaderElection } from './leaderElection.ts';
import type { GossipMessage, InstalledChaincode, PkiId } from './message/gossipMessage.ts';
import type { ConnectedPeer, Recipient } from './messenger.ts';
import { peerParty } from './parties.ts';
import { GossipBlocks } from './state/gossipBlocks.ts';
import { StallWatch } from './state/stallWatch.ts';
import { StateTransfer } from './state/stateTransfer.ts';

const STALLED =
  'too far behind other peers to receive blocks by gossip, and state transfer is disabled. ' +
  'Set peer.gossip.state.enabled, or peer.gossip.orgLeader without useLeaderElection, and restart the peer';

/** A channel's ledger, as gossip uses it. */
export type GossipChain = Pick<Chain, 'channelId' | 'height' | 'bundle' | 'block' | 'waitForBlock'>;

/** Private data that travels with the blocks of a state transfer. */
export interface TransferredPrivateData {
  /** Returns serialised `gossip.PvtDataPayload` messages, with only the private data that the peer is eligible for. */
  forPeer(peer: ConnectedPeer, channelId: string, block: BlockView): Promise<readonly Uint8Array[]>;
  read(payloads: readonly Uint8Array[]): ReceivedBlock['privateData'];
}

export interface ChannelGossipModules
  extends Omit<GossipChannelModules, 'onBlock' | 'onSent' | 'onDuplicates' | 'onLeadership' | 'onError' | 'send'> {
  readonly chain: GossipChain;
  readonly orderers: BlockSource;
  readonly tracer: Tracer;
  readonly problems?: Pick<NodeProblems, 'works' | 'failed'>;
  readonly send: (message: GossipMessage, recipients: readonly Recipient[]) => void;
  readonly sendEnvelope: GossipChannelModules['send'];
  /** Chaincodes that this peer can endorse with. */
  readonly chaincodes: (channelId: string) => Promise<readonly InstalledChaincode[]>;
  readonly privateData: TransferredPrivateData;
  readonly metrics: Pick<GossipMetrics, 'members' | 'buffered' | 'leads'>;
  readonly onConfig: (chain: GossipChain) => void;
  readonly onProblem: (what: string, detail: Readonly<Record<string, unknown>>) => void;
  readonly onEvent: (event: GossipEvent) => void;
}

/** The gossip of one channel on this peer: membership, block dissemination, state transfer and leader election. */
export class ChannelGossip {
  readonly gossip: GossipChannel;
  readonly blocks: GossipBlocks;
  readonly #settings: GossipSettings;
  readonly #modules: ChannelGossipModules;
  readonly #transfer: StateTransfer;
  readonly #election: LeaderElection | null;
  readonly #background: Background;
  readonly #stallWatch: StallWatch;
  /** The chaincodes last announced to other peers, as JSON; null before the first announcement. */
  #chaincodes: string | null = null;
  /** Announcements run one after another, so that an older list never overwrites a newer one. Never rejects. */
  #announcing: Promise<void> = Promise.resolve();
  #leads = false;
  #members = new Map<PkiId, Party>();

  constructor(settings: GossipSettings, modules: ChannelGossipModules) {
    this.#settings = settings;
    this.#modules = modules;
    const { chain, crypto, tracer, metrics, onProblem } = modules;
    const { channelId } = chain;
    const onError = (error: unknown): void =>
      onProblem('a part of the gossip of a channel has failed', { channel: channelId, reason: textOfError(error) });
    this.#background = new Background(modules.clock, onError);
    this.#stallWatch = new StallWatch(modules.clock);
    this.gossip = new GossipChannel(
      settings,
      {
        ...modules,
        send: modules.sendEnvelope,
        onBlock: (block, sender, way) => this.#received(block, sender, way),
        onSent: (block, recipients) => {
          const receivers = recipients.map(({ pkiId, endpoint }) => peerParty(modules.identities.get(pkiId), endpoint));
          tracer.gossipSend(channelId, block, receivers);
        },
        onDuplicates: (block, count) => tracer.gossipDuplicates(channelId, block, count),
        onLeadership: (message) => this.#election?.heard(message),
        onError,
      },
      chain,
    );
    this.blocks = new GossipBlocks(
      { spread: settings.spreadBlocks, bufferSize: settings.state.blockBufferSize },
      {
        chain,
        clock: modules.clock,
        orderers: modules.orderers,
        whyNotBlock: (block) => this.#whyNotBlock(block),
        publish: (block) => this.gossip.publishBlock(block),
        onBufferSize: (size) => metrics.buffered(channelId, size),
        onConfig: () => this.#background.run(() => this.#configChanged()),
        onRejected: (number, dropped) => {
          this.#transfer.rejected(number);
          [number, ...dropped].forEach((one) => this.gossip.forgetBlock(one));
        },
        onProblem: (what, detail) => onProblem(what, { channel: channelId, ...detail }),
      },
    );
    this.#transfer = new StateTransfer(
      { channelId, ...settings.state, bufferSize: settings.state.blockBufferSize },
      {
        ...modules,
        buffer: this.blocks.buffer,
        peers: () =>
          this.gossip.members().map(({ member, info }) => ({
            recipient: modules.members.recipient(member),
            height: info.properties.ledgerHeight,
          })),
        privateDataFor: (peer, block) => modules.privateData.forPeer(peer, channelId, block),
        readPrivateData: (payloads) => modules.privateData.read(payloads),
        onReceived: (block, sender) => this.#recorded(block, sender, 'state_transfer'),
        onProblem: (what, detail) => onProblem(what, { channel: channelId, ...detail }),
      },
    );
    this.#election =
      settings.leader === 'elected'
        ? new LeaderElection(settings.election, {
            clock: modules.clock,
            self: crypto.self.pkiId,
            peers: () =>
              this.gossip.members().flatMap(({ member }) => (member.mspId === crypto.self.mspId ? member.pkiId : [])),
            publish: (message) => this.gossip.publishLeadership(message).catch(onError),
            onChange: (leads) => this.#lead(leads, leads ? 'elected' : 'resigned'),
          })
        : null;
  }

  async start(): Promise<void> {
    const { chain, metrics } = this.#modules;
    metrics.leads(chain.channelId, false);
    await this.gossip.stateInfos.configure(this.#organizations());
    this.chaincodesChanged();
    await this.#announcing;
    if (this.#background.signal.aborted) {
      return;
    }
    this.gossip.start();
    this.#transfer.start();
    const election = this.#election;
    if (election !== null) {
      this.#background.run(() => election.run());
    } else if (this.#settings.leader === 'static') {
      this.#lead(true, 'static');
    }
    this.#background.repeat(this.#settings.membershipTrackerMs, () => this.#watchMembers());
    if (!this.#settings.state.enabled && (election !== null || this.#settings.leader === 'none')) {
      this.#background.repeat(this.#settings.membershipTrackerMs, () => this.#watchHeight());
    }
  }

  stop(): void {
    this.#background.stop();
    this.#election?.stop();
    this.#transfer.stop();
    this.gossip.stop();
  }

  chaincodesChanged(): void {
    this.#announcing = this.#announcing.then(() => this.#announceChaincodes());
  }

  /** Called when this peer receives no blocks from the orderers. Returns whether it has resigned as leader. */
  yield(): boolean {
    this.#election?.yield();
    return this.#election !== null;
  }

  /** @param received a message from a peer whose organisation is in the channel */
  async handle(received: SignedGossip): Promise<void> {
    const { kind } = received.message.content;
    if (kind === 'stateRequest' || kind === 'stateResponse') {
      this.#transfer.handle(received);
    } else {
      await this.gossip.handle(received);
    }
  }

  async #configChanged(): Promise<void> {
    const { chain, onConfig } = this.#modules;
    onConfig(chain);
    await this.gossip.stateInfos.configure(this.#organizations());
  }

  #lead(leads: boolean, stage: 'elected' | 'static' | 'resigned'): void {
    const { tracer, metrics, chain, onEvent } = this.#modules;
    this.#leads = leads;
    this.blocks.leads = leads;
    metrics.leads(chain.channelId, leads);
    tracer.leaderGossip(chain.channelId, stage);
    if (stage !== 'static') {
      onEvent({ kind: stage, channel: chain.channelId });
    }
  }

  #received(block: BlockView, sender: ConnectedPeer, way: GossipMethod): void {
    if (!this.blocks.buffer.has(block.number)) {
      const party = this.#recorded(block, sender, way);
      this.blocks.offer({ view: block, sender: party });
    }
  }

  #recorded(block: BlockView, { pkiId, identity }: ConnectedPeer, way: GossipMethod): Party {
    const { members, tracer, chain } = this.#modules;
    const member = members.find(pkiId);
    const party = peerParty({ bytes: identity }, member === null ? '' : members.recipient(member).endpoint);
    tracer.gossipReceive(chain.channelId, block, party, way);
    return party;
  }

  /**
   * Returns why a block is invalid, or null. A block may depend on an uncommitted configuration, so a failed check is repeated when the
   * block is next in line.
   */
  async #whyNotBlock(block: BlockView): Promise<string | null> {
    const { crypto, chain } = this.#modules;
    const reason = await crypto.whyNotBlock(chain.channelId, block);
    if (reason === null || chain.height >= block.number) {
      return reason;
    }
    try {
      await chain.waitForBlock(block.number - 1, this.#background.signal);
    } catch {
      return reason;
    }
    return crypto.whyNotBlock(chain.channelId, block);
  }

  #organizations(): readonly string[] {
    return (this.#modules.chain.bundle.application?.organizations ?? []).map(({ mspId }) => mspId);
  }

  /** Never rejects. If the chaincodes cannot be read, the previous announcement stays in force until the next attempt. */
  async #announceChaincodes(): Promise<void> {
    const { chaincodes, chain, clock, onProblem } = this.#modules;
    const { signal } = this.#background;
    if (signal.aborted) {
      return;
    }
    try {
      const found = await chaincodes(chain.channelId);
      const text = JSON.stringify(found);
      if (text !== this.#chaincodes) {
        await this.gossip.setChaincodes(found);
        this.#chaincodes = text;
      }
    } catch (error) {
      if (!signal.aborted) {
        onProblem('cannot read the chaincodes of a channel', { channel: chain.channelId, reason: textOfError(error) });
        clock.after(this.#settings.publishStateInfoMs, () => this.chaincodesChanged());
      }
    }
  }

  /** Peers keep only their last few blocks for others, so without state transfer a follower cannot close a larger gap. */
  #watchHeight(): void {
    const { chain, crypto, problems, onProblem } = this.#modules;
    const { channelId, height } = chain;
    const heights = (this.#leads ? [] : this.gossip.members()).map(({ member, info }) =>
      member.mspId === crypto.self.mspId ? info.properties.ledgerHeight : 0,
    );
    const stall = this.#stallWatch.check(height, Math.max(0, ...heights), this.blocks.buffer.has(height));
    const [key, problem] = [`behind ${channelId}`, { event: 'behind', channelId }] as const;
    if (stall === null) {
      problems?.works(key, () => problem);
    } else {
      onProblem(STALLED, { channel: channelId, ...stall });
      problems?.failed(key, problem, `height ${height} of ${stall.othersHeight}: ${STALLED}`);
    }
  }

  #watchMembers(): void {
    const { chain, members, identities, metrics, tracer, onEvent } = this.#modules;
    const { channelId } = chain;
    const now = new Map<PkiId, Party>();
    const online: Party[] = [];
    for (const { member } of this.gossip.members()) {
      const party =
        this.#members.get(member.pkiId) ?? peerParty(identities.get(member.pkiId), members.recipient(member).endpoint);
      now.set(member.pkiId, party);
      if (!this.#members.has(member.pkiId)) {
        online.push(party);
      }
    }
    const offline = Array.from(this.#members).flatMap(([pkiId, party]) => (now.has(pkiId) ? [] : party));
    this.#members = now;
    metrics.members(channelId, now.size);
    for (const party of online) {
      tracer.memberChange(channelId, 'online', party);
    }
    for (const party of offline) {
      tracer.memberChange(channelId, 'offline', party);
    }
    if (online.length + offline.length > 0) {
      onEvent({ kind: 'members', channel: channelId, online: online.map(addressOf), offline: offline.map(addressOf) });
    }
  }
}

function addressOf({ address }: Party): string {
  return address ?? '';
}
