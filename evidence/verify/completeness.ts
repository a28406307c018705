import type { BlockTransaction } from '../blockTransaction.ts';
import type { Manifest } from '../format.ts';
import { CONFIRMING_BLOCKS, type Selection } from '../selection.ts';
import type { ChannelProof } from './channelProof.ts';
import { MisdatedTransactions } from './misdatedTransactions.ts';
import { blocksText, inSentence, type Report, transactionName } from './report.ts';

/** The store selects by the first record of a node, which follows the client's timestamp by about this many microseconds at most. */
export const START_DELAY_US = 2_000_000;

/** Decides from the blocks of a channel whether a file lists all transactions of its period or organisation. */
export class Completeness {
  readonly #selection: Selection;
  readonly #hasSearched: boolean;
  readonly #admitsGaps: boolean;
  /** Blocks with a transaction of the subject. */
  readonly #inside: number[] = [];
  /** The blocks beyond the period, and whether they confirm it. */
  readonly #boundaries = { start: new Map<number, boolean>(), end: new Map<number, boolean>() };
  readonly #misdated: MisdatedTransactions;
  readonly #unlisted = { count: 0, first: '', blocks: new Set<number>(), areAtEdges: true };

  constructor(selection: Selection, { searchedBlocks, missing }: Pick<Manifest, 'searchedBlocks' | 'missing'>) {
    this.#selection = selection;
    this.#misdated = new MisdatedTransactions(selection);
    this.#hasSearched = searchedBlocks === true;
    this.#admitsGaps = missing.some(({ what }) => what === 'other_transactions');
  }

  add(block: number, transactions: readonly BlockTransaction[], isListed: (txId: string) => boolean): void {
    const selection = this.#selection;
    const inside = transactions.filter((one) => selection.includes(one));
    if (inside.length > 0) {
      this.#inside.push(block);
    }
    this.#misdated.add(block, transactions, isListed);
    const unlisted = this.#unlisted;
    for (const { txId, time } of inside.filter((one) => !isListed(one.txId))) {
      unlisted.count++;
      unlisted.first ||= txId;
      unlisted.blocks.add(block);
      unlisted.areAtEdges &&= !selection.hasTime(time, -START_DELAY_US);
    }
    for (const side of ['start', 'end'] as const) {
      if (selection.isBoundary(side, transactions)) {
        this.#boundaries[side].set(block, selection.confirmsBoundary(side, transactions));
      }
    }
  }

