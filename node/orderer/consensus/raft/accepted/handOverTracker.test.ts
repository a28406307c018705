import { describe, expect, it } from 'vitest';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import type { Content } from './contentIndex.ts';
import { type HandOver, HandOverTracker, SILENT_LOSS_MS, SUSPECTED_LOSS_MS } from './handOverTracker.ts';

interface Message {
  readonly sequence: number;
  readonly content: Content;
}

const TICK_MS = 100;
const BATCH_TIMEOUT_MS = 500;
const BATCH = 4;

const contentOf = (id: number): Content => ({
  payloadBytes: Buffer.from(String(id)),
  signature: Buffer.from(`s${id}`),
});
const idOf = ({ payloadBytes }: Content): number => Number(Buffer.from(payloadBytes).toString());
const sequences = (taken: readonly HandOver<Message>[]): number[] => taken.map(({ message }) => message.sequence);

/** A tracker that has handed these messages to the leader of term 1. */
function handed(...ids: number[]): HandOverTracker<Message> {
  const tracker = new HandOverTracker<Message>();
  tracker.leaderReady(1);
  for (const [index, id] of ids.entries()) {
    tracker.add({ sequence: index + 1, content: contentOf(id) });
  }
  tracker.take();
  return tracker;
}

/** The sequences that are handed over when this much more than the batch timeout has passed. */
function after(tracker: HandOverTracker<Message>, ms: number): number[] {
  tracker.tick(0, BATCH_TIMEOUT_MS);
  tracker.tick(BATCH_TIMEOUT_MS + ms, BATCH_TIMEOUT_MS);
  return sequences(tracker.take());
}

describe('the hand-over tracker', () => {
  it('hands over unordered messages again only in a later term, before newer messages', () => {
    const tracker = handed(1, 2, 3);
    tracker.leaderLost();
    expect(after(tracker, 10 * SILENT_LOSS_MS)).toEqual([]);
    tracker.leaderReady(1);
    expect(tracker.take()).toEqual([]);
    tracker.leaderLost();
    tracker.add({ sequence: 4, content: contentOf(4) });
    tracker.ordered(contentOf(1));
    tracker.leaderReady(2);
    expect(tracker.take().map(({ message, attempt, reason }) => [message.sequence, attempt, reason])).toEqual([
      [2, 2, 'leader_changed'],
      [3, 2, 'leader_changed'],
      [4, 1, 'no_leader'],
    ]);
  });

  it('hands over again only the messages that a later message has overtaken', () => {
    const tracker = handed(1, 2, 3, 4);
    tracker.ordered(contentOf(3));
    expect(after(tracker, SUSPECTED_LOSS_MS - 1)).toEqual([]);
    expect(after(tracker, 0)).toEqual([1, 2]);
  });

  it('resends only the oldest message when no message reaches a block, and the rest once the oldest is in a block', () => {
    const tracker = handed(1, 2, 3);
    expect(after(tracker, SILENT_LOSS_MS - 1)).toEqual([]);
    expect(after(tracker, 0)).toEqual([1]);
    tracker.ordered(contentOf(1));
    expect(after(tracker, SUSPECTED_LOSS_MS)).toEqual([2, 3]);
  });

  it('sends its probe sooner after a broken stream', () => {
    const tracker = handed(1, 2);
    tracker.streamBroke();
    expect(after(tracker, SUSPECTED_LOSS_MS)).toEqual([1]);
    expect(after(tracker, SUSPECTED_LOSS_MS)).toEqual([]);
  });

  it('does not repeat newer messages while a restarted orderer is still writing the blocks that it missed', () => {
    const tracker = new HandOverTracker<Message>();
    tracker.recover({ sequence: 1, content: contentOf(1) }, 1);
    tracker.leaderReady(1);
    tracker.add({ sequence: 2, content: contentOf(2) });
    tracker.add({ sequence: 3, content: contentOf(3) });
    expect(sequences(tracker.take())).toEqual([2, 3]);
    const repeated = after(tracker, SUSPECTED_LOSS_MS);
    // The copy that was sent before the restart reaches a block.
    tracker.ordered(contentOf(1));
    expect([...repeated, ...after(tracker, SUSPECTED_LOSS_MS)]).toEqual([]);
  });

  it('repeats nothing while a slow leader orders one message after the other', () => {
    const tracker = handed(1, 2, 3, 4);
    for (const id of [1, 2, 3, 4]) {
      expect(after(tracker, SILENT_LOSS_MS - 1)).toEqual([]);
      tracker.ordered(contentOf(id));
    }
    expect(tracker.isIdle).toBe(true);
  });

  it('settles only one of two identical messages for each copy in a block', () => {
    const tracker = handed(7, 7);
    expect([1, 2, 3].map(() => tracker.ordered(contentOf(7)))).toMatchObject([{ sequence: 1 }, { sequence: 2 }, null]);
  });

  it('does not settle a message because of another message with the same signature, or before it has left this node', () => {
    const tracker = handed(1);
    expect(tracker.ordered({ ...contentOf(1), payloadBytes: Buffer.from('2') })).toBeNull();
    tracker.add({ sequence: 2, content: contentOf(2) });
    expect(tracker.ordered(contentOf(2))).toBeNull();
    expect(tracker.size).toBe(2);
  });

  it('ignores the failure of a hand-over that a later hand-over has replaced', () => {
    const tracker = handed();
    tracker.add({ sequence: 1, content: contentOf(1) });
    const [first] = tracker.take() as [HandOver<Message>];
    tracker.leaderReady(2);
    tracker.take();
    expect(tracker.notSent(first)).toBe(false);
    expect(tracker.take()).toEqual([]);
  });
});

