import { cpSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { AcceptedMessages } from '#node/orderer/consensus/raft/accepted/acceptedMessages.ts';
import { NO_DATA, NO_NODE } from '#node/orderer/consensus/raft/core/messages.ts';
import type { RaftNode } from '#node/orderer/consensus/raft/core/raftNode.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { listField, wireFields } from '#fabric/protos/wireFields.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { type RaftSimulation, ROUNDS_PER_TICK } from './raftSimulation.ts';
import type { SimulatedNode } from './simulatedNode.ts';

/** Fabric's defaults. */
const TICK_MS = 500;
const BUNDLE = { sequence: 0, orderer: { batchTimeoutMs: 2000 } } as ChannelBundle;

const unused = () => Promise.reject(new Error('the configuration never changes'));

/** The state of an orderer between a start and a crash. */
interface Process {
  readonly raft: RaftNode;
  readonly accepted: AcceptedMessages;
  /** The messages that a leader has received but not yet proposed. */
  batch: EnvelopeView[];
  leaderAndTerm: string;
}

interface Orderer {
  readonly node: SimulatedNode;
  folder: string;
  height: number;
  process: Process | null;
}

/**
 * Puts the real `AcceptedMessages`, with real files, on each node of a `RaftSimulation`. Around it is a model of the consenter: forwards on
 * ordered streams that the simulation's faults break, a leader that discards its batch when it is deposed, and a ledger that may lose its
 * last blocks in a crash.
 */
export class SimulatedOrderers {
  /** The orderer that answered SUCCESS, by message. */
  readonly acceptedBy = new Map<string, number>();
  /** How often each message is in the blocks. */
  readonly copies = new Map<string, number>();
  readonly counts = { handedAgain: 0, recovered: 0 };
  readonly #simulation: RaftSimulation;
  readonly #folder: string;
  readonly #orderers: Orderer[] = [];
  /** The committed blocks, with the index of their entry. */
  readonly #blocks: { readonly index: number; readonly block: BlockView }[] = [];
  #forwards: { readonly to: number; readonly envelope: EnvelopeView }[] = [];
  #entriesRead = 0;
  #folders = 0;
  #round = 0;

  constructor(simulation: RaftSimulation, folder: string) {
    this.#simulation = simulation;
    this.#folder = folder;
  }

  /** The messages that the voters still keep. */
  get pending(): number {
    const { voters } = this.#simulation;
    return voters.reduce((sum, { id }) => sum + (this.#orderers[id - 1]?.process?.accepted.size ?? 1), 0);
  }

  /** Gives a new message to an orderer, if it runs. */
  async submit(id: number): Promise<void> {
    const process = this.#orderers[id - 1]?.process;
    if (process) {
      const name = `message ${this.acceptedBy.size}`;
      const bytes = new WireWriter().string(1, name).string(2, `signed ${name}`).finish();
      await process.accepted.accept(EnvelopeView.fromBytes(bytes), 'normal', 0);
      this.acceptedBy.set(name, id);
    }
  }

  async round(): Promise<void> {
    this.#round++;
    this.#simulation.round();
    this.#readBlocks();
    for (const node of this.#simulation.nodes) {
      const orderer = (this.#orderers[node.id - 1] ??= { node, folder: this.#newFolder(), height: 0, process: null });
      if (orderer.process?.raft !== (node.raft ?? undefined)) {
        await this.#crash(orderer);
        await this.#start(orderer);
      }
      if (orderer.process !== null) {
        this.#run(orderer, orderer.process);
        // Waiting for each write keeps the run independent of the speed of the disk.
        await orderer.process.accepted.flush();
      }
    }
    for (const { to, envelope } of this.#simulation.dice.chance(0.5) ? this.#forwards.splice(0) : []) {
      this.#receive(to, envelope);
    }
  }

  async close(): Promise<void> {
    for (const { process } of this.#orderers) {
      await process?.accepted.close();
    }
  }

  #newFolder(): string {
    const folder = join(this.#folder, String(this.#folders++));
    mkdirSync(folder);
    return folder;
  }

  #readBlocks(): void {
    const entries = this.#simulation.history.slice(this.#entriesRead);
    this.#entriesRead += entries.length;
    for (const { index, data } of entries.filter((entry) => entry.type === 'normal' && entry.data.length > 0)) {
      const envelopes = listField(wireFields(data, 'batch'), 1).map((bytes) => EnvelopeView.fromBytes(bytes));
      const block = BlockView.create({ number: this.#blocks.length, previousHash: NO_DATA }, envelopes);
      this.#blocks.push({ index, block });
      for (const name of envelopes.map(({ payloadBytes }) => Buffer.from(payloadBytes).toString())) {
        this.copies.set(name, (this.copies.get(name) ?? 0) + 1);
      }
    }
  }

  async #crash(orderer: Orderer): Promise<void> {
    const { process, folder } = orderer;
    if (process === null) {
      return;
    }
    // The next start reads a copy of the folder, so that it does not see the data that `close` writes.
    orderer.folder = this.#newFolder();
    cpSync(folder, orderer.folder, { recursive: true });
    orderer.height = Math.max(0, orderer.height - this.#simulation.dice.pick([0, 0, 2]));
    orderer.process = null;
    await process.accepted.close();
  }

  async #start(orderer: Orderer): Promise<void> {
    const { raft, id } = orderer.node;
    if (raft === null) {
      return;
    }
    const accepted = await AcceptedMessages.open(
      { folder: orderer.folder, durability: 'written', raftIndex: 0, term: raft.term },
      {
        support: {
          get height() {
            return orderer.height;
          },
          bundle: BUNDLE,
          block: (number) => Promise.resolve(this.#blocks[number]?.block ?? null),
          processNormal: unused,
          processConfig: unused,
        },
        handOver: ({ envelope, attempt }, leader) => {
          this.counts.handedAgain += attempt > 1 ? 1 : 0;
          return leader === id ? this.#receive(id, envelope) : this.#forward(orderer, leader, envelope);
        },
      },
    );
    this.counts.recovered += accepted.size;
    orderer.process = { raft, accepted, batch: [], leaderAndTerm: '' };
  }

  #forward({ node, process }: Orderer, to: number, envelope: EnvelopeView): Promise<void> {
    const simulation = this.#simulation;
    if (simulation.network.passes(node.id, to)) {
      this.#forwards.push({ to, envelope });
      return Promise.resolve();
    }
    const outcome = simulation.dice.pick(['not sent', 'stream broke', 'lost silently']);
    if (outcome === 'stream broke') {
      process?.accepted.forwardFailed();
    }
    return outcome === 'not sent' ? Promise.reject(new Error('no connection')) : Promise.resolve();
  }

  #receive(id: number, envelope: EnvelopeView): void {
    const process = this.#orderers[id - 1]?.process;
    if (process?.raft.role === 'leader') {
      process.batch.push(envelope);
    }
  }

  #run(orderer: Orderer, process: Process): void {
    const { raft, accepted } = process;
    const { state } = orderer.node;
    if (process.leaderAndTerm !== `${raft.leader}/${raft.term}`) {
      process.leaderAndTerm = `${raft.leader}/${raft.term}`;
      process.batch = [];
      accepted.leaderLost();
    }
    for (const { block } of this.#blocks.slice(orderer.height).filter(({ index }) => index <= state.index)) {
      orderer.height++;
      accepted.blockWritten(block);
    }
    if (raft.leader !== NO_NODE && state.term === raft.term) {
      accepted.leaderReady(raft.leader, raft.term);
    }
    if (this.#round % ROUNDS_PER_TICK === 0) {
      accepted.tick(TICK_MS, state.index < raft.lastIndex);
    }
    if (process.batch.length > 0 && this.#simulation.dice.chance(0.3)) {
      const data = process.batch.reduce((writer, { bytes }) => writer.element(1, bytes), new WireWriter()).finish();
      process.batch = raft.propose(data) === null ? process.batch : [];
    }
  }
}