  /**
   * @param listedBlocks the numbers of the blocks that contain the listed transactions
   * @param mayHaveNoBlocks whether even an honest exporter may have no signed block of this channel
   */
  report(listedBlocks: readonly number[], mayHaveNoBlocks: boolean, proof: ChannelProof, report: Report): void {
    const { channel } = proof;
    const isPeriod = this.#selection.subject.kind === 'period';
    const numbers = [...listedBlocks.filter((one) => one > 0), ...this.#inside].toSorted((one, other) => one - other);
    // Without a transaction, the range begins at the block before the period.
    const before = isPeriod && numbers.length === 0 ? this.#blockBefore(proof) : undefined;
    const [first, last] = [numbers[0] ?? before, numbers.at(-1) ?? before];
    this.#reportUnlisted(channel, report);
    const lacksMisdated = this.#misdated.report(channel, report);
    if (first === undefined || last === undefined) {
      report.add(
        isPeriod && !mayHaveNoBlocks ? 'missing' : 'stated',
        'not_complete',
        channel === ''
          ? `The file lists transactions without a channel. No block can show that it lists all such transactions of ${this.#subject}.`
          : `No block of ${channel} in the file has a transaction of ${this.#subject}. Nothing shows that other blocks have none.`,
      );
      return;
    }
    if (!proof.isUnbroken(first, last)) {
      // The blocks between an organisation's blocks belong to other organisations, so exporters leave them out.
      report.add(
        isPeriod ? 'missing' : 'stated',
        'not_complete',
        `The file does not contain complete, signed copies of all blocks from ${first} to ${last} of ${channel}, so nothing shows that it lists all transactions of ${this.#subject}.`,
      );
      return;
    }
    const start = this.#extend(first, 'start', proof);
    const end = this.#extend(last, 'end', proof);
    const lowest = Math.max(start.block, 1);
    const range = lowest >= end.block ? `block ${end.block}` : `blocks ${lowest} to ${end.block}`;
    if (this.#unlisted.count === 0) {
      const listed = `The file lists every transaction of ${this.#subject} in ${range} of ${channel}${lacksMisdated ? ', going by their timestamps' : ''}.`;
      const begins = start.block === 0 ? 'is the first of the channel' : 'is from before the period';
      if (start.isClosed && end.isClosed && !lacksMisdated) {
        const bounds = `Block ${start.block} ${begins}, and block ${end.block} is from after the period.`;
        report.add('proved', 'complete', `${listed} ${bounds}`);
      } else {
        report.add('proved', 'all_listed', listed);
      }
    }
    // An exporter who has searched the blocks can always show where a period starts. Its end may not be on the ledger yet.
    const isOwed = isPeriod && this.#hasSearched;
    if (!start.isClosed) {
      report.add(
        isOwed && !start.hasBoundary ? 'missing' : 'stated',
        'open_start',
        `Nothing shows that the blocks of ${channel} before ${start.block} have no transactions of ${this.#subject}.`,
      );
    }
    if (!end.isClosed) {
      report.add(
        isOwed && !end.hasBoundary && proof.continuesAfter(end.block) ? 'missing' : 'stated',
        'open_end',
        `Nothing shows that the blocks of ${channel} after ${end.block} have no transactions of ${this.#subject}. Compare ${end.block} with the last block of a peer.`,
      );
    }
  }

  /** The last authentic block from before the period; block 0 if the period begins before block 1. */
  #blockBefore(proof: ChannelProof): number | undefined {
    const last = [...this.#boundaries.start.keys()].findLast((block) => proof.isAuthentic(block));
    return last ?? (proof.isUnbroken(0, 1) ? 0 : undefined);
  }

  /** Follows the chain outwards, until enough blocks lie beyond the period. Earlier releases exported only one, which is `hasBoundary`. */
  #extend(
    from: number,
    side: 'start' | 'end',
    proof: ChannelProof,
  ): { block: number; isClosed: boolean; hasBoundary: boolean } {
    const step = side === 'start' ? -1 : 1;
    let [hasBoundary, confirming] = [false, 0];
    for (let block = from; ; block += step) {
      hasBoundary ||= this.#boundaries[side].has(block);
      confirming += Number(this.#boundaries[side].get(block) === true);
      const isClosed = confirming === CONFIRMING_BLOCKS || (side === 'start' && block === 0);
      if (isClosed || !proof.isUnbroken(Math.min(block, block + step), Math.max(block, block + step))) {
        return { block, isClosed, hasBoundary };
      }
    }
  }

  #reportUnlisted(channel: string, report: Report): void {
    const { count, first, blocks, areAtEdges } = this.#unlisted;
    if (count === 0) {
      return;
    }
    const name = inSentence(transactionName(first));
    const which = count === 1 ? `${name}, which belongs` : `${count} transactions, such as ${name}, which belong`;
    const text = `${blocksText(blocks)} of ${channel}: the file does not list ${which} to ${this.#subject}.`;
    if (this.#hasSearched) {
      report.add(this.#admitsGaps ? 'missing' : 'failed', 'not_listed', text);
    } else {
      report.add(areAtEdges ? 'stated' : 'missing', 'not_listed', text);
    }
  }

  get #subject(): string {
    const { subject } = this.#selection;
    if (subject.kind === 'period') {
      return 'the period';
    }
    return (subject.from ?? subject.to) === undefined ? subject.msp : `${subject.msp} in the period`;
  }
}
