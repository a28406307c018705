import { memoised } from '#base/memoised.ts';
import type { OrderedBlock } from '../signals/channelBlocks.ts';
import { consentersOf } from '../signals/consenters.ts';
import { APART_MS } from '../signals/durations.ts';
import { runsOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { batchTimeoutsAt } from './batchTimeouts.ts';

/** A smaller block was not cut for its size. Fabric's smallest sample of `PreferredMaxBytes` is twice as large. */
const SMALL_BYTES = 256 * 1024;

/** How long the leader waited before it cut the block. Zero if the block may have been full. */
function batchingOf({ evidence: { network } }: Timeline, { channel, number, at, work }: OrderedBlock): number {
  const { size } = work;
  const isFull = size === undefined || size.transactions >= (network.config(channel, number)?.max_message_count ?? 0);
  return isFull || size.bytes >= SMALL_BYTES ? 0 : batchTimeoutsAt(network, channel, at).usual;
}

const boundsOf = memoised((timeline: Timeline) =>
  memoised((blocks: readonly OrderedBlock[]) => {
    const bounds: { block: OrderedBlock; bound: number }[] = [];
    for (const block of blocks.toReversed()) {
      const next = bounds.at(-1);
      const isWritten = block.times.keys().some((id) => timeline.isOrderer(id));
      const isBound = next?.block.number === block.number + 1 && !isWritten;
      bounds.push({
        block,
        bound: Math.min(block.at, isBound ? next.bound - batchingOf(timeline, next.block) : Infinity),
      });
    }
    const heldMs = ({ block, bound }: (typeof bounds)[number]) => block.at - bound;
    // An update of the configuration also ends a batch early, so a small difference proves nothing.
    const bursts = runsOf(bounds, (_, earlier) => heldMs(earlier) === 0).filter((run) =>
      run.some((one) => heldMs(one) >= APART_MS),
    );
    return new Map(bursts.flat().map(({ block, bound }) => [block, bound]));
  }),
);

const boundOf = (timeline: Timeline, block: OrderedBlock): number | undefined =>
  consentersOf(timeline, block.channel).isBft
    ? undefined
    : boundsOf(timeline)(timeline.blocks(block.channel)).get(block);

/**
 * Whether a block was held up on its way to the collected peers, while the ordering service worked. A leader cuts a block that is not full
 * only after the batch timeout, so many such blocks cannot have been ordered at once.
 */
export const wasHeldUp = (timeline: Timeline, block: OrderedBlock): boolean => boundOf(timeline, block) !== undefined;

/** The latest time at which a block can have been ordered. */
export const orderedBy = (timeline: Timeline, block: OrderedBlock): number => boundOf(timeline, block) ?? block.at;
