import { type Entry, type Message, NO_DATA, type Snapshot } from '#node/orderer/consensus/raft/core/messages.ts';
import type { RaftOptions, Ready } from '#node/orderer/consensus/raft/core/nodeTypes.ts';
import { RaftNode } from '#node/orderer/consensus/raft/core/raftNode.ts';
import { decodeConfChange } from '#node/orderer/consensus/raft/core/wire.ts';
import { SimulatedDisk } from './simulatedDisk.ts';

export interface NodeSurroundings {
  readonly send: (message: Message) => void;
  readonly applied: (id: number, entry: Entry) => void;
  readonly installed: (id: number, snapshot: Snapshot) => void;
}

/** A `RaftNode` with its disk. It handles a `Ready` in three steps, between which anything may happen. */
export class SimulatedNode {
  readonly id: number;
  readonly disk = new SimulatedDisk();
  /** Null while the node is down. */
  raft: RaftNode | null = null;
  /** The index, term and voters of the applied state. */
  state: Snapshot = { index: 0, term: 0, voters: [], data: NO_DATA };
  readonly #options: RaftOptions;
  readonly #founders: readonly number[];
  readonly #surroundings: NodeSurroundings;
  #work: { readonly ready: Ready; isSaved: boolean } | null = null;

  constructor(options: RaftOptions, founders: readonly number[], surroundings: NodeSurroundings) {
    this.id = options.id;
    this.#options = options;
    this.#founders = founders;
    this.#surroundings = surroundings;
    this.start();
  }

  start(): void {
    const restored = this.disk.restore();
    this.raft = new RaftNode(this.#options, restored);
    this.state = restored?.snapshot ?? { index: 0, term: 0, voters: [], data: NO_DATA };
    if (restored === null && this.#founders.includes(this.id)) {
      this.raft.bootstrap(this.#founders);
    }
  }

  /** @returns how many unsynced records are lost */
  crash(): number {
    this.raft = null;
    this.#work = null;
    return this.disk.crash(this.#options.random());
  }

  sendEarly(): void {
    this.raft?.takeEarlyMessages().forEach(this.#surroundings.send);
  }

  work(): void {
    const { raft } = this;
    if (raft === null) {
      return;
    }
    if (this.#work === null) {
      const ready = raft.ready();
      if (ready !== null) {
        this.disk.write(ready);
        this.#work = { ready, isSaved: false };
      }
    } else if (this.#work.isSaved) {
      this.#apply(raft, this.#work.ready);
      this.#work = null;
      raft.advance();
    } else {
      if (this.#work.ready.mustSync) {
        this.disk.sync();
      }
      this.#work.ready.messages.forEach(this.#surroundings.send);
      this.#work.isSaved = true;
    }
  }

  compact(keep: number): void {
    // Behave like `RaftStorage`, which refuses a snapshot that is older than its current snapshot.
    if (this.raft !== null && this.state.index > 0 && (this.#work?.ready.snapshot ?? null) === null) {
      this.disk.writeSnapshot(this.state, keep);
      this.raft.compact(this.state, keep);
    }
  }

  #apply(raft: RaftNode, { snapshot, committed }: Ready): void {
    if (snapshot !== null) {
      this.#surroundings.installed(this.id, snapshot);
      this.state = snapshot;
    }
    for (const entry of committed) {
      if (entry.index !== this.state.index + 1) {
        throw new Error(`node ${this.id} got entry ${entry.index} to apply after entry ${this.state.index}`);
      }
      this.#surroundings.applied(this.id, entry);
      const voters = entry.type === 'confChange' ? raft.applyConfChange(decodeConfChange(entry.data)) : raft.voters;
      this.state = { index: entry.index, term: entry.term, voters, data: NO_DATA };
    }
  }
}
