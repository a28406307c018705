/**
 * How a call to another node failed.
 *
 * - `refused`: nothing listens at its address, or a firewall rejects the connection
 * - `unresolved`: its name does not resolve
 * - `unroutable`: no route leads to it
 * - `closed`: a connection broke
 * - `silent`: no response in time
 * - `inactive`: the consensus or gossip misses its heartbeats
 */
export type Failure = 'refused' | 'unresolved' | 'unroutable' | 'closed' | 'silent' | 'inactive';

const FAILURES: readonly (readonly [RegExp, Failure | null])[] = [
  // The caller had no free socket, which says nothing about the called node.
  [/too many open files/, null],
  // A TLS error shows that the called node responded.
  [/x509:|\btls: |bad status|access denied|not authorized/i, null],
  // A lookup also ends with a refusal or a timeout if the name server does not respond.
  [/no such host|server misbehaving|\blookup \S+(?: on \S+)?: |name resolver error|ENOTFOUND|EAI_AGAIN/i, 'unresolved'],
  [/no route to host|network is unreachable|E(?:HOST|NET)UNREACH/i, 'unroutable'],
  [/refused/i, 'refused'],
  [/ActiveNodes|^Closing connection to |^consenter \d+ has not responded/, 'inactive'],
  [/deadline ?exceeded|timed out|timeout|keepalive ping failed|context cancell?ed$/i, 'silent'],
  // The orderer has ended the stream after a status.
  [/reading from deliver stream: EOF$|^Failure (?:in|while) processing incoming \w+: .*(?:closed|canceled)$/, null],
  [/\bEOF\b|connection reset|broken pipe|transport is closing|Unavailable|closed|aborted|GOAWAY|hung up/, 'closed'],
];

/** Null if the message does not show that the node is unreachable. */
export const failureOf = (message: string): Failure | null =>
  FAILURES.find(([words]) => words.test(message))?.[1] ?? null;

/** Whether the failure shows that the process is gone. A frozen process causes none of these failures. */
export const isOfLostProcess = (failure: Failure | null): boolean =>
  failure === 'refused' || failure === 'unresolved' || failure === 'unroutable' || failure === 'closed';

/** Whether the failure shows no sign of the called node's host, so that the caller's own network may be broken instead. */
export const isWithoutResponse = (failure: Failure | null): boolean =>
  failure === 'silent' || failure === 'inactive' || failure === 'unresolved' || failure === 'unroutable';
