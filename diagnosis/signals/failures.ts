/**
 * How a call to another node failed.
 *
 * - `refused`: nothing listens at its address
 * - `unresolved`: its name does not resolve, or no route leads to it
 * - `closed`: a connection broke
 * - `silent`: no response in time
 * - `inactive`: the consensus or gossip misses its heartbeats
 */
export type Failure = 'refused' | 'unresolved' | 'closed' | 'silent' | 'inactive';

const FAILURES: readonly (readonly [RegExp, Failure | null])[] = [
  // The caller had no free socket, which says nothing about the called node.
  [/too many open files/, null],
  // A TLS error shows that the called node responded.
  [/x509:|tls: (?:bad|expired|unknown|failed to verify)|bad status|access denied|not authorized/i, null],
  [/no such host|no route to host|server misbehaving|ENOTFOUND|EHOSTUNREACH/i, 'unresolved'],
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
  failure === 'refused' || failure === 'unresolved' || failure === 'closed';
