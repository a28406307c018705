import { type Content, ContentIndex } from './contentIndex.ts';
import { DuplicateWatch } from './duplicateWatch.ts';

export interface Trackable {
  /** Rises with each message that is added. */
  readonly sequence: number;
  readonly content: Content;
}

/** Why a message is sent to the leader late (not when it is accepted), or is sent again. */
export type LateReason = 'no_leader' | 'leader_changed' | 'retry' | 'restart';

/** One hand-over of a message to the leader. */
export interface HandOver<M> {
  readonly message: M;
  /** The attempt number: 1, plus the number of earlier hand-overs of the message that may have left this node. */
  readonly attempt: number;
  /** Null for a first hand-over that did not wait for a leader. */
  readonly reason: LateReason | null;
  /** Rises with each hand-over. */
  readonly ordinal: number;
}

/** How long the oldest message in flight may stay out of the blocks, beyond the batch timeout, if something indicates its loss. */
export const SUSPECTED_LOSS_MS = 2000;
/** The same limit without a sign of loss. It is longer than an election at Fabric's defaults, which resolves a loss without duplicates. */
export const SILENT_LOSS_MS = 10_000;

interface Item<M> {
  readonly message: M;
  readonly content: Content;
  /** Hand-overs that may have left this node. */
  copies: number;
  /** The reason to report with the next hand-over. */
  reason: LateReason | null;
  /** The term of the last hand-over. */
  term: number;
  ordinal: number;
}

const mayHaveLeft = ({ copies }: Item<unknown>): boolean => copies > 0;

/**
 * Decides when a message that is not in a block yet goes to the leader, and when it goes again. It has no clock and does no I/O. A leader
 * acknowledges nothing, so the only evidence is terms, blocks and time:
 *
 * 1. Once an entry of a later term is applied, no proposal of an earlier term can commit. What was handed over before is handed over again.
 * 2. A leader orders one sender's messages in their order. A message that a later one has overtaken is lost, and is handed over again.
 *    The wait before that covers an overtaker that came on another stream or through another orderer.
 * 3. If nothing arrives at all, the leader may only be slow. Just the oldest message is handed over again, as a probe, so a wrong guess
 *    costs one duplicate. When the probe is in a block, rule 2 covers the others.
 */
export class HandOverTracker<M extends Trackable> {
  readonly #items = new Map<number, Item<M>>();
  readonly #index = new ContentIndex<Item<M>>();
  readonly #duplicates = new DuplicateWatch();
  /** May hold items that were settled meanwhile. */
  #waiting: Item<M>[] = [];
  #isSorted = true;
  /** In the order of their hand-over. */
  readonly #inFlight = new Set<Item<M>>();
  /** The term of the leader that takes messages; null while there is none. */
  #term: number | null = null;
  #lastOrdinal = 0;
  /** The latest hand-over whose message is in a block. */
  #orderedOrdinal = 0;
  /** The hand-overs up to this ordinal were sent on a stream that has since broken. */
  #suspectedOrdinal = 0;
  #oldest = { ordinal: 0, isOvertaken: false, waitedMs: 0 };

  get size(): number {
    return this.#items.size;
  }

  /** Whether the tracker has no messages to look for in blocks. */
  get isIdle(): boolean {
    return this.#items.size === 0 && this.#duplicates.size === 0;
  }

  get(sequence: number): M | undefined {
    return this.#items.get(sequence)?.message;
  }

  /** In order. The iterator skips what is settled meanwhile, and includes what is added. */
  messages(): Iterable<M> {
    return this.#items.values().map(({ message }) => message);
  }

  add(message: M): void {
    this.#waiting.push(this.#track(message, this.#term === null ? 'no_leader' : null));
  }

  /** Adds a message from before a restart. @param term the latest term in which it may have been handed over */
  recover(message: M, term: number): void {
    this.#send(this.#track(message, 'restart'), term);
    this.streamBroke();
  }

  /** An entry of this term is applied, all blocks before it were passed to `ordered`, and the term's leader is known. */
  leaderReady(term: number): void {
    this.#term = term;
    this.#requeueWhile('leader_changed', (item) => item.term < term);
  }

  leaderLost(): void {
    this.#term = null;
    this.#oldest.waitedMs = 0;
  }

  /** The messages in flight may or may not have reached the leader. */
  streamBroke(): void {
    this.#suspectedOrdinal = this.#lastOrdinal;
  }

