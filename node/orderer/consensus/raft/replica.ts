import { createHash } from 'node:crypto';
import { exactVarint } from '#base/varint.ts';
import type { Timer } from '#base/clock.ts';
import type { ChannelCluster } from '../../cluster/cluster.ts';
import { Wakeup } from '../../wakeup.ts';
import { ActiveNodes } from './activeNodes.ts';
import { RetriedWrites } from '../retriedWrites.ts';
import type { ChainContext } from './chainContext.ts';
import { type Entry, type Message, NO_NODE, type Snapshot } from './core/messages.ts';
import type { Ready } from './core/nodeTypes.ts';
import type { RaftNode } from './core/raftNode.ts';
import { decodeConfChange, decodeMessage, encodeMessage } from './core/wire.ts';
import type { RaftStorage } from './storage/raftStorage.ts';

export interface ReplicaModules {
  readonly node: RaftNode;
  readonly storage: RaftStorage;
  readonly link: ChannelCluster;
  /** Receives what is committed, in order. */
  readonly applier: {
    /** Whether so many entries wait for the ledger that no more should be accepted. */
    readonly isFull: boolean;
    restore(snapshot: Snapshot): void;

    apply(entry: Entry): void;
  };
  readonly onTick: () => void;
  /** A consenter knows this orderer under another ID. */
  readonly onWrongId: (id: number) => void;
  /** This leader has stepped down, because it has not heard from a majority for an election timeout. */
  readonly onQuorumLost: () => void;
  /** A message could not be sent. */
  readonly onUnreachable: (id: number) => void;
}

/** Entries that stay in memory behind a snapshot, as in Fabric. A leader keeps more for an active follower that lacks them. */
const MIN_KEPT_ENTRIES = 4;

/**
 * Drives the Raft state machine of one channel: ticks, messages, and the loop of save, send and commit. The ledger is written from another
 * queue, so neither a slow block nor a long catch-up delays a heartbeat.
 */
export class Replica {
  readonly active: ActiveNodes;
  readonly #context: ChainContext;
  readonly #modules: ReplicaModules;
  readonly #writes: RetriedWrites;
  readonly #wakeup = new Wakeup();
  #timer: Timer | null = null;
  #ticks = 0;
  /** The tick at which the running save began. */
  #savingSince = Infinity;
  #startsElection = false;
  #snapshotIndex = 0;
  #ownSnapshot: Snapshot | null = null;

  constructor(context: ChainContext, modules: ReplicaModules) {
    this.#context = context;
    this.#modules = modules;
    this.#writes = new RetriedWrites(context);
    this.active = new ActiveNodes(context.id, context.timing.electionTick);
  }

  get failure(): string | null {
    return this.#writes.failure;
  }

  /** Whether no other voter is known to be reachable. */
  get isIsolated(): boolean {
    return !this.#modules.node.voters.some((id) => this.active.hears(id));
  }

  /** Starts the log of a new channel. */
  bootstrap(ids: readonly number[]): void {
    this.#modules.node.bootstrap(ids);
    this.#startsElection = firstCandidate(this.#context.support.channelId, ids.length) === this.#context.id;
  }

  /** Resolves when the context's signal has aborted and nothing is being written. */
  async run(): Promise<void> {
    const { signal, changed, fail } = this.#context;
    const { node } = this.#modules;
    signal.addEventListener('abort', () => {
      this.#timer?.cancel();
      this.#wakeup.wake();
    });
    this.#scheduleTick();
    try {
      while (!signal.aborted) {
        if (this.#ownSnapshot !== null) {
          await this.#compact(this.#ownSnapshot);
        }
        const ready = node.ready();
        if (ready === null) {
          await this.#wakeup.wait();
          continue;
        }
        const commitsFirst = commitsSavedBlocks(ready);
        if (commitsFirst) {
          this.#commit(ready);
        }
        await this.#save(ready);
        this.#send(ready.messages);
        if (!commitsFirst) {
          this.#commit(ready);
        }
        node.advance();
        this.#send(node.takeEarlyMessages());
        changed();
      }
    } catch (error) {
      fail(error);
    }
  }

  /** Call it after each change of the state machine. */
  flush(): void {
    // A leader whose disk hangs falls silent, so that the others replace it.
    if (this.#ticks - this.#savingSince <= 2 * this.#context.timing.electionTick) {
      this.#send(this.#modules.node.takeEarlyMessages());
    }
    this.#wakeup.wake();
  }

  /** @throws ProtoError */
  receive(from: number, payload: Uint8Array, metadata: Uint8Array): void {
    const { id, signal, events, changed, fail } = this.#context;
    const { node, applier, onWrongId } = this.#modules;
    if (signal.aborted || this.failure !== null) {
      return;
    }
    const message = decodeMessage(payload);
    if (message.to !== id) {
      onWrongId(message.to);
      return;
    }
    // Drop a message whose sender differs from its TLS key's owner. Drop entries while the ledger is behind; the leader resends them.
    if (
      (message.from !== from && message.type !== 'transferLeader') ||
      (message.entries.length > 0 && applier.isFull)
    ) {
      return;
    }
    try {
      node.step(message);
    } catch (error) {
      fail(error);
      return;
    }
    events.heard(from);
    this.flush();
    this.active.update(node.leader, node.voters);
    this.active.heard(from, metadata);
    changed();
  }

