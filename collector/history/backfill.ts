import { setImmediate } from 'node:timers/promises';
import { hex } from '#base/bytes.ts';
import type { NumberRange } from '#base/numberRanges.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { configurationNumber } from '#fabric/protos/configurationNumber.ts';
import { pendingIn } from '#trace/checkpoints/history.ts';
import type { BlockSource } from '../blocks/blockSource.ts';
import type { CollectorMetrics } from '../metrics.ts';
import { failureOf } from '../sources/blocksOfFile.ts';
import type { Verification } from '../verification/verification.ts';
import { definitionBlocks, inSegment, isFact, isRule } from './earlierFacts.ts';
import { cutoffOf, type HistoryOptions } from './historyOptions.ts';
import { type Ledger, LedgerReader, seamTime, timeOf } from './ledger.ts';
import { type LedgerPast, MAX_WANTED, type PastModules } from './ledgerPast.ts';
import { markDamaged, type Range, splitOff } from './pastState.ts';

export interface BackfillModules extends PastModules {
  readonly newDecoder: () => BlockSource;
  readonly metrics: CollectorMetrics;
  readonly verification?: Verification | undefined;
  /** The retention mark at the start. */
  readonly deletedBefore: number;
  /** Resolves when the next slice may be stored. */
  readonly pace: () => Promise<void>;
}

interface Segment {
  readonly range: Range;
  readonly start: number;
  readonly decoder: BlockSource;
  previous: BlockView | undefined;
}

/**
 * Reads the blocks that a source has skipped, in segments from the newest to the oldest. Each segment is read in ascending order, as files,
 * Deliver and the decoder require. Each is as long as all previous segments together, so there are few boundaries.
 */
export class Backfill {
  readonly ledger: Ledger;
  readonly past: LedgerPast;
  readonly #options: HistoryOptions;
  readonly #modules: BackfillModules;
  readonly #signal: AbortSignal;
  readonly #reader: LedgerReader;
  #hasAppliedCutoff = false;
  #segment: Segment | undefined;
  #began: { readonly at: number; readonly filled: number } | undefined;

  constructor(
    ledger: Ledger,
    past: LedgerPast,
    signal: AbortSignal,
    options: HistoryOptions,
    modules: BackfillModules,
  ) {
    this.ledger = ledger;
    this.past = past;
    this.#options = options;
    this.#modules = modules;
    this.#signal = signal;
    this.#reader = new LedgerReader(ledger, signal);
  }

  get pendingBlocks(): number {
    return pendingIn(this.past.state.unread);
  }

