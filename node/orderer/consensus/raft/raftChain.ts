import { ordererTlsRoots } from '#node/deliver/ordererEndpoints.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { lastConfigOf } from '../../blockWriter.ts';
import type { ChannelCluster, Cluster, ClusterMember, StreamKind } from '../../cluster/cluster.ts';
import { textOfError } from '#fabric/ordering/ordererError.ts';
import type { StopReason } from '../consenter.ts';
import { Payloads } from '../payloads/payloads.ts';
import type { PayloadStore } from '../payloads/payloadStore.ts';
import type { AcceptedMessages } from './accepted/acceptedMessages.ts';
import { passOn } from './accepted/passOn.ts';
import { BlockApplier } from './blockApplier.ts';
import type { ChainContext } from './chainContext.ts';
import { type ConfChange, NO_NODE, type Snapshot } from './core/messages.ts';
import type { RaftNode } from './core/raftNode.ts';
import { Isolation } from './isolation.ts';
import { HAND_OVER_MS, LeaderDuties } from './leaderDuties.ts';
import type { Membership } from '#fabric/ordering/membership.ts';
import { MessageRouter } from './messageRouter.ts';
import type { OwnCertificates } from './ownCertificates.ts';
import { Replica } from './replica.ts';
import type { RaftStorage } from './storage/raftStorage.ts';

export interface RaftChainModules {
  readonly node: RaftNode;
  readonly storage: RaftStorage;
  readonly accepted: AcceptedMessages;
  readonly payloadStore: PayloadStore;
  readonly cluster: Cluster;
  readonly certificates: OwnCertificates;
  /** The membership as of the ledger's last block. */
  readonly membership: Membership;
  /** Where the log starts: with the founders of a new channel, with a snapshot, or with whatever the node has. */
  readonly origin: 'bootstrap' | Snapshot | null;
  readonly evictionSuspicionMs: number;
}

/**
 * The running Raft of one channel. It connects the parts:
 *
 * ```
 * accepted/         on disk until it is in a block
 * messageRouter.ts  to the leader, which may be this node                 ../payloads/, if the channel orders by ID
 * blockProposer.ts  cut into blocks; an entry is one unsigned block        leaderDuties.ts
 * replica.ts        saved, replicated, committed                           core/, storage/
 * blockApplier.ts   signed and appended to the ledger, on every consenter
 * ```
 */
export class RaftChain {
  readonly router: MessageRouter;
  readonly #context: ChainContext;
  readonly #modules: RaftChainModules;
  readonly #link: ChannelCluster;
  readonly #payloads: Payloads;
  readonly #applier: BlockApplier;
  readonly #replica: Replica;
  readonly #duties: LeaderDuties;
  readonly #isolation: Isolation;
  /** Consenters that the cluster talks to. A removed one stays until it is no longer a voter. */
  #linked: readonly ClusterMember[] = [];
  #leader = NO_NODE;
  #term = 0;
  #hasReadyLeader = false;
  #dueIndex = 0;
  #activeNodes: readonly number[] | null = null;
  #isCutOff = false;
  #isListed = true;
  #isEvicted = false;
  #certificateProblem: string | null = null;
  #leaving: Promise<void> | null = null;
  #running: Promise<unknown> = Promise.resolve();

