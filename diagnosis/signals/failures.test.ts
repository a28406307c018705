import { expect, test } from 'vitest';
import { failureOf, isOfLostProcess } from './failures.ts';

test.for([
  ['lookup a on 127.0.0.1:53: connection refused', 'unresolved', true],
  ['no route to host', 'unroutable', true],
  ['connection refused', 'refused', true],
  ['connection reset', 'closed', true],
  ['Unavailable: i/o timeout', 'silent', false],
  ['Closing connection to a', 'inactive', false],
  ['Unavailable: too many open files', null, false],
  ['Unavailable: tls: bad certificate', null, false],
] as const)('reads “%s” as %s', ([message, failure, isLost]) => {
  expect([failureOf(message), isOfLostProcess(failure)]).toEqual([failure, isLost]);
});
