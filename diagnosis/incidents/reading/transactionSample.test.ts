import { expect, test } from 'vitest';
import { stub, summaryOf, times } from '#test/kit/trace/exampleHarm.ts';
import { isoOf } from '../../signals/time.ts';
import { TroubledTransactions } from './troubledTransactions.ts';

const idOf = (n: number) => `${n}`.padStart(8, '0');
const failed = (n: number, at: number, fields: object = {}) =>
  summaryOf(1, { txId: idOf(n), state: 'rejected', startedAt: isoOf(at), ...fields });

const blockRecords = (_: string, numbers: number[]) =>
  new Map(numbers.map((n) => [n, [{ record: { '@timestamp': isoOf(n), ftl: { point: 'block.header' } } }]]));

/** @param odd the number of the first transactions that have another error than the rest */
function troubledOf(summaries: ReturnType<typeof failed>[], odd = 0) {
  const records = ({ txId = '' }) =>
    ['first', Number(txId) < odd ? 'odd' : `no asset ${txId}`].map((error) => ({
      record: { '@timestamp': isoOf(0), ftl: { tx_id: txId, error } },
    }));
  const troubled = new TroubledTransactions(stub({ records, blockRecords }));
  troubled.update(summaries);
  return troubled;
}
const THREE_DAYS = 3 * 86_400_000;
const FULL = { txId: `${idOf(1)}ff` };
const took = (ms: number, order: number | null = null) => ({
  state: 'valid',
  durationUs: ms * 1000,
  stages: { ...summaryOf(0).stages, order },
});
const SPARSE = times(5, (n) => failed(100 + n, n * 10_000, took(10)));
const beside = (count: number) => [...SPARSE, ...times(count, (n) => failed(200 + n, 60_001, took(10)))];

test.for<[string, ReturnType<typeof failed>[], number[]]>([
  ['sorts failures by start', [failed(1, 9), failed(2, 5), failed(3, 7)], [5, 7, 9]],
  ['forgets a call that succeeded after all', [failed(1, 5), failed(1, 5, took(1))], []],
  ['moves a call to its new start', [failed(1, 5), failed(1, 2 * THREE_DAYS)], [2 * THREE_DAYS]],
  ['keeps the same ID on another channel', [failed(1, 5, { channel: 'd' }), failed(1, 6), failed(1, 7)], [5, 7]],
  ['replaces a call without a channel', [failed(1, 5, { channel: '' }), failed(1, 6)], [6]],
  ['replaces a shortened ID within three days', [failed(1, 5), failed(1, 5 + THREE_DAYS, FULL)], [5 + THREE_DAYS]],
  ['keeps an older one', [failed(1, 4), failed(1, 5 + THREE_DAYS, FULL)], [4, 5 + THREE_DAYS]],
  ['dates a transaction by its block', [failed(1, 0, { startedAt: null, block: { number: 7 } })], [7]],
  [
    'prefers a start that is recorded later',
    [failed(1, 0, { startedAt: null, block: { number: 7 } }), failed(1, 5, { block: { number: 7 } })],
    [5],
  ],
  ['leaves out a call without any time', [failed(1, 0, { startedAt: null })], []],
  ['keeps a call of over a second among four', [...beside(3), failed(1, 60_000, took(1001))], [60_000]],
  ['does not count its ordering', [...beside(3), failed(1, 60_000, took(1001, 1000))], []],
  ['leaves out a call below 2.5 s among five', [...beside(4), failed(1, 60_000, took(2499))], []],
  ['keeps a call of 2.5 s', [...beside(4), failed(1, 60_000, took(2500))], [60_000]],
  ['leaves it out without a baseline', [failed(1, 0, took(2500))], []],
])('%s', async ([, summaries, starts]) => {
  expect((await troubledOf(summaries).list()).map(({ at }) => at)).toEqual(starts);
});

test('returns the same list until a transaction is dropped or added', async () => {
  const troubled = troubledOf([failed(1, 5)]);
  const list = await troubled.list();
  expect(troubled.readSince).toBe(-Infinity);
  troubled.dropBefore(5);
  expect(await troubled.list()).toBe(list);
  troubled.dropBefore(6);
  expect(await troubled.list()).toEqual([]);
  troubled.update([failed(2, 7)]);
  expect(await troubled.list()).toHaveLength(1);
});

test.for([
  [4999, 375],
  [5000, 375 + 330],
  [1e6, 750],
] as const)('of two bursts at 1 s and %i ms, reads %i transactions', async ([at, count]) => {
  const list = await troubledOf(times(800, (n) => failed(n, n < 400 ? 1000 : at))).list();
  expect(list.filter(({ isSampled }) => isSampled)).toHaveLength(count);
});

test.for([
  [37, true],
  [38, false],
] as const)('if %i of 375 errors differ, the unread call is assumed to be alike: %s', async ([odd, isAlike]) => {
  const { isSampled, details } = (
    await troubledOf(
      times(376, (n) => failed(n, 0)),
      odd,
    ).list()
  ).at(-1)!;
  expect([isSampled, details !== null]).toEqual([false, isAlike]);
});
