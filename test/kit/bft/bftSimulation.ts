import type { Decision, Message } from '#node/orderer/consensus/bft/core/messages.ts';
import type { BftConfig, BftEvent, BftOptions } from '#node/orderer/consensus/bft/core/nodeTypes.ts';
import { Dice } from '../simulation/dice.ts';
import { SimulatedNetwork } from '../simulation/simulatedNetwork.ts';
import { BftInvariants, toleratedFaults } from './bftInvariants.ts';
import { Eavesdropper, FAULTS, type Fault, LIARS, type Liar } from './liars.ts';
import { configRequestId } from './modelBlocks.ts';
import { PHASE_MESSAGES, PhaseFilter } from './phaseFilter.ts';
import { type ConsenterSurroundings, SimulatedConsenter } from './simulatedConsenter.ts';

const ROUND_MS = 50;

export const OPTIONS: BftOptions = {
  requestBatchMaxCount: 10,
  requestBatchMaxBytes: 1000,
  requestBatchMaxInterval: 100,
  requestMaxBytes: 100,
  requestPoolSize: 200,
  requestForwardTimeout: 500,
  requestComplainTimeout: 2500,
  // A dropped request no longer has to be ordered, so this timeout is longer than any run.
  requestAutoRemoveTimeout: 3_600_000,
  viewChangeResendInterval: 500,
  viewChangeTimeout: 2000,
  leaderHeartbeatTimeout: 1500,
  leaderHeartbeatCount: 5,
  collectTimeout: 500,
  syncOnStart: false,
  speedUpViewChange: false,
  decisionsPerLeader: 0,
};

interface Packet {
  readonly from: number;
  readonly to: SimulatedConsenter;
  /** A string is the ID of a forwarded request. */
  readonly content: Message | string;
}

export interface Scenario {
  readonly size: number;
  readonly rotation: boolean;
  /** If omitted, the seed chooses the faults. */
  readonly faults?: readonly Fault[];
  /** Called for every message and event, to help explain a failure. */
  readonly observe?: (round: number, address: number, what: Message | BftEvent | string, to?: number) => void;
}

/**
 * BFT consenters of which up to f are faulty, on a network that loses, delays, reorders and duplicates messages, with partitions, crashes,
 * pauses and changes of membership. The seed decides everything. Healing ends the faults of the network and of honest nodes, not the lies.
 */
export class BftSimulation {
  readonly consenters: SimulatedConsenter[] = [];
  readonly dice: Dice;
  readonly invariants: BftInvariants;
  /** The fault of each faulty consenter, by ID. */
  readonly faults: ReadonlyMap<number, Fault>;
  readonly #scenario: Scenario;
  readonly #genesis: BftConfig;
  readonly #network: SimulatedNetwork<Packet>;
  readonly #rates: { readonly fault: number; readonly crash: number; readonly slowness: number };
  readonly #liars = new Map<number, Liar>();
  readonly #heard = new Eavesdropper();
  readonly #counts: Record<string, number> = {};
  /** The round until which an address does nothing. */
  readonly #pausedUntil = new Map<number, number>();
  readonly #filter: PhaseFilter;
  /** Whether each view has its own blocked phases, and other faults are rare. */
  readonly #isStormy: boolean;
  /** The next consenter to reach this point crashes: while sending such a message, before handling such an event, or during a save. */
  #crashPoint: Message['type'] | BftEvent['type'] | 'save' | null = null;
  #muted: readonly number[] = [];
  #stormView = -1;

