import { BftNode } from '#node/orderer/consensus/bft/core/bftNode.ts';
import type { Decision, Message, SavedRecord } from '#node/orderer/consensus/bft/core/messages.ts';
import type { BftConfig, BftEvent, BftMachine, Ready, Task } from '#node/orderer/consensus/bft/core/nodeTypes.ts';
import type { Dice } from '../simulation/dice.ts';
import { UnsyncedWrites } from '../simulation/unsyncedWrites.ts';
import * as blocks from './modelBlocks.ts';

export interface ConsenterSurroundings {
  readonly dice: Dice;
  readonly now: () => number;
  /** How likely a write or a task is to take another round. */
  readonly slowness: () => number;
  readonly send: (from: SimulatedConsenter, to: readonly number[], message: Message) => void;
  readonly forward: (from: SimulatedConsenter, to: number, requestId: string) => void;
  readonly report: (from: SimulatedConsenter, event: BftEvent) => void;
  /** Called just before a consenter syncs records of its log. */
  readonly saving: (consenter: SimulatedConsenter) => void;
  readonly appended: (to: SimulatedConsenter, decision: Decision) => void;
  /** Returns the blocks above a consenter's height that it can pull now. */
  readonly pull: (to: SimulatedConsenter) => readonly Decision[];
}

/** The state that a consenter loses in a crash. */
interface Process {
  readonly node: BftMachine;
  /** Written, but not yet synced. */
  readonly readies: Ready[];
  tasks: Task[];
}

/** A `BftNode` with its ledger and write-ahead log. Writes and tasks take their time, and tasks end in any order. */
export class SimulatedConsenter {
  readonly id: number;
  /** The consenter's address in the simulated network. Twins have one ID and two addresses. */
  readonly address: number;
  readonly ledger: Decision[] = [blocks.GENESIS];
  /** The configuration after the last block. */
  config: BftConfig;
  readonly #surroundings: ConsenterSurroundings;
  readonly #unsynced = new UnsyncedWrites();
  /** The time until which a task hangs, as behind a backlog of verifications. */
  readonly #heldUntil = new WeakMap<Task, number>();
  #saved: SavedRecord[] = [];
  #process: Process | null = null;

  constructor(id: number, address: number, genesis: BftConfig, surroundings: ConsenterSurroundings) {
    this.id = id;
    this.address = address;
    this.config = genesis;
    this.#surroundings = surroundings;
  }

  /** Null while the consenter is down. */
  get node(): BftMachine | null {
    return this.#process?.node ?? null;
  }

  get openTasks(): readonly Task[] {
    return this.#process?.tasks ?? [];
  }

  get last(): Decision {
    return this.ledger.at(-1) as Decision;
  }

