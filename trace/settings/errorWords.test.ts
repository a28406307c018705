import { expect, test } from 'vitest';
import { pointerTo, readErrorWords } from './errorWords.ts';

const PREAUTH =
  'rpc error: code = ResourceExhausted desc = too many broadcast preauth streams, exceeding concurrency limit (2)';
const LIMITS = 'General.Limits.Concurrency';
const levelOf = (error: string, name: string, value?: string) =>
  pointerTo(readErrorWords(error), name, value)?.level ?? null;

test.for([
  [PREAUTH, `${LIMITS}.BroadcastPreAuth`, '2', 'named'],
  [PREAUTH, `${LIMITS}.BroadcastPreAuth`, '64', 'worded'],
  [PREAUTH, `${LIMITS}.DeliverService`, '100', null],
  ['Too many block requests, exceeding concurrency limit (1)', `${LIMITS}.DeliverService`, '1', 'named'],
  ['read-write set size 66956 exceeds the maximum allowed size 65536', 'ledger.state.maxRWSetSize', '65536', 'named'],
  ['grpc: received message larger than max (5012 vs. 4096)', 'peer.maxRecvMsgSize', '4096', 'named'],
  ['timeout expired while executing transaction', 'chaincode.executetimeout', '1ms', 'worded'],
  ['so General.MaxConcurrentStreams caps consensus streams', 'General.MaxConcurrentStreams', '7', 'named'],
  [
    'dial tcp 10.0.0.1:5984: connection refused',
    'ledger.state.couchDBConfig.couchDBAddress',
    '10.0.0.1:5984',
    'hinted',
  ],
  ["Method DefaultAut isn't a method", 'peer.handlers.authFilters.name', '[DefaultAut ExpirationCheck]', 'hinted'],
  ["Method DefaultAuth isn't a method", 'peer.handlers.authFilters.name', '[DefaultAut]', null],
  ['the default was used', 'peer.handlers.authFilters.name', 'default', null],
  // Parts of addresses, times and IDs are no values.
  ['dial tcp 10.0.0.2:2 at 14:2:2 failed for tx 2f', 'peer.gossip.pullPeerNum', '2', null],
  ['block [5] is missing', 'ledger.state.totalQueryLimit', '5', null],
] as const)('“%s” and %s = %s', ([error, name, value, level]) => {
  expect(levelOf(error, name, value)).toBe(level);
});

const strengthOf = (name: string) => pointerTo(readErrorWords(PREAUTH), `${LIMITS}.${name}`, '2')!.strength;

test('prefers the setting with more of the words among those with the same value', () => {
  expect(strengthOf('BroadcastPreAuth')).toBeGreaterThan(strengthOf('BroadcastService'));
  expect(strengthOf('BroadcastPreAuth')).toBeGreaterThan(strengthOf('DeliverPreAuth'));
});
