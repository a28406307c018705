import type { OrdererSection } from '#fabric/channel/ordererSection.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { AcceptedMessage, AcceptedModules, AcceptedOptions } from './acceptedTypes.ts';
import { type HandOver, HandOverTracker } from './handOverTracker.ts';
import { contentOf, handedMessage, type HeldMessage } from './heldMessage.ts';
import { type OpenedPendingLog, PendingLog, type Progress } from './pendingLog.ts';
import { Revalidation } from './revalidation.ts';

/** Limits at which the queue is full, unless two batches are larger. */
const MAX_MESSAGES = 10_000;
const MAX_BYTES = 64 * 1024 * 1024;

interface Submission {
  readonly message: HeldMessage;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/**
 * The messages of a channel that this orderer has answered SUCCESS for and has not seen in a block yet. It keeps them on disk
 * (`PendingLog`), gives them to the leader as often as needed (`HandOverTracker`), and drops those that a new configuration forbids
 * (`Revalidation`).
 */
export class AcceptedMessages {
  readonly #modules: AcceptedModules;
  readonly #log: PendingLog | null;
  readonly #tracker = new HandOverTracker<HeldMessage>();
  readonly #revalidation: Revalidation;
  #submissions: Submission[] = [];
  /** The number of messages in the submissions and the tracker together. */
  #size = 0;
  #bytes = 0;
  #lastSequence: number;
  #settledUpTo: number;
  /** Sequences that were settled since the last record of progress. */
  #settled: number[] = [];
  /** The number of the next block to search for accepted messages. */
  #height: number;
  #leader: { readonly id: number; readonly term: number } | null = null;
  /** After a hand-over has failed to leave this node, one message per tick probes whether the leader is reachable again. */
  #flow: 'open' | 'blocked' | 'trying' = 'open';
  #writing: Promise<void> | null = null;
  #room: PromiseWithResolvers<void> | null = null;
  #isClosed = false;

