import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { reportRefusal } from '../refusalBursts.ts';
import type { FabricState } from '../state.ts';
import { millisecondsOf } from './callWindow.ts';
import { errorOf } from '../record.ts';

/** A call that takes this long counts as slow, because clients notice the wait. */
const SLOW_MS = 5000;
/** The client's timer may cancel a call this long before the server's deadline. */
const EARLY_MS = 100;
/** The gateway logs an endorser's error with its transaction. Such an error may contain a chaincode's data. */
const OF_ENDORSER = /chaincode response |endorser returned error|see attached details/;
/** A stream of events usually ends when its client leaves. */
const CLIENT_LEFT = /context (?:canceled|deadline)|is closing|EOF$/;

const reasonIn = (entry: Entry): string => (entry.field('error') ?? '').replace(/^rpc error: code = \w+ desc = /, '');
const durationOf = (entry: Entry): number => Math.round(millisecondsOf(entry.field('grpc.call_duration')) ?? 0);

/** Words the failed call of an access log line. */
export const failureOf = (entry: Entry, hasReason = true): string =>
  `${entry.field('grpc.method')} returned ${entry.field('grpc.code')} after ${durationOf(entry)} ms${hasReason ? `: ${reasonIn(entry)}` : ''}`;

/** Counts a client's failed or slow call that matches no proposal in this log. */
export function untracedCall(entry: Entry, state: FabricState): TraceRecord[] {
  const method = entry.field('grpc.method');
  const code = entry.field('grpc.code') ?? 'OK';
  const [error, ms] = [reasonIn(entry), durationOf(entry)];
  const isOverdue = Date.parse(entry.field('grpc.request_deadline') ?? '') - Date.parse(entry.time) <= EARLY_MS;
  const hasFailed = code === 'Canceled' ? isOverdue : code !== 'OK' && !OF_ENDORSER.test(error);
  const isFelt = entry.message.startsWith('streaming')
    ? hasFailed && !CLIENT_LEFT.test(error)
    : hasFailed || ms >= SLOW_MS;
  if (!method || method === 'ProcessProposal' || !isFelt) {
    return [];
  }
  const record =
    code === 'OK'
      ? reportRefusal(entry, state, `${method} took at least ${SLOW_MS / 1000} s`, 'call_slow')
      : reportRefusal(entry, state, errorOf(failureOf(entry, hasFailed)), 'call_failed');
  return record === undefined ? [] : [record];
}
