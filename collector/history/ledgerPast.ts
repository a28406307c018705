import { hash } from 'node:crypto';
import type { Logger } from 'pino';
import { hex } from '#base/bytes.ts';
import { tryParseJson } from '#base/json.ts';
import { hasHeaderHash } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { configurationNumber } from '#fabric/protos/configurationNumber.ts';
import { channelOfHistoryKey, historyKey, rangeWith } from '#trace/checkpoints/history.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { BlockSource } from '../blocks/blockSource.ts';
import type { DeadLetters } from '../pipeline/deadLetters.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import { definitionBlocks, inSegment, isFact } from './earlierFacts.ts';
import { cutoffOf, type HistoryOptions } from './historyOptions.ts';
import { type Ledger, LedgerReader, seamTime, timeOf } from './ledger.ts';
import { emptyState, PastState, type Range } from './pastState.ts';

export interface PastModules {
  readonly pipeline: RecordPipeline;
  /** The decoder of the sources. */
  readonly blocks: BlockSource;
  readonly deadLetters: DeadLetters;
  readonly logger: Logger;
  readonly clock: () => number;
}

/** A source's read position when it opens a ledger. */
export interface Position {
  /** The last block that it has read of this chain. */
  readonly last: number | undefined;
  /** The source must continue in order, for example because only an unbroken chain shows that a network was created again. */
  readonly isInOrder?: boolean;
}

/** The size of a ledger is estimated from its newest blocks. */
const SAMPLE_BLOCKS = 10;
/** The number of blocks to fetch early is limited, because clients can claim that any block contains a definition. */
export const MAX_WANTED = 500;
const SAVE_EVERY_BLOCKS = 100;

/** The name is hashed, so that readers of the store do not see paths and addresses. */
export const keyOf = ({ channel, name }: Ledger): string => historyKey(channel, hash('sha256', name).slice(0, 16));

/** Decides which blocks of a ledger its source skips, and tracks them. */
export class LedgerPast {
  state: PastState;
  readonly #ledger: Ledger;
  readonly #options: HistoryOptions;
  readonly #modules: PastModules;
  readonly #marks: Map<string, string>;

  /** @param marks the marks of all ledgers, in which this ledger keeps its own mark up to date */
  constructor(ledger: Ledger, marks: Map<string, string>, options: HistoryOptions, modules: PastModules) {
    this.#ledger = ledger;
    this.#marks = marks;
    this.#options = options;
    this.#modules = modules;
    this.state = PastState.safeParse(tryParseJson(marks.get(keyOf(ledger)) ?? '')).data ?? emptyState(ledger.first);
  }