  /** Returns the messages to give to the leader now, in order. */
  take(limit = Infinity): HandOver<M>[] {
    const term = this.#term;
    if (term === null || this.#waiting.length === 0) {
      return [];
    }
    if (!this.#isSorted) {
      this.#waiting.sort((one, other) => one.message.sequence - other.message.sequence);
      this.#isSorted = true;
    }
    const taken: HandOver<M>[] = [];
    let next = 0;
    while (next < this.#waiting.length && taken.length < limit) {
      const item = this.#waiting[next++] as Item<M>;
      if (this.#items.has(item.message.sequence)) {
        this.#send(item, term);
        taken.push({ message: item.message, attempt: item.copies, reason: item.reason, ordinal: item.ordinal });
        item.reason = null;
      }
    }
    this.#waiting = this.#waiting.slice(next);
    return taken;
  }

  /** A hand-over did not leave this node. @returns whether its message waits again because of that */
  notSent({ message, ordinal }: HandOver<M>): boolean {
    const item = this.#items.get(message.sequence);
    if (item === undefined || item.ordinal !== ordinal || !this.#inFlight.has(item)) {
      return false;
    }
    item.copies--;
    this.#requeue(item, 'retry');
    return true;
  }

  /**
   * Takes an envelope of a block. Each one settles at most one message, so a message that was accepted twice is ordered twice.
   * @returns the message that it settles; `duplicate` for an extra copy that this tracker caused; otherwise null
   */
  ordered(content: Content): M | 'duplicate' | null {
    const item = this.#index.find(content, mayHaveLeft);
    if (item === undefined) {
      return this.#duplicates.seen(content) ? 'duplicate' : null;
    }
    this.#orderedOrdinal = Math.max(this.#orderedOrdinal, item.ordinal);
    if (item.copies > 1) {
      this.#duplicates.watch(content, item.copies - 1);
    }
    this.delete(item.message.sequence);
    return item.message;
  }

  delete(sequence: number): void {
    const item = this.#items.get(sequence);
    if (item !== undefined) {
      this.#items.delete(sequence);
      this.#index.delete(item);
      this.#inFlight.delete(item);
    }
  }

  /** Advances the timers. Count only time in which this node would have seen new blocks. */
  tick(elapsedMs: number, batchTimeoutMs: number): void {
    this.#duplicates.tick(elapsedMs);
    const [oldest] = this.#inFlight;
    if (this.#term === null || oldest === undefined) {
      return;
    }
    const { ordinal } = oldest;
    const isOvertaken = ordinal < this.#orderedOrdinal;
    if (ordinal !== this.#oldest.ordinal || isOvertaken !== this.#oldest.isOvertaken) {
      // The wait restarts with each message, so a long queue at a leader that makes progress does not count as a loss.
      this.#oldest = { ordinal, isOvertaken, waitedMs: 0 };
      return;
    }
    this.#oldest.waitedMs += elapsedMs;
    // Suspect a loss only if nothing was sent on the next stream. Such a message is a better probe: it costs no duplicate, and no earlier
    // copy can be mistaken for it.
    const isSuspected = isOvertaken || this.#suspectedOrdinal === this.#lastOrdinal;
    if (this.#oldest.waitedMs < batchTimeoutMs + (isSuspected ? SUSPECTED_LOSS_MS : SILENT_LOSS_MS)) {
      return;
    }
    if (isOvertaken) {
      this.#requeueWhile('retry', (item) => item.ordinal < this.#orderedOrdinal);
    } else {
      this.#suspectedOrdinal = 0;
      this.#requeue(oldest, 'retry');
    }
  }

  #track(message: M, reason: LateReason | null): Item<M> {
    const item = { message, content: message.content, copies: 0, reason, term: 0, ordinal: 0 };
    this.#items.set(message.sequence, item);
    this.#index.add(item);
    return item;
  }

  #send(item: Item<M>, term: number): void {
    item.copies++;
    item.term = term;
    item.ordinal = ++this.#lastOrdinal;
    this.#inFlight.add(item);
  }

  #requeue(item: Item<M>, reason: LateReason): void {
    item.reason ??= reason;
    this.#inFlight.delete(item);
    this.#waiting.push(item);
    this.#isSorted = false;
  }

  #requeueWhile(reason: LateReason, isLost: (item: Item<M>) => boolean): void {
    for (const item of this.#inFlight) {
      if (!isLost(item)) {
        return;
      }
      this.#requeue(item, reason);
    }
  }
}
