import { formatTime } from '#base/timestamps.ts';
import { type BlockClocks, clocksOf, TOLERANCE_US } from '#ledger/time/blockClocks.ts';
import { BlockTimes } from '#ledger/time/blockTimes.ts';
import type { BlockTransaction } from '../blockTransaction.ts';
import type { Selection } from '../selection.ts';
import { inSentence, type Report, transactionName } from './report.ts';

/** Finds the transactions whose timestamps are on one side of a period's edge, while the times of their blocks are on the other. */
export class MisdatedTransactions {
  readonly #selection: Selection;
  readonly #clocks: BlockClocks[] = [];
  /** For each block, one transaction that is dated in the period, and one unlisted transaction that is dated well outside it. */
  readonly #examples: { block: number; inside: string | undefined; outside: string | undefined }[] = [];

  constructor(selection: Selection) {
    this.#selection = selection;
  }

  /** Blocks must come in ascending order. */
  add(block: number, transactions: readonly BlockTransaction[], isListed: (txId: string) => boolean): void {
    const selection = this.#selection;
    const stated = transactions.flatMap(({ time, isInvalid }) => (time === null || isInvalid ? [] : formatTime(time)));
    this.#clocks.push(clocksOf(block, stated, []));
    const own = transactions.filter(({ organizations }) => selection.hasOrganization(organizations));
    this.#examples.push({
      block,
      inside: own.find(({ time }) => selection.hasTime(time))?.txId,
      outside: own.find(({ txId, time }) => !selection.hasTime(time, TOLERANCE_US) && !isListed(txId))?.txId,
    });
  }

  /** @returns whether the file does not list a transaction of the period's blocks */
  report(channel: string, report: Report): boolean {
    const selection = this.#selection;
    const times = new BlockTimes(this.#clocks);
    const dated = new Set(this.#clocks.flatMap(({ block, late }) => (late === null ? [] : block)));
    let isLacking = false;
    for (const { block, inside, outside } of this.#examples) {
      // A block without valid transactions has no time of its own, but it cannot be earlier than the block before it.
      const time = times.timeOf(block);
      const say = (txId: string, text: string) =>
        report.add('stated', 'misdated', `Block ${block} of ${channel}: ${inSentence(transactionName(txId))} ${text}.`);
      if (outside !== undefined && dated.has(block) && selection.hasTime(time)) {
        say(outside, 'is in a block of the period, but the file does not list it, because its timestamp is not');
        isLacking = true;
      }
      const isKnown = time !== null && (dated.has(block) || time >= selection.to);
      if (inside !== undefined && isKnown && !selection.hasTime(time, TOLERANCE_US)) {
        say(inside, 'has a timestamp in the period, but the blocks around it date it outside the period');
      }
    }
    return isLacking;
  }
}
