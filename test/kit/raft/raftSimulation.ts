import type { Entry, Message } from '#node/orderer/consensus/raft/core/messages.ts';
import type { RaftOptions } from '#node/orderer/consensus/raft/core/nodeTypes.ts';
import type { RaftNode } from '#node/orderer/consensus/raft/core/raftNode.ts';
import { decodeMessage, encodeMessage } from '#node/orderer/consensus/raft/core/wire.ts';
import { Dice } from '../simulation/dice.ts';
import { SimulatedNetwork } from '../simulation/simulatedNetwork.ts';
import { RaftInvariants } from './raftInvariants.ts';
import { SimulatedNode } from './simulatedNode.ts';

export const ROUNDS_PER_TICK = 4;
const ELECTION_TICK = 10;
/** Enough for several split votes, and for a new voter that gets the whole log with one entry per round trip. */
export const ROUNDS_TO_RECOVER = 120 * ELECTION_TICK * ROUNDS_PER_TICK;

/**
 * A Raft cluster on a network that loses, delays, reorders and duplicates messages, with partitions, crashes, pauses, compactions, transfers
 * of leadership and changes of membership. The seed decides everything, also the limits of flow control and how harsh the faults are.
 */
export class RaftSimulation {
  readonly nodes: SimulatedNode[] = [];
  readonly invariants = new RaftInvariants();
  readonly dice: Dice;
  readonly network: SimulatedNetwork<Uint8Array>;
  readonly #counts = { crashes: 0, lostRecords: 0, snapshots: 0 };
  readonly #founders: readonly number[];
  readonly #options: Omit<RaftOptions, 'id'>;
  readonly #faultRate: number;
  /** The round until which a node neither ticks nor handles a `Ready`. */
  readonly #pausedUntil = new Map<number, number>();

