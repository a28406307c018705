import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { ordered } from '#test/kit/trace/orderedTransactions.ts';
import { batchAdvice } from './batchAdvice.ts';

/** The transactions of a block arrive together, and wait for the timeout unless they fill it. */
function adviceFor({
  fills = [4, 4, 4, 4, 4],
  everyMs = 5000,
  timeoutMs = 2000,
  size = 100,
  commitMs = 20,
  since = 0,
}) {
  const all = fills.flatMap((fill, n) =>
    times(fill, (index) =>
      ordered({ block: n + 1, index, startMs: n * everyMs, waitMs: fill < size ? timeoutMs : 0, commitMs }),
    ),
  );
  return batchAdvice(all, [
    stub({ block: since, value: { batch_timeout_us: timeoutMs * 1000, max_message_count: size } }),
  ]);
}
const advised = (ms: number) => [{ change: 'shorter_timeout', recommended: { timeoutUs: ms * 1000 } }];
const BUSY = { size: 4, everyMs: 40 };

test.for<[string, object, object[] | string]>([
  ['20 transactions in five blocks are enough', {}, [{ commitUs: 20_000, cutByTimeout: 5, transactions: 20 }]],
  ['19 transactions are too few', { fills: [4, 4, 4, 4, 3] }, 'too_few'],
  ['four blocks are too few', { fills: [5, 5, 5, 5] }, 'too_few'],
  ['a configuration does not apply to its own block', { since: 5 }, 'no_blocks'],
  ['a timeout of four commits is advised', { commitMs: 125 }, advised(500)],
  ['a shorter one is not', { commitMs: 126 }, advised(1000)],
  ['saving 100 ms is worth a change', { timeoutMs: 350 }, advised(250)],
  ['saving less is not', { timeoutMs: 349 }, []],
  ['saving a fifth is worth a change', { timeoutMs: 1300, commitMs: 190 }, advised(1000)],
  ['saving a smaller share is not', { timeoutMs: 1300, commitMs: 191 }, []],
  ['the timeout cut blocks that came a fifth early', { everyMs: 1600 }, [{ cutByTimeout: 5 }]],
  ['it did not cut earlier blocks', { everyMs: 1599 }, [{ cutByTimeout: 1 }]],
  ['a replay may not miss three blocks', { everyMs: 1600, fills: times(6, () => 4) }, 'model'],
  [
    'commits during half of the time call for larger blocks',
    BUSY,
    [
      {
        change: 'larger_blocks',
        cutByTimeout: 0,
        recommended: { maxMessageCount: 8 },
        alternatives: [4, 4, 4, 4, 2, 8, 20].map((maxMessageCount) => ({ maxMessageCount })),
      },
    ],
  ],
  ['shorter commits do not', { ...BUSY, commitMs: 19 }, []],
  [
    'four full blocks in five are enough',
    { ...BUSY, size: 5, fills: [5, 5, 5, 5, 1] },
    [{ change: 'larger_blocks', cutByCount: 4 }],
  ],
  ['larger blocks that would not fill are not advised', { size: 4, commitMs: 2500 }, []],
  [
    'the current settings are not listed as an alternative',
    { ...BUSY, size: 1, timeoutMs: 100, fills: times(20, () => 1) },
    [{ alternatives: [{ maxMessageCount: 2 }, { maxMessageCount: 5 }] }],
  ],
])('%s', ([, load, advice]) => {
  expect({ advice: adviceFor(load) }).toMatchObject({ advice });
});
