import type { TimeWindow } from '../model/range.ts';
import type { TraceConditions } from './types.ts';

// Parts of inputs that several requests share. `firstRequests.ts` imports this file, so it must not import React or texts.

/** Selects a node by its ID. `-` replaces a missing MSP. */
export function nodeParams(id: string) {
  const slash = id.indexOf('/');
  return { msp: slash <= 0 ? '-' : id.slice(0, slash), name: id.slice(slash + 1) };
}

/**
 * Selects a trace.
 * @param channel empty for a transaction without a channel, and undefined for any channel
 */
export const traceRef = (txId: string, channel?: string, exact = false) => ({
  txId,
  channel: channel === '' ? '-' : channel,
  exact: exact || null,
});

/** Selects the transaction that started first (`asc`) or last (`desc`). `from` excludes transactions without a start time. */
export const firstTrace = (order: 'asc' | 'desc', conditions: TraceConditions) =>
  ({ from: '1970-01-01T00:00:00.000Z', ...conditions, sort: 'startedAt', order, limit: 1 }) as const;

/** A time range as the API takes it. */
export const isoRange = ({ from, to }: TimeWindow) => ({
  from: new Date(from).toISOString(),
  to: new Date(to).toISOString(),
});

/** A page about one name requests strict checking, so that an unknown name gives an error with suggestions, not an empty list. */
export const strictFor = (name: string | null | undefined) => ({ strict: name == null ? null : true });
