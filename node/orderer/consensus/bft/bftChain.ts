import type { Timer } from '#base/clock.ts';
import { lastConfigOf } from '../../blockWriter.ts';
import { type BftChannelCluster, bftMembers } from '../../cluster/bftCluster.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { RetriedWrites } from '../retriedWrites.ts';
import type { BftContext } from './bftContext.ts';
import { BftLedger } from './bftLedger.ts';
import type { BftLog } from './bftLog.ts';
import { BftNode } from './core/bftNode.ts';
import type { Message, SavedRecord } from './core/messages.ts';
import type { BftEvent, BftMachine, BftStatus, Ready } from './core/nodeTypes.ts';
import { encodeMessage } from './core/wire.ts';
import { logEvent, logMessage } from './eventLog.ts';
import { Intake } from './intake.ts';
import type { BftRequest } from './requests.ts';
import { PROTOCOL_VERSION, ProtocolVersions } from './protocolVersions.ts';
import { Tasks } from './tasks.ts';
import { Verifier } from './verifier.ts';

export interface BftChainModules {
  readonly cluster: Pick<Cluster, 'openBft'>;
  readonly wal: BftLog;
  readonly saved: readonly SavedRecord[];
}

const MIN_TICK_MS = 5;
const MAX_TICK_MS = 100;
/** Every consenter answers this request, whatever its role and view. */
const QUESTION = encodeMessage({ type: 'stateTransferRequest' }, PROTOCOL_VERSION);

/** Drives the state machine of one channel: gives it time, messages and requests, and saves, sends and runs what it returns. */
export class BftChain {
  readonly intake: Intake;
  readonly #context: BftContext;
  readonly #wal: BftLog;
  readonly #ledger: BftLedger;
  readonly #node: BftMachine<BftRequest>;
  readonly #tasks: Tasks;
  readonly #link: BftChannelCluster;
  readonly #saves: RetriedWrites;
  /** A proposal is encoded only once for the log and all consenters. A received proposal is never encoded again. */
  readonly #encoded = new WeakMap<Message, Uint8Array>();
  readonly #versions = new ProtocolVersions((message) => this.#context.log.warn(message));
  #draining: Promise<void> | null = null;
  #recalling: Promise<void> | undefined;
  #timer: Timer | null = null;
  #timerDueAt = Infinity;
  #now = 0;
  #clockTime: number;
  #isRemoved = false;

