import type { z } from 'zod';
import type { Activity, UnusualList } from './schemas.ts';

const identity = 'Org1MSP/Admin@org1.example.com';
const times = { firstAt: '2026-11-21T00:20:43.026123Z', lastAt: '2026-11-21T00:20:43.026123Z' };
const one = { transactions: 1, failed: 0, ...times };

export const UNUSUAL_EXAMPLE: z.output<typeof UnusualList> = {
  isComplete: true,
  items: [
    {
      kind: 'first_call',
      identity,
      at: '2026-11-21T00:20:43.026Z',
      transaction: { channel: 'mychannel', txId: 'be8ab01d'.repeat(8) },
      history: { from: '2026-10-01T08:02:11.000Z', to: '2026-11-20T16:40:02.000Z', transactions: 412 },
      furtherHours: 0,
      call: 'basic.DeleteAsset',
      count: 1,
      earlierCalls: 412,
      earlierFunctions: 2,
    },
  ],
  total: 1,
  outside: 0,
  read: { transactions: 52_310, from: '2026-10-01T00:00:04.000Z', isCut: false },
  needed: { days: 14, transactions: 30 },
  identities: { compared: 11, tooNew: 2 },
  history: null,
  values: 'no_right',
};

export const ACTIVITY_EXAMPLE: z.output<typeof Activity> = {
  ...one,
  withoutKeys: 0,
  bucketMs: 1000,
  buckets: [{ at: '2026-11-21T00:20:43.000Z', transactions: 1, valid: 1, failed: 0 }],
  functions: { items: [{ chaincode: 'basic', function: 'DeleteAsset', isHidden: false, ...one }], total: 1 },
  keys: {
    items: [{ channel: 'mychannel', namespace: 'basic', key: 'asset1', reads: 1, writes: 0, deletions: 1 }],
    total: 1,
  },
  clients: { items: [{ identity, ...one }], total: 1 },
  endorsers: { items: [{ node: 'Org1MSP/peer0.org1.example.com', ...one }], total: 1 },
  failures: { items: [], total: 0 },
  isCut: false,
  counterparts: {
    items: [{ identity: 'Org2MSP/User1@org2.example.com', sources: 1, readers: 0 }],
    total: 1,
    transactions: 1,
  },
  recent: [],
};
