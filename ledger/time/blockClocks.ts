import { MINUTE_MS } from '#base/timeUnits.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { TraceSummary } from '#trace/trace.ts';

/** Times that differ by less than this do not contradict each other. It is the window within which Fabric accepts a client's clock. */
export const TOLERANCE_US = 15 * MINUTE_MS * 1000;

/** What the clocks of clients and nodes say about a block, in microseconds. */
export interface BlockClocks {
  readonly block: number;
  /** The two middle timestamps of its valid transactions. `early` is null if it has only one, and both if it has none. */
  readonly early: number | null;
  readonly late: number | null;
  /** When nodes first logged the block. */
  readonly witnessed: number | null;
  /** Whether a node saw it being ordered. A commit alone may be that of a peer that was catching up. */
  readonly isSeenOrdered: boolean;
}

export type Witness = Pick<BlockClocks, 'witnessed' | 'isSeenOrdered'>;

/** What nodes logged about a transaction's block. An endorsement does not date the block, because a client can submit it much later. */
export function witnessOf({ endedAt, committed, stages }: TraceSummary): Witness {
  const isSeenOrdered = stages.order !== null || stages.deliver !== null;
  const isAboutBlock = committed > 0 || isSeenOrdered || stages.endorse === null;
  const afterOrdering = (stages.deliver ?? 0) + (stages.commit ?? 0);
  return {
    witnessed: endedAt !== null && isAboutBlock ? approximateTime(endedAt) - afterOrdering : null,
    isSeenOrdered,
  };
}

/**
 * @param stated the timestamps of the transactions that are not known to be invalid. Any client can put an invalid one into a block
 */
export function clocksOf(block: number, stated: readonly string[], witnesses: readonly Witness[]): BlockClocks {
  const times = stated.map(approximateTime).toSorted((a, b) => a - b);
  const seen = witnesses.flatMap(({ witnessed }) => witnessed ?? []);
  return {
    block,
    early: times.length < 2 ? null : times[(times.length - 1) >> 1]!,
    late: times[times.length >> 1] ?? null,
    witnessed: seen.length === 0 ? null : seen.reduce((a, b) => Math.min(a, b)),
    isSeenOrdered: witnesses.some((one) => one.isSeenOrdered),
  };
}

/**
 * Returns for each block the time that nodes witnessed, or null. It leaves out the commits of a peer that was catching up, which show as
 * a quick run of blocks that are much older by their timestamps.
 */
export function trustedWitnesses(blocks: readonly BlockClocks[]): (number | null)[] {
  const old = blocks.filter(
    ({ witnessed, early, late, isSeenOrdered }) =>
      !isSeenOrdered && witnessed !== null && late !== null && (early ?? late) < witnessed - TOLERANCE_US,
  );
  let [lastTrusted, passed] = [-Infinity, 0];
  // A timestamp from before an earlier block was made does not show that its block is old, but that it is backdated.
  const isOldBeside = (other: BlockClocks | undefined, time: number) =>
    other !== undefined &&
    Math.abs(other.witnessed! - time) < TOLERANCE_US &&
    (other.early ?? other.late!) > lastTrusted - TOLERANCE_US;
  return blocks.map((block) => {
    const { witnessed, isSeenOrdered } = block;
    const previous = old[passed - 1];
    passed += Number(old[passed] === block);
    if (witnessed === null || (!isSeenOrdered && [previous, old[passed]].some((one) => isOldBeside(one, witnessed)))) {
      return null;
    }
    lastTrusted = witnessed;
    return witnessed;
  });
}
