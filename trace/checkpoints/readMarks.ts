import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';

/** The position up to which a collector has read the logs, stored as a checkpoint. */
export const ReadMark = z.object({
  /** Microseconds. Everything that was written before this time has been read. */
  until: z.int(),
  /** Whether the collector receives new blocks immediately. */
  hasLiveBlocks: z.boolean(),
  /**
   * Microseconds. Set while a collector reads the backlog that its sources held at its start. It is a lease, which the collector renews, so
   * that it expires if the collector is killed.
   */
  backlogUntil: z.int().optional(),
});
export type ReadMark = z.infer<typeof ReadMark>;

export const READ_MARK_PREFIX = 'read:';
/** A collector whose position is this much older than the other collectors' positions has stopped and is ignored. */
const GONE_US = 3_600_000_000;

/** A collector that reported its position within this time is still running. */
export const FOLLOWED_US = 30_000_000;
/** A collector reports its position this often, and for this long after its last record, while traces can still change. */
export const READ_MARK_MS = { every: 1000, aftermath: 30_000 } as const;

/** @param now microseconds */
export const isFollowed = ({ until }: ReadMark, now: number): boolean => now - until < FOLLOWED_US;

/**
 * The time until which a trace waits for a starting collector; null if no collector reads a backlog, or if the position is already read.
 * @param position microseconds
 */
export const awaitedUntil = (read: ReadMark | null | undefined, position: number): number | null =>
  read?.backlogUntil !== undefined && read.until < position ? read.backlogUntil : null;

export const readMarkKey = (collector: string): string => READ_MARK_PREFIX + collector;
export const writeReadMark = (mark: ReadMark): string => JSON.stringify(mark);

/** The position that all running collectors have reached; null if there are none. */
export function joinReadMarks(texts: Iterable<string>): ReadMark | null {
  const marks = [...texts].flatMap((text) => ReadMark.safeParse(tryParseJson(text)).data ?? []);
  const newest = Math.max(...marks.map(({ until }) => until));
  const present = marks.filter(({ until }) => until > newest - GONE_US);
  if (present.length === 0) {
    return null;
  }
  // A collector that has just started may have an old position, or none, so every lease counts.
  const leases = marks.flatMap(({ backlogUntil }) => backlogUntil ?? []);
  return {
    until: Math.min(...present.map(({ until }) => until)),
    hasLiveBlocks: present.some(({ hasLiveBlocks }) => hasLiveBlocks),
    ...(leases.length > 0 && { backlogUntil: Math.max(...leases) }),
  };
}