type Fault = 'election' | 'brokenStream' | 'silentLoss' | 'refusal' | 'restart' | 'freeze' | 'lateForward';

/** One orderer behind a leader that behaves like Go's: it acknowledges nothing, and discards its batch when it is deposed. */
class Simulation {
  readonly accepted: number[] = [];
  readonly ordered: number[] = [];
  countedDuplicates = 0;
  repeats = 0;
  tracker = new HandOverTracker<Message>();
  readonly #random: SeededRandom;
  #term = 1;
  /** The latest term whose first entry the orderer has applied. */
  #appliedTerm = 1;
  #stream: number[] = [];
  #batch: number[] = [];
  #batchTicks = 0;
  #frozenTicks = 0;
  /** Blocks, and the first entries of terms, that the orderer has not applied yet. */
  #log: (number[] | { term: number })[] = [];

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
    this.tracker.leaderReady(1);
  }

  run(faults: readonly Fault[]): this {
    for (let tick = 0; tick < 600; tick++) {
      // Bursts with pauses, so that some losses have no later message that reveals them.
      for (let count = tick % 200 < 60 ? this.#below(4) : 0; count > 0; count--) {
        this.#accept();
      }
      this.#step(faults);
    }
    for (let tick = 0; tick < 1000; tick++) {
      this.#step([]);
    }
    return this;
  }

  #below(limit: number): number {
    return Math.floor(this.#random.number() * limit);
  }

  #accept(): void {
    const sequence = this.accepted.length + 1;
    const id = this.#below(20) === 0 ? (this.accepted.at(-1) ?? sequence) : sequence;
    this.accepted.push(id);
    this.tracker.add({ sequence, content: contentOf(id) });
  }

  #step(faults: readonly Fault[]): void {
    const fault = this.#below(25) === 0 ? faults[this.#below(faults.length)] : undefined;
    for (const handOver of this.tracker.take()) {
      this.repeats += handOver.reason === null ? 0 : 1;
      if (fault === 'refusal') {
        this.tracker.notSent(handOver);
      } else {
        this.#stream.push(idOf(handOver.message.content));
      }
    }
    this.#inject(fault);
    if (this.#frozenTicks-- <= 0) {
      this.#lead();
    }
    for (const entry of this.#log.splice(0, this.#below(3))) {
      this.#apply(entry);
    }
    this.tracker.tick(TICK_MS, BATCH_TIMEOUT_MS);
  }

  #inject(fault: Fault | undefined): void {
    if (fault === 'election' || fault === 'lateForward') {
      // A deposed Go leader forwards what it still reads from its streams.
      this.#stream = fault === 'election' ? [] : this.#stream;
      this.#batch = [];
      this.#frozenTicks = 0;
      this.#log.push({ term: ++this.#term });
      this.tracker.leaderLost();
    } else if (fault === 'brokenStream' || fault === 'silentLoss' || fault === 'restart') {
      this.#stream.length = this.#below(this.#stream.length);
    } else if (fault === 'freeze' && this.#frozenTicks <= 0) {
      this.#frozenTicks = this.#below(200);
    }
    if (fault === 'brokenStream') {
      this.tracker.streamBroke();
    } else if (fault === 'restart') {
      const messages = this.tracker.messages();
      this.tracker = new HandOverTracker();
      for (const message of messages) {
        this.tracker.recover(message, this.#appliedTerm);
      }
      this.#apply({ term: this.#appliedTerm });
    }
  }

  #lead(): void {
    this.#batch.push(...this.#stream.splice(0, this.#below(5)));
    this.#batchTicks = this.#batch.length === 0 ? 0 : this.#batchTicks + 1;
    if (this.#batch.length >= BATCH || this.#batchTicks * TICK_MS >= BATCH_TIMEOUT_MS) {
      this.#log.push(this.#batch.splice(0));
    }
  }

  #apply(entry: number[] | { term: number }): void {
    if (!Array.isArray(entry)) {
      this.#appliedTerm = entry.term;
      if (entry.term === this.#term) {
        this.tracker.leaderReady(entry.term);
      }
      return;
    }
    for (const id of entry) {
      this.ordered.push(id);
      this.countedDuplicates += this.tracker.ordered(contentOf(id)) === 'duplicate' ? 1 : 0;
    }
  }
}

