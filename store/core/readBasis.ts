import { awaitedUntil, isFollowed, type ReadMark } from '#trace/checkpoints/readMarks.ts';

/**
 * Some traces depend on how far the collectors have read, which changes without a new record. Their summaries are stored with a read basis:
 * what was true of the read position when they were made. Refresh looks for summaries whose basis is no longer true, so there is no event
 * that a crash could lose.
 *
 * A basis is a text that ends with the position at which the trace changes. The outdated bases are therefore a few ranges of an index.
 */

/** The things that the read position can prove: that no block contains the transaction, or that a peer lacks its block. */
const SUBJECTS = ['absence', 'commits'] as const;
type Subject = (typeof SUBJECTS)[number];

/** The prefix of the read basis of a transaction that is in no block, until later blocks prove its absence. */
export const ABSENCE: Subject = 'absence';

const LATEST = Number.MAX_SAFE_INTEGER;

/** @param needed the read position at which the trace changes. Times are in microseconds */
export function readBasisOf(subject: Subject, needed: number, read: ReadMark | null, now: number): string {
  const position = Math.min(Math.max(0, Math.ceil(needed)), LATEST);
  const source = subject === ABSENCE && read?.hasLiveBlocks === true ? 'live' : 'logs';
  return `${subject} ${source} ${progressOf(position, read, now)} ${String(position).padStart(16, '0')}`;
}

function progressOf(position: number, read: ReadMark | null, now: number): string {
  if (read === null) {
    return 'none';
  }
  if (read.until >= position) {
    return 'read';
  }
  const progress = isFollowed(read, now) ? 'reading' : 'stopped';
  // A summary that waits for a collector's backlog settles when the lease expires, so each renewal outdates it.
  const lease = awaitedUntil(read, position);
  return lease === null ? progress : `${progress}:${lease}`;
}

/** Both ends are exclusive. */
export type BasisRange = readonly [after: string, before: string];

/** Returns the ranges of all read bases that `readBasisOf` can no longer return. */
export function outdatedBases(read: ReadMark | null, now: number): BasisRange[] {
  const until = read?.until ?? 0;
  const ends = SUBJECTS.flatMap((subject) =>
    [0, until, until + 1, LATEST].map((position) => readBasisOf(subject, position, read, now)),
  );
  // Each pair of `ends` encloses current bases, and the outdated ones are between the pairs.
  const limits = ['', ...ends.toSorted(), '~'];
  return Array.from({ length: limits.length / 2 }, (_, n) => [limits[2 * n]!, limits[2 * n + 1]!]);
}