  constructor(context: ChainContext, modules: RaftChainModules) {
    this.#context = context;
    this.#modules = modules;
    const { node, storage, accepted, cluster, membership, evictionSuspicionMs } = modules;
    const link = cluster.open(context.support.channelId, {
      onConsensus: (from, payload, metadata) => this.#replica.receive(from, payload, metadata),
      onSubmit: (...submit) => this.router.submitted(...submit),
      onPayloads: (from, message) => this.#payloads.receive(from, message),
      onStreamFailure: (to, kind, error) => this.#streamFailed(to, kind, error),
    });
    // The leader must be among the consenters that store a payload, because it cuts blocks from its store.
    const payloads = new Payloads(
      { ...context, store: modules.payloadStore, link },
      { waiting: accepted, required: () => this.#leader },
    );
    const applier = new BlockApplier(
      context,
      {
        payloads,
        onBlock: (block, isConfig) => this.#blockWritten(block, isConfig),
        onConfChange: (change) => this.#votersChanged(change),
        onCaughtUp: () => (this.#isListed ? this.#votersSettled() : this.#evict()),
        takeSnapshot: (snapshot) => this.#replica.takeSnapshot(snapshot),
      },
      membership,
    );
    this.#link = link;
    this.#payloads = payloads;
    this.#applier = applier;
    this.#isolation = new Isolation(
      context,
      { applier, isListed: () => this.#isListed, evict: () => this.#evict() },
      evictionSuspicionMs,
    );
    this.#replica = new Replica(context, {
      node,
      storage,
      link,
      applier,
      onTick: () => this.#tick(),
      onWrongId: (id) => this.#isolation.wrongId(id),
      onQuorumLost: () => this.#quorumLost(),
      onUnreachable: (id) => this.#unreachable(id),
    });
    this.#duties = new LeaderDuties(context, {
      node,
      replica: this.#replica,
      applier,
      link,
      onRejected: ({ sequence }, error) =>
        sequence === undefined ? context.metrics.proposalFailures.inc() : accepted.drop({ sequence }, error),
    });
    this.router = new MessageRouter(context, { link, accepted, payloads, proposer: () => this.#duties.proposer });
  }

  get membership(): Membership {
    return this.#applier.membership;
  }

  get activeNodes(): readonly number[] {
    return this.#replica.active.ids;
  }

  get hasLeader(): boolean {
    return this.#leader !== NO_NODE;
  }

  /** Why the ledger is behind the committed entries, if that is for lack of payloads. */
  get missingPayloads(): string | null {
    return this.#applier.missingPayloads;
  }

  /** A failure that needs an operator. It clears by itself when the cause is gone. */
  get failure(): string | null {
    // Report a wrong certificate only if the other consenters ignore this one, because this ledger may lack the update that renewed it.
    const isIgnored = !this.#hasReadyLeader || this.#isolation.isCutOff;
    return this.#applier.failure ?? this.#replica.failure ?? (isIgnored ? this.#certificateProblem : null);
  }

  /** Null unless the configuration in force has another consensus type, whose consenter is about to take over. */
  get migration(): string | null {
    const { bundle, channelId } = this.#context.support;
    const type = bundle.orderer?.consensusType;
    return type === 'etcdraft' ? null : `channel ${channelId} is changing its consensus type to ${type}. Try again`;
  }

  /** Why a healthy consenter accepts no messages. */
  get refusal(): string | null {
    const { migration } = this;
    if (migration !== null) {
      return migration;
    }
    if (!this.#isListed && this.membership.members.length + this.#linked.length > 1) {
      return `this orderer is no longer a consenter of channel ${this.#context.support.channelId}`;
    }
    if (!this.#isolation.isCutOff) {
      return null;
    }
    const isApplying =
      this.hasLeader && !this.#hasReadyLeader && this.#applier.index < this.#modules.node.status.commit;
    if (this.#applier.isCatchingUp || isApplying) {
      return 'this orderer is catching up with the cluster';
    }
    const hasRemoteLeader = this.hasLeader && this.#leader !== this.#context.id;
    return hasRemoteLeader
      ? `no Raft leader: consenter ${this.#leader} leads, but cannot be reached`
      : 'no Raft leader';
  }

  start(): void {
    const { metrics, support } = this.#context;
    const { origin } = this.#modules;
    metrics.clusterSize.set(this.membership.members.length);
    metrics.isLeader.set(0);
    metrics.snapshotBlock.set(0);
    metrics.committedBlock.set(support.height - 1);
    this.#configure();
    if (origin === 'bootstrap') {
      this.#replica.bootstrap(this.membership.members.map(({ id }) => id));
    } else if (origin !== null) {
      this.#applier.restore(origin);
    }
    this.#running = Promise.all([this.#applier.run(), this.#replica.run()]);
  }

  /** Call it whenever a part has made progress. */
  update(): void {
    const { node, accepted } = this.#modules;
    if (node.leader !== this.#leader || node.term !== this.#term) {
      this.#leaderChanged();
    }
    this.#duties.update();
    const { active } = this.#replica;
    active.update(node.leader, node.voters);
    if (active.ids !== this.#activeNodes) {
      this.#activeNodesSet(active.ids);
    }
    // From now on no block of an earlier leader can commit, so a message that is not in a block may be handed over again.
    if (!this.#hasReadyLeader && !this.#isEvicted && this.hasLeader && this.#applier.term === this.#term) {
      this.#hasReadyLeader = true;
      this.#isolation.leaderFound();
      accepted.leaderReady(this.#leader, this.#term);
      if (this.#leader === this.#context.id) {
        this.#context.log.info(`Start accepting requests as Raft leader at block [${this.#applier.height - 1}]`);
      }
    }
  }

  /** Passes on what this orderer has accepted. A leader puts what it holds into blocks, and at a shutdown hands the leadership over. */
  async handOver(reason?: StopReason): Promise<void> {
    const { until } = this.#context;
    const { accepted } = this.#modules;
    await accepted.flush();
    await this.router.finish();
    const isAlone = (): boolean => this.membership.members.length === 1 && this.#linked.length === 0;
    const isDone = (): boolean => {
      const { proposer } = this.#duties;
      if (this.failure !== null || proposer === null) {
        return this.failure !== null || !isAlone();
      }
      if (this.#hasReadyLeader && !proposer.isFinishing) {
        proposer.finish();
      }
      return (
        (proposer.isFinishing && proposer.isIdle) || this.activeNodes.length <= this.#modules.node.voters.length / 2
      );
    };
    // No other orderer would order the messages of a sole consenter, so it continues for as long as it makes progress.
    let applied: number;
    do {
      applied = this.#applier.index;
    } while (!(await until(isDone, HAND_OVER_MS)) && isAlone() && this.#applier.index > applied);
    if (this.#duties.proposer !== null && reason !== 'removal') {
      await this.#duties.transfer();
    }
    await this.router.forwarded(HAND_OVER_MS);
  }

  /** The caller must abort the context's signal first. */
  async close(): Promise<void> {
    const { metrics } = this.#context;
    this.#modules.accepted.leaderLost();
    this.router.leaderLost();
    this.#link.close();
    metrics.isLeader.set(0);
    metrics.activeNodes.set(0);
    await Promise.all([this.#duties.close(), this.#isolation.close(), this.#leaving, this.#running]);
  }

  #leaderChanged(): void {
    const { id, log, metrics, events } = this.#context;
    const { node, accepted } = this.#modules;
    const { leader, term } = node;
    if (leader !== this.#leader) {
      log.info(`Raft leader changed: ${this.#leader} -> ${leader}`);
      if (leader === NO_NODE) {
        log.info(`No leader is present, cluster size is ${this.membership.members.length}`);
      }
      metrics.leaderChanges.inc();
      metrics.isLeader.set(leader === id ? 1 : 0);
    }
    if (term !== this.#term) {
      log.info(`${id} became ${node.role} at term ${term}`);
      // Cancel the unread forwards, because the next leader gets them again and a deposed Go leader would pass on its copies too.
      this.#link.cancelSubmits();
    }
    this.#leader = leader;
    this.#term = term;
    this.#hasReadyLeader = false;
    this.#activeNodes = null;
    accepted.leaderLost();
    this.router.leaderLost();
    events.leader(leader, term);
  }

  #activeNodesSet(ids: readonly number[]): void {
    const { log, metrics } = this.#context;
    const list = ids.join(' ');
    if (ids.length > 0 && list !== this.#activeNodes?.join(' ')) {
      log.info(`Current active nodes in cluster are: [${list}]`);
    }
    this.#activeNodes = ids;
    metrics.activeNodes.set(ids.length);
  }

  #quorumLost(): void {
    this.#context.log.warn(`${this.#context.id} stepped down to follower since quorum is not active`);
    this.#isolation.quorumLost();
  }

  #tick(): void {
    const { node, accepted } = this.#modules;
    const wasCutOff = this.#isCutOff;
    this.#isolation.tick(this.#hasReadyLeader);
    this.#isCutOff = this.#isolation.isCutOff;
    if (this.#isCutOff && !wasCutOff) {
      this.#context.log.warn(`Broadcast refuses messages: ${this.refusal}. ${accepted.size} accepted messages wait`);
    }
    this.#duties.tick();
    // Under load some entries are always new, so compare with the log's end at the last tick on which this node was not behind.
    const isBehind = this.#applier.index < Math.min(this.#dueIndex, node.lastIndex);
    if (!isBehind) {
      this.#dueIndex = node.lastIndex;
    }
    accepted.tick(this.#context.timing.tickMs, isBehind || this.failure !== null);
  }

  #unreachable(id: number): void {
    if (id === this.#leader) {
      this.#isolation.leaderUnreachable();
    }
  }

  #streamFailed(to: number, kind: StreamKind, error: Error): void {
    this.#context.events.sendFailed(to, textOfError(error));
    if (kind === 'consensus') {
      this.#replica.unreachable(to);
    } else if (kind === 'payload') {
      this.#payloads.streamFailed(to);
    } else if (to === this.#leader) {
      this.#unreachable(to);
      this.#modules.accepted.forwardFailed();
    }
  }

  #blockWritten(block: BlockView, isConfig: boolean): void {
    if (isConfig) {
      this.#configure();
    }
    if (isConfig && this.migration !== null) {
      this.#leaving ??= this.#migrate();
    }
    this.#modules.accepted.blockWritten(block);
  }

  #configure(): void {
    const { id, timing, events, log, support } = this.#context;
    const { certificates } = this.#modules;
    const { members } = this.membership;
    const own = members.find((member) => member.id === id);
    this.#isListed = own !== undefined && certificates.isServerOf(own);
    if (own !== undefined && !this.#isListed) {
      log.warn('The configuration gives this consenter another TLS key. Restart the orderer with the new certificate');
    }
    this.#certificateProblem = own === undefined || members.length === 1 ? null : certificates.clientProblem(own);
    events.configure(members, timing.tickMs * timing.electionTick);
    this.#payloads.configure(
      support.bundle,
      id,
      members.map((member) => member.id),
    );
    this.#configureLink();
  }

  #configureLink(): void {
    const { id, support } = this.#context;
    const { members } = this.membership;
    const leaving = this.#linked.filter(
      (linked) => this.#applier.voters.includes(linked.id) && !members.some((member) => member.id === linked.id),
    );
    this.#linked = [...members.filter((member) => member.id !== id), ...leaving];
    this.#link.configure(this.#linked, ordererTlsRoots(support.bundle));
  }

  #votersChanged({ type, nodeId }: ConfChange): void {
    const { id, log } = this.#context;
    log.info(
      `Applied config change to ${type} node ${nodeId}, current nodes in channel: [${this.#applier.voters.join(' ')}]`,
    );
    if (type === 'remove' && nodeId === id) {
      this.#evict();
    } else {
      this.#votersSettled();
    }
  }

  #votersSettled(): void {
    this.#context.metrics.clusterSize.set(this.membership.members.length);
    this.#configureLink();
  }

  /** Raft runs on for an election timeout, so that the other consenters learn that the block is committed. */
  async #migrate(): Promise<void> {
    const { log, support, timing, until } = this.#context;
    log.info(`The channel has migrated from Raft to ${support.bundle.orderer?.consensusType}`);
    await until(() => this.#linked.length === 0, timing.tickMs * timing.electionTick);
    support.evicted();
  }

  #evict(): void {
    if (this.#isEvicted) {
      return;
    }
    this.#isEvicted = true;
    const { log, events, support, fail } = this.#context;
    log.warn(`Detected our own eviction from the channel in block [${lastConfigOf(support.lastBlock)}]`);
    this.#isolation.stopChecking();
    events.evicted();
    this.#leaving = this.#leave().catch(fail);
  }

  async #leave(): Promise<void> {
    const { log, support, clock, signal } = this.#context;
    const { accepted, cluster } = this.#modules;
    const follow = (until: AbortSignal): void => this.#applier.follow(until);
    await passOn({ accepted, support, dialer: cluster.dialer, clock, follow }, signal);
    if (accepted.size > 0) {
      log.warn(
        `No other orderer took ${accepted.size} accepted messages. They stay on disk in case this orderer is added again`,
      );
    }
    support.evicted();
  }
}
