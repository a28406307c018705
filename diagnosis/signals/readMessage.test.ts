import { expect, test } from 'vitest';
import { readMessage } from './readMessage.ts';

test.for<[string, object]>([
  ['[channel: c] other', { waitedMs: null, leaderSeat: null, missingChannel: null, certifiedNames: [] }],
  ['Closing connection to a', { waitedMs: 25_000 }],
  ['Submit returned Canceled after 30 ms', { waitedMs: 30 }],
  ['complained about leader: 2', { leaderSeat: 2 }],
  ['refused because channel c not found', { missingChannel: 'c' }],
  ['certificate is valid for a, b, not c', { certifiedNames: ['a', 'b'] }],
  ['connection to 2(o:1) failed: dial tcp h:1: refused', { consenterAddress: 'o:1', dialled: 'h:1' }],
])('reads the values in “%s”', ([message, values]) => {
  expect(readMessage(message)).toMatchObject(values);
});
