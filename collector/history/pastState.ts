import { z } from 'zod';
import { hex } from '#base/bytes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { HistoryMark, UnreadRange } from '#trace/checkpoints/history.ts';
import { seamTime, timeOf } from './ledger.ts';

const Range = UnreadRange.extend({
  /** The hash of block `to`, once the next block has been checked against it. */
  hash: z.string().optional(),
  /** The block at which reading of this range began. */
  segment: z.int().optional(),
});
export type Range = z.infer<typeof Range>;

/** A history mark, extended with fields that only the collector needs. */
export const PastState = HistoryMark.extend({
  unread: z.array(Range),
  genesis: z.string().optional(),
  /** The block with which the source continued when it last skipped blocks. */
  segment: z.int().optional(),
  /** The ledger seems to be an orderer's. */
  lacksCodes: z.boolean().optional(),
  /** The length of the first segment. */
  sliceBlocks: z.int().min(1),
  /** Unread blocks with a definition or configuration that must be fetched early, and the blocks that were already fetched. */
  wanted: z.array(z.int()),
  fetched: z.array(z.int()),
});
export type PastState = z.infer<typeof PastState>;

export const emptyState = (first: number): PastState => ({
  first,
  last: first - 1,
  unread: [],
  filled: 0,
  at: 0,
  sliceBlocks: 1,
  wanted: [],
  fetched: [],
});

/**
 * Splits off the blocks of a range before `number` as a new range, and returns it.
 * @param near the blocks on both sides of the cut, as far as the ledger has them
 */
export function splitOff(state: PastState, range: Range, number: number, near: readonly BlockView[]): Range {
  if (number > range.to) {
    return range;
  }
  const [below, above] = [number - 1, number].map((wanted) => near.find((block) => block.number === wanted));
  const before = above ? seamTime(near, range.before) : range.before;
  const older = { from: range.from, to: number - 1, after: range.after, before, hash: below && hex(below.hash) };
  state.unread = state.unread.flatMap((one) => (one === range ? [older, range] : [one]));
  range.from = number;
  range.after = below ? timeOf(below) : range.after;
  return older;
}

/** Makes the first block of a range unavailable. The caller moves the range past it. */
export function markDamaged(state: PastState, range: Range, before: number): void {
  const previous = state.unread.find(({ to, leftOut }) => to === range.from - 1 && leftOut === 'unavailable');
  const { from, after } = previous ?? range;
  const damaged: Range = { from, to: range.from, after, before, leftOut: 'unavailable' };
  state.unread = state.unread
    .filter((one) => one !== previous)
    .flatMap((one) => (one === range ? [damaged, one] : one));
}