/** The accepted messages without a copy of their own in a block. */
function lost({ accepted, ordered }: Simulation): number[] {
  const copies = new Map<number, number>();
  for (const id of ordered) {
    copies.set(id, (copies.get(id) ?? 0) + 1);
  }
  return accepted.filter((id) => (copies.set(id, (copies.get(id) ?? 0) - 1).get(id) as number) < 0);
}

describe('the hand-over tracker in a simulation', () => {
  const seed = process.env['TEST_SEED'] ?? '1';
  const first = seed === 'random' ? Math.floor(Math.random() * 2 ** 31) : Number(seed);
  const seeds = Array.from({ length: seed === 'random' ? 1000 : 15 }, (_, offset) => first + offset);

  it('gets each message ordered exactly once and in order despite elections', () => {
    for (const one of seeds) {
      const { accepted, ordered } = new Simulation(one).run(['election']);
      expect(ordered, `seed ${one}`).toEqual(accepted);
    }
  });

  it('gets each message ordered exactly once despite elections, lost forwards and restarts', () => {
    let repeats = 0;
    for (const one of seeds) {
      const run = new Simulation(one).run(['election', 'brokenStream', 'silentLoss', 'refusal', 'restart']);
      expect([lost(run), run.ordered.length, run.tracker.size], `seed ${one}`).toEqual([[], run.accepted.length, 0]);
      repeats += run.repeats;
    }
    expect(repeats).toBeGreaterThan(seeds.length);
  });

  it('loses nothing and counts each duplicate if leaders also freeze and forward late', () => {
    let duplicates = 0;
    for (const one of seeds) {
      const run = new Simulation(one).run(['election', 'brokenStream', 'silentLoss', 'freeze', 'lateForward']);
      const extra = run.ordered.length - run.accepted.length;
      expect([lost(run), run.countedDuplicates, run.tracker.size], `seed ${one}`).toEqual([[], extra, 0]);
      duplicates += extra;
    }
    expect(duplicates).toBeGreaterThan(0);
  });
});
