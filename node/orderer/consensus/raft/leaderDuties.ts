import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { ChannelCluster } from '../../cluster/cluster.ts';
import type { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { BlockApplier } from './blockApplier.ts';
import { BlockProposer, type Proposal } from './blockProposer.ts';
import type { ChainContext } from './chainContext.ts';
import { NO_NODE } from './core/messages.ts';
import type { RaftNode } from './core/raftNode.ts';
import { changeMembership, consentersOf, type Membership, pendingConfChange } from '#fabric/ordering/membership.ts';
import type { Replica } from './replica.ts';

export interface LeaderDutiesModules {
  readonly node: RaftNode;
  readonly replica: Replica;
  readonly applier: BlockApplier;
  readonly link: ChannelCluster;
  readonly onRejected: (proposal: Proposal, error: OrdererError) => void;
}

/** Limits each step of a hand-over, so that a stop without a quorum ends too. */
export const HAND_OVER_MS = 3000;

/** What a consenter does while it leads: propose blocks, finish changes of membership, and hand the leadership over. */
export class LeaderDuties {
  readonly #context: ChainContext;
  readonly #modules: LeaderDutiesModules;
  #proposer: BlockProposer | null = null;
  #term = 0;
  #running: Promise<void> = Promise.resolve();
  /** The membership for which this leader has proposed the Raft voter change (the second step), and the voters before it. */
  #proposed: { readonly membership: Membership; readonly voters: readonly number[] } | null = null;
  #isTransferring = false;

  constructor(context: ChainContext, modules: LeaderDutiesModules) {
    this.#context = context;
    this.#modules = modules;
  }

  /** Null unless this consenter is the leader. */
  get proposer(): BlockProposer | null {
    return this.#proposer;
  }

  /** Call it whenever Raft or the ledger has changed. */
  update(): void {
    const { node, applier } = this.#modules;
    if (node.role !== 'leader' || node.term !== this.#term) {
      this.#resign();
    }
    if (node.role !== 'leader') {
      this.#leadIfAlone();
      return;
    }
    this.#proposer ??= this.#lead();
    if (applier.term === this.#term) {
      this.#finishMembershipChange();
    }
    this.#proposer.resume();
  }

  /** Transfers the leadership if this leader cannot write its ledger, because it would otherwise stop the whole channel. */
  tick(): void {
    if (this.#proposer !== null && this.#modules.applier.failure !== null && !this.#isTransferring) {
      void this.transfer();
    }
  }

  /**
   * Hands the leadership to an active follower whose log is up to date. A follower that has just restarted comes last, because its ledger
   * can be far behind its log, especially with ordering by ID, and it would cut no block until it has caught up.
   * @returns whether another consenter leads now
   */
  async transfer(): Promise<boolean> {
    const { id, until, log } = this.#context;
    const { node, replica, applier } = this.#modules;
    const hasSuccessor = (): boolean => node.leader !== id && node.leader !== NO_NODE;
    this.#isTransferring = true;
    await until(() => {
      if (node.role !== 'leader') {
        return hasSuccessor() || replica.isIsolated;
      }
      const { transferee, progress } = node.status;
      const matchOf = (other: number): number => progress.get(other)?.match ?? 0;
      const candidates = replica.active.ids.filter((other) => other !== id && this.#isConsenter(other));
      const upToDate = Math.max(...candidates.map(matchOf)) - applier.options.maxInflightBlocks;
      const [best] = candidates
        .filter((other) => matchOf(other) >= upToDate)
        .toSorted((a, b) => replica.active.steadiestFirst(a, b) || matchOf(b) - matchOf(a));
      if (best !== undefined && !candidates.includes(transferee)) {
        log.info(`Transferring leadership to ${best}`);
        node.transferLeadership(best);
        replica.flush();
      }
      return best === undefined;
    }, HAND_OVER_MS);
    this.#isTransferring = false;
    return hasSuccessor();
  }

  async close(): Promise<void> {
    this.#resign();
    await this.#running;
  }

  #lead(): BlockProposer {
    const { node, replica, applier, onRejected } = this.#modules;
    const { term } = node;
    this.#term = term;
    const proposer = new BlockProposer(this.#context, {
      ledger: applier,
      // Once an entry of this term is applied, so are all entries of earlier terms.
      isSettled: () => applier.term === term && pendingConfChange(applier.membership, applier.voters) === null,
      propose: (block, ids) => {
        const isProposed = node.term === term && node.propose(applier.propose(block, ids)) !== null;
        replica.flush();
        return isProposed;
      },
      beforeConfig: (block, proposal) => this.#beforeConfig(block, proposal),
      onRejected,
    });
    // Wait for the proposer of an earlier term, which may still be creating a block and so move the tip.
    this.#running = this.#running.then(() => proposer.run());
    return proposer;
  }

  #resign(): void {
    this.#proposer?.close();
    this.#proposer = null;
    this.#proposed = null;
  }

  #isConsenter(id: number): boolean {
    return this.#modules.applier.membership.members.some((member) => member.id === id);
  }

  /** The only consenter needs no timeout to know that nobody else leads. */
  #leadIfAlone(): void {
    const { id } = this.#context;
    const { node, replica, applier } = this.#modules;
    const isAlone = applier.membership.members.length === 1 && this.#isConsenter(id);
    if (!isAlone || node.role === 'candidate' || node.leader !== NO_NODE || applier.index < node.status.commit) {
      return;
    }
    // Finish the removal alone if the only other consenter left between its two steps. Every commit needed this node, so it missed none.
    if (node.voters.length === 2 && node.voters.includes(id)) {
      node.applyConfChange({ type: 'remove', nodeId: node.voters.find((voter) => voter !== id) as number });
    }
    node.campaign();
    replica.flush();
  }

  /** A configuration block changes the consenters, and a second entry changes Raft's voters. Any leader finishes what another began. */
  #finishMembershipChange(): void {
    const { node, replica, applier } = this.#modules;
    const { membership, voters } = applier;
    if (this.#proposed?.membership === membership && this.#proposed.voters === voters) {
      return;
    }
    const change = pendingConfChange(membership, voters);
    if (change === null || node.proposeConfChange(change) !== null) {
      this.#proposed = { membership, voters };
      replica.flush();
    }
  }

  /** Hands over before an update that removes this leader or changes its key, because the others would stop listening to it. */
  async #beforeConfig(block: BlockView, { from, envelope, configSequence }: Proposal): Promise<void> {
    const { id, log, support } = this.#context;
    const { node, applier, link } = this.#modules;
    const { step } = changeMembership(applier.membership, consentersOf(support.bundleOf(block) as ChannelBundle));
    if (step?.nodeId !== id || applier.membership.members.length === 1) {
      return;
    }
    log.info(
      `A configuration update ${step.type === 'remove' ? 'removes' : 'renews'} the leader, which steps down first`,
    );
    // Pass the update on, because a Go orderer does not send it again. A second copy does no harm, because only one can apply.
    if ((await this.transfer()) && from !== undefined) {
      link.submit(node.leader, envelope.bytes, configSequence).catch(() => {});
    }
  }
}
