import { SM3_NOT_CHECKED } from '#fabric/protos/blockDialect.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { ImportedRun } from '../history/importMarks.ts';
import { NumberRanges } from '#base/numberRanges.ts';

interface ChannelFacts {
  readonly numbers: NumberRanges;
  /** Blocks of which at least one copy has validation codes. */
  readonly withCodes: NumberRanges;
  hasSm3: boolean;
  last?: { readonly number: number; readonly hash?: string | undefined };
}

/** Collects the numbers of the imported blocks, for a short summary per channel. */
export class BlockFacts {
  readonly #channels = new Map<string, ChannelFacts>();
  /** Whether only the start of a ledger file was read. */
  isSample = false;

  /**
   * Adds the records of a block.
   * @returns why it breaks an SM3 chain, where no signature check reveals a block that was changed and hashed again; otherwise null
   */
  add(records: readonly StoredRecord[]): string | null {
    let chainBreak: string | null = null;
    for (const { record } of records) {
      const { point, channel = '', block, txs = [], signatures } = record.ftl;
      if (point !== 'block.header' || block === undefined) {
        continue;
      }
      const facts: ChannelFacts = this.#channels.get(channel) ?? {
        numbers: new NumberRanges(),
        withCodes: new NumberRanges(),
        hasSm3: false,
      };
      facts.hasSm3 ||= signatures?.reason === SM3_NOT_CHECKED;
      if (facts.hasSm3 && facts.last?.number === block.number - 1 && facts.last.hash !== block.previous_hash) {
        chainBreak = `block ${block.number} does not contain the hash of block ${facts.last.number}. One of them was changed or belongs to another network. Compare both blocks with another peer's copies`;
      }
      facts.last = block;
      facts.numbers.add(block.number);
      // Configuration transactions are always valid, because the orderers have validated them.
      if (txs.every(({ code, type }) => code !== undefined || type === 'CONFIG')) {
        facts.withCodes.add(block.number);
      }
      this.#channels.set(channel, facts);
    }
    return chainBreak;
  }

  validatedRuns(): ImportedRun[] {
    return [...this.#channels].flatMap(([channel, { withCodes }]) =>
      withCodes.ranges.map(([first, last]) => ({ channel, first, last })),
    );
  }

  sentences(): string[] {
    return [...this.#channels].map(([channel, { numbers, withCodes, hasSm3 }]) => {
      const withoutCodes = numbers.size - withCodes.size;
      const what = `${numbers.size === 1 ? 'block' : 'blocks'} ${rangesOf(numbers)} of ${channel}${this.isSample ? ' (only the start of each ledger file was inspected)' : ''}`;
      const limit = hasSm3 ? `; ${SM3_NOT_CHECKED}` : '';
      if (withoutCodes === 0) {
        return `${what}, with validation codes${limit}`;
      }
      const whose =
        withCodes.size === 0 ? 'without validation codes' : `${withoutCodes} of them without validation codes`;
      return `${what}, ${whose}, because they come from an orderer. Fetch them from a peer instead${limit || ', or validate them with `ftl ledger import`'}`;
    });
  }
}

const SHOWN_RANGES = 5;

/** Returns ranges such as `0 to 7, 9`, shortened if there are many. */
function rangesOf(numbers: NumberRanges): string {
  const { ranges } = numbers;
  const shown = ranges.slice(0, SHOWN_RANGES).map(([from, to]) => (from === to ? `${from}` : `${from} to ${to}`));
  return `${shown.join(', ')}${ranges.length > SHOWN_RANGES ? ` … ${ranges.at(-1)?.[1]} (${numbers.size} in all)` : ''}`;
}