  /** A stream of consensus messages has failed. */
  unreachable(id: number): void {
    const { node, onUnreachable } = this.#modules;
    this.active.unreachable(id);
    node.reportSnapshot(id, 'failed');
    node.reportUnreachable(id);
    onUnreachable(id);
    this.#context.changed();
  }

  /** Replaces the log up to a block that is safely in the ledger. */
  takeSnapshot(snapshot: Snapshot): void {
    this.#ownSnapshot = snapshot;
    this.#wakeup.wake();
  }

  /** Each tick schedules the next. A process that was frozen or busy therefore counts one tick, and reads its messages before the next. */
  #scheduleTick(): void {
    const { clock, timing, fail } = this.#context;
    this.#timer = clock.after(timing.tickMs, () => {
      this.#scheduleTick();
      try {
        this.#tick();
      } catch (error) {
        fail(error);
      }
    });
  }

  #tick(): void {
    const { node, onTick, onQuorumLost } = this.#modules;
    this.#ticks++;
    this.active.tick();
    if (this.failure === null) {
      const { role } = node;
      node.tick();
      if (role === 'leader' && node.role !== role) {
        onQuorumLost();
      }
      this.#startsElection &&= node.leader === NO_NODE;
      // Do not restart a candidate's election, or nodes with slow disks would never finish an election.
      if (
        this.#startsElection &&
        node.role !== 'candidate' &&
        this.#ticks % (2 * this.#context.timing.heartbeatTick) === 0
      ) {
        node.campaign();
      }
      this.flush();
    }
    this.#context.changed();
    onTick();
  }

  async #save(ready: Ready): Promise<void> {
    if (ready.hardState === null && ready.entries.length === 0 && ready.snapshot === null && !ready.mustSync) {
      return;
    }
    const { metrics, timing, log } = this.#context;
    const started = performance.now();
    this.#savingSince = this.#ticks;
    await this.#writes.run('write the Raft log', () => this.#modules.storage.save(ready));
    const ticks = this.#ticks - this.#savingSince;
    this.#savingSince = Infinity;
    const seconds = (performance.now() - started) / 1000;
    metrics.persist.observe(seconds);
    if (ticks > timing.electionTick / 2 && this.#modules.node.voters.length > 1) {
      log.warn(
        `Writing the Raft log took ${seconds.toFixed(1)} s, which can cause elections. Use a faster disk for Consensus.WALDir`,
      );
    }
  }

  #send(messages: readonly Message[]): void {
    const { node, link, onUnreachable } = this.#modules;
    for (const message of messages) {
      const { to } = message;
      const isSent = link.sendConsensus(to, encodeMessage(message), this.active.metadataFor(to));
      if (!isSent) {
        node.reportUnreachable(to);
        onUnreachable(to);
      }
      if (message.type === 'snapshot') {
        node.reportSnapshot(to, isSent ? 'sent' : 'failed');
      }
    }
  }

  #commit({ snapshot, committed }: Ready): void {
    const { node, applier } = this.#modules;
    if (snapshot !== null) {
      this.#snapshotIndex = snapshot.index;
      applier.restore(snapshot);
    }
    for (const entry of committed) {
      if (entry.type === 'confChange') {
        node.applyConfChange(decodeConfChange(entry.data));
      }
      applier.apply(entry);
    }
  }

  async #compact(snapshot: Snapshot): Promise<void> {
    const { node, storage } = this.#modules;
    this.#ownSnapshot = null;
    const previous = this.#snapshotIndex;
    if (snapshot.index <= previous) {
      return;
    }
    await this.#writes.run('write a Raft snapshot', () => storage.saveSnapshot(snapshot));
    this.#snapshotIndex = snapshot.index;
    const { progress } = node.status;
    const slowest = Math.min(...this.active.ids.map((id) => progress.get(id)?.match ?? Infinity));
    node.compact(snapshot, Math.max(MIN_KEPT_ENTRIES, snapshot.index - Math.max(slowest, previous)));
  }
}

/** Blocks that are on this disk already need not wait for the save of newer entries. A restart copes with a ledger ahead of the commit index. */
function commitsSavedBlocks({ snapshot, committed, entries }: Ready): boolean {
  const firstUnsaved = entries[0]?.index ?? Infinity;
  return snapshot === null && committed.every(({ type, index }) => type === 'normal' && index < firstUnsaved);
}

/** The consenter of a new channel that campaigns without waiting for a timeout. Go's orderers choose the same one. */
export function firstCandidate(channelId: string, size: number): number {
  const bytes = createHash('sha256').update(channelId).digest().subarray(24);
  const varint = bytes.subarray(0, bytes.findIndex((byte) => byte < 0x80) + 1);
  return Number(exactVarint(varint) % BigInt(size)) + 1;
}