  constructor(seed: number, scenario: Scenario) {
    const dice = new Dice(seed);
    this.dice = dice;
    this.#scenario = scenario;
    const nodes = Array.from({ length: scenario.size }, (_, index) => index + 1);
    const options = {
      ...OPTIONS,
      syncOnStart: dice.chance(0.5),
      speedUpViewChange: dice.chance(0.5),
      decisionsPerLeader: scenario.rotation ? dice.pick([1, 3]) : 0,
    };
    this.#genesis = { nodes, options, verificationSequence: 0 };
    this.#filter = new PhaseFilter(dice);
    this.#isStormy = dice.chance(0.5);
    this.#rates = {
      fault: this.#isStormy ? 0.01 : dice.pick([0.02, 0.05, 0.1]),
      crash: dice.pick([0, 0.3, 1]),
      slowness: dice.pick([0, 0.2, 0.5]),
    };
    const loss = this.#isStormy ? 0 : dice.pick([0, 0.02, 0.15]);
    this.#network = new SimulatedNetwork(dice, { loss, delay: dice.pick([1, 2, 6]), duplicateDelay: 200 });
    const faults =
      scenario.faults ??
      nodes
        .slice(dice.pick([0, 0, 0, 0, 1]), toleratedFaults(nodes.length))
        .map(() => dice.pick([...FAULTS, 'equivocate'] as const));
    // Choose the liars among the first nodes, because they lead first.
    const ids = dice.shuffled(nodes.slice(0, faults.length + 2));
    this.faults = new Map(faults.map((fault, index) => [ids[index] as number, fault]));
    this.invariants = new BftInvariants(this.#genesis, new Set(this.faults.keys()));
    nodes.forEach((id) => this.#add(id));
    this.faults.forEach((fault, id) => this.#corrupt(id, fault));
    this.#restart();
  }

  /** Counts of what happened, so that a test can show that the faults really occurred. */
  get counts(): Readonly<Record<string, number>> {
    return { ...this.#counts, ...this.#network.counts };
  }

  /** The honest consenters of the newest configuration. */
  get honest(): readonly SimulatedConsenter[] {
    return this.consenters.filter(({ id }) => this.invariants.config.nodes.includes(id) && !this.faults.has(id));
  }

  /** @returns whether the consenter says that it has accepted the request */
  submit(consenter: SimulatedConsenter, requestId: string, from?: number): boolean {
    return this.#liars.get(consenter.id)?.ignores?.(requestId) === true || consenter.submit(requestId, from);
  }

  heal(): void {
    this.#network.heal();
    this.#pausedUntil.clear();
    this.#filter.clear();
    this.#crashPoint = null;
    // Mute some liars, because silence is the worst that a liar can do to a quorum.
    this.#muted = [...this.faults.keys()].filter(() => this.dice.chance(0.4));
    this.#scenario.observe?.(this.#network.round, 0, 'healed');
  }

  round(): void {
    const arriving = this.#network.advance();
    if (this.#network.isHealed || this.dice.chance(0.03)) {
      this.#restart();
    }
    if (!this.#network.isHealed && this.dice.chance(this.#rates.fault)) {
      this.#disturb();
    }
    for (const { from, to, content } of arriving) {
      if (typeof content === 'string') {
        this.submit(to, content, from);
      } else {
        this.#liars.get(to.id)?.receive?.(from, content);
        this.invariants.received(to.id, content);
        to.node?.step(from, content);
      }
    }
    this.#liars.forEach((liar) => liar.round?.());
    for (const consenter of this.consenters) {
      if (this.#network.round >= (this.#pausedUntil.get(consenter.address) ?? 0)) {
        consenter.work();
      }
    }
  }

  get #addresses(): number[] {
    return this.consenters.map(({ address }) => address);
  }

  #count(name: string, amount = 1): void {
    this.#counts[name] = (this.#counts[name] ?? 0) + amount;
  }

  #add(id: number): void {
    const surroundings: ConsenterSurroundings = {
      dice: this.dice,
      now: () => this.#network.round * ROUND_MS,
      slowness: () => (this.#network.isHealed ? 0.05 : this.#rates.slowness),
      send: (from, to, message) => this.#send(from, to, message),
      forward: (from, to, requestId) => this.#transmit(from, to, requestId),
      report: (from, event) => this.#report(from, event),
      saving: (consenter) => this.#crashAt('save', consenter),
      appended: (to, decision) => this.invariants.appended(to.id, to.ledger.length, decision),
      pull: (to) => this.#pull(to),
    };
    this.consenters.push(new SimulatedConsenter(id, this.consenters.length + 1, this.#genesis, surroundings));
  }

  #corrupt(id: number, fault: Fault): void {
    this.#count(`liar: ${fault}`);
    const self = this.consenters[id - 1] as SimulatedConsenter;
    const members = () => this.invariants.config.nodes;
    const send = (to: number, message: Message) => this.#transmit(self, to, message);
    this.#liars.set(id, LIARS[fault]({ id, dice: this.dice, heard: this.#heard, members, send }));
    if (fault === 'twin') {
      this.#add(id);
    }
  }

  #send(from: SimulatedConsenter, to: readonly number[], message: Message): void {
    this.invariants.sent(from.id, message);
    this.#heard.hear(message);
    const reached = message.type === this.#crashPoint ? to.filter(() => this.dice.chance(0.5)) : to;
    const lie = this.#liars.get(from.id)?.send;
    if (lie === undefined) {
      reached.forEach((id) => this.#transmit(from, id, message));
    } else {
      lie(reached, message);
    }
    this.#crashAt(message.type, from);
  }

  #transmit(from: SimulatedConsenter, id: number, content: Packet['content']): void {
    if (id === from.id || this.#muted.includes(from.id)) {
      return;
    }
    const { round } = this.#network;
    for (const to of this.consenters) {
      if (
        to.id !== id ||
        (typeof content !== 'string' && this.#filter.drops(content.type, from.address, to.address, round))
      ) {
        continue;
      }
      if (this.#network.send(from.address, to.address, { from: from.id, to, content })) {
        this.#scenario.observe?.(round, from.address, content, to.address);
      }
    }
  }

  #report(from: SimulatedConsenter, event: BftEvent): void {
    this.#scenario.observe?.(this.#network.round, from.address, event);
    this.invariants.reported(from.id, event);
    if (this.#isStormy && !this.#network.isHealed && this.invariants.highestView > this.#stormView) {
      this.#stormView = this.invariants.highestView;
      this.#filter.storm(this.#addresses, this.#network.round);
    }
    this.#crashAt(event.type, from);
    if (this.faults.has(from.id)) {
      return;
    }
    this.#count(event.type);
    if (event.type === 'complained') {
      this.#count(`complained: ${event.reason}`);
    } else if (event.type === 'viewChangeEnded' && event.inFlight) {
      this.#count('view change with a proposal in flight');
    }
  }

  /** Returns the blocks that a consenter can pull. One source is enough, because blocks carry their signatures. Liars serve none. */
  #pull(to: SimulatedConsenter): readonly Decision[] {
    const sources = this.consenters
      .filter((from) => from !== to && !this.faults.has(from.id))
      .filter((from) => from.node !== null || !from.config.nodes.includes(from.id))
      .filter((from) => this.#network.passes(from.address, to.address))
      .toSorted((a, b) => b.ledger.length - a.ledger.length);
    return sources[0]?.ledger.slice(to.ledger.length) ?? [];
  }

  #restart(): void {
    this.consenters.forEach((consenter) => consenter.start());
  }

