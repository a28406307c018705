import type { Entry, Message } from '#node/orderer/consensus/raft/core/messages.ts';
import type { RaftOptions } from '#node/orderer/consensus/raft/core/nodeTypes.ts';
import type { RaftNode } from '#node/orderer/consensus/raft/core/raftNode.ts';
import { decodeMessage, encodeMessage } from '#node/orderer/consensus/raft/core/wire.ts';
import { SeededRandom } from '../gossip/seededRandom.ts';
import { RaftInvariants } from './raftInvariants.ts';
import { SimulatedNode } from './simulatedNode.ts';

export const ROUNDS_PER_TICK = 4;
const ELECTION_TICK = 10;
/** Enough for several split votes, and for a new voter that gets the whole log with one entry per round trip. */
export const ROUNDS_TO_RECOVER = 120 * ELECTION_TICK * ROUNDS_PER_TICK;

/** `TEST_SEED` is the first seed, and `TEST_RUNS` their number. */
export function simulationSeeds(defaultRuns: number): readonly number[] {
  const given = process.env['TEST_SEED'] ?? '1';
  const first = given === 'random' ? Math.floor(Math.random() * 2 ** 31) : Number(given);
  return Array.from({ length: Number(process.env['TEST_RUNS'] ?? defaultRuns) }, (_, run) => first + run);
}

/**
 * A Raft cluster on a network that loses, delays, reorders and duplicates messages, with partitions, crashes, pauses, compactions, transfers
 * of leadership and changes of membership. The seed decides everything, also the limits of flow control and how harsh the faults are.
 */
export class RaftSimulation {
  readonly nodes: SimulatedNode[] = [];
  readonly invariants = new RaftInvariants();
  /** What happened, so that a test can show that the faults were real. */
  readonly counts = { crashes: 0, lostRecords: 0, partitions: 0, snapshots: 0, lostMessages: 0, duplicates: 0 };
  readonly random: () => number;
  readonly #founders: readonly number[];
  readonly #options: Omit<RaftOptions, 'id'>;
  readonly #rates: { readonly loss: number; readonly fault: number; readonly delay: number };
  /** Messages by the round of their arrival. */
  readonly #network = new Map<number, Uint8Array[]>();
  /** Directed links, as `from>to`. */
  readonly #cut = new Set<string>();
  /** The round until which a node neither ticks nor handles a `Ready`. */
  readonly #pausedUntil = new Map<number, number>();
  #round = 0;
  #isHealed = false;

