import { CodedError } from '#base/codedError.ts';

/**
 * Why a Go peer's folder was not taken over.
 *
 * - `running`: the Go peer uses it; `format`: a release whose data FTL cannot read; `damaged`: Go's files are unreadable;
 * - `incomplete`: Go's ledger lacks what the takeover needs; `conflict`: FTL has another ledger in the folder;
 * - `no_space`: the disk is too small; `interrupted`: the peer was stopped; `pending`: a command needs the takeover first.
 */
export type TakeoverErrorCode =
  | 'running'
  | 'format'
  | 'damaged'
  | 'incomplete'
  | 'conflict'
  | 'no_space'
  | 'interrupted'
  | 'pending';

export class TakeoverError extends CodedError<TakeoverErrorCode> {
  override readonly name = 'TakeoverError';
}

/** @throws TakeoverError `interrupted` */
export function throwIfStopped(signal: AbortSignal): void {
  if (signal.aborted) {
    throw new TakeoverError('interrupted', 'stopped during the takeover of the Go peer. The next start resumes it');
  }
}
