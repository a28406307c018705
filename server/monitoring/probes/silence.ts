import type { NodeRef } from '../metricsSource.ts';

/** Maps Node's error codes and Prometheus' errors to reasons. Incidents use the reason to tell a dead node from a frozen node. */
const REASONS: readonly (readonly [RegExp, string])[] = [
  [/ECONNREFUSED|connection refused|actively refused/, 'connection refused'],
  [/ETIMEDOUT|deadline exceeded|timeout/i, 'the request timed out'],
  [/EHOSTUNREACH|ENETUNREACH|no route to host|network is unreachable/, 'no route to host'],
  [/ENOTFOUND|no such host/, 'no such host'],
];
/** These errors are ambiguous: a proxy in front of a dead node causes them, and so does a node that rejects the TLS settings. */
const RESET = /ECONNRESET|EPIPE|connection reset|\bEOF$/;

/** Returns the error to record for an unreachable node. Null if the node may have responded, as with a TLS error or status 404. */
export function silenceOf({ node }: NodeRef, failure: string, hasAnswered: boolean): string | null {
  const reason =
    REASONS.find(([words]) => words.test(failure))?.[1] ??
    (hasAnswered && RESET.test(failure) ? 'connection reset' : null);
  return reason === null ? null : `${node} did not respond: ${reason}`;
}