  get needsPreparation(): boolean {
    const { unread, wanted } = this.past.state;
    return wanted.length > 0 || (unread.length > 0 && !this.#hasAppliedCutoff);
  }

  /** The blocks that the user has left out, or that the ledger lacks. Those that retention would delete are still verified. */
  get leftOut(): NumberRange[] {
    const isLeftOut = ({ leftOut }: Range) =>
      !this.#hasAppliedCutoff || leftOut === 'since' || leftOut === 'unavailable';
    return this.past.state.unread.filter(isLeftOut).map(({ from, to }) => [from, to]);
  }

  /** Does the short preparatory work, which reads only a few blocks and which queries wait for. */
  async prepare(): Promise<void> {
    for (const number of this.past.state.wanted.slice()) {
      await this.#fetchRules(number);
    }
    for (const range of this.#hasAppliedCutoff ? [] : this.past.state.unread) {
      await this.#applyCutoff(range);
    }
    this.#hasAppliedCutoff = true;
    this.#save();
    this.#modules.verification?.wake();
  }

  /** Reads one batch of the newest pending range. */
  async step(): Promise<void> {
    const { state } = this.past;
    const range = state.unread.findLast(({ leftOut }) => leftOut === undefined);
    if (range === undefined || !this.#hasAppliedCutoff) {
      return;
    }
    this.#began ??= { at: this.#modules.clock(), filled: state.filled };
    const segment = (this.#segment = this.#segment?.range === range ? this.#segment : await this.#begin(range));
    const blocks = await this.#reader.read(range.from, range.to, this.#options.batchBytes);
    if (blocks.length === 0) {
      this.#giveUp(range);
    }
    let transactions = 0;
    for (const block of blocks) {
      await (transactions === 0 ? this.#modules.pace() : setImmediate());
      this.#signal.throwIfAborted();
      if (block.number > range.from) {
        this.#giveUp(splitOff(state, range, block.number, [block]));
      }
      if (!(await this.#take(segment, block))) {
        const following = blocks.filter(({ number }) => number === block.number + 1);
        markDamaged(state, range, seamTime(following, range.before));
      }
      range.from = block.number + 1;
      state.unread = state.unread.filter(({ from, to }) => from <= to);
      state.filled++;
      transactions += block.data.length;
      if (transactions >= this.#options.sliceTransactions || block === blocks.at(-1)) {
        transactions = 0;
        range.after = timeOf(block);
        const elapsedMs = Math.max(1, this.#modules.clock() - this.#began.at);
        state.blocksPerSecond = (1000 * (state.filled - this.#began.filled)) / elapsedMs;
        this.#save();
      }
    }
    if (range.from > range.to) {
      this.#segment = undefined;
    }
  }

  /** Stores the configuration or definitions in a block, and requests the earlier blocks that hold their predecessors. */
  async #fetchRules(number: number): Promise<void> {
    const { state } = this.past;
    const near = await this.#reader.read(number - 1, number);
    const own = near.filter((block) => block.number === number);
    const records = this.#modules.newDecoder().resumeAfter(own, this.ledger.channel);
    this.#modules.pipeline.addRecords(records.filter(isRule));
    state.wanted = state.wanted.filter((one) => one !== number);
    state.fetched = [...state.fetched, number].slice(-MAX_WANTED);
    const named = new Set([...definitionBlocks(records), ...near.map(configurationNumber)]);
    this.past.want(named.values().filter((one) => one < number));
  }

  /** Recomputes which blocks are left out, because the options or the ledger may have changed. */
  async #applyCutoff(range: Range): Promise<void> {
    // Retention has deleted the blocks after this range, so reading the range would leave an unexplained gap.
    if (range.leftOut !== undefined && range.before <= this.#modules.deletedBefore) {
      return;
    }
    const cutoff = cutoffOf(this.#options, this.#modules.clock());
    const start = cutoff === null ? range.from : await this.#reader.firstSince(cutoff.time, range.from, range.to);
    const near = start > range.from && start <= range.to ? await this.#reader.upTo(start) : [];
    range.leftOut = undefined;
    if (cutoff !== null && start > range.from) {
      const older = splitOff(this.past.state, range, start, near);
      older.leftOut = cutoff.reason;
      older.before = Math.min(older.before, cutoff.time);
    }
  }

  async #begin(range: Range): Promise<Segment> {
    const { state } = this.past;
    const { channel } = this.ledger;
    const end = await this.#reader.block(range.to);
    if (end !== undefined && range.hash !== undefined && hex(end.hash) !== range.hash) {
      throw new Error(
        `block ${range.to} differs from the block that was read earlier. If this is another network, use a separate store`,
      );
    }
    const length = range.segment === undefined ? Math.max(state.sliceBlocks, state.last - range.to) : Infinity;
    const start = Math.max(range.from, range.to + 1 - length);
    const near = await this.#reader.upTo(start);
    const previous = near.find(({ number }) => number === start - 1);
    const context = previous === undefined ? [] : await this.#reader.contextOf(previous);
    if (start > range.from) {
      splitOff(state, range, start, near);
    }
    range.segment ??= start;
    // Readers learn that this copy is being read before they get its blocks.
    this.#save();
    const decoder = this.#modules.newDecoder();
    const records = decoder.resumeAfter(context, channel);
    this.#modules.pipeline.addRecords(inSegment(records.filter(isFact), channel, range.segment));
    return { range, start: range.segment, decoder, previous };
  }

  /** Returns whether the block is intact. */
  async #take(segment: Segment, block: BlockView): Promise<boolean> {
    this.past.checkLink(segment.previous, block);
    segment.previous = block;
    const { name, copy = name, channel } = this.ledger;
    await this.#modules.verification?.take({ copy, channel, block, taking: 'context' });
    try {
      const records = await segment.decoder.read(block, this.ledger.channel);
      this.#signal.throwIfAborted();
      this.past.want(definitionBlocks(records));
      this.#modules.pipeline.addRecords(inSegment(records, this.ledger.channel, segment.start));
      this.#modules.metrics[this.ledger.counter].inc();
      return true;
    } catch (error) {
      this.#signal.throwIfAborted();
      const { code, reason } = failureOf(error);
      this.past.report(code, reason);
      return false;
    }
  }

  #giveUp(range: Range): void {
    range.leftOut = 'unavailable';
    this.#save();
    this.past.report(
      'missing_blocks',
      `blocks ${range.from} to ${range.to} are missing or damaged in this ledger. Read them from another node`,
    );
  }

  /** Saves the mark unless the backfill was aborted, because the mark may then belong to the next backfill of this ledger. */
  #save(): void {
    this.#signal.throwIfAborted();
    this.past.save();
  }
}