  constructor(seed: number, size: number) {
    this.dice = new Dice(seed);
    this.#founders = Array.from({ length: size }, (_, index) => index + 1);
    this.#options = {
      electionTick: ELECTION_TICK,
      heartbeatTick: 1,
      maxBytesPerMessage: this.dice.pick([1, 150, 10_000]),
      maxInflightMessages: this.dice.pick([1, 2, 5]),
      random: this.dice.random,
    };
    const loss = this.dice.pick([0, 0.02, 0.2]);
    this.#faultRate = this.dice.pick([0.02, 0.05, 0.15]);
    this.network = new SimulatedNetwork(this.dice, {
      loss,
      delay: this.dice.pick([1, 3, 10]),
      duplicateDelay: 4 * ELECTION_TICK * ROUNDS_PER_TICK,
    });
    this.#founders.forEach(() => this.#addNode());
  }

  /** Counts of what happened, so that a test can show that the faults really occurred. */
  get counts(): Readonly<Record<string, number>> {
    return { ...this.#counts, ...this.network.counts };
  }

  get history(): readonly Entry[] {
    return this.invariants.history;
  }

  /** The running nodes that consider themselves the leader. */
  get leaders(): readonly RaftNode[] {
    return this.nodes.flatMap(({ raft }) => (raft?.role === 'leader' ? [raft] : []));
  }

  get voters(): readonly SimulatedNode[] {
    return this.nodes.filter(({ id }) => this.invariants.voters.includes(id));
  }

  /** Whether all voters have applied all committed entries, and agree on the set of voters. */
  get isSettled(): boolean {
    const { history, voters } = this.invariants;
    return this.voters.every(
      ({ state, raft }) => state.index === history.length && raft?.voters.join() === voters.join(),
    );
  }

  /** Ends all faults. Removed nodes keep running or stay down, as they are. */
  heal(): void {
    this.network.heal();
    this.#pausedUntil.clear();
  }

  round(): void {
    const arriving = this.network.advance();
    if (this.network.isHealed) {
      this.voters.filter(({ raft }) => raft === null).forEach((node) => node.start());
    } else if (this.dice.chance(this.#faultRate)) {
      this.#disturb(this.dice.pick(this.nodes));
    }
    for (const bytes of arriving) {
      const message = decodeMessage(bytes);
      const node = this.nodes[message.to - 1] as SimulatedNode;
      node.raft?.step(message);
      this.invariants.check(node, this.nodes);
    }
    for (const node of this.nodes) {
      if (this.network.round >= (this.#pausedUntil.get(node.id) ?? 0)) {
        this.#run(node);
      }
    }
  }

  #run(node: SimulatedNode): void {
    if (this.dice.chance(1 / ROUNDS_PER_TICK)) {
      node.raft?.tick();
    }
    if (this.dice.chance(0.5)) {
      node.sendEarly();
    }
    for (let steps = this.dice.pick([0, 1, 3, 3]); steps > 0; steps--) {
      node.work();
      this.invariants.check(node, this.nodes);
    }
  }

  #addNode(): void {
    const node: SimulatedNode = new SimulatedNode({ ...this.#options, id: this.nodes.length + 1 }, this.#founders, {
      send: (message) => this.#send(node, message),
      applied: (id, entry) => this.invariants.applied(id, node.raft?.term ?? 0, entry),
      installed: (id, snapshot) => {
        this.#counts.snapshots++;
        this.invariants.installed(id, snapshot);
      },
    });
    this.nodes.push(node);
  }

  #send({ raft }: SimulatedNode, message: Message): void {
    const { from, to, type } = message;
    this.invariants.sent(message);
    const passes = this.network.send(from, to, encodeMessage(message));
    // The sender notices only some of the losses.
    const isReported = !passes && this.dice.chance(0.5);
    if (isReported) {
      raft?.reportUnreachable(to);
    }
    if (type === 'snapshot') {
      raft?.reportSnapshot(to, isReported ? 'failed' : 'sent');
    }
  }

  #disturb(node: SimulatedNode): void {
    const leader = this.nodes.find(({ raft }) => raft?.role === 'leader') ?? node;
    const victim = this.dice.pick([node, leader]);
    const restart = () => this.nodes.filter(({ raft }) => raft === null).forEach((down) => down.start());
    const compact = () => victim.compact(this.dice.pick([0, 0, 4]));
    const reconnect = () => this.network.reconnect();
    this.dice.pick([
      () => this.#crash([victim]),
      () => {
        this.#crash(this.dice.chance(0.2) ? this.nodes : [victim]);
        restart();
      },
      restart,
      restart,
      () =>
        this.network.partition(
          victim.id,
          this.nodes.map(({ id }) => id),
        ),
      reconnect,
      reconnect,
      compact,
      compact,
      () =>
        this.#pausedUntil.set(victim.id, this.network.round + this.dice.random() * 3 * ELECTION_TICK * ROUNDS_PER_TICK),
      () => leader.raft?.transferLeadership(node.id),
      () => this.nodes.forEach(({ raft }) => (this.dice.chance(0.7) ? raft?.forgetLeader() : raft?.campaign())),
      () => this.#changeMembership(leader.raft),
    ])();
  }

  #crash(nodes: readonly SimulatedNode[]): void {
    for (const node of nodes.filter(({ raft }) => raft !== null)) {
      this.#counts.crashes++;
      this.#counts.lostRecords += node.crash();
    }
  }

  /** The number of voters differs by at most one from the initial number. As in Fabric, no ID is reused. */
  #changeMembership(leader: RaftNode | null): void {
    if (leader === null) {
      return;
    }
    const surplus = leader.voters.length - this.#founders.length;
    if (surplus > 0 || (surplus === 0 && this.dice.chance(0.5))) {
      leader.proposeConfChange({ type: 'remove', nodeId: this.dice.pick(leader.voters) });
    } else if (leader.proposeConfChange({ type: 'add', nodeId: this.nodes.length + 1 }) !== null) {
      this.#addNode();
    }
  }
}
