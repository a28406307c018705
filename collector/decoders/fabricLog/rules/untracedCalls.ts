import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { reportRefusal } from '../refusalBursts.ts';
import type { FabricState } from '../state.ts';
import { startOfCall } from './callWindow.ts';

/** A call that takes this long counts as slow, because clients notice the wait. */
const SLOW_MS = 5000;
/** The gRPC codes that count as failures. Other codes mean an error of the request or the chaincode, or a disconnected client. */
const FAILURES: ReadonlySet<string> = new Set(['Unavailable', 'FailedPrecondition', 'DeadlineExceeded', 'Internal']);

/** Counts a failed or slow gateway call that matches no proposal in this log. The error is left out, because it may quote the request. */
export function untracedCall(entry: Entry, state: FabricState): TraceRecord[] {
  const method = entry.field('grpc.method');
  const code = entry.field('grpc.code') ?? 'OK';
  const isSlow = (startOfCall(entry, 0) ?? 0) <= -SLOW_MS;
  if (method === 'ProcessProposal' || !(isSlow || FAILURES.has(code))) {
    return [];
  }
  const record =
    code === 'OK'
      ? reportRefusal(entry, state, `${method} took at least ${SLOW_MS / 1000} s`, 'call_slow')
      : reportRefusal(entry, state, `${method} returned ${code}`, 'call_failed');
  return record === undefined ? [] : [record];
}