  private constructor(modules: AcceptedModules, opened: OpenedPendingLog | null, term: number) {
    this.#modules = modules;
    this.#log = opened?.log ?? null;
    this.#revalidation = new Revalidation({
      support: modules.support,
      messages: () => this.#tracker.messages(),
      drop: (message, error) => this.drop(message, error),
    });
    this.#lastSequence = opened?.lastSequence ?? 0;
    this.#settledUpTo = (opened?.entries[0]?.sequence ?? this.#lastSequence + 1) - 1;
    this.#height = opened?.height ?? modules.support.height;
    for (const { envelope, kind, configSequence, sequence } of opened?.entries ?? []) {
      const message = this.#count(EnvelopeView.fromBytes(envelope), kind, configSequence);
      message.sequence = sequence;
      this.#tracker.recover(message, term);
    }
  }

  /**
   * Recovers the messages that are not in a block. Call it before the consenter writes a block.
   * @throws OrdererError `corrupt`; errors of the file system
   */
  static async open(options: AcceptedOptions, modules: AcceptedModules): Promise<AcceptedMessages> {
    const { durability, raftIndex, term } = options;
    if (durability === 'none') {
      return new AcceptedMessages(modules, null, term);
    }
    const opened = await PendingLog.open({ ...options, durability }, raftIndex);
    try {
      const accepted = new AcceptedMessages(modules, opened, term);
      if (opened.height === null && opened.entries.length > 0) {
        // The log is from a release without Raft. Record progress now: after the next block, `raft_index` no longer shows the settled
        // messages.
        await opened.log.append([], accepted.#progress());
        await opened.log.sync();
      }
      await accepted.#readMissedBlocks();
      return accepted;
    } catch (error) {
      await opened.log.close();
      throw error;
    }
  }

  /** The number of messages that are not in a block yet. */
  get size(): number {
    return this.#size;
  }

  /** The total size of those messages. */
  get bytes(): number {
    return this.#bytes;
  }

  get isFull(): boolean {
    if (this.#size < MAX_MESSAGES && this.#bytes < MAX_BYTES) {
      return false;
    }
    // Leave room for two batches, because a queue that cannot fill a batch would make each block wait for the batch timeout.
    const { maxMessageCount, preferredMaxBytes } = this.#section.batchSize;
    return this.#size >= 2 * maxMessageCount || this.#bytes >= 2 * preferredMaxBytes;
  }

  /**
   * Resolves when the message is on disk. Calls made one after the other keep their order and share a write.
   * @param configSequence sequence of the configuration that the message was checked under
   * @throws OrdererError `unavailable`
   */
  accept(envelope: EnvelopeView, kind: AcceptedMessage['kind'], configSequence: number): Promise<void> {
    if (this.#isClosed) {
      return Promise.reject(new OrdererError('unavailable', 'chain is stopped'));
    }
    return new Promise((resolve, reject) => {
      this.#submissions.push({ message: this.#count(envelope, kind, configSequence), resolve, reject });
      this.#writing ??= this.#write();
    });
  }

  /** Resolves when the queue has room, or at `release` or `close`. */
  waitForRoom(): Promise<void> {
    if (this.#isClosed || !this.isFull) {
      return Promise.resolve();
    }
    this.#room ??= Promise.withResolvers();
    return this.#room.promise;
  }

  /** Wakes the callers of `waitForRoom`. */
  release(): void {
    this.#room?.resolve();
    this.#room = null;
  }

  /** Resolves when all messages are on disk and, if a leader takes messages, handed over. */
  async flush(): Promise<void> {
    await this.#writing;
  }

  /** Call this for each block that is written or pulled, in order, after its configuration has taken effect. */
  blockWritten(block: BlockView): void {
    this.#lookThrough(block);
    if (this.#size > 0 && isConfigBlock(block)) {
      this.#revalidation.request();
    }
  }

  /** The leader of this term is known, an entry of the term is applied here, and all blocks before it were passed to `blockWritten`. */
  leaderReady(id: number, term: number): void {
    if (this.#leader?.id === id && this.#leader.term === term) {
      return;
    }
    this.#leader = { id, term };
    this.#flow = 'open';
    this.#tracker.leaderReady(term);
    this.#revalidation.request();
    this.#handOverWaiting();
  }

  /** The term or its leader has changed. */
  leaderLost(): void {
    this.#leader = null;
    this.#tracker.leaderLost();
  }

  /** The stream to the leader broke, so the messages on it may or may not have arrived. */
  forwardFailed(): void {
    this.#tracker.streamBroke();
  }

  /** Gives up a message that cannot be ordered. Does nothing if it is settled. */
  drop({ sequence }: Pick<AcceptedMessage, 'sequence'>, error: OrdererError): void {
    const message = this.#remove(sequence);
    if (message !== undefined) {
      this.#modules.dropped?.(message, error);
    }
  }

  /** Yields the messages that are not settled, in order, and skips those that are settled meanwhile. */
  remaining(): Iterable<AcceptedMessage> {
    return this.#tracker.messages();
  }

  /** Another orderer has answered SUCCESS for the message. */
  passedOn({ sequence }: AcceptedMessage): void {
    this.#remove(sequence);
  }

  /** @param isBehind whether this node has entries or a snapshot from before the last tick that it has not applied */
  tick(elapsedMs: number, isBehind: boolean): void {
    // While this node is stuck or catching up, a message that seems lost may be in a block that it has not applied yet.
    if (!isBehind) {
      this.#tracker.tick(elapsedMs, this.#section.batchTimeoutMs);
    }
    this.#handOverWaiting(true);
    if (this.#settled.length > 0 && !this.#isClosed) {
      this.#writing ??= this.#write();
    }
  }

  /** The messages that are not in a block stay on disk for the next start. Calling it again is not an error. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.leaderLost();
    this.release();
    await this.#revalidation.close();
    await this.#writing;
    if (this.#settled.length > 0) {
      await (this.#writing ??= this.#write());
    }
    await this.#log?.close();
  }

  get #section(): OrdererSection {
    return this.#modules.support.bundle.orderer as OrdererSection;
  }

  #count(envelope: EnvelopeView, kind: HeldMessage['kind'], configSequence: number): HeldMessage {
    const content = contentOf(envelope, kind === 'config');
    const bytes = envelope.bytes.length;
    this.#size++;
    this.#bytes += bytes;
    const acceptedAt = performance.now();
    return { sequence: 0, envelope, kind, configSequence, acceptedAt, waitingSince: acceptedAt, content, bytes };
  }

  #uncount({ bytes }: HeldMessage): void {
    this.#size--;
    this.#bytes -= bytes;
    if (this.#room !== null && !this.isFull) {
      this.release();
    }
  }

  #remove(sequence: number): HeldMessage | undefined {
    const message = this.#tracker.get(sequence);
    if (message !== undefined) {
      this.#tracker.delete(sequence);
      this.#settle(message);
    }
    return message;
  }

  #settle(message: HeldMessage): void {
    this.#settled.push(message.sequence);
    this.#uncount(message);
  }

  #progress(): Progress {
    while (this.#settledUpTo < this.#lastSequence && this.#tracker.get(this.#settledUpTo + 1) === undefined) {
      this.#settledUpTo++;
    }
    const settledUpTo = this.#settledUpTo;
    return { height: this.#height, settledUpTo, settled: this.#settled.filter((sequence) => sequence > settledUpTo) };
  }

  /** Records the progress, with the submissions if there are any. */
  async #write(): Promise<void> {
    // Lets the caller's other messages join this write.
    await Promise.resolve();
    do {
      const batch = this.#submissions;
      this.#submissions = [];
      const progress = this.#progress();
      const recorded = this.#settled.length;
      if (await this.#store(batch, progress)) {
        this.#settled.splice(0, recorded);
        this.#acknowledge(batch);
      }
      // This also runs after a failure, because it frees space. The next write deletes any files that cannot be deleted now.
      if (recorded > 0) {
        await this.#log?.forget(progress.settledUpTo).catch(() => {});
      }
    } while (this.#submissions.length > 0);
    this.#writing = null;
  }

  /** @returns false if the write failed and the submissions are rejected */
  async #store(batch: readonly Submission[], progress: Progress): Promise<boolean> {
    const entries = batch.map(({ message }, index) => {
      message.sequence = this.#lastSequence + 1 + index;
      const { sequence, kind, configSequence, envelope } = message;
      return { sequence, kind, configSequence, envelope: envelope.bytes };
    });
    try {
      await this.#log?.append(entries, progress);
    } catch (cause) {
      const error = new OrdererError('unavailable', `failed to store the message: ${textOfError(cause)}`, { cause });
      for (const { message, reject } of batch) {
        this.#uncount(message);
        reject(error);
      }
      return false;
    }
    return true;
  }

  #acknowledge(batch: readonly Submission[]): void {
    this.#lastSequence += batch.length;
    for (const { message, resolve } of batch) {
      this.#tracker.add(message);
      resolve();
    }
    const { sequence } = this.#modules.support.bundle;
    if (batch.some(({ message }) => message.configSequence < sequence)) {
      this.#revalidation.request();
    }
    this.#handOverWaiting();
  }

  #handOverWaiting(mayTry = false): void {
    const leader = this.#leader;
    const isTrial = this.#flow === 'blocked' && mayTry;
    if (leader === null || (this.#flow !== 'open' && !isTrial)) {
      return;
    }
    for (const handOver of this.#tracker.take(isTrial ? 1 : Infinity)) {
      const sent = this.#modules.handOver(handedMessage(handOver), leader.id);
      if (isTrial) {
        this.#flow = 'trying';
        void this.#awaitTrial(sent, handOver);
      } else {
        sent?.catch(() => this.#notSent(handOver));
      }
    }
  }

  async #awaitTrial(sent: Promise<void> | void, handOver: HandOver<HeldMessage>): Promise<void> {
    const leader = this.#leader;
    let flow: 'open' | 'blocked' = 'open';
    try {
      await sent;
    } catch {
      flow = 'blocked';
      this.#notSent(handOver);
    }
    if (leader === this.#leader) {
      this.#flow = flow;
      this.#handOverWaiting();
    }
  }

  #notSent(handOver: HandOver<HeldMessage>): void {
    if (this.#tracker.notSent(handOver) && this.#flow === 'open') {
      this.#flow = 'blocked';
    }
  }

  async #readMissedBlocks(): Promise<void> {
    const { support } = this.#modules;
    for (let number = this.#height; number < support.height && this.#size > 0; number++) {
      this.#lookThrough((await support.block(number)) as BlockView);
    }
    this.#height = Math.max(this.#height, support.height);
  }

  #lookThrough(block: BlockView): void {
    // Skip blocks that were already searched. A ledger that lost its last blocks in a power failure gets them again.
    if (block.number < this.#height) {
      return;
    }
    this.#height = block.number + 1;
    if (this.#tracker.isIdle) {
      return;
    }
    const isConfig = isConfigBlock(block);
    for (const envelope of block.envelopes) {
      const settled = this.#tracker.ordered(contentOf(envelope, isConfig));
      if (settled === 'duplicate') {
        this.#modules.duplicated?.(envelope, block.number);
      } else if (settled !== null) {
        this.#settle(settled);
      }
    }
  }
}