  /** An orderer that is not a consenter is a follower, and only pulls blocks. */
  start(): void {
    if (this.#process !== null) {
      return;
    }
    if (!this.config.nodes.includes(this.id)) {
      this.#surroundings.pull(this).forEach((decision) => this.#append(decision));
    }
    if (this.config.nodes.includes(this.id)) {
      const { id, config, last } = this;
      const node = new BftNode({
        channel: 'trade',
        id,
        config,
        last,
        saved: [...this.#saved],
        now: this.#surroundings.now(),
      });
      this.#process = { node, readies: [], tasks: [] };
    }
  }

  /** @returns how many unsynced records are lost */
  crash(): number {
    this.#process = null;
    return this.#unsynced.crash(this.#surroundings.dice.random());
  }

  /** @returns whether the consenter has accepted the request */
  submit(requestId: string, from?: number): boolean {
    if (!blocks.isValidRequest(requestId, this.config)) {
      return false;
    }
    const result = this.node?.submit(blocks.requestOf(requestId, this.config), from);
    return result === 'accepted' || result === 'exists';
  }

  /** Runs one round. The simulation may crash the consenter in any call that it makes. */
  work(): void {
    const process = this.#process;
    if (process === null) {
      return;
    }
    const { dice, now, slowness } = this.#surroundings;
    process.node.tick(now());
    do {
      for (const task of process.tasks.length > 1 ? dice.shuffled(process.tasks) : process.tasks) {
        if (this.#process === process && now() >= (this.#heldUntil.get(task) ?? 0) && !dice.chance(slowness())) {
          process.tasks = process.tasks.filter((open) => open !== task);
          this.#perform(task, process.node);
        }
      }
      this.#write(process);
    } while (process.readies.length > 0 && !dice.chance(slowness()) && this.#release(process));
  }

  #write(process: Process): void {
    const ready = this.#process === process ? process.node.ready() : null;
    if (ready === null) {
      return;
    }
    process.readies.push(ready);
    for (const record of ready.save) {
      this.#unsynced.push(() => this.#saved.push(record));
    }
    // Drop superseded records only sometimes, because the real log deletes whole files, so such records often remain.
    if (ready.supersedes && this.#surroundings.dice.chance(0.7)) {
      this.#unsynced.push(() => this.#saved.splice(0, this.#saved.length - ready.save.length));
    }
  }

  /** @returns whether the consenter is still running */
  #release(process: Process): boolean {
    const { dice, now, slowness, saving, send, forward, report } = this.#surroundings;
    const runs = () => this.#process === process;
    if (process.readies.some(({ save }) => save.length > 0)) {
      saving(this);
    }
    if (runs()) {
      this.#unsynced.sync();
    }
    for (const { messages, forwards, tasks, events } of process.readies.splice(0)) {
      messages.forEach(({ to, message }) => runs() && send(this, to, message));
      forwards.forEach(({ to, request }) => runs() && forward(this, to, request.id));
      process.tasks.push(...tasks);
      for (const task of tasks.filter(() => dice.chance(slowness() ** 2 / 4))) {
        this.#heldUntil.set(task, now() + dice.below(5000));
      }
      events.forEach((event) => runs() && report(this, event));
    }
    return runs();
  }

  #append(decision: Decision): void {
    this.#surroundings.appended(this, decision);
    this.ledger.push(decision);
    this.config = blocks.configAfter(decision.proposal, this.config);
  }

  #perform(task: Task, node: BftMachine): void {
    const { id, config, last } = this;
    const isMember = (signer: number) => config.nodes.includes(signer);
    switch (task.kind) {
      case 'assemble': {
        const ids = task.requests.map((request) => request.id);
        return task.done(blocks.assemble(last.proposal, ids, task.metadata, config));
      }
      case 'verifyProposal': {
        const refusal = blocks.refusalOf(task.proposal, last.proposal, config);
        return task.done(refusal === null ? { requestIds: blocks.requestIdsOf(task.proposal) } : { refusal });
      }
      case 'signProposal':
        return task.done(blocks.signProposal(id, task.proposal));
      case 'verifyCommit':
        return task.done(isMember(task.signature.signer) && blocks.isSignatureOf(task.signature, task.proposal));
      case 'inspectCommit':
        return task.done(isMember(task.signature.signer) ? blocks.inspectSignature(task.signature) : null);
      case 'signViewData':
        return task.done(blocks.signViewData(id, task.rawViewData).signature);
      case 'verifyViewData':
        return task.done(isMember(task.signed.signer) && blocks.isSignedViewData(task.signed));
      case 'deliver':
        this.#append(task.decision);
        return task.done(this.config);
      case 'sync':
        for (const decision of this.#surroundings.pull(this)) {
          this.#append(decision);
          node.removeRequests(blocks.requestIdsOf(decision.proposal));
        }
        return task.done({ last: this.last, config: this.config });
      case 'revalidate': {
        const valid = task.requests.filter((request) => blocks.isValidRequest(request.id, config));
        return task.done(valid.map((request) => blocks.requestOf(request.id, config)));
      }
    }
  }
}
