import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';

/** These checkpoints say which blocks of a channel a source has skipped to reach the newest. Short ledgers have no such checkpoint. */
export const HISTORY_PREFIX = 'history:';
export const historyKey = (channel: string, source: string): string => `${HISTORY_PREFIX}${channel}@${source}`;
export const channelOfHistoryKey = (key: string): string => key.slice(HISTORY_PREFIX.length, key.indexOf('@'));

/** The store may hold facts from such a range, such as configurations and chaincode definitions. */
export const UnreadRange = z.object({
  /** Numbers of the range's first and last block. */
  from: z.int(),
  to: z.int(),
  /** Milliseconds. The times of the blocks before and after the range. */
  after: z.number(),
  before: z.number(),
  /** Why the range will not be read. `unavailable` means that the source no longer has it. */
  leftOut: z.enum(['since', 'retention', 'unavailable']).optional(),
});
export type UnreadRange = z.infer<typeof UnreadRange>;

export const HistoryMark = z.object({
  /** The source has read the blocks from `first` to `last`, except for `unread`. It reads later blocks in order. */
  first: z.int(),
  last: z.int(),
  /** Oldest first. */
  unread: z.array(UnreadRange),
  /** The number of blocks that the source has backfilled since it last had none pending. */
  filled: z.int(),
  /** Absent until the speed has been measured. */
  blocksPerSecond: z.number().optional(),
  /** Milliseconds. When the mark was saved. */
  at: z.number(),
});
export type HistoryMark = z.infer<typeof HistoryMark>;

const OptionalMark = HistoryMark.nullable();
export const parseHistoryMark = (text: string): HistoryMark | undefined =>
  OptionalMark.safeParse(tryParseJson(text)).data ?? undefined;

/** The blocks of a channel that the store still lacks. */
export interface ChannelHistory {
  readonly channel: string;
  /** From this block on, no block was skipped. `at` is in milliseconds. */
  readonly completeFrom: { readonly block: number; readonly at: number };
  /** The ranges that no source has read, oldest first. Ranges without `leftOut` are pending. */
  readonly unread: readonly UnreadRange[];
  /** Null if no range is pending. */
  readonly progress: {
    readonly pendingBlocks: number;
    /** The progress, from 0 to 99. */
    readonly percent: number;
    /** Null if the speed is unknown, or no collector is reading. */
    readonly secondsLeft: number | null;
  } | null;
}

/** A source whose mark is this old has stopped reading. */
const STALLED_MS = 120_000;
const isStalled = ({ at }: HistoryMark, now: number): boolean => now - at >= STALLED_MS;

/** The channels with unread blocks, sorted by name. */
export function joinHistory(checkpoints: ReadonlyMap<string, string>, now: number): ChannelHistory[] {
  const entries = [...checkpoints].filter(([key]) => key.startsWith(HISTORY_PREFIX));
  return [...Map.groupBy(entries, ([key]) => channelOfHistoryKey(key))]
    .flatMap(([channel, texts]) => {
      const marks = texts.flatMap(([, text]) => parseHistoryMark(text) ?? []);
      const unread = unreadByAll(marks, now);
      const newest = unread.at(-1);
      if (newest === undefined) {
        return [];
      }
      const completeFrom = { block: newest.to + 1, at: newest.before };
      return [{ channel, completeFrom, unread, progress: progressOf(unread, marks, now) }];
    })
    .toSorted((one, other) => (one.channel < other.channel ? -1 : 1));
}

export const readHistory = async (
  store: { checkpoints(prefix: string): Promise<ReadonlyMap<string, string>> },
  now: number,
): Promise<ChannelHistory[]> => joinHistory(await store.checkpoints(HISTORY_PREFIX), now);

export const rangeWith = <T extends UnreadRange>(ranges: readonly T[], block: number): T | undefined =>
  ranges.find(({ from, to }) => from <= block && block <= to);

/** Returns the highest pending block of each copy of a channel that is being read. The store may have that block from another copy. */
export const pendingOfCopies = (
  checkpoints: ReadonlyMap<string, string>,
  now: number,
): [channel: string, block: number][] =>
  [...checkpoints].flatMap(([key, text]) => {
    const mark = parseHistoryMark(text);
    const range = mark && !isStalled(mark, now) && mark.unread.findLast(({ leftOut }) => leftOut === undefined);
    return range ? [[channelOfHistoryKey(key), range.to]] : [];
  });

/** Why no source will read a block that all sources lack. A later source's options override those of a source that is gone. */
function reasonOf(marks: readonly HistoryMark[], block: number, now: number): UnreadRange['leftOut'] {
  const reasonIn = ({ unread }: HistoryMark) => rangeWith(unread, block)?.leftOut;
  const pending = marks.filter((mark) => reasonIn(mark) === undefined);
  const deciding = marks.find((mark) =>
    pending.every((other) => isStalled(other, now) && other.at < mark.at && reasonIn(mark) !== 'unavailable'),
  );
  return deciding && reasonIn(deciding);
}

function unreadByAll(marks: readonly HistoryMark[], now: number): UnreadRange[] {
  const edges = marks.flatMap(({ first, last, unread }) => [
    first,
    last + 1,
    ...unread.flatMap(({ from, to }) => [from, to + 1]),
  ]);
  const sorted = [...new Set(edges)].toSorted((one, other) => one - other);
  const joined: UnreadRange[] = [];
  for (const [index, from] of sorted.slice(0, -1).entries()) {
    const covering = marks.filter(({ first, last }) => first <= from && from <= last);
    const ranges = covering.flatMap(({ unread }) => rangeWith(unread, from) ?? []);
    if (ranges.length === 0 || ranges.length < covering.length) {
      continue;
    }
    const leftOut = reasonOf(covering, from, now);
    const previous = joined.at(-1);
    const continued = previous?.to === from - 1 && previous.leftOut === leftOut ? joined.pop() : undefined;
    joined.push({
      from: continued?.from ?? from,
      to: sorted[index + 1]! - 1,
      after: continued?.after ?? Math.max(...ranges.map(({ after }) => after)),
      before: Math.min(...ranges.map(({ before }) => before)),
      ...(leftOut !== undefined && { leftOut }),
    });
  }
  return joined;
}

export const pendingIn = (ranges: readonly UnreadRange[]): number =>
  ranges.reduce((sum, { from, to, leftOut }) => sum + (leftOut === undefined ? to - from + 1 : 0), 0);

function progressOf(
  unread: readonly UnreadRange[],
  marks: readonly HistoryMark[],
  now: number,
): ChannelHistory['progress'] {
  const pendingBlocks = pendingIn(unread);
  if (pendingBlocks === 0) {
    return null;
  }
  const reading = marks.filter((mark) => pendingIn(mark.unread) > 0);
  const filled = Math.max(...reading.map((mark) => mark.filled));
  const speed = Math.max(...reading.map((mark) => (isStalled(mark, now) ? 0 : (mark.blocksPerSecond ?? 0))));
  return {
    pendingBlocks,
    percent: Math.floor((100 * filled) / (filled + pendingBlocks)),
    secondsLeft: speed > 0 ? Math.ceil(pendingBlocks / speed) : null,
  };
}