  constructor(context: BftContext, { cluster, wal, saved }: BftChainModules) {
    const { id, support, signer, clock } = context;
    this.#context = context;
    this.#wal = wal;
    this.#saves = new RetriedWrites(context);
    this.#clockTime = clock.now();
    const ledger = new BftLedger(context, {
      onConfig: () => this.#configure(),
      onPulled: (ids) => this.#input(() => this.#node.removeRequests(ids)),
    });
    this.#ledger = ledger;
    this.#node = new BftNode<BftRequest>({
      channel: support.channelId,
      id,
      config: ledger.config,
      last: ledger.last,
      saved,
      now: this.#now,
      poolObserver: context.metrics.protocol.pool,
    });
    const pooled = (requestId: string) => this.#node.pooled(requestId);
    const verifier = new Verifier(support, pooled);
    this.#tasks = new Tasks(context, { ledger, verifier, input: (give) => this.#input(give) });
    this.intake = new Intake(context, {
      verifier,
      pooled,
      submit: (request, from) => this.#input(() => this.#node.submit(request, from)) ?? 'full',
      maxBytes: () => ledger.config.options.requestMaxBytes,
    });
    this.#link = cluster.openBft(support.channelId, signer, {
      onConsensus: (from, payload) => this.#receive(from, payload),
      onSubmit: (from, envelope) => this.intake.forwarded(from, envelope),
    });
  }

  get status(): BftStatus {
    return this.#node.status();
  }

  /** A failure that needs an operator. It clears by itself when the cause is gone. */
  get failure(): string | null {
    return this.#saves.failure ?? this.#ledger.failure;
  }

  get isRemoved(): boolean {
    return this.#isRemoved;
  }

  get isAlone(): boolean {
    return this.#ledger.config.nodes.length === 1;
  }

  start(): void {
    const { metrics, support, records } = this.#context;
    metrics.committedBlock.set(support.height - 1);
    metrics.protocol.show(() => ({ status: this.status, nodes: this.#ledger.config.nodes, logFiles: this.#wal.files }));
    this.#configure();
    records.watchConsenters((id) => this.#link.sendConsensus(id, QUESTION));
    this.#input(() => {});
    this.#recalling = this.#ledger.recall((ids) => this.#input(() => this.#node.recallRequests(ids)) ?? false);
  }

  /** Sends the pool to the leader, because a client may have given its request to this orderer alone. */
  async forwardPool(): Promise<void> {
    const { leader } = this.status;
    if (leader !== this.#context.id) {
      await Promise.all(this.#node.pending().map((request) => this.#forward(leader, request)));
    }
  }

  /** The caller must abort the context's signal first. */
  async close(): Promise<void> {
    this.#timer?.cancel();
    this.intake.close();
    this.#link.close();
    this.#context.metrics.isLeader.set(0);
    this.#context.metrics.protocol.show(null);
    await this.#draining;
    await this.#recalling;
    await this.#tasks.close();
  }

  /** @throws ProtoError, which ends the sender's stream */
  #receive(from: number, payload: Uint8Array): undefined {
    const message = this.#versions.read(from, payload);
    if (message === null) {
      return;
    }
    this.#context.records.heard(from, message.type);
    logMessage(this.#context, from, message);
    // Drop messages while the log cannot be saved, because nothing is sent then and the answers would pile up.
    if (this.#saves.failure === null) {
      if (message.type === 'prePrepare') {
        this.#encoded.set(message, payload);
      }
      this.#input(() => this.#node.step(from, message));
    }
  }

  /** Wraps every input to the state machine: sets the time and collects the output. @returns null if the chain has stopped */
  #input<T>(give: () => T): T | null {
    const { signal, clock, fail } = this.#context;
    if (signal.aborted) {
      return null;
    }
    try {
      const time = clock.now();
      if (time !== this.#clockTime) {
        // Never let the state machine's time go backwards, even if the clock is set back.
        this.#now += Math.max(time - this.#clockTime, 0);
        this.#clockTime = time;
        this.#node.tick(this.#now);
      }
      this.#draining ??= this.#drain();
      return give();
    } catch (error) {
      fail(error);
      return null;
    }
  }

  async #drain(): Promise<void> {
    const { signal, fail, changed } = this.#context;
    try {
      // Wait a moment, so that the inputs of the same turn share one save.
      await Promise.resolve();
      for (let ready = this.#nextReady(); ready !== null; ready = this.#nextReady()) {
        const { save, supersedes } = ready;
        if (save.length > 0) {
          const records = save.map((record) => this.#encode(record));
          await this.#saves.run('save to the write-ahead log', () => this.#wal.save(records, supersedes));
          signal.throwIfAborted();
        }
        this.#carryOut(ready);
      }
      this.#setTimer();
    } catch (error) {
      fail(error);
    }
    this.#draining = null;
    changed();
  }

  #nextReady(): Ready<BftRequest> | null {
    if (this.#context.signal.aborted) {
      return null;
    }
    this.intake.retry();
    return this.#node.ready();
  }

  #carryOut({ messages, forwards, events, tasks }: Ready<BftRequest>): void {
    for (const { to, message } of messages) {
      const payload = this.#encode(message);
      for (const id of to) {
        this.#link.sendConsensus(id, this.#versions.payloadFor(id, message, payload));
      }
    }
    for (const { to, request } of forwards) {
      void this.#forward(to, request);
    }
    for (const event of events) {
      this.#report(event);
    }
    for (const task of tasks) {
      this.#tasks.start(task);
    }
  }

  /** Forwards a request. If it is lost, this node complains about the leader, and the next leader then gets the request. */
  #forward(to: number, { bytes }: BftRequest): Promise<void> {
    return this.#link.submit(to, bytes).catch(() => {});
  }

  #encode(message: Message): Uint8Array {
    const payload = this.#encoded.get(message) ?? encodeMessage(message, PROTOCOL_VERSION);
    if (message.type === 'prePrepare') {
      this.#encoded.set(message, payload);
    }
    return payload;
  }

  #report(event: BftEvent<BftRequest>): void {
    const { id, records, log, metrics, support } = this.#context;
    records.event(event);
    logEvent(this.#context, event, this.#node);
    metrics.protocol.event(event, this.#context.clock.now());
    if (event.type === 'leaderChanged') {
      metrics.leaderId.set(event.leader);
      metrics.isLeader.set(event.leader === id ? 1 : 0);
    } else if (event.type === 'reconfigured' && event.removed) {
      this.#isRemoved = true;
      log.warn(`Detected our own eviction from the channel in block [${lastConfigOf(support.lastBlock)}]`);
      records.evicted();
      support.evicted();
    }
  }

  #setTimer(): void {
    const { options } = this.#ledger.config;
    const heartbeatMs = options.leaderHeartbeatTimeout / options.leaderHeartbeatCount;
    const tickMs = Math.min(MAX_TICK_MS, Math.max(MIN_TICK_MS, heartbeatMs / 2));
    const batchDueAt = this.#node.batchDueAt() ?? Infinity;
    const dueAt = Math.min(this.#now + tickMs, Math.max(batchDueAt, this.#now + 1));
    if (dueAt < this.#timerDueAt && !this.#context.signal.aborted) {
      this.#timer?.cancel();
      this.#timerDueAt = dueAt;
      this.#timer = this.#context.clock.after(dueAt - this.#now, () => {
        this.#timerDueAt = Infinity;
        this.#input(() => {});
      });
    }
  }

  #configure(): void {
    const { id, support, records, metrics, signal } = this.#context;
    const members = bftMembers(support.bundle);
    metrics.clusterSize.set(members.length);
    records.configure(members, this.#ledger.config.options);
    if (!signal.aborted) {
      this.#link.configure(id, members);
    }
  }
}
