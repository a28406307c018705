import { approximateTime } from '#base/timestamps.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import { StoreError } from '../errors.ts';
import type { Occurrence } from './occurrences.ts';
import type { Resolution } from './resolution.ts';

// What retention keeps. A record is recent if it is not older than the retention time.
//
// - A trace is active if any record of its evidence is recent, unless that record does not change summaries (`changesSummaries`).
// - A block is kept, with all its records, if one of them is recent or if it contains an active trace.
// - A trace is kept if it is active or in a block that is kept.
// - The records of an ID in a channel are kept if one of them is recent, or if a trace that is kept needs them (see below).
//   Each occurrence of a shortened ID is judged by itself.
// - Facts about the network are kept, except for the problems that nodes reported. Any other record is kept while it is recent.
//   That includes contents.

/** Returns the time in microseconds. @throws StoreError `invalid_query` */
export function retentionTime(time: string): number {
  if (Number.isNaN(Date.parse(time))) {
    throw new StoreError('invalid_query', 'The time must be in ISO 8601 format.');
  }
  return approximateTime(time);
}

/** Whether a trace needs the records with this full ID and channel. */
export function needsFull(trace: TraceKey, { channel, txId }: TraceKey): boolean {
  return trace.txId === txId && (channel === '' || channel === trace.channel);
}

/** Whether the trace of a full ID needs the records of an occurrence, because they may belong to it. */
export function needsShortened(resolution: Resolution, trace: TraceKey, shortened: Occurrence): boolean {
  const isInChannel = trace.channel === shortened.channel;
  const candidates = resolution.candidates(shortened);
  const isOpen = shortened.channel === '' || (candidates.length > 1 && resolution.hasNoChannel(trace.txId));
  return candidates.includes(trace.txId) && (isInChannel || isOpen);
}