  constructor(seed: number, size: number) {
    const generator = new SeededRandom(seed);
    this.random = () => generator.number();
    this.#founders = Array.from({ length: size }, (_, index) => index + 1);
    this.#options = {
      electionTick: ELECTION_TICK,
      heartbeatTick: 1,
      maxBytesPerMessage: this.pick([1, 150, 10_000]),
      maxInflightMessages: this.pick([1, 2, 5]),
      random: this.random,
    };
    this.#rates = {
      loss: this.pick([0, 0.02, 0.2]),
      fault: this.pick([0.02, 0.05, 0.15]),
      delay: this.pick([1, 3, 10]),
    };
    this.#founders.forEach(() => this.#addNode());
  }

  get history(): readonly Entry[] {
    return this.invariants.history;
  }

  /** The running nodes that take themselves for the leader. */
  get leaders(): readonly RaftNode[] {
    return this.nodes.flatMap(({ raft }) => (raft?.role === 'leader' ? [raft] : []));
  }

  get voters(): readonly SimulatedNode[] {
    return this.nodes.filter(({ id }) => this.invariants.voters.includes(id));
  }

  /** Whether all voters have applied all that is committed, and agree on who they are. */
  get isSettled(): boolean {
    const { history, voters } = this.invariants;
    return this.voters.every(
      ({ state, raft }) => state.index === history.length && raft?.voters.join() === voters.join(),
    );
  }

  chance(probability: number): boolean {
    return this.random() < probability;
  }

  pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.random() * items.length)] as T;
  }

  /** Whether a message gets through now. */
  passes(from: number, to: number): boolean {
    return this.#isHealed || !(this.#cut.has(`${from}>${to}`) || this.chance(this.#rates.loss));
  }

  /** Ends all faults. Removed nodes keep running or stay down, as they are. */
  heal(): void {
    this.#isHealed = true;
    this.#pausedUntil.clear();
  }

  round(): void {
    this.#round++;
    if (this.#isHealed) {
      this.voters.filter(({ raft }) => raft === null).forEach((node) => node.start());
    } else if (this.chance(this.#rates.fault)) {
      this.#disturb(this.pick(this.nodes));
    }
    for (const bytes of this.#network.get(this.#round) ?? []) {
      const message = decodeMessage(bytes);
      const node = this.nodes[message.to - 1] as SimulatedNode;
      node.raft?.step(message);
      this.invariants.check(node, this.nodes);
    }
    this.#network.delete(this.#round);
    for (const node of this.nodes) {
      if (this.#round >= (this.#pausedUntil.get(node.id) ?? 0)) {
        this.#run(node);
      }
    }
  }

  #run(node: SimulatedNode): void {
    if (this.chance(1 / ROUNDS_PER_TICK)) {
      node.raft?.tick();
    }
    if (this.chance(0.5)) {
      node.sendEarly();
    }
    for (let steps = this.pick([0, 1, 3, 3]); steps > 0; steps--) {
      node.work();
      this.invariants.check(node, this.nodes);
    }
  }

  #addNode(): void {
    const node: SimulatedNode = new SimulatedNode({ ...this.#options, id: this.nodes.length + 1 }, this.#founders, {
      send: (message) => this.#send(node, message),
      applied: (id, entry) => this.invariants.applied(id, node.raft?.term ?? 0, entry),
      installed: (id, snapshot) => {
        this.counts.snapshots++;
        this.invariants.installed(id, snapshot);
      },
    });
    this.nodes.push(node);
  }

  #send({ raft }: SimulatedNode, message: Message): void {
    const { from, to, type } = message;
    this.invariants.sent(message);
    const passes = this.passes(from, to);
    // The sender notices only some of the losses.
    const isReported = !passes && this.chance(0.5);
    if (isReported) {
      raft?.reportUnreachable(to);
    }
    if (type === 'snapshot') {
      raft?.reportSnapshot(to, isReported ? 'failed' : 'sent');
    }
    if (!passes) {
      this.counts.lostMessages++;
      return;
    }
    const bytes = encodeMessage(message);
    this.#deliverWithin(this.#isHealed ? 2 : this.#rates.delay, bytes);
    if (!this.#isHealed && this.chance(0.03)) {
      this.counts.duplicates++;
      this.#deliverWithin(4 * ELECTION_TICK * ROUNDS_PER_TICK, bytes);
    }
  }

  #deliverWithin(rounds: number, bytes: Uint8Array): void {
    const due = this.#round + 1 + Math.floor(this.random() * rounds);
    this.#network.set(due, [...(this.#network.get(due) ?? []), bytes]);
  }

  #disturb(node: SimulatedNode): void {
    const leader = this.nodes.find(({ raft }) => raft?.role === 'leader') ?? node;
    const victim = this.pick([node, leader]);
    const restart = () => this.nodes.filter(({ raft }) => raft === null).forEach((down) => down.start());
    const compact = () => victim.compact(this.pick([0, 0, 4]));
    const reconnect = () => this.#cut.clear();
    this.pick([
      () => this.#crash([victim]),
      () => {
        this.#crash(this.chance(0.2) ? this.nodes : [victim]);
        restart();
      },
      restart,
      restart,
      () => this.#partition(victim.id),
      reconnect,
      reconnect,
      compact,
      compact,
      () => this.#pausedUntil.set(victim.id, this.#round + this.random() * 3 * ELECTION_TICK * ROUNDS_PER_TICK),
      () => leader.raft?.transferLeadership(node.id),
      () => this.nodes.forEach(({ raft }) => (this.chance(0.7) ? raft?.forgetLeader() : raft?.campaign())),
      () => this.#changeMembership(leader.raft),
    ])();
  }

  #crash(nodes: readonly SimulatedNode[]): void {
    for (const node of nodes.filter(({ raft }) => raft !== null)) {
      this.counts.crashes++;
      this.counts.lostRecords += node.crash();
    }
  }

  #partition(id: number): void {
    this.counts.partitions++;
    const ids = this.nodes.map((node) => node.id);
    const inside = ids.filter((other) => other === id || this.chance(0.25));
    const direction = this.pick(['both', 'both', 'in', 'out']);
    for (const one of inside) {
      for (const other of ids.filter((candidate) => !inside.includes(candidate))) {
        if (direction !== 'in') {
          this.#cut.add(`${one}>${other}`);
        }
        if (direction !== 'out') {
          this.#cut.add(`${other}>${one}`);
        }
      }
    }
  }

  /** The number of voters stays within one of that of the founders. As in Fabric, no ID is used again. */
  #changeMembership(leader: RaftNode | null): void {
    if (leader === null) {
      return;
    }
    const surplus = leader.voters.length - this.#founders.length;
    if (surplus > 0 || (surplus === 0 && this.chance(0.5))) {
      leader.proposeConfChange({ type: 'remove', nodeId: this.pick(leader.voters) });
    } else if (leader.proposeConfChange({ type: 'add', nodeId: this.nodes.length + 1 }) !== null) {
      this.#addNode();
    }
  }
}
