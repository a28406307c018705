import { expect, test } from 'vitest';
import { ordered } from '#test/kit/trace/orderedTransactions.ts';
import { replayBatches } from './replayBatches.ts';

const { keys } = ordered({ block: 1, index: 0, reads: { k: '0:0', other: '0:0' }, writes: ['k'] });

test.for([
  ['nothing', [], 0, 0, 0],
  ['one transaction that waits for the timeout', [0], 1, 100, 0],
  ['a block that fills before the timeout', [0, 99], 1, 49.5, 1],
  ['an arrival at the timeout', [0, 100], 2, 100, 1],
  ['a read just before the commit', [0, 109], 2, 100, 1],
  ['a read at the commit', [0, 110], 2, 100, 0],
  ['two full blocks', [0, 2, 4, 6], 2, 1, 3],
] as const)('replays %s', ([, moments, blocks, waitUs, conflicts]) => {
  const arrivals = moments.map((at) => ({ readAt: at, arrivedAt: at, keys }));
  expect(replayBatches(arrivals, { timeoutUs: 100, maxMessageCount: 2 }, 10)).toEqual({ blocks, waitUs, conflicts });
});