  /** Returns the block after which the source continues, if it is to skip any blocks. */
  async open({ last, isInOrder = false }: Position, signal: AbortSignal): Promise<BlockView | undefined> {
    const reader = new LedgerReader(this.#ledger, signal);
    const next = last === undefined ? this.#ledger.first : last + 1;
    const state = (this.state = last === undefined ? emptyState(next) : this.state);
    // Drop ranges beyond the position. The source saves its position after the mark, so after a kill the mark may be ahead.
    state.unread = state.unread.filter(({ from }) => from < next);
    state.last = next - 1;
    state.segment &&= Math.min(state.segment, next);
    const passed = isInOrder ? undefined : await this.#passOver(reader, next);
    const previous = passed ?? (this.#needsMark ? await reader.block(state.last) : undefined);
    if (previous !== undefined) {
      const context = await reader.contextOf(previous);
      const facts = this.#modules.blocks.resumeAfter(context, this.#ledger.channel).filter(isFact);
      this.#modules.pipeline.addRecords(this.#inSegment(facts));
      state.genesis = context[0]?.number === 0 ? hex(context[0].hash) : state.genesis;
      this.want([configurationNumber(previous)]);
    }
    this.save();
    return passed;
  }

  /** Called with each block that the source reads, and returns the records to store. */
  notice(block: BlockView, records: readonly StoredRecord[]): readonly StoredRecord[] {
    if (block.number === 0 && (this.state.genesis ?? hex(block.hash)) !== hex(block.hash)) {
      this.state = emptyState(0);
    }
    const { state } = this;
    if ((state.unread.length > 0 && this.want(definitionBlocks(records))) || block.number % SAVE_EVERY_BLOCKS === 0) {
      this.save();
    }
    state.last += block.number === state.last + 1 ? 1 : 0;
    return this.#inSegment(records);
  }

  /** Asks for the definitions and configurations in these blocks. Returns whether any request is new. */
  want(numbers: Iterable<number>): boolean {
    const { unread, wanted, fetched } = this.state;
    const added = [...numbers]
      .filter((number) => rangeWith(unread, number) && !wanted.includes(number) && !fetched.includes(number))
      .slice(0, MAX_WANTED - wanted.length);
    wanted.push(...added);
    return added.length > 0;
  }

  /** Stores the mark after all records so far. */
  save(): void {
    if (this.#needsMark) {
      const { pipeline, clock } = this.#modules;
      const mark = [keyOf(this.#ledger), JSON.stringify({ ...this.state, at: clock() })] as const;
      this.#marks.set(...mark);
      pipeline.addRecords([], mark);
    }
  }

  checkLink(previous: BlockView | undefined, block: BlockView): void {
    if (previous?.number === block.number - 1 && !hasHeaderHash(previous, hex(block.previousHash))) {
      this.report(
        'broken_chain',
        `block ${block.number} does not contain the hash of block ${previous.number}. Compare both blocks with another peer's copies`,
      );
    }
  }

  report(code: string, reason: string): void {
    this.#modules.deadLetters.add({ origin: { file: this.#ledger.name }, code, reason, line: '' });
  }

  #inSegment(records: readonly StoredRecord[]): readonly StoredRecord[] {
    const { segment } = this.state;
    return segment === undefined ? records : inSegment(records, this.#ledger.channel, segment);
  }

  /** Whether to save a mark. Even without unread blocks, it shows that the store has blocks that another source has skipped. */
  get #needsMark(): boolean {
    const { unread, first, last } = this.state;
    return (
      unread.length > 0 ||
      last - first >= this.#options.longBlocks ||
      this.#marks.keys().some((key) => channelOfHistoryKey(key) === this.#ledger.channel)
    );
  }

  async #passOver(reader: LedgerReader, next: number): Promise<BlockView | undefined> {
    const { state } = this;
    const { newest, channel, name } = this.#ledger;
    const { clock, logger } = this.#modules;
    const slice = await this.#sliceIfLong(reader, newest - next + 1);
    const recent = slice === null ? next : Math.max(next, newest + 1 - slice);
    const cutoff = slice !== null || this.#options.since !== undefined ? cutoffOf(this.#options, clock()) : null;
    const start = cutoff === null ? recent : await reader.firstSince(cutoff.time, recent, newest);
    const near = start > next ? await reader.upTo(Math.min(start, newest)) : [];
    const [passed, following] = near.filter(({ number }) => number >= start - 1);
    if (passed?.number !== start - 1) {
      return undefined;
    }
    const oldest = await reader.block(Math.max(this.#ledger.first, next - 1));
    const range: Range = {
      from: next,
      to: passed.number,
      after: oldest ? timeOf(oldest) : 0,
      // If all these blocks are dated in the future, FTL's own clock is wrong.
      before: seamTime(near, near.some((block) => timeOf(block) <= clock()) ? clock() : Infinity),
      hash: hex(passed.hash),
      ...(cutoff !== null && start > recent && { leftOut: cutoff.reason, before: cutoff.time }),
    };
    if (following !== undefined) {
      this.checkLink(passed, following);
    }
    state.filled = state.unread.some(({ leftOut }) => leftOut === undefined) ? state.filled : 0;
    state.unread.push(range);
    state.last = passed.number;
    state.segment = start;
    state.lacksCodes = near.every((block) => block.validationCode(0) === null);
    state.sliceBlocks = slice ?? state.sliceBlocks;
    logger.debug({ source: name, channel, from: range.from, to: range.to }, 'skipped earlier blocks');
    return passed;
  }

  /** The number of newest blocks to read first; null if the unread blocks are few enough to be read in order. */
  async #sliceIfLong(reader: LedgerReader, unread: number): Promise<number | null> {
    const { longBlocks, longTransactions, sliceTransactions, batchBytes } = this.#options;
    const { newest } = this.#ledger;
    if (unread <= longBlocks) {
      return null;
    }
    const sample = await reader.read(newest - SAMPLE_BLOCKS + 1, newest, batchBytes);
    const perBlock = sample.reduce((sum, { data }) => sum + data.length, 0) / sample.length;
    return unread * perBlock > longTransactions ? Math.ceil(sliceTransactions / perBlock) : null;
  }
}