  #crashAt(point: string, consenter: SimulatedConsenter): void {
    if (point === this.#crashPoint) {
      this.#crashPoint = null;
      this.#crash(consenter);
    }
  }

  #crash(consenter: SimulatedConsenter): void {
    if (consenter.node === null) {
      return;
    }
    this.#scenario.observe?.(this.#network.round, consenter.address, 'crashed');
    const { phase, syncing } = consenter.node.status();
    const isDelivering = consenter.openTasks.some(({ kind }) => kind === 'deliver');
    this.#count(`crash: ${isDelivering ? 'decided' : syncing ? 'syncing' : phase}`);
    this.#count('lostRecords', consenter.crash());
    if (this.dice.chance(0.5)) {
      consenter.start();
    }
  }

  #disturb(): void {
    const { dice, consenters } = this;
    const { round } = this.#network;
    const any = dice.pick(consenters);
    const leaderId = any.node?.status().leader;
    const victim = dice.pick([any, consenters.find(({ id }) => id === leaderId) ?? any]);
    const reconnect = () => this.#network.reconnect();
    const filter = () => this.#filter.blockOnePhase(this.#addresses, round);
    const crash = () => (dice.chance(0.1) ? consenters : [victim]).forEach((one) => this.#crash(one));
    const crashLater = () => {
      this.#crashPoint = dice.pick([...PHASE_MESSAGES, 'decided', 'syncBegun', 'save', 'save', 'save'] as const);
    };
    dice.pick([
      ...(dice.chance(this.#rates.crash) ? [crash, crash, crashLater, crashLater, crashLater, crashLater] : []),
      () => this.#network.partition(victim.address, this.#addresses),
      reconnect,
      reconnect,
      reconnect,
      filter,
      filter,
      () => this.#pausedUntil.set(victim.address, round + dice.below(80)),
      () => dice.chance(0.5) && this.#reconfigure(),
    ])();
  }

  /** Replaces a consenter, adds one, or removes one after an addition, so that f stays the same. No ID is used again. */
  #reconfigure(): void {
    const { nodes, verificationSequence } = this.invariants.config;
    const removed = this.dice.pick(nodes);
    const added = this.#genesis.nodes.length + 1 + verificationSequence;
    const grows = nodes.length === this.#genesis.nodes.length;
    if (grows && !this.consenters.some(({ id }) => id === added)) {
      this.#add(added);
    }
    const kept = grows && this.dice.chance(0.5) ? nodes : nodes.filter((id) => id !== removed);
    const next = grows ? [...kept, added] : kept;
    this.consenters.forEach((consenter) => this.submit(consenter, configRequestId(verificationSequence, next)));
  }
}
