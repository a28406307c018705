import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { reportRefusal } from '../refusalBursts.ts';
import type { FabricState } from '../state.ts';
import { startOfCall } from './callWindow.ts';

/** Clients notice a wait of this length. */
const SLOW_MS = 5000;
/** The other codes are errors of the request or of the chaincode, or mean that the client disconnected. */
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
