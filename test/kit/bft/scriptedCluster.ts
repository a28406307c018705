import { BftNode } from '#node/orderer/consensus/bft/core/bftNode.ts';
import type { Decision, Message, SavedRecord } from '#node/orderer/consensus/bft/core/messages.ts';
import type { BftConfig, BftEvent, BftOptions, Task } from '#node/orderer/consensus/bft/core/nodeTypes.ts';
import { OPTIONS } from './bftSimulation.ts';
import * as blocks from './modelBlocks.ts';

const TICK_MS = 50;

interface Member {
  node: BftNode;
  config: BftConfig;
  saved: SavedRecord[];
  readonly ledger: Decision[];
  readonly events: BftEvent[];
}

export interface Sent {
  readonly from: number;
  readonly to: number;
  readonly message: Message | { readonly type: 'forward' };
}

/** Consenters on a network without delay, where a test says which messages are lost. */
export class ScriptedCluster {
  readonly sent: Sent[] = [];
  /** Consenters that do nothing. The test may send messages in their name. */
  readonly silent = new Set<number>();
  loses: (sent: Sent) => boolean = () => false;
  /** Consenters to which the first configuration gives a new key. Their view data is signed with the old one. */
  readonly rekeyed = new Set<number>();
  readonly #members = new Map<number, Member>();
  #now = 0;

  /** @param first a configuration block that all consenters start with, and after which these consenters remain */
  constructor(size = 4, options: Partial<BftOptions> = {}, first?: Decision) {
    const nodes = Array.from({ length: size }, (_, index) => index + 1);
    const config = { nodes, options: { ...OPTIONS, ...options }, verificationSequence: first === undefined ? 0 : 1 };
    const ledger = first === undefined ? [blocks.GENESIS] : [blocks.GENESIS, first];
    for (const id of nodes) {
      const node = new BftNode({ channel: 'trade', id, config, last: first ?? blocks.GENESIS, saved: [], now: 0 });
      this.#members.set(id, { node, config, saved: [], ledger: [...ledger], events: [] });
    }
    this.#settle();
  }

  node(id: number): BftNode {
    return this.#member(id).node;
  }

  last(id: number): Decision {
    return this.#member(id).ledger.at(-1) ?? blocks.GENESIS;
  }

  /** The requests of each block. */
  chain(id: number): string[] {
    return this.#member(id)
      .ledger.slice(1)
      .map(({ proposal }) => blocks.textOf(proposal.payload));
  }

  events<Type extends BftEvent['type']>(id: number, type: Type): Extract<BftEvent, { type: Type }>[] {
    return this.#member(id).events.filter((event): event is Extract<BftEvent, { type: Type }> => event.type === type);
  }

  submit(requestId: string, ids: readonly number[] = [...this.#members.keys()]): void {
    for (const id of ids) {
      this.node(id).submit(blocks.requestOf(requestId, this.#member(id).config));
    }
    this.#settle();
  }

  inject(from: number, to: readonly number[], message: Message): void {
    for (const id of to) {
      this.node(id).step(from, message);
    }
    this.#settle();
  }

  /** Restarts a consenter with a block that a liar has served. */
  pulled(id: number, decision: Decision): void {
    this.#member(id).ledger.push(decision);
    this.restart(id);
  }

  restart(id: number): void {
    const member = this.#member(id);
    member.node = new BftNode({
      channel: 'trade',
      id,
      config: member.config,
      last: this.last(id),
      saved: member.saved,
      now: this.#now,
    });
    this.#settle();
  }

  run(ms: number): void {
    for (const end = this.#now + ms; this.#now < end; ) {
      this.#now += TICK_MS;
      for (const [id, { node }] of this.#members) {
        if (!this.silent.has(id)) {
          node.tick(this.#now);
        }
      }
      this.#settle();
    }
  }

  #member(id: number): Member {
    const member = this.#members.get(id);
    if (member === undefined) {
      throw new Error(`consenter ${id} does not exist`);
    }
    return member;
  }

  #settle(): void {
    for (let busy = true; busy; ) {
      busy = [...this.#members.keys()].filter((id) => !this.silent.has(id) && this.#work(id)).length > 0;
    }
  }

  #work(from: number): boolean {
    const member = this.#member(from);
    const ready = member.node.ready();
    if (ready === null) {
      return false;
    }
    member.saved = [...(ready.supersedes ? [] : member.saved), ...ready.save];
    member.events.push(...ready.events);
    for (const { to, message } of ready.messages) {
      to.filter((id) => this.#arrives({ from, to: id, message })).forEach((id) => this.node(id).step(from, message));
    }
    for (const { to, request } of ready.forwards) {
      if (this.#arrives({ from, to, message: { type: 'forward' } })) {
        this.node(to).submit(request, from);
      }
    }
    ready.tasks.forEach((task) => this.#perform(from, task));
    return true;
  }

  #arrives(sent: Sent): boolean {
    this.sent.push(sent);
    return !this.silent.has(sent.to) && !this.loses(sent);
  }

  #perform(id: number, task: Task): void {
    const member = this.#member(id);
    const { proposal: last } = this.last(id);
    const append = (decision: Decision): void => {
      member.ledger.push(decision);
      member.config = blocks.configAfter(decision.proposal, member.config);
    };
    switch (task.kind) {
      case 'assemble': {
        const ids = task.requests.map((request) => request.id);
        return task.done(blocks.assemble(last, ids, task.metadata, member.config));
      }
      case 'verifyProposal': {
        const refusal = blocks.refusalOf(task.proposal, last, member.config);
        return task.done(refusal === null ? { requestIds: blocks.requestIdsOf(task.proposal) } : { refusal });
      }
      case 'signProposal':
        return task.done(blocks.signProposal(id, task.proposal));
      case 'verifyCommit':
        return task.done(blocks.isSignatureOf(task.signature, task.proposal));
      case 'inspectCommit':
        return task.done(blocks.inspectSignature(task.signature));
      case 'signViewData':
        return task.done(blocks.signViewData(id, task.rawViewData).signature);
      case 'verifyViewData': {
        const isOld = member.config.verificationSequence > 0 && this.rekeyed.has(task.signed.signer);
        return task.done(!isOld && blocks.isSignedViewData(task.signed));
      }
      case 'deliver':
        append(task.decision);
        return task.done(member.config);
      case 'sync':
        for (const [, other] of [...this.#members].filter(([source]) => !this.silent.has(source))) {
          for (const decision of other.ledger.slice(member.ledger.length)) {
            append(decision);
            member.node.removeRequests(blocks.requestIdsOf(decision.proposal));
          }
        }
        return task.done({ last: this.last(id), config: member.config });
      case 'revalidate': {
        const valid = task.requests.filter((request) => blocks.isValidRequest(request.id, member.config));
        return task.done(valid.map((request) => blocks.requestOf(request.id, member.config)));
      }
    }
  }
}
